/** Remembers which space was used last, so that the app starts there. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { placeKeysOf } from "../platform/place-keys.ts";

export function noteSpaceUsed(space: SpaceTag): void {
  try {
    localStorage.setItem(placeKeysOf(space).usedAtMs, String(Date.now()));
  } catch {
    // Without localStorage, the app starts in the first space.
  }
}

export function lastUsedSpace(spaces: readonly { readonly tag: SpaceTag }[]): SpaceTag | undefined {
  const usedAtMs = (space: SpaceTag): number =>
    Number(localStorage.getItem(placeKeysOf(space).usedAtMs));
  try {
    return spaces.toSorted((a, b) => usedAtMs(b.tag) - usedAtMs(a.tag))[0]?.tag;
  } catch {
    return spaces[0]?.tag;
  }
}
