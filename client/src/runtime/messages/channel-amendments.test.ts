import { expect, it } from "vitest";
import type { FileOperation, PlacedFile } from "@skein/shared/chat/file.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { ChannelAmendments, pinsShownMax } from "./channel-amendments.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

const replica = "0".repeat(32) as ReplicaId;
const unrestricted = {
  rules: { version: new Cell(0), isRefused: () => false },
  membership: new Cell({}),
};
const idOf = (seq: number, index = 0) => ({ replica, seq, index });

function filesOf(seq: number, count: number): PlacedFile[] {
  const object = { key: new Uint8Array(32), size: 0, chunks: [] };
  return Array.from({ length: count }, (_, at) => {
    const file: FileOperation = {
      back: at + 1,
      standsIn: false,
      name: "a",
      object,
      preview: undefined,
    };
    return { id: idOf(seq, at + 1), lamport: seq, file };
  });
}

it("a channel evicts from memory the attachments of messages older than those loaded", () => {
  const core = { ...unrestricted, signerOf: (log: ReplicaId) => log } as unknown as SpaceCore;
  const amendments = new ChannelAmendments(core, "00000000000000c1" as DocumentId);
  amendments.addFiles([...filesOf(1, 1), ...filesOf(9, 1)]);
  const shown = [5, 10].map((seq) => ({ id: idOf(seq), lamport: seq, timeMs: 0, text: "" }));
  amendments.keep(shown, []);
  const counts = [1, 9].map((seq) => amendments.filesOf({ id: idOf(seq), lamport: seq }).length);
  expect(counts).toEqual([0, 1]);
});

it("a message that replaces a removed one with the same id does not inherit its attachments", () => {
  const amendments = new ChannelAmendments({} as SpaceCore, "00000000000000c1" as DocumentId);
  amendments.addFiles(filesOf(1, 1));
  amendments.remove(replica, 1);
  amendments.addFiles(filesOf(1, 2));
  expect(amendments.filesOf({ id: idOf(1), lamport: 1 })).toHaveLength(2);
});

it("a received message with too many attachments is truncated to ten", () => {
  const amendments = new ChannelAmendments({} as SpaceCore, "00000000000000c1" as DocumentId);
  amendments.addFiles(filesOf(1, 200));
  expect(amendments.filesOf({ id: idOf(1), lamport: 1 })).toHaveLength(10);
});

it("5,000 pins of nonexistent messages cause a limited number of reads, and a pinned message that arrives late is found", async () => {
  let reads = 0;
  const core = {
    ...unrestricted,
    signerOf: (log: ReplicaId) => log,
    logsOf: (log: ReplicaId) => [log],
    device: { queries: { message: async () => void reads++ } },
  } as unknown as SpaceCore;
  const amendments = new ChannelAmendments(core, "00000000000000c1" as DocumentId);
  const stampOf = (seq: number) => ({ id: idOf(seq), lamport: seq });
  amendments.add(
    Array.from({ length: 5_000 }, (_, at) => ({
      ...stampOf(10_000 + at),
      op: { kind: "pin", message: stampOf(at + 1) },
    })),
  );
  await amendments.readNamed(amendments.unsoughtPins);
  const version = amendments.version.get();
  await amendments.readNamed(amendments.unsoughtPins);
  expect([reads, amendments.version.get()]).toEqual([pinsShownMax, version]);
  const late = stampOf(5_000) as Message;
  amendments.came(late);
  expect([amendments.named(late), amendments.isPinned(late)]).toEqual([late, true]);
  expect(amendments.isPinned(stampOf(1) as Message)).toBe(true);
});
