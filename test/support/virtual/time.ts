/**
 * Runs code on virtual time by replacing the process's timers, clocks, randomness, cryptography,
 * locks and channels. Import this file before Yjs, which keeps its own references to some of them.
 */
import nodeCrypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import timerPromises from "node:timers/promises";
import { virtualSubtle, virtualVerify } from "./crypto.ts";
import { virtualCompression } from "./compression.ts";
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
    replaceMethods(globalThis, callbackTimers(kernel)),
    replace(globalThis, { Date: virtualDate, BroadcastChannel: virtualBroadcastChannel(kernel) }),
    replace(globalThis, virtualCompression),
    replace(timerPromises, promiseTimers(kernel)),
    replace(AbortSignal, { timeout: (delayMs: number) => timeoutSignal(kernel, delayMs) }),
    replace(navigator, { locks: virtualLocks(kernel) }),
    replaceMethods(crypto.subtle, virtualSubtle(kernel)),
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

/** The methods of the running kernel, by the object that they are installed on. */
const virtualMethods = new Map<object, Record<string, unknown>>();

/**
 * Like `replace`. Restoring a spy can put a replacement back after its run has ended, so each one
 * calls the method of the kernel that is running then, or else the original.
 */
function replaceMethods(target: object, methods: Record<string, unknown>): () => void {
  const forwarders = Object.keys(methods).map((name) => {
    const original: unknown = Reflect.get(target, name);
    const forward = (...args: unknown[]): unknown =>
      Reflect.apply((virtualMethods.get(target)?.[name] ?? original) as () => void, target, args);
    return [name, forward] as const;
  });
  const restore = replace(target, Object.fromEntries(forwarders));
  virtualMethods.set(target, methods);
  return () => {
    virtualMethods.delete(target);
    restore();
  };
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
