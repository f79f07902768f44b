/**
 * Caches the results of the cryptography that opening a large space repeats: verified membership
 * entries and decrypted profiles. Each is looked up by the hash of the stored input it came from,
 * so an outdated cache causes only misses. So is the evaluated membership (cached-evaluation.ts).
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { Memo } from "@skein/shared/bytes/memo.ts";
import { copyOf } from "@skein/shared/device/copy.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

/** Raise the number when `verifyMembershipEntry` would give another verdict for the same entry. */
const openingCacheKey = (space: SpaceTag): readonly string[] => [space, "opened 1"];
/** With fewer misses, recomputing is faster than writing the row. */
export const missesMin = 8;

/** Empty if the row cannot be read. */
export async function readOpeningCache(kv: Kv, space: SpaceTag): Promise<Memo> {
  const row = await kv
    .read([stores.receipts], (tx) => tx.get(stores.receipts, openingCacheKey(space)))
    .catch(() => undefined);
  return new Memo(row as ReadonlyMap<string, unknown> | undefined);
}

export async function writeOpeningCache(kv: Kv, space: SpaceTag, memo: Memo): Promise<void> {
  const row = withSharedPositions(memo.used, new Map());
  await kv.write([stores.applied, stores.receipts], "relaxed", async (tx) => {
    // The space may have been deleted meanwhile.
    if (await tx.get(stores.applied, space)) tx.put(stores.receipts, openingCacheKey(space), row);
  });
}

/**
 * Makes equal log positions one object, which IndexedDB stores once. Many joins depend on the same.
 * Other objects stay shared, as the members' keys are with their introductions.
 */
function withSharedPositions(value: unknown, known: Map<unknown, object>): unknown {
  if (typeof value !== "object" || value === null) return value;
  if ("replica" in value && "seq" in value && Object.keys(value).length === 2)
    return getOrInsert(known, Object.values(value).join(), () => value);
  return getOrInsert(known, value, () => copyOf(value, (part) => withSharedPositions(part, known)));
}
