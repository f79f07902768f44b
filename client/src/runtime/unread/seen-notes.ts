/**
 * Stores what the user has seen of a space's notes without reading them, and which notes they
 * muted, in their personal settings (docs/protocol/settings.md). Each device writes its own keys
 * and all are merged, so nothing becomes unread again.
 */
import { mergeVectors, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";

export interface Seen {
  /** Positions in logs, and in the changes of the catalog's actors. */
  readonly vector: VersionVector;
  /** Heads of the catalog, or digests of the names of suggestions. */
  readonly heads: readonly string[];
}

export interface SeenNotes {
  readonly byScope: ReadonlyMap<string, Seen>;
  readonly muted: ReadonlySet<DocumentId>;
}

/** The scope of every note. It is first written when the user arrives in the space. */
export const everything = "all";

/** This many always fit in a setting. */
const partsPerValue = 240;

export const mutedKey = (space: SpaceTag, note: string): string => `muted/${space}/${note}`;

export function seenNotesIn(settings: ReadonlyMap<string, string>, space: SpaceTag): SeenNotes {
  const [seenPrefix, mutedPrefix] = [`notes-seen/${space}/`, mutedKey(space, "")];
  const byScope = new Map<string, Seen>();
  const muted = new Set<DocumentId>();
  for (const [key, value] of settings) {
    if (key.startsWith(mutedPrefix) && value === "1")
      muted.add(key.slice(mutedPrefix.length) as DocumentId);
    if (!key.startsWith(seenPrefix)) continue;
    const [version, ...parts] = value.split(" ");
    if (version !== "1") continue;
    const [scope = ""] = key.slice(seenPrefix.length).split("/");
    const rows = parts
      .filter((part) => /^[\da-f]{32}:\d+$/.test(part))
      .map((row) => [row.slice(0, 32) as ReplicaId, Number(row.slice(33))] as const);
    const heads = parts.filter((part) => /^[\da-f]{64}$/.test(part));
    const known = byScope.get(scope);
    byScope.set(scope, {
      vector: mergeVectors(known?.vector ?? new Map(), new Map(rows)),
      heads: [...new Set([...(known?.heads ?? []), ...heads])].sort(),
    });
  }
  return { byScope, muted };
}

/** Replaces what `writer` stored for the scope, so `seen` must include it. */
export async function storeSeen(
  { engine, tag }: Space,
  scope: string,
  { vector, heads }: Seen,
  writer: string,
): Promise<void> {
  const parts = [...heads, ...Array.from(vector, ([id, seq]) => `${id}:${seq}`)];
  const pages = Math.max(1, Math.ceil(parts.length / partsPerValue));
  await Promise.all(
    Array.from({ length: pages }, (_, page) => {
      const value = ["1", ...parts.slice(page * partsPerValue, (page + 1) * partsPerValue)];
      return engine.setSetting(`notes-seen/${tag}/${scope}/${writer}/${page}`, value.join(" "));
    }),
  );
}
