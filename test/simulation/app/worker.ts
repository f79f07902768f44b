/** Runs the app workload for thread.ts, one request at a time. */
import { parentPort, workerData } from "node:worker_threads";
import { plant, preparePlanting } from "./planted.ts";
import type { Request } from "./thread.ts";

if ((workerData as { readonly plants: boolean }).plants) preparePlanting();
// The virtual clock has to load before Yjs, and the hook before the app.
await import("../../support/virtual/time.ts");
const { preloadRuntime } = await import("../../support/virtual/preload.ts");
const { optionsOf } = await import("./options.ts");
const { runApp } = await import("./run.ts");
await preloadRuntime();

parentPort?.on("message", (request: Request) => {
  const options = "steps" in request ? request : { ...optionsOf(request.seed), ...request };
  plant(options.planted);
  void runApp(options).then((outcome) => parentPort?.postMessage(outcome));
});
