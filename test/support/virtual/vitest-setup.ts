/** Gives each test its own kernel, unless it is tagged `real-time` or shares one with its file. */
import { aroundEach } from "vitest";
import { currentKernel } from "./time.ts";
import { preloadRuntime } from "./preload.ts";
import { runOnVirtualTime } from "./vitest-run.ts";

await preloadRuntime();

aroundEach((run, { task }) =>
  task.tags?.includes("real-time") || currentKernel() !== undefined ? run() : runOnVirtualTime(run),
);
