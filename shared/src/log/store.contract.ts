/**
 * The contract of `store.ts`, as tests that every implementation must pass: memory, IndexedDB,
 * SQLite. Batches are chained with the real hash of docs/protocol.md. Signatures are arbitrary 64
 * bytes, since a store never checks them.
 */
import * as fc from "fast-check";
import { afterEach, describe, expect, test } from "vitest";
import { branchContract } from "./branch.contract.ts";
import { zeroHash } from "./chain.ts";
import { batchEntriesMax } from "./entry.ts";
import type { LogStore } from "./store.ts";
import {
  ana,
  anyBytes,
  ben,
  bytesOf,
  deliver,
  epochs,
  expectAppended,
  expectBegun,
  expectHeads,
  expectHeld,
  expectRegisters,
  expectBatch,
  filled,
  names,
  plain,
  plainEntry,
  register,
  replica,
  encrypted,
  spaceA,
  spaceB,
  TestLog,
  walk,
} from "./test-log.contract.ts";

export interface StoreUnderTest {
  readonly store: LogStore;
  /**
   * Reopens the same storage, after `close` or as after a crash. Undefined for a store that is not
   * durable.
   */
  readonly reopen: ((after: "close" | "crash") => Promise<LogStore>) | undefined;
  /** Frees whatever the store and its successors used. The store may be open or closed. */
  readonly dispose: () => Promise<void>;
}

/**
 * @param options `durable`: data survives reopening. `orders`: how many random histories to try;
 * use fewer if each opens a file or a database.
 */
export function logStoreContract(
  name: string,
  { durable, orders = 20 }: { readonly durable: boolean; readonly orders?: number },
  open: () => Promise<StoreUnderTest>,
): void {
  const opened: StoreUnderTest[] = [];
  const fresh = async () => {
    const subject = await open();
    opened.push(subject);
    return subject;
  };
  const freshStore = async () => (await fresh()).store;
  const disposeAll = async () => {
    for (const subject of opened.splice(0)) await subject.dispose();
  };

  describe(`${name} as a log store`, () => {
    afterEach(disposeAll);

    describe("an unknown space", () => {
      test("is empty", async () => {
        const store = await freshStore();
        expect(await store.heads(spaceA)).toEqual([]);
        expect(await store.registers(spaceA)).toEqual([]);
        expect(await store.read(spaceA, ana, 1, anyBytes)).toBeUndefined();
        expect(await store.hashes(spaceA, ana, 1, 10)).toEqual([]);
      });

      test("accepts empty lists of entry batches and of signed values", async () => {
        const store = await freshStore();
        expect(await store.append(spaceA, [])).toEqual([]);
        expect(await store.putRegisters(spaceA, [])).toEqual([]);
        expect(await store.begin(spaceA, [])).toEqual([]);
      });
    });

    describe("append", () => {
      test("stores the first batch of a log and reports the log's latest position", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const batch = log.batch(3);
        const head = { replica: ana, publicKey: log.publicKey, from: 1, to: 3, hash: log.hash };
        expectAppended(await store.append(spaceA, [batch]), [{ kind: "held", news: true, head }]);
        expectHeads(await store.heads(spaceA), [head]);
      });

      test("continues a log from where it ends", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3)]);
        await store.append(spaceA, [log.batch(1)]);
        await store.append(spaceA, [log.batch(2)]);
        expectHeads(await store.heads(spaceA), [log.head]);
      });

      test("stores a repeated batch only once", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const batch = log.batch(3);
        await store.append(spaceA, [batch]);
        const again = await store.append(spaceA, [batch]);
        expectAppended(again, [{ kind: "held", news: false, head: log.head }]);
        expectBatch(await store.read(spaceA, ana, 1, anyBytes), batch);
      });

      test("reports nothing new for a batch whose entries are all stored already", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3), log.batch(3)]);
        const within = await store.append(spaceA, [log.slice(2, 5)]);
        expectAppended(within, [{ kind: "held", news: false, head: log.head }]);
        expectBatch(await store.read(spaceA, ana, 1, anyBytes), log.slice(1, 6));
      });

      test("writes only the new entries of an overlapping batch", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3)]);
        log.batch(4);
        const overlapping = await store.append(spaceA, [log.slice(2, 7)]);
        expectAppended(overlapping, [{ kind: "held", news: true, head: log.head }]);
        expectBatch(await store.read(spaceA, ana, 1, anyBytes), log.slice(1, 7));
        expectBatch(await store.read(spaceA, ana, 4, anyBytes), log.slice(4, 7));
      });

      test("writes only the new entries of a batch that repeats the whole log", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(2)]);
        log.batch(2);
        const longer = await store.append(spaceA, [log.slice(1, 4)]);
        expectAppended(longer, [{ kind: "held", news: true, head: log.head }]);
        expectBatch(await store.read(spaceA, ana, 3, anyBytes), log.slice(3, 4));
      });

      test("rejects a batch that starts after a gap", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const first = log.batch(2);
        const head = log.head;
        log.batch(1);
        const after = log.batch(2);
        expectAppended(await store.append(spaceA, [after]), [{ kind: "gap", to: 0 }]);
        expectHeads(await store.heads(spaceA), []);
        await store.append(spaceA, [first]);
        expectAppended(await store.append(spaceA, [after]), [{ kind: "gap", to: 2 }]);
        expectHeads(await store.heads(spaceA), [head]);
        expect(await store.read(spaceA, ana, 3, anyBytes)).toBeUndefined();
      });

      test("keeps the stored entry when another has the same sequence number", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const batch = log.batch(3);
        const fork = new TestLog(ana).batch(3);
        await store.append(spaceA, [batch]);
        expectAppended(await store.append(spaceA, [fork]), [{ kind: "fork", head: log.head }]);
        expectBatch(await store.read(spaceA, ana, 1, anyBytes), batch);
      });

      test("rejects a longer batch that diverges from the stored entries", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(2)]);
        const fork = log.fork();
        await store.append(spaceA, [log.batch(2)]);
        fork.batch(5);
        const outcome = await store.append(spaceA, [fork.slice(2, 7)]);
        expectAppended(outcome, [{ kind: "fork", head: log.head }]);
        expectHeads(await store.heads(spaceA), [log.head]);
        expect(await store.read(spaceA, ana, 5, anyBytes)).toBeUndefined();
      });

      test("rejects a batch whose previous hash does not match the last stored entry", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const fork = new TestLog(ana);
        await store.append(spaceA, [log.batch(3)]);
        fork.batch(3);
        const outcome = await store.append(spaceA, [fork.batch(1)]);
        expectAppended(outcome, [{ kind: "fork", head: log.head }]);
        expectHeads(await store.heads(spaceA), [log.head]);
      });

      test("validates the batches of one call separately, in order", async () => {
        const store = await freshStore();
        const anas = new TestLog(ana);
        const bens = new TestLog(ben);
        const anasFork = new TestLog(ana).batch(1);
        const batches = [anas.batch(2), anasFork, bens.batch(1), anas.batch(2)];
        const anasFirst = { ...anas.head, to: 2, hash: anas.hashAt(2) };
        bens.batch(1);
        const late = bens.batch(1);
        expectAppended(await store.append(spaceA, [...batches, late]), [
          { kind: "held", news: true, head: anasFirst },
          { kind: "fork", head: anasFirst },
          { kind: "held", news: true, head: { ...bens.head, to: 1, hash: bens.hashAt(1) } },
          { kind: "held", news: true, head: anas.head },
          { kind: "gap", to: 1 },
        ]);
      });

      test("recognises stored entries after an earlier batch of the same call extended the log", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3)]);
        log.batch(2);
        const outcomes = await store.append(spaceA, [log.slice(2, 5), log.slice(2, 3)]);
        expect(outcomes).toMatchObject([
          { kind: "held", news: true },
          { kind: "held", news: false },
        ]);
        await expectHeld(store, log, 1);
      });

      test("does not retain the caller's buffer", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const batch = log.batch(2);
        const before = structuredClone(batch);
        await store.append(spaceA, [batch]);
        for (const bytes of bytesOf(batch)) bytes.fill(0xee);
        expectBatch(await store.read(spaceA, ana, 1, anyBytes), before);
        expect(await store.hashes(spaceA, ana, 1, 2)).toEqual(before.hashes.map(plain));
      });
    });

    describe("read", () => {
      test("returns every kind of entry unchanged", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const batch = log.batchOf([
          {
            epoch: epochs[0],
            writer: { kind: "opens", nonce: filled(16, 7) },
            body: encrypted(40),
          },
          { epoch: epochs[0], writer: { kind: "continues", distance: 1 }, body: encrypted(17) },
          { epoch: epochs[1], writer: { kind: "continues", distance: 2 }, body: encrypted(65_536) },
          {
            epoch: epochs[1],
            writer: { kind: "continues", distance: 3 },
            body: { kind: "erased", hash: filled(32, 9), length: 1_234 },
          },
          {
            epoch: epochs[0],
            writer: { kind: "opens", nonce: filled(16, 8) },
            body: encrypted(16),
          },
        ]);
        await store.append(spaceA, [batch]);
        expectBatch(await store.read(spaceA, ana, 1, anyBytes), batch);
      });

      test("can start in the middle of a batch, and ends at its signed last entry", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(5)]);
        for (const first of [2, 3, 4, 5]) {
          expectBatch(await store.read(spaceA, ana, first, anyBytes), log.slice(first, 5));
        }
      });

      test("merges batches up to the byte limit", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        for (let count = 0; count < 4; count++) {
          await store.append(spaceA, [log.batch(2, { bodyBytes: 100 })]);
        }
        expectBatch(await store.read(spaceA, ana, 1, 400), log.slice(1, 4));
        expectBatch(await store.read(spaceA, ana, 1, 599), log.slice(1, 4));
        expectBatch(await store.read(spaceA, ana, 1, 600), log.slice(1, 6));
        expectBatch(await store.read(spaceA, ana, 2, 300), log.slice(2, 4));
        expectBatch(await store.read(spaceA, ana, 1, anyBytes), log.slice(1, 8));
      });

      test("returns at least the rest of one batch, however large", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3, { bodyBytes: 5_000 }), log.batch(1)]);
        expectBatch(await store.read(spaceA, ana, 1, 1), log.slice(1, 3));
        expectBatch(await store.read(spaceA, ana, 3, 1), log.slice(3, 3));
      });

      test("never returns more entries than a batch may have", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(batchEntriesMax - 1), log.batch(1), log.batch(1)]);
        const batch = await store.read(spaceA, ana, 1, anyBytes);
        expect(batch?.entries.length).toBe(batchEntriesMax);
        const beginsLater = await store.read(spaceA, ana, 2, anyBytes);
        expect(beginsLater?.entries.length).toBe(batchEntriesMax);
      });

      test("returns nothing for a position without an entry", async () => {
        const store = await freshStore();
        await store.append(spaceA, [new TestLog(ana).batch(3)]);
        expect(await store.read(spaceA, ana, 0, anyBytes)).toBeUndefined();
        expect(await store.read(spaceA, ana, 4, anyBytes)).toBeUndefined();
        expect(await store.read(spaceA, ben, 1, anyBytes)).toBeUndefined();
      });

      test("returns the same log for any batching and arrival order", async () => {
        const counts = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 8 });
        const order = fc.iterator(fc.double({ min: 0, max: 1, noNaN: true }));
        await fc.assert(
          fc.property(counts, order, fc.integer({ min: 1, max: 400 }), async (...args) => {
            const [batchCounts, dice, bytesMax] = args;
            const store = await freshStore();
            const log = new TestLog(ana);
            for (const count of batchCounts) log.batch(count, { bodyBytes: 40 });
            await deliver(store, log, dice);
            const walked = await walk(store, ana, bytesMax);
            expect(walked.length).toBe(log.length);
            const whole = log.slice(1, log.length);
            expect(walked.map(plainEntry)).toEqual(whole.entries.map(plainEntry));
            expect(await store.hashes(spaceA, ana, 1, log.length)).toEqual(whole.hashes.map(plain));
            await disposeAll();
          }),
          { numRuns: orders },
        );
      });
    });

    describe("hashes", () => {
      test("returns the stored hashes from the given position", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(2), log.batch(3)]);
        const all = log.slice(1, 5).hashes.map(plain);
        expect(await store.hashes(spaceA, ana, 1, 5)).toEqual(all);
        expect(await store.hashes(spaceA, ana, 2, 4)).toEqual(all.slice(1, 4));
        expect(await store.hashes(spaceA, ana, 4, 4)).toEqual(all.slice(3, 4));
        expect(await store.hashes(spaceA, ana, 4, 99)).toEqual(all.slice(3));
        expect(await store.hashes(spaceA, ana, 6, 9)).toEqual([]);
        expect(await store.hashes(spaceA, ana, 0, 3)).toEqual([]);
        expect(await store.hashes(spaceA, ana, 3, 2)).toEqual([]);
        expect(await store.hashes(spaceA, ben, 1, 5)).toEqual([]);
      });
    });

    describe("pruning the start of a log", () => {
      test("that is not stored yet creates an empty log, which accepts the entries after the pruned ones", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        log.batch(5);
        const empty = { ...log.head, from: 6 };
        const begun = [{ kind: "begun", head: empty, news: true }] as const;
        expectBegun(await store.begin(spaceA, [log.base(5)]), begun);
        expectHeads(await store.heads(spaceA), [empty]);
        expect(await store.read(spaceA, ana, 5, anyBytes)).toBeUndefined();
        expect(await store.read(spaceA, ana, 6, anyBytes)).toBeUndefined();
        const next = log.batch(3);
        const head = { ...log.head, from: 6 };
        expectAppended(await store.append(spaceA, [next]), [{ kind: "held", news: true, head }]);
        expectHeads(await store.heads(spaceA), [head]);
        expectBatch(await store.read(spaceA, ana, 6, anyBytes), next);
        expectBatch(await store.read(spaceA, ana, 7, anyBytes), log.slice(7, 8));
        expect(await store.read(spaceA, ana, 5, anyBytes)).toBeUndefined();
      });

      test("deletes the entries up to that position, regardless of batch boundaries", async () => {
        for (let seq = 1; seq <= 9; seq++) {
          const store = await freshStore();
          const log = new TestLog(ana);
          await store.append(spaceA, [log.batch(2), log.batch(4)]);
          await store.append(spaceA, [log.batch(3)]);
          const head = { ...log.head, from: seq + 1 };
          const begun = [{ kind: "begun", head, news: true }] as const;
          expectBegun(await store.begin(spaceA, [log.base(seq)]), begun);
          expectHeads(await store.heads(spaceA), [head]);
          expect(await store.read(spaceA, ana, seq, anyBytes)).toBeUndefined();
          await expectHeld(store, log, seq + 1);
          await store.append(spaceA, [log.batch(2)]);
          expectHeads(await store.heads(spaceA), [{ ...log.head, from: seq + 1 }]);
          await expectHeld(store, log, seq + 1);
          await disposeAll();
        }
      });

      test("beyond its last stored entry deletes all its entries, without comparing their hashes", async () => {
        const store = await freshStore();
        const other = new TestLog(ana).batch(3);
        const log = new TestLog(ana);
        log.batch(6);
        await store.append(spaceA, [other]);
        const empty = { ...log.head, from: 7 };
        const begun = [{ kind: "begun", head: empty, news: true }] as const;
        expectBegun(await store.begin(spaceA, [log.base(6)]), begun);
        expectHeads(await store.heads(spaceA), [empty]);
        expect(await store.read(spaceA, ana, 1, anyBytes)).toBeUndefined();
        await store.append(spaceA, [log.batch(1)]);
        await expectHeld(store, log, 7);
      });

      test("does nothing if the log is already pruned that far", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3), log.batch(3)]);
        await store.begin(spaceA, [log.base(4)]);
        const same = { kind: "begun", head: { ...log.head, from: 5 }, news: false } as const;
        expectBegun(await store.begin(spaceA, [log.base(4)]), [same]);
        expectBegun(await store.begin(spaceA, [log.base(2)]), [same]);
        const unknowable = { ...log.base(3), hash: filled(32, 9) };
        expectBegun(await store.begin(spaceA, [unknowable]), [same]);
        await expectHeld(store, log, 5);
      });

      test("can be repeated at higher positions", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        for (let round = 0; round < 4; round++) {
          await store.append(spaceA, [log.batch(5)]);
          for (const seq of [log.length - 3, log.length - 1]) {
            await store.begin(spaceA, [log.base(seq)]);
            await expectHeld(store, log, seq + 1);
          }
        }
        await store.begin(spaceA, [log.base(log.length)]);
        log.batch(30);
        await store.begin(spaceA, [log.base(log.length)]);
        expectHeads(await store.heads(spaceA), [{ ...log.head, from: log.length + 1 }]);
        await store.append(spaceA, [log.batch(2)]);
        await expectHeld(store, log, log.length - 1);
      });

      test("deletes nothing if the entry at that position has a different hash", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3), log.batch(3)]);
        const fork = [{ kind: "fork", head: log.head }] as const;
        for (const seq of [1, 3, 4, 6]) {
          const other = { ...log.base(seq), hash: filled(32, 9) };
          expectBegun(await store.begin(spaceA, [other]), fork);
        }
        await expectHeld(store, log, 1);
        await store.begin(spaceA, [log.base(4)]);
        const above = [{ kind: "fork", head: { ...log.head, from: 5 } }] as const;
        for (const seq of [4, 5, 6]) {
          const other = { ...log.base(seq), hash: filled(32, 9) };
          expectBegun(await store.begin(spaceA, [other]), above);
        }
        await expectHeld(store, log, 5);
      });

      test("does nothing at position 0", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const nothing = { kind: "begun", head: log.head, news: false } as const;
        expectBegun(await store.begin(spaceA, [log.base(0)]), [nothing]);
        expectHeads(await store.heads(spaceA), []);
        const odd = { ...log.base(0), hash: filled(32, 9) };
        expectBegun(await store.begin(spaceA, [odd]), [{ kind: "fork", head: log.head }]);
        expectHeads(await store.heads(spaceA), []);
        await store.append(spaceA, [log.batch(2)]);
        const held = { kind: "begun", head: log.head, news: false } as const;
        expectBegun(await store.begin(spaceA, [log.base(0)]), [held]);
        expectBegun(await store.begin(spaceA, [odd]), [{ kind: "fork", head: log.head }]);
        await expectHeld(store, log, 1);
      });

      test("makes append skip a batch's pruned entries and store its new ones", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        log.batch(4);
        await store.begin(spaceA, [log.base(4)]);
        log.batch(4);
        const batch = log.slice(2, 6);
        for (const bytes of [batch.hashes[0], batch.hashes[1], batch.previous]) bytes?.fill(9);
        const six = { ...log.head, from: 5, to: 6, hash: log.hashAt(6) };
        expectAppended(await store.append(spaceA, [batch]), [
          { kind: "held", news: true, head: six },
        ]);
        const eight = { ...log.head, from: 5 };
        for (const [batches, news] of [
          [log.slice(3, 8), true],
          [log.slice(1, 8), false],
          [log.slice(1, 4), false],
          [log.slice(1, 2), false],
        ] as const) {
          const expected = { kind: "held", news, head: eight } as const;
          expectAppended(await store.append(spaceA, [batches]), [expected]);
        }
        await expectHeld(store, log, 5);
      });

      test("makes append reject a batch that does not chain to the pruned entries or leaves a gap", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        log.batch(4);
        const other = log.fork();
        await store.begin(spaceA, [log.base(4)]);
        const empty = { ...log.head, from: 5 };
        const odd = { ...log.fork().batch(1), previous: filled(32, 9) };
        const oddBelow = new TestLog(ana);
        oddBelow.batch(5);
        const fork = { kind: "fork", head: empty } as const;
        const batches = [odd, oddBelow.slice(3, 5), oddBelow.slice(4, 4)];
        expectAppended(await store.append(spaceA, batches), [fork, fork, fork]);
        other.batch(2);
        const late = other.slice(6, 6);
        expectAppended(await store.append(spaceA, [late]), [{ kind: "gap", to: 4 }]);
        expectHeads(await store.heads(spaceA), [empty]);
        await store.append(spaceA, [log.batch(2)]);
        const outcome = await store.append(spaceA, [other.slice(5, 6)]);
        expectAppended(outcome, [{ kind: "fork", head: { ...log.head, from: 5 } }]);
        await expectHeld(store, log, 5);
      });

      test("keeps the hash of the last pruned entry readable", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        log.batch(4);
        await store.begin(spaceA, [log.base(4)]);
        const base = [plain(log.hashAt(4))];
        expect(await store.hashes(spaceA, ana, 4, 4)).toEqual(base);
        expect(await store.hashes(spaceA, ana, 4, 9)).toEqual(base);
        expect(await store.hashes(spaceA, ana, 3, 9)).toEqual([]);
        expect(await store.hashes(spaceA, ana, 5, 9)).toEqual([]);
        await store.append(spaceA, [log.batch(2), log.batch(2)]);
        const all = [...base, ...log.slice(5, 8).hashes.map(plain)];
        expect(await store.hashes(spaceA, ana, 4, 4)).toEqual(base);
        expect(await store.hashes(spaceA, ana, 4, 7)).toEqual(all.slice(0, 4));
        expect(await store.hashes(spaceA, ana, 4, 99)).toEqual(all);
        expect(await store.hashes(spaceA, ana, 5, 6)).toEqual(all.slice(1, 3));
        expect(await store.hashes(spaceA, ana, 3, 8)).toEqual([]);
      });

      test("handles the requests of one call separately, in order", async () => {
        const store = await freshStore();
        const [anas, bens] = [new TestLog(ana), new TestLog(ben)];
        await store.append(spaceA, [anas.batch(3), bens.batch(3)]);
        await store.append(spaceB, [anas.slice(1, 3)]);
        const other = { ...bens.base(2), hash: filled(32, 9) };
        const bases = [anas.base(1), other, anas.base(2), anas.base(1), bens.base(3)];
        const anasHead = { ...anas.head, from: 3 };
        expectBegun(await store.begin(spaceA, bases), [
          { kind: "begun", head: { ...anas.head, from: 2 }, news: true },
          { kind: "fork", head: bens.head },
          { kind: "begun", head: anasHead, news: true },
          { kind: "begun", head: anasHead, news: false },
          { kind: "begun", head: { ...bens.head, from: 4 }, news: true },
        ]);
        expectHeads(await store.heads(spaceA), [anasHead, { ...bens.head, from: 4 }]);
        expectHeads(await store.heads(spaceB), [anas.head]);
      });

      test("does not retain the caller's buffer", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        log.batch(2);
        const base = structuredClone(log.base(2));
        await store.begin(spaceA, [base]);
        for (const bytes of [base.hash, base.publicKey]) bytes.fill(0xee);
        expectHeads(await store.heads(spaceA), [{ ...log.head, from: 3 }]);
        await store.append(spaceA, [log.batch(1)]);
        expectHeads(await store.heads(spaceA), [{ ...log.head, from: 3 }]);
        expect(await store.hashes(spaceA, ana, 2, 2)).toEqual([plain(log.hashAt(2))]);
      });

      test("leaves the same log for any order of appends and prunes", async () => {
        const counts = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1, maxLength: 8 });
        const order = fc.iterator(fc.double({ min: 0, max: 1, noNaN: true }));
        const bases = fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 1, maxLength: 3 });
        await fc.assert(
          fc.property(counts, order, bases, async (batchCounts, dice, seqs) => {
            const store = await freshStore();
            const log = new TestLog(ana);
            let from = 1;
            for (const [index, count] of batchCounts.entries()) {
              const batch = log.batch(count, { bodyBytes: 40 });
              const [head] = await store.heads(spaceA);
              if (batch.first === (head?.to ?? 0) + 1) await store.append(spaceA, [batch]);
              const seq = seqs[index];
              if (seq === undefined) continue;
              const base = log.base(Math.min(seq, log.length));
              const [outcome] = await store.begin(spaceA, [base]);
              from = Math.max(from, base.seq + 1);
              expect(outcome).toMatchObject({ kind: "begun", head: { from } });
            }
            await deliver(store, log, dice);
            expectHeads(await store.heads(spaceA), [{ ...log.head, from }]);
            await expectHeld(store, log, from);
            await disposeAll();
          }),
          { numRuns: orders },
        );
      });
    });

    branchContract({ fresh, freshStore, disposeAll, orders });

    describe("registers (a device's latest signed values)", () => {
      test("keep the highest version number", async () => {
        const store = await freshStore();
        const second = register(ana, names[0], 2);
        expect(await store.putRegisters(spaceA, [second])).toEqual([true]);
        expect(await store.putRegisters(spaceA, [register(ana, names[0], 1)])).toEqual([false]);
        expectRegisters(await store.registers(spaceA), [second]);
        const third = register(ana, names[0], 3);
        expect(await store.putRegisters(spaceA, [third])).toEqual([true]);
        expectRegisters(await store.registers(spaceA), [third]);
      });

      test("with equal version numbers keep the greater body hash", async () => {
        const store = await freshStore();
        const smaller = register(ana, names[0], 5, 0x10);
        const greater = register(ana, names[0], 5, 0x90);
        expect(await store.putRegisters(spaceA, [smaller])).toEqual([true]);
        expect(await store.putRegisters(spaceA, [greater])).toEqual([true]);
        expect(await store.putRegisters(spaceA, [smaller])).toEqual([false]);
        expect(await store.putRegisters(spaceA, [greater])).toEqual([false]);
        expectRegisters(await store.registers(spaceA), [greater]);
      });

      test("are stored once per replica and name", async () => {
        const store = await freshStore();
        const all = [
          register(ana, names[0], 1),
          register(ana, names[1], 1),
          register(ben, names[0], 1),
        ];
        expect(await store.putRegisters(spaceA, all)).toEqual([true, true, true]);
        expectRegisters(await store.registers(spaceA), all);
      });

      test("in one call are processed in order", async () => {
        const store = await freshStore();
        const [first, third] = [register(ana, names[0], 1), register(ana, names[0], 3)];
        const second = register(ana, names[0], 2);
        expect(await store.putRegisters(spaceA, [first, third, second])).toEqual([
          true,
          true,
          false,
        ]);
        expectRegisters(await store.registers(spaceA), [third]);
      });

      test("support version numbers up to 2^53 − 1", async () => {
        const store = await freshStore();
        const last = register(ana, names[0], Number.MAX_SAFE_INTEGER);
        await store.putRegisters(spaceA, [last]);
        expectRegisters(await store.registers(spaceA), [last]);
      });

      test("are copied from the caller's buffer", async () => {
        const store = await freshStore();
        const kept = register(ana, names[0], 1);
        const before = structuredClone(kept);
        await store.putRegisters(spaceA, [kept]);
        for (const bytes of [kept.bytes, kept.bodyHash, kept.publicKey]) bytes.fill(0xee);
        expectRegisters(await store.registers(spaceA), [before]);
      });
    });

    test("two spaces are isolated from each other", async () => {
      const store = await freshStore();
      const inA = new TestLog(ana);
      const inB = new TestLog(ana);
      await store.append(spaceA, [inA.batch(2)]);
      await store.append(spaceB, [inB.batch(3)]);
      await store.putRegisters(spaceA, [register(ana, names[0], 9)]);
      expectHeads(await store.heads(spaceA), [inA.head]);
      expectHeads(await store.heads(spaceB), [inB.head]);
      expectBatch(await store.read(spaceA, ana, 1, anyBytes), inA.slice(1, 2));
      expect(await store.registers(spaceB)).toEqual([]);
      const older = register(ana, names[0], 1);
      expect(await store.putRegisters(spaceB, [older])).toEqual([true]);
    });

    describe("concurrent calls", () => {
      test("take effect in the order they were made", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        const appends = Array.from({ length: 20 }, () => store.append(spaceA, [log.batch(2)]));
        const outcomes = (await Promise.all(appends)).flat();
        expect(outcomes.map(({ kind }) => kind)).toEqual(Array.from({ length: 20 }, () => "held"));
        expectBatch(await store.read(spaceA, ana, 1, anyBytes), log.slice(1, 40));
      });

      test("report only one of several identical batches as new", async () => {
        const store = await freshStore();
        const batch = new TestLog(ana).batch(3);
        const appends = Array.from({ length: 10 }, () => store.append(spaceA, [batch]));
        const outcomes = (await Promise.all(appends)).flat();
        expect(outcomes.filter((outcome) => outcome.kind === "held" && outcome.news)).toHaveLength(
          1,
        );
        expect(outcomes.every(({ kind }) => kind === "held")).toBe(true);
      });

      test("store one of ten conflicting batches for the same log, and report the others as forks", async () => {
        const store = await freshStore();
        const branches = Array.from({ length: 10 }, () => new TestLog(ana));
        const appends = branches.map((branch) => store.append(spaceA, [branch.batch(2)]));
        const outcomes = (await Promise.all(appends)).flat();
        expect(outcomes.filter(({ kind }) => kind === "held")).toHaveLength(1);
        expect(outcomes.filter(({ kind }) => kind === "fork")).toHaveLength(9);
        const winner = outcomes.findIndex(({ kind }) => kind === "held");
        const [head] = await store.heads(spaceA);
        expect(plain(head?.hash)).toEqual(plain(branches[winner]?.hash));
      });

      test("from many replicas are all stored", async () => {
        const store = await freshStore();
        const logs = Array.from({ length: 30 }, (_, index) => new TestLog(replica(index + 1)));
        await Promise.all(
          logs.map(async (log) => {
            for (let count = 0; count < 5; count++) await store.append(spaceA, [log.batch(2)]);
          }),
        );
        expectHeads(
          await store.heads(spaceA),
          logs.map((log) => log.head),
        );
      });
    });

    describe("close", () => {
      test("can be called twice, and makes all other calls fail", async () => {
        const store = await freshStore();
        const batch = new TestLog(ana).batch(1);
        await store.close();
        await store.close();
        await expect(store.append(spaceA, [batch])).rejects.toThrow(/closed/);
        const base = { ...batch, seq: 1, hash: zeroHash };
        await expect(store.begin(spaceA, [base])).rejects.toThrow(/closed/);
        await expect(store.heads(spaceA)).rejects.toThrow(/closed/);
        await expect(store.read(spaceA, ana, 1, anyBytes)).rejects.toThrow(/closed/);
        await expect(store.registers(spaceA)).rejects.toThrow(/closed/);
      });
    });

    for (const after of durable ? (["close", "crash"] as const) : []) {
      test(`acknowledged writes survive a ${after}`, async () => {
        const { store, reopen } = await fresh();
        if (reopen === undefined) throw new Error(`${name} is durable but cannot be opened again`);
        const log = new TestLog(ana);
        const kept = register(ben, names[0], 4);
        const [begun, empty] = [new TestLog(ben), new TestLog(replica(3))];
        await store.append(spaceA, [log.batch(3), log.batch(2), begun.batch(4)]);
        empty.batch(7);
        await store.begin(spaceA, [begun.base(2), empty.base(7)]);
        await store.putRegisters(spaceA, [kept]);
        if (after === "close") await store.close();
        const again = await reopen(after);
        const heads = [{ ...begun.head, from: 3 }, { ...empty.head, from: 8 }, log.head];
        expectHeads(await again.heads(spaceA), heads);
        await expectHeld(again, begun, 3);
        await expectHeld(again, empty, 8);
        expectBatch(await again.read(spaceA, ana, 1, anyBytes), log.slice(1, 5));
        expectBatch(await again.read(spaceA, ana, 2, 1), log.slice(2, 3));
        expectRegisters(await again.registers(spaceA), [kept]);
        const more = await again.append(spaceA, [log.batch(1)]);
        expectAppended(more, [{ kind: "held", news: true, head: log.head }]);
      });
    }
  });
}

// Logs to store
