/**
 * Runs periodic background jobs, such as deleting expired data. A job runs in slices with pauses
 * between them, so a read or write waits for at most one slice. The timer is injected.
 */
export interface Job {
  /** The job's name in the log. */
  readonly name: string;
  readonly everyMs: number;
  /** Overrides the sweeper's delay before the first slice. */
  readonly firstMs?: number;
  /** The maximum number of items per slice. */
  readonly countMax: number;
  /** Runs one slice and returns the number of items. Fewer than `countMax` means none are left. */
  readonly slice: (countMax: number) => Promise<number>;
}

/** Calls `run` once after the delay. Returns a function that cancels it. */
export type Wake = (afterMs: number, run: () => void) => () => void;

export interface SweeperOptions {
  readonly jobs: readonly Job[];
  readonly wake: Wake;
  /** The delay before each job's first slice. It is short, since a relay may restart often. */
  readonly firstMs: number;
  /** The pause between two slices of a job. */
  readonly pauseMs: number;
  /** A failed job runs again after its normal interval. */
  readonly onFailed: (job: Job, error: unknown) => void;
}

export class Sweeper {
  readonly #options: SweeperOptions;
  /** Cancels each job's next slice. */
  readonly #next = new Map<Job, () => void>();
  readonly #running = new Set<Promise<void>>();
  #closed = false;

  constructor(options: SweeperOptions) {
    this.#options = options;
    for (const job of options.jobs) this.#arm(job, job.firstMs ?? options.firstMs);
  }

  /** Stops scheduling slices and waits for the running ones. Idempotent. */
  async close(): Promise<void> {
    this.#closed = true;
    for (const cancel of this.#next.values()) cancel();
    this.#next.clear();
    await Promise.all(this.#running);
  }

  #arm(job: Job, afterMs: number): void {
    if (this.#closed) return;
    const cancel = this.#options.wake(afterMs, () => {
      this.#next.delete(job);
      const running = this.#run(job).finally(() => this.#running.delete(running));
      this.#running.add(running);
    });
    this.#next.set(job, cancel);
  }

  async #run(job: Job): Promise<void> {
    let waitMs = job.everyMs;
    try {
      const done = await job.slice(job.countMax);
      if (done >= job.countMax) waitMs = this.#options.pauseMs;
    } catch (error) {
      this.#options.onFailed(job, error);
    }
    this.#arm(job, waitMs);
  }
}
