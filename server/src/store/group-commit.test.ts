import { describe, expect, onTestFinished, test, vi } from "vitest";
import { GroupCommit } from "./group-commit.ts";

describe("group commit", () => {
  test("batches calls from one tick, and calls that arrive during a transaction", async () => {
    const { group, transactions, begun, next } = make();
    const first = [group.add("a"), group.add("b")];
    await begun();
    const then = [group.add("c"), group.add("d"), group.add("e")];
    await next();
    await next();
    expect(await Promise.all([...first, ...then])).toEqual(["A", "B", "C", "D", "E"]);
    expect(transactions).toEqual(["ab", "cde"]);
  });

  test("starts the first three transactions at once and later ones 10 ms apart, and does so again after a quiet period", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const group = new GroupCommit<number, number>({
      commit: async (calls) => calls.map((askedMs) => performance.now() - askedMs),
      isCallAtFault: () => false,
      paceMs: 10,
      burst: 2,
      callsMax: 1,
    });
    for (let round = 0; round < 2; round++) {
      const waits = Promise.all(Array.from({ length: 5 }, () => group.add(performance.now())));
      await vi.advanceTimersByTimeAsync(1_000);
      expect(await waits).toEqual([0, 0, 0, 10, 20]);
    }
  });

  test("respects the size limit of a transaction", async () => {
    const { group, transactions, next } = make({ callsMax: 2 });
    const answers = Promise.all(["a", "b", "c"].map((call) => group.add(call)));
    await next();
    await next();
    await answers;
    expect(transactions).toEqual(["ab", "c"]);
  });

  test("isolates a failing call, and commits the others in order", async () => {
    const { group, transactions, next } = make();
    const calls = ["a", "b", "bad", "c", "d"].map((call) => group.add(call));
    const settled = Promise.allSettled(calls);
    for (let count = 0; count < 5; count++) await next();
    expect((await settled).map((each) => ("value" in each ? each.value : "failed"))).toEqual([
      "A",
      "B",
      "failed",
      "C",
      "D",
    ]);
    expect(transactions).toEqual(["abbadcd", "abbad", "ab", "bad", "cd"]);
  });

  test("returns an error only to the call that caused it", async () => {
    const { group, next } = make();
    const settled = Promise.allSettled([group.add("a"), group.add("full"), group.add("b")]);
    await next();
    expect(await settled).toMatchObject([
      { value: "A" },
      { reason: { message: "full" } },
      { value: "B" },
    ]);
  });

  test("fails all queued calls when the database fails, and accepts later ones", async () => {
    const { group, transactions, next } = make({ callsMax: 1 });
    const settled = Promise.allSettled(["down", "a", "b"].map((call) => group.add(call)));
    await next();
    expect((await settled).map(({ status }) => status)).toEqual(Array(3).fill("rejected"));
    const later = group.add("c");
    await next();
    expect(await later).toBe("C");
    expect(transactions).toEqual(["down", "c"]);
  });

  test("signals when all earlier calls have succeeded or failed", async () => {
    const { group, next } = make({ callsMax: 2 });
    const order: string[] = [];
    const note = (word: string) => () => void order.push(word);
    const bad = group.add("bad").catch(note("bad"));
    const a = group.add("a").then(note("a"));
    const settled = group.settled((call) => call !== "z").then(note("settled"));
    const z = group.add("z").then(note("z"));
    for (let count = 0; count < 4; count++) await next();
    await Promise.all([bad, a, settled, z]);
    expect(order).toEqual(["bad", "a", "settled", "z"]);
  });
});

/** Transactions that the test completes one at a time. */
function make({ callsMax = 100 } = {}) {
  const transactions: string[] = [];
  const underWay: (() => void)[] = [];
  let beginning = Promise.withResolvers<void>();
  const group = new GroupCommit<string, string>({
    commit: async (calls) => {
      transactions.push(calls.join(""));
      await new Promise<void>((resolve) => {
        underWay.push(resolve);
        beginning.resolve();
      });
      if (calls.includes("down")) throw new Error("down");
      if (calls.includes("bad")) throw new Error("bad");
      return calls.map((call) => (call === "full" ? new Error("full") : call.toUpperCase()));
    },
    isCallAtFault: (error) => error instanceof Error && error.message === "bad",
    paceMs: 0,
    callsMax,
  });
  const begun = () => beginning.promise;
  const next = async (): Promise<void> => {
    await begun();
    beginning = Promise.withResolvers();
    underWay.shift()?.();
  };
  return { group, transactions, begun, next };
}
