import { expect, it } from "vitest";
import { type OrderKey, timeKey } from "@skein/shared/crdt/order-key.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { insertMessages } from "@skein/shared/read-models/message-rows.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { putPending } from "@skein/shared/device/snapshot/pending-rows.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { messageSince } from "./channel-dates.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

it("jumping to a time finds the right message among thousands that four authors wrote while disconnected", async () => {
  const [tag, channel] = ["00" as SpaceTag, "01" as DocumentId];
  const beginMs = Date.UTC(2024, 0, 1);
  // Four disconnected authors, each with three entries of 250 messages.
  const messages = Array.from({ length: 3_000 }, (_, at) => {
    const lamport = Math.floor(at / 1_000) + 1;
    const replica = String(Math.floor(at / 250) % 4).repeat(32) as ReplicaId;
    const id = { replica, seq: lamport, index: at % 250 };
    return { id, lamport, timeMs: beginMs + at, text: String(at), appliedAtMs: beginMs };
  });
  const kv = new MemoryDisk(deviceStores).open();
  await kv.write([stores.channels, stores.messages], "relaxed", (tx) =>
    insertMessages(tx, tag, channel, messages),
  );
  const core = { tag, device: { queries: new ReadModels(kv) } } as SpaceCore;
  for (const at of [0, 511, 512, 900, 1_000, 1_900, 2_990]) {
    expect((await messageSince(core, channel, beginMs + at))?.text).toBe(String(at));
  }
  expect((await messageSince(core, channel, beginMs + 5_000))?.text).toBe("2999");

  // Only the last thousand messages have been downloaded.
  const [first, before] = [timeKey(1), timeKey(3)] as [OrderKey, OrderKey];
  const stored = {
    digest: new Uint8Array(),
    object: { key: new Uint8Array(), size: 1, chunks: [] },
  };
  const late = { ...messages[0]!, lamport: 4, timeMs: beginMs + 9_000, text: "late" };
  await kv.write(deviceStores, "relaxed", async (tx) => {
    putPending(tx, tag, channel, { kind: "segment", ...stored, first, before, count: 2_000 });
    await insertMessages(tx, tag, channel, [late]);
  });
  expect((await messageSince(core, channel, beginMs + 9_000))?.text).toBe("late");
  expect(await messageSince(core, channel, beginMs)).toBeUndefined();
});

it.each([
  ["were written a month later, offline", 30],
  ["come from a clock that is ten years ahead", 3_650],
  ["come from a clock that is ten years behind", -3_650],
])(
  "jumping to a date finds that day's first message, despite six messages elsewhere in the channel that %s",
  async (_, offDays) => {
    const [tag, channel, beginMs, dayMs] = [
      "00" as SpaceTag,
      "01" as DocumentId,
      Date.UTC(2024, 0, 1),
      86_400_000,
    ];
    for (const burstAt of [497, 500, 747, 1_370]) {
      const messages = Array.from({ length: 2_000 }, (_each, at) => {
        const isOff = at >= burstAt && at < burstAt + 6;
        const timeMs = beginMs + (Math.floor(at / 20) + (isOff ? offDays : 0)) * dayMs + at;
        const id = { replica: "0".repeat(32) as ReplicaId, seq: at + 1, index: 0 };
        return { id, lamport: 7 * at + 1, timeMs, text: String(at), appliedAtMs: beginMs };
      });
      const kv = new MemoryDisk(deviceStores).open();
      await kv.write([stores.channels, stores.messages], "relaxed", (tx) =>
        insertMessages(tx, tag, channel, messages),
      );
      const core = { tag, device: { queries: new ReadModels(kv) } } as SpaceCore;
      const days = Array.from({ length: 33 }, (_each, at) => 3 * at).filter(
        (day) => Math.abs(20 * day - burstAt) > 20,
      );
      const found = await Promise.all(
        days.map((day) => messageSince(core, channel, beginMs + day * dayMs)),
      );
      expect(found.map((each) => each?.text)).toEqual(days.map((day) => String(20 * day)));
    }
  },
);

it.each([4_000, 8_000, 10_000])(
  "jumping to a date finds the right message even if the channel's last message, at sort position %i, is dated 1970",
  async (lamport) => {
    const [tag, channel, beginMs] = ["00" as SpaceTag, "01" as DocumentId, Date.UTC(2024, 0, 1)];
    const messages = Array.from({ length: 2_000 }, (_, at) => {
      const id = { replica: "0".repeat(32) as ReplicaId, seq: at + 1, index: 0 };
      const when = at < 1_999 ? { lamport: at + 1, timeMs: beginMs + at } : { lamport, timeMs: 1 };
      return { id, ...when, text: String(at), appliedAtMs: beginMs };
    });
    const kv = new MemoryDisk(deviceStores).open();
    await kv.write([stores.channels, stores.messages], "relaxed", (tx) =>
      insertMessages(tx, tag, channel, messages),
    );
    const core = { tag, device: { queries: new ReadModels(kv) } } as SpaceCore;
    expect((await messageSince(core, channel, beginMs + 700))?.text).toBe("700");
  },
);
