/** `npm run simulate -- --workload app`: sweeps seeds, replays options, or searches for the planted bugs. */
import type { Command } from "../command.ts";
import type { AppOptions } from "./options.ts";
import { plantedBugs } from "./planted.ts";
import type { AppOutcome } from "./run.ts";
import { failureOf, shrinkApp } from "./shrink.ts";
import { neverEffective, sumOf, type Tally } from "./tally.ts";
import { AppThread } from "./thread.ts";

const repeatEvery = 50;
const shrunkMax = 3;
const seedsPerBugMax = 1_000;

/** Resolves with whether everything passed. */
export function simulateApp(command: Command): Promise<boolean> {
  if (command.mutants) return withThread(true, (thread) => huntAll(command, thread));
  if (command.options === undefined) return sweep(command);
  const options = JSON.parse(command.options) as AppOptions;
  return withThread(options.planted !== undefined, async (thread) => {
    const outcome = await thread.run(options);
    if (outcome.violations.length > 0) command.report(outcome);
    else command.say("every promise held");
    return outcome.violations.length === 0;
  });
}

async function withThread<T>(plants: boolean, task: (thread: AppThread) => Promise<T>): Promise<T> {
  const thread = new AppThread(plants);
  try {
    return await task(thread);
  } finally {
    await thread.close();
  }
}

async function sweep(command: Command): Promise<boolean> {
  const { first, count, threads, minutes } = command;
  const failed: AppOutcome[] = [];
  const tallies: Tally[] = [];
  let [seeds, events] = [0, 0];
  const work = async (thread: AppThread): Promise<void> => {
    while (seeds < count && command.elapsedS() < minutes * 60) {
      const outcome = await runChecked(thread, first + seeds++);
      events += outcome.events;
      tallies.push(outcome.tally);
      if (outcome.violations.length > 0) {
        failed.push(outcome);
        command.report(outcome);
      }
      if (outcome.options.seed % 100 === 0)
        command.say(`${seeds} of ${count} seeds, ${failed.length} failed`);
    }
  };
  await Promise.all(
    Array.from({ length: Math.min(threads, count) }, () => withThread(false, work)),
  );
  const tally = sumOf(tallies);
  const seconds = command.elapsedS();
  const { user, system } = process.cpuUsage();
  command.summarize({
    simulation: "app",
    seeds,
    firstSeed: first,
    failed: failed.length,
    events,
    threads,
    processorSeconds: Number(((user + system) / 1e6).toFixed(1)),
    seconds: Number(seconds.toFixed(1)),
    seedsPerMinute: Math.round((seeds / seconds) * 60),
    ...tally,
    neverTookEffect: neverEffective(tally),
  });
  for (const outcome of command.shrinks ? failed.slice(0, shrunkMax) : []) {
    command.reportShrunk(
      await withThread(false, (thread) => shrinkApp(thread, outcome)),
      outcome.options.seed,
    );
  }
  return failed.length === 0;
}

async function runChecked(thread: AppThread, seed: number): Promise<AppOutcome> {
  const outcome = await thread.run({ seed });
  if (outcome.violations.length > 0 || seed % repeatEvery !== 0) return outcome;
  const isSame = (await thread.run({ seed })).traceHash === outcome.traceHash;
  return isSame
    ? outcome
    : { ...outcome, violations: ["the same seed ran differently a second time"] };
}

async function huntAll(command: Command, thread: AppThread): Promise<boolean> {
  let missed = 0;
  for (const name of Object.keys(plantedBugs)) {
    const found = await thread.hunt({ seed: command.first, planted: name }, seedsPerBugMax);
    if (found === undefined) missed++;
    command.summarize({
      planted: name,
      seed: found?.options.seed ?? null,
      noticed: found ? failureOf(found) : null,
    });
  }
  return missed === 0;
}
