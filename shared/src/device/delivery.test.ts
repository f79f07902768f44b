import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { documentId, prefixOf, type ReplicaId, replicaId } from "../id/id.ts";
import { lamportLimitAfter, lamportMax } from "../log/plain.ts";
import { stateForRedelivery } from "./redelivery.ts";
import { Delivery, type DecryptedEntry } from "./delivery.ts";
import type { AppliedState } from "./store.ts";

const [log, branch, other] = [1, 2, 3].map((byte) => replicaId(new Uint8Array(16).fill(byte))) as [
  ReplicaId,
  ReplicaId,
  ReplicaId,
];
const split = {
  replica: log,
  into: branch,
  branch: { signer: log, seq: 40, hash: new Uint8Array(32) },
};
const nothing: AppliedState = { version: 2, vector: new Map(), frontier: [], lamport: 0 };

const entry = (
  replica: ReplicaId,
  seq: number,
  lamport: number,
  after?: readonly [ReplicaId, number],
): DecryptedEntry => ({
  ...{ replica, seq, hash: new Uint8Array(32), nonces: new Map(), openedAt: 1 },
  plain: {
    deps: after === undefined ? [] : [{ replica: prefixOf(after[0]), seq: after[1] }],
    lamport,
    document: documentId(new Uint8Array(8)),
    operations: [{ kind: 0x30, payload: new Uint8Array() }],
  },
});
const begun = () => {
  const delivery = new Delivery(nothing, () => "through");
  for (const each of [log, branch, other]) delivery.know(each);
  return delivery;
};

describe("reapplying entries", () => {
  it("from scratch keeps the Lamport time and causal dependencies for the device's next write", () => {
    const frontier = [
      { replica: other, seq: 7 },
      { replica: log, seq: 30 },
    ];
    const before: AppliedState = { ...nothing, frontier, lamport: 9 };
    expect(stateForRedelivery(before, nothing)).toEqual({ ...nothing, frontier, lamport: 9 });
    const begun: AppliedState = {
      version: 3,
      vector: new Map([[other, 8]]),
      frontier: [{ replica: other, seq: 8 }],
      lamport: 12,
    };
    expect(stateForRedelivery(before, begun)).toEqual({
      ...begun,
      frontier: [
        { replica: other, seq: 8 },
        { replica: log, seq: 30 },
      ],
    });
  });

  it("updates the next write's dependency on an entry that a fork has moved to another log", () => {
    const frontier = [{ replica: log, seq: 45 }];
    const { frontier: named } = stateForRedelivery({ ...nothing, frontier }, nothing, split);
    expect(named).toEqual([{ replica: branch, seq: 45 }]);
  });

  it("keeps only the later of two dependencies that refer to the same history under different log ids", () => {
    const both = [
      { replica: branch, seq: 50 },
      { replica: log, seq: 45 },
    ];
    for (const frontier of [both, both.toReversed()]) {
      const { frontier: named } = stateForRedelivery({ ...nothing, frontier }, nothing, split);
      expect(named).toEqual([{ replica: branch, seq: 50 }]);
    }
  });
});

describe("an entry with an impossibly high Lamport time", () => {
  it("is deferred with its log and dependants, and blocks no other entry", () => {
    const delivery = begun();
    const entries = [
      entry(log, 1, 1),
      entry(log, 2, lamportMax),
      entry(log, 3, 4),
      entry(branch, 1, 2, [log, 1]),
      entry(branch, 2, 5, [log, 2]),
      entry(other, 1, 3, [branch, 1]),
    ];
    for (const each of entries) delivery.add(each);
    delivery.take(100);
    const { vector, lamport } = delivery.state;
    expect(vector).toEqual(
      new Map([
        [log, 1],
        [branch, 1],
        [other, 1],
      ]),
    );
    // The next writer continues from this time.
    expect(lamport).toBe(3);
    expect(delivery.isHeldBack(log)).toBe(true);
  });

  it("is deferred until enough entries have arrived to make that time plausible", () => {
    const delivery = begun();
    delivery.add(entry(log, 1, lamportLimitAfter(2)));
    delivery.add(entry(other, 1, 1));
    delivery.take(100);
    expect(delivery.appliedTo(log)).toBe(0);
    delivery.add(entry(other, 2, 2));
    while (delivery.take(100).length > 0);
    expect(delivery.appliedTo(log)).toBe(1);
  });

  it("is applied if it depends on a removed member's entries that make that time plausible", () => {
    const passes = ({ replica, seq }: Pick<DecryptedEntry, "replica" | "seq">) =>
      replica === log && seq > 1 ? "built on" : "through";
    const delivery = new Delivery(nothing, passes);
    for (const each of [log, other]) delivery.know(each);
    delivery.add(entry(log, 1, 1));
    delivery.add(entry(log, 2, lamportLimitAfter(1)));
    delivery.add(entry(other, 1, lamportLimitAfter(1) + 1, [log, 2]));
    while (delivery.take(100).length > 0);
    expect(delivery.appliedTo(other)).toBe(1);
  });

  it("leads to the same final state in any arrival order", async () => {
    const steps = fc.array(
      fc.record({ from: fc.nat(2), leap: fc.integer({ min: -1, max: 4 }), knows: fc.nat(2) }),
      { maxLength: 12 },
    );
    const order = fc.array(fc.nat(2), { maxLength: 24 });
    await fc.assert(
      fc.property(steps, order, order, (all, firstOrder, secondOrder) => {
        const logs = [log, branch, other].map(() => [] as DecryptedEntry[]);
        const ids = [log, branch, other];
        for (const { from, leap, knows } of all) {
          const own = logs[from];
          const [id, known] = [ids[from], ids[knows]];
          if (own === undefined || id === undefined || known === undefined)
            throw new Error("three");
          const to = logs[knows]?.length ?? 0;
          const time = Math.max(own.length + 1, lamportLimitAfter(leap));
          own.push(
            entry(id, own.length + 1, time, known === id || to === 0 ? undefined : [known, to]),
          );
        }
        const [one, another] = [firstOrder, secondOrder].map((turns) => {
          const delivery = begun();
          const add = (from: number) => {
            const next = logs[from]?.[delivery.nextSeq(ids[from] ?? log) - 1];
            if (next !== undefined) delivery.add(next);
            while (delivery.take(100).length > 0);
            return next !== undefined;
          };
          for (const from of turns) add(from);
          for (const from of logs.keys()) while (add(from));
          return delivery.state;
        });
        expect(one?.vector).toEqual(another?.vector);
        expect(one?.lamport).toBe(another?.lamport);
      }),
    );
  });
});

it("entries from unauthorised authors are deferred until an authorised author's entry depends on them", () => {
  const passages = new Map([
    [log, "built on"],
    [branch, "alone"],
  ] as const);
  const delivery = new Delivery(nothing, ({ replica }) => passages.get(replica) ?? "through");
  const taken = () => delivery.take(100).map((each) => each.entry.replica);
  delivery.add(entry(log, 1, 1));
  delivery.add(entry(branch, 1, 2, [log, 1]));
  expect(taken()).toEqual([]);
  // Nothing should wait for this log.
  expect(delivery.isHeldBack(branch)).toBe(true);
  delivery.add(entry(other, 1, 3, [branch, 1]));
  expect(taken()).toEqual([log, branch, other]);
});

it("of two conflicting first entries in a log, the one with a plausible Lamport time is applied, along with its dependants", () => {
  const delivery = begun();
  delivery.add(entry(log, 1, lamportMax));
  delivery.add({ ...entry(branch, 1, 1), branch: { ...split.branch, seq: 1 } });
  delivery.add(entry(other, 1, 2, [log, 1]));
  expect(delivery.take(100).map((each) => each.entry.replica)).toEqual([branch, other]);
});

it("when building a snapshot, an entry is left out if the exact entry that it depends on has not arrived", () => {
  const delivery = new Delivery(nothing, () => "through", { needsNamed: true });
  delivery.know(branch, { ...split.branch, seq: 1 });
  delivery.add(entry(log, 1, 1));
  delivery.add(entry(other, 1, 2, [branch, 1]));
  expect(delivery.take(100).map((each) => each.entry.replica)).toEqual([log]);
});

it("an unauthorised author cannot get a deferred entry applied by forking their log with an entry that depends on it", () => {
  const delivery = new Delivery(nothing, ({ replica, seq }) => {
    if (replica === other) return "through";
    return seq <= 2 ? "alone" : "built on";
  });
  delivery.add(entry(other, 1, 3, [log, 2]));
  delivery.add({ ...entry(branch, 2, 2, [log, 3]), branch: { ...split.branch, seq: 2 } });
  for (const seq of [1, 2, 3]) delivery.add(entry(log, seq, seq));
  delivery.take(100);
  expect([log, branch, other].map((each) => delivery.appliedTo(each))).toEqual([2, 1, 1]);
});

it("an entry is applied after its dependency even if a fork has moved that dependency to another log", () => {
  const delivery = new Delivery(nothing, ({ replica }) =>
    replica === other ? "through" : "built on",
  );
  delivery.add(entry(log, 1, 1));
  delivery.add({ ...entry(branch, 2, 2), branch: { ...split.branch, seq: 2 } });
  delivery.add(entry(other, 1, 3, [log, 2]));
  expect(delivery.take(100).map((each) => each.entry.replica)).toEqual([log, branch, other]);
});

describe("the on-screen preview of entries that are not applied yet", () => {
  it("shows an entry only if it is next in its author's log and everything that it depends on is already shown", () => {
    const delivery = begun();
    delivery.add(entry(other, 1, 1));
    delivery.take(100);
    const before = delivery.state;
    const shown = new Map([[other, 1]]);
    const foreseen = (...entries: readonly DecryptedEntry[]) =>
      delivery.foresee(entries, (replica) => shown.get(replica) ?? 0).map((each) => each.entry.seq);
    const [one, two, three] = [
      entry(log, 1, 2, [other, 1]),
      entry(log, 2, 3),
      entry(log, 3, 4, [other, 2]),
    ];
    expect(foreseen(one, two, three)).toEqual([1, 2]);
    expect(foreseen(two)).toEqual([]);
    expect(foreseen(entry(log, 1, lamportMax))).toEqual([]);
    expect(foreseen({ ...one, plain: undefined })).toEqual([]);
    // The entry is delivered, but not displayed yet.
    shown.clear();
    expect(foreseen(one)).toEqual([]);
    expect(delivery.state).toEqual(before);
  });

  it("shows nothing from an author who is not allowed to write", () => {
    const delivery = new Delivery(nothing, () => "built on");
    delivery.know(log);
    expect(delivery.foresee([entry(log, 1, 1)], () => 0)).toEqual([]);
  });
});
