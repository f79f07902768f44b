import { expect, it, vi } from "vitest";
import type { Clock } from "../env.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import { encryptObject } from "../crypto/object-cipher.ts";
import { blobId, spaceTag } from "../id/id.ts";
import type { BlobAnswer, BlobRequest } from "../sync/blob-requests.ts";
import { DeviceFileStore } from "./file-store.ts";
import { FileTransfers } from "./file-transfers.ts";
import { KvFailure } from "./kv.ts";
import { MemoryDisk } from "./memory-kv.ts";
import { deviceStores } from "./stores.ts";

const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => 0.5,
};

const suite = nobleSuite(random);

function open(
  clock: Clock,
  askForBlob: (request: BlobRequest) => Promise<BlobAnswer>,
  mode: "read" | "write" = "write",
) {
  const relay = { isClosed: false, withRelay: true, keeps: true, mode } as const;
  const onDone = vi.fn<() => void>();
  const shelf = new DeviceFileStore(
    new MemoryDisk(deviceStores).open(),
    spaceTag(new Uint8Array(16)),
  );
  const transfers = new FileTransfers({
    clock,
    suite,
    shelf,
    sessions: () => [{ ...relay, askForBlob }],
    onDone,
    onShared: () => {},
    onChanged: () => {},
    onBug: (error) => {
      throw error;
    },
  });
  return { transfers, shelf, onDone };
}

it("downloads a picture that is still being uploaded soon after the relay has it", async () => {
  const { ref, blobs } = await encryptObject(suite, random.bytes(32), random.bytes(1_000));
  const bytes = blobs[0]?.bytes ?? new Uint8Array();
  let nowMs = 0;
  const relayHasItMs = 3_000;
  const { transfers, onDone } = open({ now: () => nowMs }, async ({ type }) =>
    type === "get" && nowMs >= relayHasItMs
      ? { type: "blob", bytes }
      : { type: "lacking", blobs: [] },
  );
  transfers.fetch(ref);
  const isOver = () => onDone.mock.calls.length > 0;
  for (;;) {
    await vi.waitFor(() => expect(isOver() || transfers.wakeAtMs() < Infinity).toBe(true));
    if (isOver()) break;
    nowMs = transfers.wakeAtMs();
    transfers.tick();
  }
  expect(nowMs).toBeLessThanOrEqual(2.5 * relayHasItMs);
});

it("with 5,000 file downloads waiting, reports the status of at most 500, including the newest", () => {
  const { transfers } = open({ now: () => 0 }, () => new Promise(() => {}));
  const key = new Uint8Array(32);
  const all = Array.from({ length: 5_000 }, (_, at) => {
    const id = new Uint8Array(32);
    new DataView(id.buffer).setUint32(0, at);
    return { key, size: 1, chunks: [blobId(id)] };
  });
  for (const object of all) transfers.fetch(object);
  const { facts } = transfers;
  expect(facts.size).toBeLessThanOrEqual(500);
  expect(facts.has(all.at(-1)?.chunks[0] ?? blobId(new Uint8Array(32)))).toBe(true);
});

const standing = (transfers: FileTransfers) => [...transfers.facts.values()][0]?.stands;
const soon = { interval: 1 };

it("keeps a failure reason during automatic retries, and clears it for a manual retry", async () => {
  const { ref } = await encryptObject(suite, random.bytes(32), random.bytes(10));
  let nowMs = 0;
  const questions: ((answer: BlobAnswer) => void)[] = [];
  const { transfers } = open(
    { now: () => nowMs },
    () => new Promise((done) => questions.push(done)),
  );
  /** Returns the status shown during a request that then fails. */
  const meanwhile = async () => {
    await vi.waitFor(() => expect(questions).toHaveLength(1), soon);
    const stands = standing(transfers);
    questions.pop()?.({ type: "lacking", blobs: ref.chunks });
    await vi.waitFor(() => expect(transfers.wakeAtMs()).toBeLessThan(Infinity), soon);
    return stands;
  };
  transfers.fetch(ref);
  expect(await meanwhile()).toBeUndefined();
  nowMs = transfers.wakeAtMs();
  transfers.tick();
  expect(await meanwhile()).toBe("nowhere");
  transfers.connected();
  expect(await meanwhile()).toBeUndefined();
});

it.each([
  ["read", "read only"],
  ["write", "disk fails"],
] as const)(
  "does not report a connection problem while a %s connection exists (status: %s)",
  async (mode, stands) => {
    const { ref } = await encryptObject(suite, random.bytes(32), random.bytes(10));
    const lacking = { type: "lacking", blobs: ref.chunks } as const;
    const { transfers, shelf } = open({ now: () => 0 }, async () => lacking, mode);
    shelf.chunk = () => Promise.reject(new KvFailure("closed", "it is gone"));
    transfers.bringAgain(ref);
    await vi.waitFor(() => expect(standing(transfers)).toBe(stands), soon);
  },
);

it("a failed download that waits behind other downloads sets no retry timer, and its error is cleared on reconnecting", async () => {
  const encrypted = [40, 10, 20, 30].map((size) =>
    encryptObject(suite, random.bytes(32), random.bytes(size)),
  );
  const [first, ...others] = (await Promise.all(encrypted)).map(({ ref }) => ref);
  if (first === undefined) throw new Error("no file");
  let nowMs = 0;
  const { transfers } = open({ now: () => nowMs }, async (request) =>
    request.type === "get" && first.chunks.includes(request.blob)
      ? { type: "lacking", blobs: [] }
      : new Promise(() => {}),
  );
  transfers.fetch(first);
  await vi.waitFor(() => expect(standing(transfers)).toBe("nowhere"), soon);
  for (const other of others) transfers.fetch(other);
  nowMs = 3_600_000;
  expect(transfers.wakeAtMs()).toBe(Infinity);
  transfers.connected();
  expect(transfers.wakeAtMs()).toBe(Infinity);
  expect(standing(transfers)).toBeUndefined();
  // It gets a slot even if no other transfer finishes.
  transfers.leave(others[0] ?? first);
  await vi.waitFor(() => expect(standing(transfers)).toBe("nowhere"), soon);
});

it("reports a disk error if the disk fails for one of many chunks", async () => {
  const { ref, blobs } = await encryptObject(suite, random.bytes(32), new Uint8Array(1_000_000));
  const answers: (() => void)[] = [];
  const { transfers, shelf } = open({ now: () => 0 }, async (request) => {
    if (request.type === "keep") return { type: "lacking", blobs: ref.chunks };
    await new Promise<void>((done) => answers.push(done));
    return { type: "kept", code: 0 };
  });
  await shelf.put(blobs);
  const chunk = shelf.chunk.bind(shelf);
  shelf.chunk = (id) =>
    id === ref.chunks[0] ? Promise.reject(new KvFailure("failed", "")) : chunk(id);
  transfers.bringAgain(ref);
  await vi.waitFor(() => expect(answers).toHaveLength(3), soon);
  for (const answer of answers) answer();
  await vi.waitFor(() => expect([...transfers.facts.values()][0]?.bytes).toBeGreaterThan(0), soon);
  await vi.waitFor(() => expect(standing(transfers)).toBe("disk fails"), soon);
  expect(transfers.wakeAtMs()).toBeLessThan(Infinity);
});
