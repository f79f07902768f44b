/** Node's timer functions on a kernel. */
import * as real from "node:timers";
import type { Kernel } from "./kernel.ts";

type Callback = (...args: unknown[]) => void;

interface WaitOptions {
  readonly signal?: AbortSignal;
}

/** As in Node, a delay that is too short or does not fit into 31 bits becomes 1 ms. */
const timerDelay = (delayMs = 1): number =>
  delayMs >= 1 && delayMs < 2 ** 31 ? Math.trunc(delayMs) : 1;

class Timer {
  readonly #schedule: () => () => void;
  #cancel: () => void;

  constructor(schedule: () => () => void) {
    this.#schedule = schedule;
    this.#cancel = schedule();
  }

  close(): void {
    this.#cancel();
  }

  refresh(): this {
    this.#cancel();
    this.#cancel = this.#schedule();
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** A timer that was set before the kernel started is still a real one. */
const clearing =
  (clearReal: (timer: never) => void) =>
  (timer: unknown): void =>
    timer instanceof Timer ? timer.close() : clearReal(timer as never);

export function callbackTimers(kernel: Kernel): Record<string, unknown> {
  const start = (delayMs: number, run: () => void): Timer =>
    new Timer(() => kernel.after(delayMs, run));
  return {
    setTimeout: (run: Callback, delayMs?: number, ...args: unknown[]) =>
      start(timerDelay(delayMs), () => run(...args)),
    setInterval(run: Callback, delayMs?: number, ...args: unknown[]) {
      const timer = start(timerDelay(delayMs), () => {
        timer.refresh();
        run(...args);
      });
      return timer;
    },
    setImmediate: (run: Callback, ...args: unknown[]) => start(0, () => run(...args)),
    clearTimeout: clearing(real.clearTimeout),
    clearInterval: clearing(real.clearInterval),
    clearImmediate: clearing(real.clearImmediate),
  };
}

/** The functions of `node:timers/promises`. */
export function promiseTimers(kernel: Kernel): Record<string, unknown> {
  const wait = (delayMs: number, value: unknown, { signal }: WaitOptions = {}): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const abort = (): void => {
        cancel();
        const error = new Error("The operation was aborted", { cause: signal?.reason });
        reject(Object.assign(error, { name: "AbortError", code: "ABORT_ERR" }));
      };
      const cancel = kernel.after(delayMs, () => {
        signal?.removeEventListener("abort", abort);
        resolve(value);
      });
      if (signal?.aborted) abort();
      else signal?.addEventListener("abort", abort, { once: true });
    });
  return {
    setTimeout: (delayMs?: number, value?: unknown, options?: WaitOptions) =>
      wait(timerDelay(delayMs), value, options),
    setImmediate: (value?: unknown, options?: WaitOptions) => wait(0, value, options),
  };
}

export function timeoutSignal(kernel: Kernel, delayMs: number): AbortSignal {
  const controller = new AbortController();
  kernel.after(timerDelay(delayMs), () =>
    controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError")),
  );
  return controller.signal;
}
