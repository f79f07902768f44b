/**
 * The part of `store.contract.ts` that covers forked logs: `LogStore.split`, and branches that are
 * created by appending a batch.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { ReplicaId } from "../id/id.ts";
import type { Branch } from "./branch.ts";
import { batchEntriesMax } from "./entry.ts";
import {
  ana,
  expectAppended,
  expectHeads,
  expectHeld,
  filled,
  replica,
  spaceA,
  TestLog,
} from "./test-log.contract.ts";
import type { LogHead, LogStore, SplitOff, VerifiedBatch } from "./store.ts";

export interface BranchSubject {
  readonly freshStore: () => Promise<LogStore>;
  /** For tests that open several stores in sequence. */
  readonly disposeAll: () => Promise<void>;
  /** How many random histories to try. */
  readonly orders: number;
  /** `reopen` is undefined for a store that is not durable. */
  readonly fresh: () => Promise<{
    readonly store: LogStore;
    readonly reopen: ((after: "crash") => Promise<LogStore>) | undefined;
  }>;
}

export function branchContract({ fresh, freshStore, disposeAll, orders }: BranchSubject): void {
  const branchId = replica(0xb1);
  const otherId = replica(0xb2);

  const branchOf = (log: TestLog, seq: number): Branch => ({
    signer: log.replica,
    seq,
    hash: log.hashAt(seq),
  });
  const splitAt = (log: TestLog, seq: number, into = branchId) => ({
    replica: log.replica,
    branch: branchOf(log, seq),
    into,
  });
  /** A batch of `log`, relabelled as part of the branch that starts at `seq`. */
  const asBranch = (batch: VerifiedBatch, branch: Branch, into = branchId): VerifiedBatch => ({
    ...batch,
    replica: into,
    branch,
  });
  const branchHead = (log: TestLog, seq: number, from: number, into = branchId): LogHead => ({
    ...log.head,
    replica: into,
    from,
    branch: { ...branchOf(log, seq), base: log.hashAt(from - 1) },
  });
  /** Checks the entries of `log` stored under the branch's id, starting at `from`. */
  const expectBranch = (store: LogStore, log: TestLog, from: number, into: ReplicaId = branchId) =>
    expectHeld(store, log.under(into), from);

  describe("a forked log, where one of two conflicting histories moves to a separate log (the branch),", () => {
    test("keeps the entries from before the conflict, and both logs accept new entries afterwards", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      await store.append(spaceA, [mine.batch(2), mine.batch(3)]);
      const theirs = mine.fork();
      await store.append(spaceA, [mine.batch(2), mine.batch(4)]);
      const rest = { ...mine.head, to: 5, hash: mine.hashAt(5) };
      const branch = branchHead(mine, 6, 6);
      expectSplit(await store.split(spaceA, splitAt(mine, 6)), { kind: "split", rest, branch });
      expectHeads(await store.heads(spaceA), [rest, branch]);
      await expectBranch(store, mine, 6);
      await store.append(spaceA, [theirs.batch(3), theirs.batch(1)]);
      await expectHeld(store, theirs, 1);
      await store.append(spaceA, [asBranch(mine.batch(2), branchOf(mine, 6))]);
      await expectBranch(store, mine, 6);
    });

    test("moves a whole signed batch to the branch if the conflict starts in the middle of that batch", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      await store.append(spaceA, [mine.batch(2), mine.batch(6)]);
      const branch = branchHead(mine, 5, 3);
      const rest = { ...mine.head, to: 2, hash: mine.hashAt(2) };
      expectSplit(await store.split(spaceA, splitAt(mine, 5)), { kind: "split", rest, branch });
      await expectBranch(store, mine, 3);
    });

    test("is deleted if all its entries move to the branch, and can be created again", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      await store.append(spaceA, [mine.batch(4)]);
      const branch = branchHead(mine, 3, 1);
      const split = await store.split(spaceA, splitAt(mine, 3));
      expectSplit(split, { kind: "split", rest: undefined, branch });
      expectHeads(await store.heads(spaceA), [branch]);
      expect(await store.read(spaceA, ana, 1, 100)).toBeUndefined();
      const theirs = new TestLog(ana);
      await store.append(spaceA, [theirs.batch(2)]);
      await expectHeld(store, theirs, 1);
      await expectBranch(store, mine, 1);
    });

    test.each([
      ["starts right after them", 6],
      ["overlaps them", 3],
    ])(
      "keeps the shared entries, and appends a batch from the other history if that batch %s",
      async (_, first) => {
        const { store, reopen } = await fresh();
        const mine = new TestLog(ana);
        await store.append(spaceA, [mine.batch(2), mine.batch(3)]);
        const theirs = mine.fork();
        await store.append(spaceA, [mine.batch(2), mine.batch(4)]);
        theirs.batch(3);
        const rest = { ...mine.head, to: 5, hash: mine.hashAt(5) };
        const branch = branchHead(mine, 6, 6);
        const proof = theirs.slice(first, 8);
        const off = await store.split(spaceA, { ...splitAt(mine, 6), proof });
        expectSplit(off, { kind: "split", rest, branch, proven: theirs.head });
        const again = reopen === undefined ? store : await reopen("crash");
        expectHeads(await again.heads(spaceA), [theirs.head, branch]);
        await expectHeld(again, theirs, 1);
        await expectBranch(again, mine, 6);
      },
    );

    test("contains only the other history if the two conflict from the first entry", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      await store.append(spaceA, [mine.batch(4)]);
      const branch = branchHead(mine, 1, 1);
      const theirs = new TestLog(ana);
      theirs.batchOf([...mine.slice(2, 4).entries]);
      const split = { ...splitAt(mine, 1), proof: theirs.slice(1, 3) };
      const expected = { kind: "split", rest: undefined, branch, proven: theirs.head } as const;
      expectSplit(await store.split(spaceA, split), expected);
      await expectHeld(store, theirs, 1);
      await expectBranch(store, mine, 1);
    });

    test("is still split if the other history's entries do not chain to the shared entries, but does not store them", async () => {
      for (const at of [4, 5]) {
        const store = await freshStore();
        const mine = new TestLog(ana);
        await store.append(spaceA, [mine.batch(2), mine.batch(4)]);
        const odd = new TestLog(ana);
        odd.batch(8, { bodyBytes: 5 });
        const rest = { ...mine.head, to: 2, hash: mine.hashAt(2) };
        const split = { ...splitAt(mine, 5), proof: odd.slice(at === 4 ? 4 : 3, 8) };
        const expected = { kind: "split", rest, branch: branchHead(mine, 5, 3) } as const;
        expectSplit(await store.split(spaceA, split), expected);
        await expectHeld(store, mine.until(2), 1);
      }
    });

    test("keeps its start position after the split if its oldest entries had been pruned", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      mine.batch(5);
      await store.begin(spaceA, [mine.base(5)]);
      const theirs = mine.fork();
      await store.append(spaceA, [mine.batch(4)]);
      const rest = { ...mine.head, from: 6, to: 5, hash: mine.hashAt(5) };
      const branch = branchHead(mine, 7, 6);
      expectSplit(await store.split(spaceA, splitAt(mine, 7)), { kind: "split", rest, branch });
      await store.append(spaceA, [theirs.batch(2)]);
      await expectHeld(store, theirs, 6);
      await expectBranch(store, mine, 6);
    });

    test("is not split if it does not hold the conflicting entry, or if that entry has already been moved", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      mine.batch(3);
      await store.begin(spaceA, [mine.base(2)]);
      await store.append(spaceA, [mine.slice(3, 3), mine.batch(3)]);
      const odd = { ...branchOf(mine, 5), hash: filled(32, 9) };
      const moved = { kind: "moved" } as const;
      for (const branch of [odd, branchOf(mine, 2), { ...odd, seq: 7 }]) {
        const split = { replica: ana, branch, into: branchId };
        expectSplit(await store.split(spaceA, split), moved);
      }
      expectSplit(await store.split(spaceA, splitAt(new TestLog(otherId), 1)), moved);
      await store.split(spaceA, splitAt(mine, 6));
      expectSplit(await store.split(spaceA, splitAt(mine, 5)), moved);
      await expectHeld(store, mine.until(3), 3);
    });

    test("keeps the longer copy of a branch that is stored twice", async () => {
      for (const [longer, expected] of [
        [2, 11],
        [0, 9],
        [-2, 9],
      ] as const) {
        const store = await freshStore();
        const mine = new TestLog(ana);
        await store.append(spaceA, [mine.batch(3), mine.batch(2), mine.batch(4)]);
        const whole = mine.fork();
        if (longer > 0) whole.batch(longer);
        const branch = branchOf(mine, 5);
        const held = whole.slice(3, mine.length + longer);
        await store.append(spaceA, [asBranch(held, branch)]);
        const off = await store.split(spaceA, splitAt(mine, 5));
        expect(off).toMatchObject({ kind: "split", rest: { to: 3 }, branch: { to: expected } });
        await expectHeld(store, mine.until(3), 1);
        await expectBranch(store, whole.until(expected), longer >= 0 ? 3 : 4);
        const theirs = mine.until(3);
        await store.append(spaceA, [theirs.batch(8)]);
        await expectHeld(store, theirs, 1);
      }
    });

    test.each([
      ["some", 3],
      ["none", 0],
    ])(
      "discards entries that the branch has already pruned instead of moving them, leaving %s in the original log",
      async (_, kept) => {
        const { store, reopen } = await fresh();
        const mine = new TestLog(ana);
        if (kept > 0) await store.append(spaceA, [mine.batch(kept)]);
        const theirs = mine.fork();
        await store.append(spaceA, [mine.batch(2), mine.batch(1)]);
        const whole = mine.fork();
        whole.batch(6);
        const branch = branchOf(mine, kept + 1);
        const base = { ...whole.base(kept + 7), replica: branchId, branch };
        await store.begin(spaceA, [base]);
        theirs.batch(4);
        const off = await store.split(spaceA, {
          ...splitAt(mine, kept + 1),
          proof: theirs.slice(kept + 1, kept + 4),
        });
        const begun = branchHead(whole.until(kept + 7), kept + 1, kept + 8);
        const rest = kept === 0 ? undefined : { ...mine.head, to: kept, hash: mine.hashAt(kept) };
        expectSplit(off, { kind: "split", rest, branch: begun, proven: theirs.head });
        const again = reopen === undefined ? store : await reopen("crash");
        expectHeads(await again.heads(spaceA), [theirs.head, begun]);
        await expectHeld(again, theirs, 1);
        await again.append(spaceA, [asBranch(whole.slice(kept + 8, kept + 9), branch)]);
        await expectBranch(again, whole, kept + 8);
      },
    );

    test("does not modify a stored branch that has different entries", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      await store.append(spaceA, [mine.batch(3), mine.batch(2)]);
      const other = mine.fork();
      await store.append(spaceA, [mine.batch(2)]);
      other.batch(4);
      await store.append(spaceA, [asBranch(other.slice(4, 9), branchOf(mine, 4))]);
      expectSplit(await store.split(spaceA, splitAt(mine, 4)), { kind: "moved" });
      await expectHeld(store, mine, 1);
      await expectBranch(store, other, 4);
    });

    test("can fork again, before or within the branch", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      for (let round = 0; round < 9; round++) await store.append(spaceA, [mine.batch(1)]);
      await store.split(spaceA, splitAt(mine, 5));
      const within = { ...splitAt(mine, 8, otherId), replica: branchId };
      const outcome = await store.split(spaceA, within);
      const rest = { ...branchHead(mine.until(7), 5, 5) };
      const branch = branchHead(mine, 8, 8, otherId);
      expectSplit(outcome, { kind: "split", rest, branch });
      const third = replica(0xb3);
      await store.split(spaceA, splitAt(mine, 3, third));
      await expectHeld(store, mine.until(2), 1);
      await expectBranch(store, mine.until(4), 3, third);
      await expectBranch(store, mine.until(7), 5);
      await expectBranch(store, mine, 8, otherId);
    });

    test("stays split after the store is reopened", async () => {
      const { store, reopen } = await fresh();
      if (reopen === undefined) return;
      const mine = new TestLog(ana);
      await store.append(spaceA, [mine.batch(3), mine.batch(3)]);
      const theirs = mine.until(3);
      await store.split(spaceA, splitAt(mine, 5));
      const again = await reopen("crash");
      expectHeads(await again.heads(spaceA), [theirs.head, branchHead(mine, 5, 4)]);
      await again.append(spaceA, [theirs.batch(2), asBranch(mine.batch(1), branchOf(mine, 5))]);
      await expectHeld(again, theirs, 1);
      await expectBranch(again, mine, 4);
    });

    test("can be split at any length and with any batch sizes", async () => {
      const lengths = fc.array(fc.integer({ min: 1, max: 90 }), { minLength: 1, maxLength: 12 });
      await fc.assert(
        fc.property(lengths, fc.double({ min: 0, max: 1, noNaN: true }), async (batches, place) => {
          const store = await freshStore();
          const mine = new TestLog(ana);
          const ends = [0];
          const given = batches.map((length) => {
            const batch = mine.batch(length, { bodyBytes: 300 });
            ends.push(mine.length);
            return batch;
          });
          await store.append(spaceA, given);
          const seq = 1 + Math.floor(place * (mine.length - 1));
          const end = Math.max(...ends.filter((each) => each < seq));
          await store.split(spaceA, splitAt(mine, seq));
          await expectBranch(store, mine, end + 1);
          const rest = mine.until(end);
          if (end > 0) await expectHeld(store, rest, 1);
          await store.append(spaceA, [rest.batch(7), asBranch(mine.batch(7), branchOf(mine, seq))]);
          await expectHeld(store, rest, 1);
          await expectBranch(store, mine, end + 1);
          await disposeAll();
        }),
        { numRuns: orders },
      );
    });
  });

  describe("a new branch (a separate log for one of a forked log's conflicting histories)", () => {
    test("is created by storing a batch that begins before the first conflicting entry", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      mine.batch(9);
      const branch = branchOf(mine, 6);
      const outcome = await store.append(spaceA, [asBranch(mine.slice(4, 9), branch)]);
      const head = branchHead(mine, 6, 4);
      expectAppended(outcome, [{ kind: "held", news: true, head }]);
      expectHeads(await store.heads(spaceA), [head]);
      await store.append(spaceA, [asBranch(mine.batch(2), branch)]);
      await expectBranch(store, mine, 4);
      const repeated = await store.append(spaceA, [asBranch(mine.slice(2, 11), branch)]);
      expectAppended(repeated, [{ kind: "held", news: false, head: branchHead(mine, 6, 4) }]);
    });

    test("reports a gap if its first batch starts after the fork", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      mine.batch(9);
      const batch = asBranch(mine.slice(7, 9), branchOf(mine, 6));
      expectAppended(await store.append(spaceA, [batch]), [{ kind: "gap", to: 0 }]);
      expectHeads(await store.heads(spaceA), []);
    });

    test("can start at the first entry", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      const branch = { signer: ana, seq: 1, hash: mine.batch(3).hashes[0] ?? filled(32, 0) };
      await store.append(spaceA, [asBranch(mine.slice(1, 3), branch)]);
      expectHeads(await store.heads(spaceA), [branchHead(mine, 1, 1)]);
      await expectBranch(store, mine, 1);
      const read = await store.read(spaceA, branchId, 1, batchEntriesMax);
      expect(read?.branch?.signer).toBe(ana);
    });

    test("can be created without its oldest entries, and then accepts the entries that follow them", async () => {
      const store = await freshStore();
      const mine = new TestLog(ana);
      mine.batch(9);
      const branch = branchOf(mine, 6);
      await store.begin(spaceA, [{ ...mine.base(8), replica: branchId, branch }]);
      expectHeads(await store.heads(spaceA), [
        { ...branchHead(mine, 6, 9), to: 8, hash: mine.hashAt(8) },
      ]);
      await store.append(spaceA, [asBranch(mine.slice(9, 9), branch)]);
      await store.append(spaceA, [asBranch(mine.batch(1), branch)]);
      await expectBranch(store, mine, 9);
    });
  });
}

function expectSplit(found: SplitOff, expected: SplitOff): void {
  expect(found.kind).toBe(expected.kind);
  if (found.kind === "moved" || expected.kind === "moved") return;
  const listed = ({ rest, branch, proven }: typeof found) =>
    [rest, branch, proven].filter((head) => head !== undefined);
  expectHeads(listed(found), listed(expected));
}
