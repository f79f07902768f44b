import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { plan } from "../../scripts/test/plan.ts";
import { nothing } from "../../scripts/test/report.ts";
import { type Suite, suites as realSuites } from "../../scripts/test/suites.ts";
import { root } from "../../scripts/workspace.ts";

const common = { limitMinutes: 1, run: async () => nothing };
const suites: Suite[] = [
  { ...common, name: "whole", quick: "all" },
  {
    ...common,
    name: "sliced",
    quick: ["a"],
    gate: { files: "all" },
    needs: ["chromium", "redis"],
    prefers: ["postgres"],
  },
  {
    ...common,
    name: "sampled",
    gate: { files: ["b"], needs: ["redis"] },
    needs: ["redis", "nginx"],
  },
  { ...common, name: "slow" },
  { ...common, name: "extra", isExtra: true },
];
const all = { filters: [], excluded: [] };

test("the quick test run needs only a browser", () => {
  expect(plan(suites, { filters: [] })).toMatchObject([
    { name: "whole", ...all },
    { name: "sliced", filters: ["a"], needs: ["chromium"], prefers: [] },
  ]);
});

test("--gate selects the gate's files and tools, and repeats nothing of the quick run", () => {
  expect(plan(suites, { gate: true, filters: [] })).toMatchObject([
    { name: "sliced", filters: [], excluded: ["a"], needs: ["chromium", "redis"] },
    { name: "sampled", filters: ["b"], excluded: [], needs: ["redis"] },
  ]);
});

test("--full and --only run whole suites", () => {
  expect(plan(suites, { full: true, filters: [] })).toMatchObject([all, all, all, all]);
  expect(plan(suites, { only: "sliced,extra", filters: [] })).toMatchObject([all, all]);
});

// The runners accept a filter that matches nothing, and an empty list selects a whole suite.
test("every file that the quick run or the gate names exists", () => {
  const lists = realSuites
    .flatMap(({ quick, gate }) => [quick, gate?.files])
    .filter((files) => typeof files === "object");
  expect(lists).not.toContainEqual([]);
  expect(lists.flat().filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

test("tests are skipped only by system, user or browser, and never for a missing program", () => {
  const skip = /\b(?:test|it|describe)\.(?:skip|skipIf|runIf|fixme|todo)\b.*/g;
  const allowed = /process\.platform|process\.getuid|browserName|server\.browser| in navigator/;
  const files = globSync("{client/src,server/src,shared/src,test}/**/*.{ts,tsx}", {
    cwd: root,
    exclude: ["**/node_modules"],
  });
  const others = files.flatMap((path) =>
    (readFileSync(join(root, path), "utf8").match(skip) ?? [])
      .filter((line) => !allowed.test(line))
      .map((line) => `${path}: ${line}`),
  );
  expect(others).toEqual([]);
});
