/**
 * Runs the suites of scripts/test/suites.ts and ends with `N passed, N failed`. A check without tests
 * of its own counts as one. The exit code is 0 only if something ran and nothing failed.
 *
 *   npm test                                    the quick run, which needs only a browser
 *   npm test -- --gate                          what the gate adds to the last quick run, with the total of both
 *   npm run test:full                           everything
 *   npm test -- --only unit,house               some suites, in full
 *   npm test -- --only unit shared/src/log      some files of them
 *   npm test -- --only firefox,firefox-app      the browser tests in Firefox
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { watchCores } from "./test/cores.ts";
import { compareWithBaseline, keepFileTimes } from "./test/file-times.ts";
import { supportsIdleTime } from "./test/idle-time.ts";
import { endLeftovers, run, runFolder } from "./test/processes.ts";
import { failure, nothing, report, type Result, say, sayName } from "./test/report.ts";
import { plan, type Step } from "./test/plan.ts";
import { suites } from "./test/suites.ts";
import { installAhead, provide, type ToolName } from "./test/tools.ts";
import { root } from "./workspace.ts";

const onCi = !["", "0", "false"].includes(process.env["CI"] ?? "");
const quickReport = join(root, "build/quick-run.json");

const { values, positionals: filters } = parseArgs({
  options: { only: { type: "string" }, full: { type: "boolean" }, gate: { type: "boolean" } },
  allowPositionals: true,
});
/** The timeout of the whole run. That of the gate includes the quick run. */
const totalMsMax = (values.gate ? 89 : 180) * 60_000;
const isQuick = Object.keys(values).length === 0 && filters.length === 0;
const earlier = values.gate ? readQuickRun() : { ms: 0, results: [] };

process.exitCode = await main();

async function main(): Promise<number> {
  const chosen = plan(suites, { ...values, filters });
  if (typeof chosen === "string") {
    say(chosen);
    return 2;
  }
  removeOldRuns();
  mkdirSync(runFolder, { recursive: true });
  if (isQuick) rmSync(quickReport, { force: true });
  const results = [...earlier.results];
  const companionsOf = (name: string) => chosen.filter(({ beside }) => beside === name);
  const companions = new Set(chosen.flatMap(({ name }) => companionsOf(name)));
  const isLong = values.full === true || values.gate === true;
  const fillers = chosen.filter((each) => isLong && each.fillsIdleTime && supportsIdleTime());
  const installing = installAhead(chosen.flatMap(toolsOf));
  const filling = fillers.map(runOnIdleTime);
  // Bundling takes several seconds, which a short run would not win back.
  if (!isQuick && filters.length === 0 && chosen.some(({ startsPrograms }) => startsPrograms)) {
    results.push(...(await bundlePrograms()));
  }
  for (const suite of chosen) {
    if (companions.has(suite) || fillers.includes(suite)) continue;
    if ([suite, ...companionsOf(suite.name)].flatMap(toolsOf).length > 0) await installing;
    // Start these first, so that their tools are installed before anything runs.
    const others = companionsOf(suite.name).map((each) => runSuite(each, true));
    results.push(await runSuite(suite, false), ...(await Promise.all(others)));
  }
  results.push(...(await Promise.all(filling)));
  const leftovers = await endLeftovers();
  if (leftovers.length > 0) {
    const failures = leftovers.map((what) => `left running: ${what}`);
    const outcome = { passed: 0, failed: 1, skipped: [], failures };
    results.push({ name: "leftovers", ms: 0, outcome, note: "" });
  }
  const ms = earlier.ms + performance.now();
  if (isQuick) writeFileSync(quickReport, JSON.stringify({ ms, results }));
  keepFileTimes(results, ms);
  if (values.full && values.only === undefined && filters.length === 0) compareWithBaseline(ms);
  const code = report(results, ms);
  if (code === 0) rmSync(runFolder, { recursive: true, force: true });
  return code;
}

function toolsOf({ needs = [], prefers = [] }: Step): ToolName[] {
  return [...needs, ...prefers];
}

/** Returns a result only on failure. The tests then start the programs from their source. */
async function bundlePrograms(): Promise<Result[]> {
  const deadlineMs = totalMsMax - earlier.ms;
  const { code } = await run({ deadlineMs }, "scripts/test/bundle-programs.ts", []);
  if (code === 0) process.env["SKEIN_TEST_BUNDLED"] = "1";
  const outcome = failure("the relay and the commands could not be bundled");
  return code === 0 ? [] : [{ name: "bundle", ms: 0, outcome, note: "" }];
}

async function runSuite(step: Step, isBackground: boolean): Promise<Result> {
  const { name } = step;
  const startMs = performance.now();
  const busyShare = watchCores();
  if (!isBackground) sayName(name);
  const missing = (step.needs ?? []).filter((tool) => !provide(tool));
  if (missing.length > 0) {
    const what = `${missing.join(", ")} is missing and could not be installed`;
    const note = onCi ? what : `skipped: ${what}`;
    say(note);
    return { name, ms: 0, outcome: onCi ? failure(`${name}: ${what}`) : nothing, note };
  }
  for (const tool of step.prefers ?? []) provide(tool);
  const deadlineMs = Math.min(
    performance.now() + step.limitMinutes * 60_000,
    totalMsMax - earlier.ms,
  );
  const outcome = await step.run({ ...step, deadlineMs, isOnIdleTime: false }, isBackground);
  return { name, ms: performance.now() - startMs, busyShare: busyShare(), outcome, note: "" };
}

async function runOnIdleTime(step: Step): Promise<Result> {
  const startMs = performance.now();
  const deadlineMs = totalMsMax - earlier.ms;
  const outcome = await step.run({ ...step, deadlineMs, isOnIdleTime: true }, true);
  const name = `${step.name} (idle)`;
  return { name, ms: performance.now() - startMs, outcome, note: "" };
}

function readQuickRun(): { ms: number; results: Result[] } {
  if (existsSync(quickReport)) {
    return JSON.parse(readFileSync(quickReport, "utf8")) as ReturnType<typeof readQuickRun>;
  }
  const outcome = failure("`npm test` has not run to its end");
  return { ms: 0, results: [{ name: "quick run", ms: 0, outcome, note: "" }] };
}

/** Deletes the output of failed runs that are more than a day old. */
function removeOldRuns(): void {
  const build = join(root, "build");
  if (!existsSync(build)) return;
  for (const name of readdirSync(build)) {
    const startMs = Number(/^\d+-(\d+)$/.exec(name)?.[1] ?? Infinity);
    if (Date.now() - startMs > 86_400_000) rmSync(join(build, name), { recursive: true });
  }
}
