/**
 * Caches the results of the cryptography that opening a large space repeats: verified membership
 * entries and decrypted profiles. Each is looked up by the hash of the stored input it came from,
 * so an outdated cache causes only misses. Members' rights are not cached: they are evaluated from
 * the stored entries at every start.
 */
import { Memo } from "@skein/shared/bytes/memo.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { copyOf } from "@skein/shared/device/copy.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { keysIn, type Kv } from "@skein/shared/device/kv.ts";
import type { KeptOperation } from "@skein/shared/device/operation-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { SpaceCore } from "./space-core.ts";

/** Raise the number when `verifyMembershipEntry` would give another verdict for the same entry. */
const keyOf = (space: SpaceTag): readonly string[] => [space, "opened 1"];
/** With fewer misses, recomputing is faster than writing the row. */
const missesMin = 8;

/** Empty if the row cannot be read. */
export async function readOpeningCache(kv: Kv, space: SpaceTag): Promise<Memo> {
  const row = await kv
    .read([stores.receipts], (tx) => tx.get(stores.receipts, keyOf(space)))
    .catch(() => undefined);
  return new Memo(row as ReadonlyMap<string, unknown> | undefined);
}

export async function writeOpeningCache(kv: Kv, space: SpaceTag, memo: Memo): Promise<void> {
  if (memo.misses < missesMin) return;
  const row = withSharedPositions(memo.used, new Map());
  await kv.write([stores.applied, stores.receipts], "relaxed", async (tx) => {
    // The space may have been deleted meanwhile.
    if (await tx.get(stores.applied, space)) tx.put(stores.receipts, keyOf(space), row);
  });
}

/**
 * Reads the membership's operations. A large space reads only their keys, and takes the values from
 * the cache. Only a fork or a snapshot can put another operation under the same key.
 */
export async function readMembership(
  { device, tag, documents, preview }: SpaceCore,
  heads: Promise<readonly LogHead[]>,
  cache: Promise<Memo>,
): Promise<readonly KeptOperation[]> {
  const read = (): Promise<readonly KeptOperation[]> =>
    device.models.operations(tag, documents.membership);
  if (preview?.outline === undefined) return read();
  const { from, before } = beginningWith(tag, documents.membership);
  const [keys, logs, memo] = await Promise.all([
    device.kv.read([stores.operations], (tx) => keysIn(tx, stores.operations, from, before)),
    heads,
    cache,
  ]);
  if (logs.some(({ branch }) => branch !== undefined)) return read();
  const name = [keys.map((key) => partOf<string>(key, 2)), logs.map((log) => log.from)].join();
  return memo.get(name, () => {
    memo.misses += missesMin;
    return read();
  });
}

/** Makes equal log positions one object, which IndexedDB stores once. Many joins depend on the same. */
function withSharedPositions(value: unknown, known: Map<string, object>): unknown {
  if (typeof value !== "object" || value === null) return value;
  if ("replica" in value && "seq" in value && Object.keys(value).length === 2)
    return getOrInsert(known, Object.values(value).join(), () => value);
  return copyOf(value, (part) => withSharedPositions(part, known));
}
