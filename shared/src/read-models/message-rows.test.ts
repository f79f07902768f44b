import { expect, it } from "vitest";
import { type OrderKey, orderKey, timeKey } from "../crdt/order-key.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { MemoryDisk } from "../device/memory-kv.ts";
import { insertMessages, type MessageRecord } from "./message-rows.ts";
import { ReadModels } from "./read-models.ts";
import { putPending } from "../device/snapshot/pending-rows.ts";
import { deviceStores } from "../device/stores.ts";

const [space, channel] = ["00" as SpaceTag, "01" as DocumentId];
const [ana, ben] = ["a".repeat(32) as ReplicaId, "b".repeat(32) as ReplicaId];

/** One message per entry, with its seq as the Lamport time. */
const saidBy = (replica: ReplicaId, count: number): MessageRecord[] =>
  Array.from({ length: count }, (_, at) => {
    const id = { replica, seq: at + 1, index: 0 };
    return { id, lamport: at + 1, timeMs: 0, text: "", appliedAtMs: 0 };
  });

async function holding(messages: readonly MessageRecord[], isPending = false): Promise<ReadModels> {
  const kv = new MemoryDisk(deviceStores).open();
  await kv.write(deviceStores, "relaxed", async (tx) => {
    await insertMessages(tx, space, channel, messages);
    const object = { key: new Uint8Array(32), size: 1, chunks: [] };
    const row = { digest: new Uint8Array(32), object, count: messages.length, before: undefined };
    const first = orderKey(messages[0]!);
    if (isPending) putPending(tx, space, channel, { kind: "segment", first, ...row });
  });
  return new ReadModels(kv);
}

it("of nine unread messages buried under 12,000 read ones, only the latest eight are listed individually", async () => {
  const models = await holding([...saidBy(ben, 10), ...saidBy(ana, 12_000)]);
  const mark = new Map([[ana, 12_000]]).set(ben, 1);
  const { far, before } = await models.unread(space, channel, mark, new Set(), 999);
  expect([far.map(({ seq }) => seq), before.get(ben)]).toEqual([[3, 4, 5, 6, 7, 8, 9, 10], 2]);
});

it("a message that is still downloading is unread only for those who were members when it was sent", async () => {
  const models = await holding(saidBy(ben, 3), true);
  const comingSince = async (lamport: number) => {
    const since = timeKey(lamport) as OrderKey;
    return (await models.unread(space, channel, new Map(), new Set(), 999, { since })).coming;
  };
  expect([await comingSince(1), await comingSince(4)]).toEqual([3, 0]);
});
