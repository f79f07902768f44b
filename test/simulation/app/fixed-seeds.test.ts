/** Runs seeds 1 to 100 of the app workload, and prints what they covered. */
import { afterAll, expect, it } from "vitest";
import { excessExcuses } from "./excuses.ts";
import { neverEffective, sumOf, type Tally } from "./tally.ts";
import { AppThread } from "./thread.ts";

const seeds = Array.from({ length: 100 }, (_, index) => 1 + index);
const thread = new AppThread(false);
const tallies: Tally[] = [];
afterAll(() => thread.close());

it.each(seeds)(
  "a simulation of random user actions in the app finds no fault (fixed seed %i)",
  async (seed) => {
    const { violations, lines, tally } = await thread.run({ seed });
    tallies.push(tally);
    // A failure shows the steps that led to it.
    expect(violations.length > 0 ? [...lines, ...violations] : violations).toEqual([]);
  },
);

it("makes every action take effect in at least one fixed seed", () => {
  const total = sumOf(tallies);
  process.stdout.write(`${JSON.stringify(total, undefined, 2)}\n`);
  expect(tallies).toHaveLength(seeds.length);
  expect(neverEffective(total)).toEqual([]);
});

it("applies only the listed excuses across the fixed seeds, and none more often than listed", () => {
  expect(tallies).toHaveLength(seeds.length);
  expect(excessExcuses(sumOf(tallies).excused)).toEqual([]);
});
