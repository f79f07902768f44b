/**
 * Compares the cold start of two built clients in alternating runs:
 * `node test/bench/cold-start.ts FOLDER_A FOLDER_B [PAIRS]`.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { openTab } from "../browser/harness/device.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import { openBrowser } from "./chat/history.ts";
import { openingMs, watchPaints } from "./chat/watching.ts";

const [first, second, pairs = "30"] = process.argv.slice(2);
if (first === undefined || second === undefined || !/^[1-9]\d*$/.test(pairs)) {
  throw new Error("Usage: cold-start.ts FOLDER_A FOLDER_B [PAIRS]");
}
const cleanups: (() => Promise<void>)[] = [];

/** Installs a build in a new profile. The result restarts the browser and times opening a channel. */
async function install(build: string): Promise<() => Promise<number>> {
  const relay = await RelayProcess.start({ SKEIN_APP: resolve(build) });
  const folder = await mkdtemp(join(tmpdir(), "skein-cold-start-"));
  cleanups.push(
    () => relay.remove(),
    () => rm(folder, { recursive: true, force: true }),
  );
  await using context = await openBrowser(folder);
  const tab = await openTab(context, relay.origin);
  await tab.introduce("Ana");
  await tab.createSpace("Garden");
  await tab.openChannel();
  for (let count = 10; count < 30; count++) await tab.say(`Message ${count}`);
  await tab.keptForOffline();
  const address = tab.page.url();
  return async () => {
    await using browser = await openBrowser(folder);
    await browser.addInitScript(watchPaints);
    return await openingMs(await browser.newPage(), address);
  };
}

function report(name: string, values: readonly number[]): void {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share: number) => sorted[Math.floor(sorted.length * share)]?.toFixed(2);
  process.stdout.write(`${name}: median ${at(0.5)}, quartiles ${at(0.25)} to ${at(0.75)}\n`);
}

try {
  const start = { a: await install(first), b: await install(second) };
  // The first starts fill the browser's code cache.
  for (const build of ["a", "b", "a", "b"] as const) await start[build]();
  const runs: { a: number; b: number }[] = [];
  while (runs.length < Number(pairs)) {
    const run = { a: 0, b: 0 };
    const order = runs.length % 2 === 0 ? (["a", "b"] as const) : (["b", "a"] as const);
    for (const build of order) run[build] = await start[build]();
    runs.push(run);
    process.stdout.write(`${run.a.toFixed(0)} ${run.b.toFixed(0)}\n`);
  }
  report(
    "A (ms)",
    runs.map(({ a }) => a),
  );
  report(
    "B (ms)",
    runs.map(({ b }) => b),
  );
  report(
    "A / B",
    runs.map(({ a, b }) => a / b),
  );
} finally {
  for (const cleanup of cleanups) await cleanup();
}
