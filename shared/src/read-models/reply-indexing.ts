/** Indexes the replies that were stored before the reply index existed. */
import type { Delivered } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "../device/key.ts";
import type { Kv, Reading } from "../device/kv.ts";
import { stores } from "../device/stores.ts";
import { replyRowOf, replyRowKey, type IndexProgress, type IndexStep } from "./reply-rows.ts";

/** Amendments indexed per transaction. Readers of a channel wait for that transaction. */
const indexBatchSize = 1_000;

/**
 * Indexes the next batch of replies that were applied before schema version 13, here or on the
 * device whose backup was restored. A step reads, writes and records its progress in one
 * transaction, so it may run concurrently with applying entries or with another tab's step.
 */
export async function indexReplies(kv: Kv, space: SpaceTag): Promise<IndexStep> {
  const channels = new Set<DocumentId>();
  const all = beginningWith(space);
  const readProgress = async (tx: Reading) =>
    ((await tx.get(stores.answers, space)) as IndexProgress | undefined) ?? all.from;
  // This is the usual case, and a read-only transaction blocks nobody.
  if ((await kv.read([stores.answers], readProgress)) === true) return { isDone: true, channels };
  return kv.write([stores.amendments, stores.answers], "relaxed", async (tx) => {
    const from = await readProgress(tx);
    if (from === true) return { isDone: true, channels };
    const rows = await tx.range(stores.amendments, { ...all, from, limit: indexBatchSize });
    for (const { key, value } of rows) {
      const reply = replyRowOf(value as Delivered<Amendment>);
      if (reply === undefined) continue;
      const channel = partOf<DocumentId>(key, 1);
      tx.put(stores.answers, replyRowKey(space, channel, reply), reply);
      channels.add(channel);
    }
    // The next step repeats the last row, which is harmless.
    const next: IndexProgress = rows[indexBatchSize - 1]?.key ?? true;
    tx.put(stores.answers, space, next);
    return { isDone: next === true, channels };
  });
}
