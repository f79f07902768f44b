/** A user's favourite notes, stored in their personal settings (docs/protocol.md section 4.2). */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

export const favouriteKey = (space: SpaceTag, note: DocumentId): string =>
  `favourite/${space}/${note}`;

export const favouriteValue = "1";

/** Unknown values count as not set. */
export function favouritesIn(
  settings: ReadonlyMap<string, string> | undefined,
  space: SpaceTag,
): readonly DocumentId[] {
  const prefix = `favourite/${space}/`;
  return [...(settings ?? [])].flatMap(([key, value]) =>
    key.startsWith(prefix) && value === favouriteValue
      ? [key.slice(prefix.length) as DocumentId]
      : [],
  );
}
