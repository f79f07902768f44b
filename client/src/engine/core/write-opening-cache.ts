/** Stores the opening cache. Most starts have nothing to add, and do not load this. */
import type { Memo } from "@skein/shared/bytes/memo.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { copyOf } from "@skein/shared/device/copy.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { openingCacheKey } from "./opening-cache.ts";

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
