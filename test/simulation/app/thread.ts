/** A thread that runs the app workload. Virtual time and planted bugs change globals, so it needs its own. */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { AppOptions } from "./options.ts";
import type { AppOutcome } from "./run.ts";

/** Printed options, or a seed to derive them from. */
export type Request = AppOptions | Pick<AppOptions, "seed" | "planted">;

export class AppThread {
  readonly #worker: Worker;

  /** @param plants whether requests may name a planted bug. Otherwise the source is left as it is. */
  constructor(plants: boolean) {
    this.#worker = new Worker(new URL("worker.ts", import.meta.url), {
      workerData: { plants },
      resourceLimits: { maxYoungGenerationSizeMb: 128 },
    });
  }

  /** Takes one request at a time. */
  async run(request: Request): Promise<AppOutcome> {
    this.#worker.postMessage(request);
    const [outcome] = (await once(this.#worker, "message")) as [AppOutcome];
    return outcome;
  }

  /** The first failing outcome among `count` seeds, starting at the request's. */
  async hunt(first: Request, count: number): Promise<AppOutcome | undefined> {
    for (let seed = first.seed; seed < first.seed + count; seed++) {
      const outcome = await this.run({ ...first, seed });
      if (outcome.violations.length > 0) return outcome;
    }
    return undefined;
  }

  async close(): Promise<void> {
    await this.#worker.terminate();
  }
}
