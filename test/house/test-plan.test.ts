import { expect, test } from "vitest";
import { plan } from "../../scripts/test/plan.ts";
import { nothing } from "../../scripts/test/report.ts";
import type { Suite } from "../../scripts/test/suites.ts";

const common = { limitMinutes: 1, run: async () => nothing };
const suites: Suite[] = [
  { ...common, name: "whole", quick: "all" },
  { ...common, name: "sliced", quick: ["a"], needs: ["chromium", "redis"], prefers: ["postgres"] },
  { ...common, name: "slow" },
  { ...common, name: "extra", isExtra: true },
];
const all = { filters: [], excluded: [] };

test("the quick test run needs only a browser, and --rest selects exactly the tests that it leaves out", () => {
  expect(plan(suites, { filters: [] })).toMatchObject([
    { name: "whole", ...all },
    { name: "sliced", filters: ["a"], needs: ["chromium"], prefers: [] },
  ]);
  expect(plan(suites, { full: true, rest: true, filters: [] })).toMatchObject([
    { name: "sliced", filters: [], excluded: ["a"] },
    { name: "slow", ...all },
  ]);
});

test("--full and --only run whole suites", () => {
  expect(plan(suites, { full: true, filters: [] })).toMatchObject([all, all, all]);
  expect(plan(suites, { only: "sliced,extra", filters: [] })).toMatchObject([all, all]);
});
