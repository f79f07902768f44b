import { describe, expect, it, vi } from "vitest";
import type { Gate } from "@skein/shared/device/gate.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { Lock } from "@skein/shared/device/writer.ts";
import type { Env } from "@skein/shared/env.ts";
import { documentId, replicaId, type ReplicaId } from "@skein/shared/id/id.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { lastSeq } from "@skein/shared/log/entry.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";
import { newSpace } from "@skein/shared/space/new-space.ts";
import { Tab } from "@skein/shared/simulated/party.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";

const env: Env = {
  clock: { now: () => 1_000 },
  random: {
    bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
    fraction: () => Math.random(),
  },
};
const suite = toySuite(env.random);
const document = documentId(new Uint8Array(8).fill(1));
const alone: Lock = (body) => body();

/**
 * A log of `count` entries, in the batches in which they were appended.
 * @param bytesAt is called before each entry is written.
 */
async function logOf(
  tab: Tab,
  count: number,
  bytesAt = (_seq: number) => 8,
): Promise<VerifiedBatch[]> {
  const { space, publicKey } = tab.encryptor;
  const batches: VerifiedBatch[] = [];
  let previous: Uint8Array = zeroHash;
  for (let seq = 1; seq <= count; seq++) {
    const payload = new Uint8Array(bytesAt(seq));
    await tab.writer.append(document, () => [{ kind: 0x70, payload }]);
    const batch = await tab.store.read(space, tab.replicaId, seq, 1);
    if (batch === undefined || lastSeq(batch) !== seq) throw new Error("one entry each");
    const hashes = await tab.store.hashes(space, tab.replicaId, seq, seq);
    batches.push({ ...batch, publicKey, previous, hashes });
    previous = hashes[0] ?? previous;
  }
  return batches;
}

/** An author, and a replica that receives their log. */
async function two(gate: Partial<Gate>) {
  const space = await newSpace(suite, env.random);
  const newTab = async (): Promise<Tab> =>
    new Tab({
      env,
      suite,
      kv: new MemoryDisk(deviceStores).open(),
      space,
      pair: await suite.newSigningPair(),
      lock: alone,
      gate: {
        know: () => {},
        admitted: () => true,
        cameOut: () => {},
        passes: () => "through",
        examine: async () => {},
        restore: async () => {},
        ...gate,
      },
      onBug: (error) => {
        throw error;
      },
    });
  const author = await newTab();
  const reader = await newTab();
  const replica = await reader.lead();
  const hand = async (batches: readonly VerifiedBatch[]): Promise<void> => {
    for (const batch of batches) {
      const [outcome] = await reader.store.append(space.tag, [batch]);
      if (outcome?.kind !== "held") throw new Error("it continues the log");
      replica.exchange.holdings.setHead(outcome.head);
      replica.onHeld(batch);
      await Promise.resolve();
    }
  };
  return { author, reader, replica, hand };
}

const eventually = { timeout: 10_000, interval: 5 };
/** Seventy such entries exceed the memory limit for pending entries. */
const longBytes = 32_000;

describe("a device with received entries that it cannot apply yet", () => {
  it("keeps only 1,024 of them in memory, and applies all once their author becomes a member", async () => {
    const admitted = new Set<ReplicaId>();
    const { author, replica, hand } = await two({
      admitted: (log) => admitted.has(log),
      passes: ({ replica: log }) => (admitted.has(log) ? "through" : "held back"),
    });
    const count = 1_500;
    await hand(await logOf(author, count));
    await vi.waitFor(() => expect(replica.applier.ahead).toBe(1_024), eventually);
    expect(replica.unapplied).toBe(count);

    admitted.add(author.replicaId);
    replica.reconsider();
    await vi.waitFor(() => expect(replica.unapplied).toBe(0), eventually);
    expect(replica.applied.vector.get(author.replicaId)).toBe(count);
  });

  it("scans all 120 of them for membership changes without holding them all in memory", async () => {
    const examined = new Set<number>();
    const { author, replica, hand } = await two({
      examine: async (entries) => entries.forEach(({ seq }) => examined.add(seq)),
    });
    const writerBase = author.store.writerBase.bind(author.store);
    vi.spyOn(author.store, "writerBase").mockImplementation(async (...asked) => {
      const base = await writerBase(...asked);
      const frontier = [{ replica: replicaId(new Uint8Array(16)), seq: 1 }];
      return { ...base, applied: { ...base.applied, frontier } };
    });
    await hand(await logOf(author, 120, () => longBytes));
    await vi.waitFor(() => expect(examined.size).toBe(120), eventually);
    expect(replica.applier.ahead).toBeLessThan(120);
    expect(replica.unapplied).toBe(120);
  });

  /** A blocked log with 110 readable entries, followed by ten under another key. */
  async function lockedFarAhead() {
    const examined = new Set<number>();
    const gate = { isIn: false };
    const { author, reader, replica, hand } = await two({
      passes: () => (gate.isIn ? "through" : "held back"),
      examine: async (entries) => entries.forEach(({ seq }) => examined.add(seq)),
    });
    const key = env.random.bytes(32);
    const epoch = author.keyring.add(key);
    await hand(
      await logOf(author, 120, (seq) => {
        if (seq === 111) author.keyring.use(epoch);
        return longBytes;
      }),
    );
    const lacking = () => replica.unknownEpochs.get(author.replicaId);
    await vi.waitFor(() => expect(lacking()).toBe(epoch), eventually);
    return { author, reader, replica, gate, examined, key, epoch, lacking };
  }

  it("reports a missing key for an entry far ahead, and reads on when the key arrives", async () => {
    const { reader, replica, examined, key, lacking } = await lockedFarAhead();
    expect(examined.size).toBe(110);
    reader.keyring.add(key);
    replica.reconsider();
    await vi.waitFor(() => expect(examined.size).toBe(120), eventually);
    expect(lacking()).toBeUndefined();
  });

  it("applies them once their author becomes a member, stopping at the first entry whose key is missing", async () => {
    const { author, reader, replica, gate, epoch, lacking } = await lockedFarAhead();
    gate.isIn = true;
    // As when another log's entry admits the author, with no notification of new keys.
    await reader.writer.append(document, () => [{ kind: 0x70, payload: new Uint8Array(8) }]);
    const appliedTo = () => replica.applied.vector.get(author.replicaId);
    await vi.waitFor(() => expect(appliedTo()).toBe(110), eventually);
    expect(lacking()).toBe(epoch);
  });

  it("decrypts an entry whose key arrives just as it is found missing", async () => {
    const key = env.random.bytes(32);
    const { author, reader, replica, hand } = await two({
      examine: async () => {
        if (reader.keyring.keys.length > 1) return;
        reader.keyring.add(key);
        replica.reconsider();
      },
    });
    author.keyring.use(author.keyring.add(key));
    await hand(await logOf(author, 1));
    await vi.waitFor(() => expect(replica.unapplied).toBe(0), eventually);
  });
});
