/** Tests the simulator itself: it finds planted bugs, and shrinks failures. */
import { describe, expect, it } from "vitest";
import { timeLimit } from "../../scripts/test/idle-time.ts";
import { hunt, mutants } from "./mutants.ts";
import { faultKinds } from "./options.ts";
import { run } from "./run.ts";
import { promiseOf, shrink } from "./shrink.ts";

/** The seeds that last found the bugs with the longest searches. They are tried first, to save time. */
const likelySeeds: Readonly<Record<string, number>> = {
  "a clock counts for both branches": 8,
  "acknowledge what was dropped": 27,
  "proofs of access not verified": 44,
  "entries not verified": 18,
  "failure taken for a commit": 27,
  "confirm before commit": 20,
  "own append never tried again": 18,
  "only the first dependency named": 13,
  "peer id used again": 27,
  "lost entries are not reported": 27,
  "branch without its proof": 27,
  "receipts cover snapshot parts that have not arrived": 14,
  "pins follow arrival order": 8,
};

describe("planted bugs", () => {
  it.each(mutants.map((mutant) => [mutant.name, mutant] as const))(
    "finds the bug: %s",
    async (name, mutant) => {
      const likely = likelySeeds[name];
      const atOnce = likely === undefined ? undefined : await hunt(mutant, likely, 1);
      const found = atOnce ?? (await hunt(mutant, 1, 60));
      expect(found, `60 seeds found no violation of: ${mutant.breaks}`).toBeDefined();
    },
    timeLimit(360_000),
  );
});

describe("a failing seed", () => {
  it(
    "is reduced to a smaller, repeatable simulation that fails the same check",
    async () => {
      const mutant = mutants.find(({ name }) => name === "relaxed own commits");
      const found = mutant && (await hunt(mutant, 2, 60));
      if (found === undefined) throw new Error("nothing to shrink");
      const { outcome } = await shrink(found.outcome, mutant);
      const { options } = outcome;
      expect(promiseOf(outcome)).toBe(promiseOf(found.outcome));
      expect(faultKinds.filter((kind) => options.faults[kind] > 0)).toEqual([]);
      expect(options).toMatchObject({ devices: 2, tabsMax: 1, relays: 1, readsPerSecond: 0 });
      expect(outcome.events).toBeLessThan(found.outcome.events);

      const again = await run(options, mutant);
      expect(again.traceHash).toBe(outcome.traceHash);
    },
    timeLimit(180_000),
  );

  it("counts as the same failure as another if their messages differ only in ids and numbers", () => {
    const told = promiseOf({ violations: ["device 2 lost 1f3a:7 with its power"] });
    expect(promiseOf({ violations: ["device 0 lost beef:12 with its power", "more"] })).toBe(told);
    expect(promiseOf({ violations: ["device 0 lost m4"] })).not.toBe(told);
    expect(promiseOf({ violations: [] })).toBeUndefined();
  });
});
