/** A worker thread that runs every nth seed of a sweep. */
import { parentPort, workerData } from "node:worker_threads";
import { type Mix, optionsOf } from "./options.ts";
import { type Outcome, run } from "./run.ts";

export interface Share {
  readonly first: number;
  /** The first seed that is not run. */
  readonly end: number;
  readonly step: number;
  readonly mix: Mix;
}

/** One seed's outcome. `repeated` is set if it ran twice to check determinism. */
export interface Result {
  readonly outcome: Outcome;
  readonly repeated: boolean;
}

/** Seeds divisible by this run twice, and must give the same trace. */
const repeatEvery = 50;

const { first, end, step, mix } = workerData as Share;
for (let seed = first; seed < end; seed += step) {
  const { outcome, repeated } = await resultOf(seed);
  // Copying the trace between threads is slow, so send it only for failures.
  const lines = outcome.violations.length > 0 ? outcome.lines : [];
  parentPort?.postMessage({ outcome: { ...outcome, lines }, repeated });
}

async function resultOf(seed: number): Promise<Result> {
  const outcome = await run(optionsOf(seed, mix));
  const repeated = outcome.violations.length === 0 && seed % repeatEvery === 0;
  if (repeated) {
    const { traceHash } = await run(outcome.options);
    if (traceHash !== outcome.traceHash) {
      const violations = ["the same seed ran differently a second time"];
      return { outcome: { ...outcome, violations }, repeated };
    }
  }
  return { outcome, repeated };
}
