/**
 * Caches the results of the cryptography that opening a large space repeats: verified membership
 * entries and decrypted profiles. Each is looked up by the hash of the stored input it came from,
 * so an outdated cache causes only misses. So is the evaluated membership (cached-evaluation.ts).
 */
import { Memo } from "@skein/shared/bytes/memo.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

/** Raise the number when `verifyMembershipEntry` would give another verdict for the same entry. */
export const openingCacheKey = (space: SpaceTag): readonly string[] => [space, "opened 1"];
/** With fewer misses, recomputing is faster than writing the row. */
export const missesMin = 8;

/** Empty if the row cannot be read. */
export async function readOpeningCache(kv: Kv, space: SpaceTag): Promise<Memo> {
  const row = await kv
    .read([stores.receipts], (tx) => tx.get(stores.receipts, openingCacheKey(space)))
    .catch(() => undefined);
  return new Memo(row as ReadonlyMap<string, unknown> | undefined);
}
