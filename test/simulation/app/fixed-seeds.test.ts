/** Runs fixed seeds of the app workload, ten of them long, and prints what they covered. */
import { afterAll, expect, it } from "vitest";
import { catchingUpSteps } from "./catching-up-steps.ts";
import { excessExcuses } from "./excuses.ts";
import { neverEffective, sumOf, type Tally } from "./tally.ts";
import { listSteps } from "./list-steps.ts";
import { AppThread } from "./thread.ts";

const seedsWithCalls = [406, 427];
const seedsWithWatchers = [503, 506, 518];
const seedsWithEviction = [624, 662, 683];
const seedsWithPasskeys = [827, 939, 1604];
const seeds = [
  ...Array.from({ length: 100 }, (_, index) => 301 + index),
  ...seedsWithCalls,
  ...seedsWithWatchers,
  ...seedsWithEviction,
  ...seedsWithPasskeys,
];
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

it("a demoted member with changes that no relay accepts revokes a device without delay", async () => {
  const steps = [
    ["createLink", 8129, 0],
    ["setRole", 6874, 20],
    ["answerEvent", 154, 20],
    ["revokeDevice", 7014, "sync"],
  ] as const;
  const world = { people: 3, diskMsMax: 40, cryptoMsMax: 5, outlivesRelay: false };
  const { violations, lines } = await thread.run({ seed: 82000081, ...world, steps });
  expect(lines.join("\n")).toMatch(/makes Ben reader[^]*Ben\/1 tab 0 revokes Ben\/2/u);
  expect(violations).toEqual([]);
});

it("a restored device that is demoted before any writer has seen it becomes idle", async () => {
  const steps = [
    ["stopRelay", 7220, "sync"],
    ["removeAndEndLinks", 3620, "sync"],
    ["type", 6895, 0],
    ["goOffline", 825, "sync"],
    ["recover", 6963, "sync"],
    ["labelNote", 8329, "sync"],
    ["chooseEventTime", 9975, "sync"],
    ["deleteNote", 5596, "sync"],
    ["restoreBackup", 292, 0],
    ["setRole", 7183, "sync"],
    ["setRole", 4768, "sync"],
    ["restoreEvent", 4017, 20],
  ] as const;
  const world = { people: 3, diskMsMax: 40, cryptoMsMax: 0, outlivesRelay: false };
  const { violations, lines } = await thread.run({ seed: 115000341, ...world, steps });
  expect(lines.join("\n")).toMatch(
    /replaced by Cleo\/2[^]*makes Cleo reader[^]*Cleo\/2 tab 0 changes/u,
  );
  expect(violations).toEqual([]);
});

it("exercises every action at least once across the fixed seeds", async () => {
  // A seed with a replacement also starts conversations, whose first messages would add excuses.
  const world = { seed: 1, people: 2, diskMsMax: 0, cryptoMsMax: 0 };
  const replacing = await thread.run({ ...world, steps: [["replaceMember", 6, 0]] });
  expect(replacing.violations).toEqual([]);
  const listing = await thread.run(listSteps);
  expect(listing.violations).toEqual([]);
  const steps = ["lockNote", "changeLockedNote", "unlockNote"].map(
    (name) => [name, 1, "sync"] as const,
  );
  const locking = await thread.run({ ...world, steps });
  expect(locking.violations).toEqual([]);
  const catchingUp = await thread.run(catchingUpSteps);
  expect(catchingUp.violations).toEqual([]);
  const scripted = [replacing, listing, locking, catchingUp].map(({ tally }) => tally);
  const total = sumOf([...tallies, ...scripted]);
  process.stdout.write(`${JSON.stringify(total, undefined, 2)}\n`);
  expect(tallies).toHaveLength(seeds.length);
  expect(neverEffective(total)).toEqual([]);
});

it("applies only the listed excuses across the fixed seeds, and none more often than listed", () => {
  expect(tallies).toHaveLength(seeds.length);
  expect(excessExcuses(sumOf(tallies).excused)).toEqual([]);
});
