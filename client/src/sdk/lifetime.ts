/** Ties calls and waits to an open device, so that closing settles all of them. */
import { KvFailure } from "@skein/shared/device/kv.ts";
import { Cell, type Observable } from "../platform/observable.ts";
import type { SpaceCore } from "../engine/core/space-core.ts";
import { steadyRead } from "../engine/core/steady-reads.ts";
import { SkeinError } from "./errors.ts";

/** Closing gives up when no write has finished for this long: the disk has failed. */
const stalledAfterMs = 60_000;

/** Collects changes in memory before it writes them. */
export interface WriteBuffer {
  flush(): Promise<void>;
  destroy(): void;
}

export class Lifetime {
  readonly buffers = new Set<WriteBuffer>();
  readonly #ending = new AbortController();
  readonly signal: AbortSignal = this.#ending.signal;
  /** True while the disk refuses writes, which the runtime retries without end. */
  unsaved: Observable<boolean> = new Cell(false);
  /** See `SkeinOptions`. */
  catchUpMs = 10_000;
  #writes: Promise<unknown> = Promise.resolve();
  /** Set once closing has begun. */
  #stalled: ReturnType<typeof setTimeout> | undefined;

  constructor() {
    // Node warns about more than ten listeners. A bundler may give a page a partial `process`.
    globalThis.process?.getBuiltinModule?.("node:events").setMaxListeners(0, this.signal);
  }

  get isClosing(): boolean {
    return this.#stalled !== undefined;
  }

  checkOpen(): void {
    if (this.isClosing) throw closedError();
  }

  /** Resolves once the changes in `buffers` are stored or refused. */
  async flush(): Promise<void> {
    await Promise.all(Array.from(this.buffers, (buffer) => buffer.flush()));
  }

  /** Runs `task`, and rejects early when `signal` aborts or the device closes. */
  async run<Result>(
    task: (signal: AbortSignal) => Promise<Result>,
    signal?: AbortSignal,
  ): Promise<Result> {
    return this.runUntil(signal ? AbortSignal.any([this.signal, signal]) : this.signal, task);
  }

  /** Like `run`, for a signal that follows the device's. Combining signals is slow. */
  async runUntil<Result>(
    ended: AbortSignal,
    task: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    this.checkOpen();
    ended.throwIfAborted();
    try {
      return await abortable(task(ended), ended);
    } catch (error) {
      if (!(error instanceof KvFailure)) throw error;
      throw new SkeinError("storage", error.message, { cause: error });
    }
  }

  /** Like `run`, for a task that needs the space's whole content. */
  read<Result>(
    { core }: { readonly core: SpaceCore },
    task: (signal: AbortSignal) => Promise<Result>,
    signal?: AbortSignal,
  ): Promise<Result> {
    return this.run((ended) => steadyRead(core, () => task(ended)), signal);
  }

  /** Like `run`, but in call order, and finished before the device closes. */
  write<Result>(task: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
    const earlier = this.#writes;
    const written = this.run((signal) => earlier.then(() => this.#whileWritable(task, signal)));
    this.#writes = Promise.allSettled([earlier, written]).then(() => {
      if (this.isClosing && !this.signal.aborted) this.#restartStallTimer();
    });
    return written;
  }

  async #whileWritable<Result>(
    task: (signal: AbortSignal) => Promise<Result>,
    signal: AbortSignal,
  ): Promise<Result> {
    const failure = (outcome: string): SkeinError =>
      new SkeinError("storage", `The device's storage cannot be written. This change ${outcome}.`);
    if (this.unsaved.get()) throw failure("was not made");
    const failed = Promise.withResolvers<never>();
    const stop = this.unsaved.subscribe(() =>
      failed.reject(failure("is retried until the device closes")),
    );
    return Promise.race([task(signal), failed.promise]).finally(stop);
  }

  async close(): Promise<void> {
    for (const buffer of this.buffers) buffer.destroy();
    // The buffers report a failing disk themselves.
    this.write(() => this.flush()).catch(() => {});
    this.#restartStallTimer();
    await this.#writes;
    clearTimeout(this.#stalled);
    this.#ending.abort(closedError());
  }

  #restartStallTimer(): void {
    clearTimeout(this.#stalled);
    this.#stalled = setTimeout(() => this.#ending.abort(closedError()), stalledAfterMs);
  }
}

const closedError = (): SkeinError => new SkeinError("closed", "The device is closed.");

async function abortable<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result> {
  const aborted = Promise.withResolvers<never>();
  const abort = (): void => aborted.reject(signal.reason);
  signal.addEventListener("abort", abort);
  if (signal.aborted) abort();
  return Promise.race([work, aborted.promise]).finally(() =>
    signal.removeEventListener("abort", abort),
  );
}

/** Resolves with the first value of `source` that passes `test`. */
export function when<Value>(
  source: Observable<Value>,
  test: (value: Value) => boolean,
  signal: AbortSignal,
): Promise<Value> {
  const found = Promise.withResolvers<Value>();
  const check = (): void => {
    if (test(source.get())) found.resolve(source.get());
  };
  const stop = source.subscribe(check);
  check();
  return abortable(found.promise, signal).finally(stop);
}
