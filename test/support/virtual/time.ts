/**
 * Runs code on virtual time by replacing the process's timers, clocks, randomness, cryptography,
 * locks and channels. Import this file before Yjs, which keeps its own references to some of them.
 */
import nodeCrypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import timerPromises from "node:timers/promises";
import { virtualSubtle, virtualVerify } from "./crypto.ts";
import { Kernel, type KernelOptions } from "./kernel.ts";
import { virtualBroadcastChannel, virtualLocks } from "./tab-apis.ts";
import { callbackTimers, promiseTimers, timeoutSignal } from "./timers.ts";

let running: Kernel | undefined;

/** The kernel that is running, or undefined on real time. */
export const currentKernel = (): Kernel | undefined => running;

/** Only one run can be in progress in a thread. Events that are pending at its end are dropped. */
export async function onVirtualTime<T>(
  options: KernelOptions,
  body: (kernel: Kernel) => Promise<T>,
): Promise<T> {
  if (running !== undefined) throw new Error("Virtual time is already running");
  const kernel = (running = new Kernel(options));
  const restores = [
    replace(globalThis, onlyWhileRunning(kernel, callbackTimers(kernel))),
    replace(globalThis, { Date: virtualDate, BroadcastChannel: virtualBroadcastChannel(kernel) }),
    replace(timerPromises, promiseTimers(kernel)),
    replace(AbortSignal, { timeout: (delayMs: number) => timeoutSignal(kernel, delayMs) }),
    replace(navigator, { locks: virtualLocks(kernel) }),
    replace(crypto.subtle, virtualSubtle(kernel)),
    replace(nodeCrypto, { verify: virtualVerify(kernel) }),
  ];
  syncBuiltinESMExports();
  try {
    return await kernel.run(() => body(kernel));
  } finally {
    running = undefined;
    for (const restore of restores) restore();
    syncBuiltinESMExports();
  }
}

/** Sets properties of `target`, and returns a function that restores them. */
export function replace(target: object, values: Record<string, unknown>): () => void {
  const before = Object.keys(values).map(
    (name) => [name, Object.getOwnPropertyDescriptor(target, name)] as const,
  );
  for (const [name, value] of Object.entries(values)) {
    Object.defineProperty(target, name, { value, configurable: true, writable: true });
  }
  return () => {
    for (const [name, descriptor] of before) {
      if (descriptor === undefined) Reflect.deleteProperty(target, name);
      else Object.defineProperty(target, name, descriptor);
    }
  };
}

/** A spy can put a replaced timer function back after the run. It then calls the original. */
function onlyWhileRunning(
  kernel: Kernel,
  timers: Record<string, unknown>,
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(timers).map(([name, virtual]) => {
      const original: unknown = Reflect.get(globalThis, name);
      const call = (...args: unknown[]): unknown =>
        Reflect.apply((running === kernel ? virtual : original) as () => void, undefined, args);
      return [name, call];
    }),
  );
}

const virtualDate = new Proxy(Date, {
  construct: (real, args, subclass) =>
    Reflect.construct(real, args.length === 0 ? [Date.now()] : args, subclass) as Date,
});

/**
 * Modules keep references to some functions when they load. Those functions are therefore replaced
 * for good, by ones that call the original unless a kernel is running.
 */
function redirect<Args extends unknown[]>(
  target: object,
  name: string,
  virtual: (kernel: Kernel, ...args: Args) => unknown,
): void {
  const real = (Reflect.get(target, name) as (...args: Args) => unknown).bind(target);
  replace(target, {
    [name]: (...args: Args) => (running === undefined ? real(...args) : virtual(running, ...args)),
  });
}

redirect(Date, "now", ({ startMs, elapsedMs }) => startMs + Math.floor(elapsedMs));
redirect(performance, "now", ({ elapsedMs }) => elapsedMs);
redirect(Math, "random", ({ random }) => random.fraction());
redirect(crypto, "getRandomValues", ({ random }, array: ArrayBufferView) => {
  const { buffer, byteOffset, byteLength } = array;
  new Uint8Array(buffer, byteOffset, byteLength).set(random.bytes(byteLength));
  return array;
});
