/**
 * `pnpm simulate [--seeds N] [--seed S] [--minutes M] [--threads T] [--json]` runs seeds S, S+1, …
 * and prints a summary. Every 50th seed runs twice and must give the same trace. One in twenty uses
 * real documents: all with `--docs`, and none with `--opaque`. A failure prints its seed, its last
 * events and the smallest options that violate the same invariant. Replay it with `--seed S --seeds
 * 1`, or with `--options` and the printed JSON.
 *
 * `--tree` simulates the note tree (tree.ts), and `--workload membership` concurrent membership
 * changes (membership.ts), both in one thread. The latter takes a `MembershipFault` as `--options`.
 *
 * `--workload app` runs whole apps (app/command.ts), and takes the same flags.
 *
 * `--mutants` plants each bug of mutants.ts, and prints how many seeds it takes to find.
 */
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { simulateApp } from "./app/command.ts";
import type { Failure } from "./command.ts";
import { attackNames } from "./hostile.ts";
import { hunt, mutants } from "./mutants.ts";
import { type MembershipFault, runMembership } from "./membership.ts";
import { faultKinds, type Mix, type Options, usualMix } from "./options.ts";
import { type Outcome, run } from "./run.ts";
import { shrink } from "./shrink.ts";
import { runTree } from "./tree.ts";
import type { Result, Share } from "./worker.ts";

const { values } = parseArgs({
  options: {
    seeds: { type: "string", default: "1000" },
    seed: { type: "string", default: "1" },
    minutes: { type: "string" },
    threads: { type: "string" },
    json: { type: "boolean", default: false },
    mutants: { type: "boolean", default: false },
    tree: { type: "boolean", default: false },
    workload: { type: "string" },
    docs: { type: "boolean", default: false },
    opaque: { type: "boolean", default: false },
    options: { type: "string" },
    "no-shrink": { type: "boolean", default: false },
  },
});
const count = wholeNumber("seeds", values.seeds);
const first = wholeNumber("seed", values.seed);
const minutes = values.minutes === undefined ? Infinity : wholeNumber("minutes", values.minutes);
const threads =
  values.threads === undefined
    ? availableParallelism()
    : Math.max(1, wholeNumber("threads", values.threads));
const mix: Mix = {
  ...usualMix,
  // Not in the usual mix, where they would change the pinned seeds.
  inboxes: 0.25,
  aged: 0.2,
  frozenLocks: 0.01,
  ...(values.docs ? { documents: 1 } : values.opaque ? { documents: 0 } : {}),
};
const say = values.json ? (_line: string) => {} : (line: string) => console.log(line);

/** The faults, attacks and recoveries that every long sweep must include. */
const expected: readonly string[] = [
  ...faultKinds,
  ...attackNames.map((name) => `hostile: ${name}`),
  "peers met",
  "peers parted",
  "lead taken",
  "fenced",
  "lock stolen",
  "refused write",
  "ephemeral message heard",
  "window full",
  "damage noticed",
  "mended in place",
  "second copy read",
  "damaged log told",
  "log forked",
  "log taken apart",
  "log taken apart at a relay",
  "own log taken back",
  "heard over the bus",
  "told of a loss",
  "died before it told",
  "relay looked around",
  "equivocator gone",
  "operation deferred",
  "deferred operation replayed",
  "messages changed",
  "messages gone",
  "snapshot taken in",
  "snapshot taken in over entries",
  "snapshot confirmed",
  "part came later",
  "order carried out",
  "log limit passed",
  ...(values.opaque
    ? []
    : ["documents compared", "documents compacted", "snapshot met", "peer continued"]),
];
/** Shorter sweeps may miss some. Windows fill in three seeds of a thousand, and snapshots are rare. */
const expectedFromSeeds = 10_000;
const seedsPerMutantMax = 60;

/** The most failures to shrink in one sweep. Later ones are printed unchanged. */
const shrunkMax = 3;
/** The offsets from `--seed` at which searches for planted bugs start. */
const huntsFrom = [0, 1_000, 2_000, 3_000, 4_000];

const started = performance.now();
const elapsedS = (): number => (performance.now() - started) / 1_000;

/** The number of membership seeds that passed each limit. */
const reached = new Map<string, number>();
const workloads = new Map([
  ["tree", runTree],
  [
    "membership",
    (seed: number) =>
      runMembership(seed, JSON.parse(values.options ?? "{}") as MembershipFault, (milestone) =>
        add(reached, [[milestone, 1]]),
      ),
  ],
]);
const named = values.tree ? "tree" : values.workload;
const workload = workloads.get(named ?? "");
const shrinks = !values["no-shrink"];
if (named === "app") {
  const settings = { ...values, options: values.options, first, count, minutes, threads, shrinks };
  const output = { elapsedS, say, report, reportShrunk, summarize };
  if (!(await simulateApp({ ...settings, ...output }))) process.exitCode = 1;
} else if (workload !== undefined && named !== undefined) await simulateAlone(named, workload);
else if (named !== undefined) refuse(`--workload is app, ${[...workloads.keys()].join(" or ")}`);
else if (values.mutants) await huntAll();
else if (values.options !== undefined) await replay(JSON.parse(values.options) as Options);
else await simulate();

async function simulate(): Promise<void> {
  const total = { seeds: 0, events: 0, virtualMs: 0, writes: 0, failed: 0, repeated: 0 };
  const fired = new Map<string, number>();
  const endings = new Map<number, number>();
  const frames = new Map<number, number>();
  const failed: Outcome[] = [];
  let saidAtS = 0;

  await forEachSeed(({ outcome, repeated }) => {
    total.seeds++;
    total.events += outcome.events;
    total.virtualMs += outcome.virtualMs;
    total.writes += outcome.writes;
    if (repeated) total.repeated++;
    add(fired, outcome.fired);
    add(endings, outcome.endings);
    add(frames, outcome.frames);
    if (outcome.violations.length > 0) {
      total.failed++;
      if (failed.length < shrunkMax) failed.push(outcome);
      report(outcome);
    }
    if (elapsedS() - saidAtS >= 5) {
      saidAtS = elapsedS();
      const expectedS = Math.round(((count - total.seeds) / total.seeds) * saidAtS);
      say(`${total.seeds} of ${count} seeds, ${total.failed} failed, ${expectedS} s to go`);
    }
  });

  const seconds = elapsedS();
  for (const outcome of shrinks ? failed : [])
    reportShrunk(await shrink(outcome), outcome.options.seed);
  const silent = expected.filter((what) => !fired.has(what));
  const summary = {
    simulation: "sync",
    seeds: total.seeds,
    firstSeed: first,
    failed: total.failed,
    repeated: total.repeated,
    events: total.events,
    writes: total.writes,
    virtualHours: Number((total.virtualMs / 3_600_000).toFixed(1)),
    threads,
    processorSeconds: Number(
      (process.cpuUsage().user / 1e6 + process.cpuUsage().system / 1e6).toFixed(1),
    ),
    seconds: Number(seconds.toFixed(1)),
    seedsPerSecond: Number((total.seeds / seconds).toFixed(1)),
    eventsPerMinute: Math.round((total.events / seconds) * 60),
    happened: sorted(fired),
    neverHappened: silent,
    framesByType: sorted(new Map([...frames].map(([type, sent]) => [hexadecimal(type), sent]))),
    honestEndings: sorted(endings),
  };
  summarize(summary);
  if (total.failed > 0 || (total.seeds >= expectedFromSeeds && silent.length > 0)) {
    process.exitCode = 1;
  }
}

/** @param runSeed resolves to the violation, if any. */
async function simulateAlone(
  simulation: string,
  runSeed: (seed: number) => Promise<string | undefined>,
): Promise<void> {
  let [seeds, failed] = [0, 0];
  for (; seeds < count && elapsedS() < minutes * 60; seeds++) {
    const wrong = await runSeed(first + seeds);
    if (wrong === undefined) continue;
    failed++;
    say(`seed ${first + seeds}: ${wrong}`);
  }
  const summary = { simulation, seeds, firstSeed: first, failed, reached: sorted(reached) };
  for (const [milestone, times] of reached) say(`${times} seeds: ${milestone}`);
  if (values.json) console.log(JSON.stringify(summary));
  else say(`${seeds} seeds from ${first} on, ${failed} failed, ${elapsedS().toFixed(0)} s`);
  if (failed > 0) process.exitCode = 1;
}

/** Runs the seeds in several threads. Results arrive in any order. */
async function forEachSeed(done: (result: Result) => void): Promise<void> {
  const shares = Array.from({ length: Math.min(threads, count) }, (_, index) => {
    const end = first + count;
    const share: Share = { first: first + index, end, step: threads, mix };
    const worker = new Worker(new URL("worker.ts", import.meta.url), {
      workerData: share,
      // Most objects die with their seed, so a large young generation makes collection cheap.
      resourceLimits: { maxYoungGenerationSizeMb: 128 },
    });
    const overtime = setTimeout(
      () => void worker.terminate(),
      Math.min(minutes * 60_000, 2 ** 31 - 1),
    );
    return new Promise<void>((resolve, reject) => {
      worker.on("message", done);
      worker.on("error", reject);
      worker.on("exit", () => {
        clearTimeout(overtime);
        resolve();
      });
    });
  });
  await Promise.all(shares);
}

/** Searches from several starting seeds, so that one lucky seed does not decide the result. */
async function huntAll(): Promise<void> {
  const width = Math.max(...mutants.map(({ name }) => name.length));
  say(`${"planted bug".padEnd(width)}  ${"seeds from each base".padEnd(24)}  median  noticed by`);
  let missed = 0;
  for (const mutant of mutants) {
    const { name, breaks } = mutant;
    const seeds: (number | null)[] = [];
    let noticed: string | undefined;
    for (const from of huntsFrom) {
      const found = await hunt(mutant, first + from, seedsPerMutantMax);
      seeds.push(found?.seeds ?? null);
      noticed ??= found?.outcome.violations[0]?.split("\n", 1)[0];
    }
    if (seeds.includes(null)) missed++;
    const median = medianOf(seeds.map((each) => each ?? Infinity));
    if (values.json) console.log(JSON.stringify({ mutant: name, breaks, seeds, median, noticed }));
    const each = seeds.map((count) => String(count ?? `>${seedsPerMutantMax}`).padStart(3));
    say(
      `${name.padEnd(width)}  ${each.join("  ").padEnd(24)}  ${String(median).padStart(6)}  ` +
        (noticed ?? "nothing"),
    );
  }
  const summary = { simulation: "mutants", planted: mutants.length, missed };
  if (values.json) console.log(JSON.stringify(summary));
  else {
    const caught = mutants.length - missed;
    say(`\n${caught} of ${mutants.length} caught from every base in ${elapsedS().toFixed(0)} s`);
  }
  if (missed > 0) process.exitCode = 1;
}

function medianOf(counts: readonly number[]): number {
  return counts.toSorted((a, b) => a - b)[counts.length >> 1] ?? Infinity;
}

/** Replays the options that a failure printed. */
async function replay(options: Options): Promise<void> {
  const outcome = await run(options);
  if (outcome.violations.length === 0) return say("every invariant held");
  report(outcome);
  process.exitCode = 1;
}

function summarize(summary: object): void {
  if (values.json) console.log(JSON.stringify(summary));
  else {
    say("");
    for (const [name, value] of Object.entries(summary)) {
      const words = typeof value === "object" ? JSON.stringify(value) : String(value);
      say(`${name.padEnd(16)} ${words}`);
    }
  }
}

function reportShrunk({ outcome, runs }: { outcome: Failure; runs: number }, seed: number): void {
  const { options, violations } = outcome;
  if (values.json) {
    console.log(
      JSON.stringify({ simulation: named ?? "sync", seed, shrunk: options, violations, runs }),
    );
    return;
  }
  say(`\nseed ${seed} shrunk in ${runs} runs: ${violations[0]?.split("\n", 1)[0]}`);
  say(`  again with --options '${JSON.stringify(options)}'`);
  for (const line of outcome.lines) say(`  | ${line}`);
}

function report({ options, violations, lines }: Failure): void {
  if (values.json) {
    console.log(
      JSON.stringify({ simulation: named ?? "sync", seed: options.seed, violations, options }),
    );
    return;
  }
  say(`\nseed ${options.seed} failed`);
  for (const violation of violations.slice(0, 5)) say(`  ${violation}`);
  say(`  options ${JSON.stringify(options)}`);
  for (const line of lines) say(`  | ${line}`);
}

function add<Key>(total: Map<Key, number>, more: Iterable<readonly [Key, number]>): void {
  for (const [key, times] of more) if (times > 0) total.set(key, (total.get(key) ?? 0) + times);
}

function sorted(counts: ReadonlyMap<string | number, number>): Record<string, number> {
  return Object.fromEntries([...counts].sort(([a], [b]) => (String(a) < String(b) ? -1 : 1)));
}

function hexadecimal(type: number): string {
  return `0x${type.toString(16).padStart(2, "0")}`;
}

function wholeNumber(name: string, text: string): number {
  const value = Number(text);
  if (Number.isSafeInteger(value) && value >= 0) return value;
  return refuse(`--${name} wants a whole number, not "${text}"`);
}

function refuse(words: string): never {
  console.error(words);
  process.exit(2);
}
