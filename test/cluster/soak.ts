/**
 * `pnpm soak` runs seeded random trials for any duration and prints statistics. As soon as data is
 * lost, duplicated or wrong, it prints the failures and exits with 1.
 *
 *   pnpm soak [--minutes 10] [--devices 120] [--seed 1] [--shards 3] [--only "a relay is killed"]
 *   pnpm soak --times 10 …      runs each trial that many times instead
 */
import { parseArgs } from "node:util";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { Figures } from "./figures.ts";
import { openStage } from "./stage.ts";
import { hold, isTrial, type TrialName, trialNames } from "./trials.ts";

const devicesEach = 6;

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "10" },
    devices: { type: "string", default: "120" },
    seed: { type: "string", default: "1" },
    shards: { type: "string", default: "1" },
    times: { type: "string" },
    only: { type: "string" },
  },
});

const say = (words: string): void => void process.stdout.write(`${words}\n`);

process.exitCode = await main();

async function main(): Promise<number> {
  const { only } = values;
  if (only !== undefined && !isTrial(only)) {
    say(`There is no trial "${only}"; there are:\n  ${trialNames.join("\n  ")}`);
    return 2;
  }
  const prng = new Prng(Number(values.seed));
  const spaces = Math.ceil(Number(values.devices) / devicesEach);
  const stage = await openStage(
    { spaces, devicesEach, writesEveryMs: 3_000, prng },
    Number(values.shards),
  );
  const stop = new AbortController();
  process.once("SIGINT", () => stop.abort());
  const figures = new Figures();
  let complaints: readonly string[] = [];
  try {
    for (const name of programme(only === undefined ? trialNames : [only], prng)) {
      if (complaints.length > 0 || stop.signal.aborted) break;
      const startMs = performance.now();
      const held = await hold(name, stage);
      say(`${name}: ${((performance.now() - startMs) / 1_000).toFixed(1)} s`);
      figures.add(name, held);
      complaints = held.complaints;
    }
    if (complaints.length === 0) complaints = await stage.crowd.inherit();
  } finally {
    await stage.close();
  }
  say(`\nseed ${values.seed}, ${figures.lines(stage.crowd).join("\n")}`);
  for (const complaint of complaints) say(complaint);
  return complaints.length === 0 ? 0 : 1;
}

function* programme(names: readonly TrialName[], prng: Prng): Generator<TrialName> {
  if (values.times !== undefined) {
    for (let left = Number(values.times); left > 0; left--) yield* names;
    return;
  }
  const untilMs = performance.now() + Number(values.minutes) * 60_000;
  while (performance.now() < untilMs) yield prng.pick(names);
}
