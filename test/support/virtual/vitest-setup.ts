/** Gives each test its own kernel, unless it is tagged `real-time` or shares one with its file. */
import { aroundEach, inject } from "vitest";
import { currentKernel } from "./time.ts";
import { preloadRuntime } from "./preload.ts";
import { runWithSeed } from "./vitest-run.ts";

await preloadRuntime();

/** With `--repeats`, each run of a test takes the next seed. */
const nextSeeds = new WeakMap<object, number>();

aroundEach(async (run, { task }) => {
  if (task.tags?.includes("real-time") || currentKernel() !== undefined) return run();
  const seed = nextSeeds.get(task) ?? inject("propertySeed");
  nextSeeds.set(task, seed + 1);
  const errorsBefore = task.result?.errors?.length ?? 0;
  await runWithSeed(seed, run);
  for (const error of task.result?.errors?.slice(errorsBefore) ?? []) {
    error.message += ` (SKEIN_SEED=${seed})`;
  }
});
