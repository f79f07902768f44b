/** Puts the bodies of erased entries back into a device's log. The read models are not changed. */
import type { Kv } from "../device/kv.ts";
import { segmentAfter } from "../device/log-segments.ts";
import { headRow, readSegmentWith } from "../device/segment-rows.ts";
import { stores } from "../device/stores.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { restores, type SuppliedBody } from "../log/body-restore.ts";
import { bodyBytes, type Entry } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { limits } from "../protocol/limits.ts";

/**
 * False if some stay erased. Entries that arrived erased can share one signature with more than a
 * frame holds, and could not be sent on with their bodies.
 */
export async function restoreEntries(
  kv: Kv,
  suite: VerifyingSuite,
  space: SpaceTag,
  replica: ReplicaId,
  bodies: readonly SuppliedBody[],
): Promise<boolean> {
  const remaining = new Map(bodies.map(({ seq, encrypted }) => [seq, encrypted]));
  const restore = (entry: Entry, seq: number): Entry => {
    const encrypted = remaining.get(seq);
    const fits = encrypted !== undefined && restores(suite, encrypted, entry.body);
    return fits ? { ...entry, body: { kind: "encrypted", encrypted } } : entry;
  };
  for (const seq of remaining.keys()) {
    const written = await kv.write([stores.heads, stores.segments], "relaxed", async (tx) => {
      const head = await headRow(tx, space, replica);
      if (head === undefined || seq < head.from || seq > head.to) return undefined;
      const read = await readSegmentWith({ tx, suite, space, replica, head }, seq);
      if ("detail" in read) return undefined;
      const batches = read.batches.map((batch) => ({
        ...batch,
        entries: batch.entries.map((entry, at) => restore(entry, batch.first + at)),
      }));
      if (batches.some((batch) => bodyBytes(batch) > limits.batchBytesMax)) return undefined;
      const segment = segmentAfter(suite, read.segment.previous, batches);
      tx.put(stores.segments, [space, replica, read.begin], segment);
      return batches.flatMap(({ first, entries }) => entries.map((_, at) => first + at));
    });
    if (written === undefined) return false;
    for (const each of written) remaining.delete(each);
  }
  return true;
}
