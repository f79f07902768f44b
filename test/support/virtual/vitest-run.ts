/** Runs part of a test file on virtual time, including Vitest's polls and time limits. */
import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { inject } from "vitest";
import { onVirtualTime, replace } from "./time.ts";

/** Virtual time does not wait for these, so a test that used them would pass only by chance. */
const realResources = /^(FSREQ|FILEHANDLE|ZLIB|TCP|PROCESS|WORKER)/;
/** Tells the work of a test from that of Vitest or an earlier test, which may still be running. */
const startedBy = new AsyncLocalStorage<unknown>();
const delays = {
  cryptoMsMax: Number(process.env["SKEIN_TEST_STALLS"] ?? 0) / 20,
  pauseMsMax: Number(process.env["SKEIN_TEST_PAUSES"] ?? 0),
};

/** Vitest keeps its own references to the timer functions, and reads them for each wait. */
function vitestTimers(): object {
  const symbol = Object.getOwnPropertySymbols(globalThis).find(
    ({ description }) => description === "vitest:SAFE_TIMERS",
  );
  if (symbol === undefined) throw new Error("Vitest's timers have moved");
  return Reflect.get(globalThis, symbol) as object;
}

/** A callback for `aroundAll`. */
export const runOnVirtualTime = (run: () => Promise<void>): Promise<void> =>
  runWithSeed(inject("propertySeed"), run);

export async function runWithSeed(seed: number, run: () => Promise<void>): Promise<void> {
  let realWork: Error | undefined;
  const watch = createHook({
    trackPromises: false,
    init(_id, type) {
      if (!realResources.test(type) || startedBy.getStore() !== run) return;
      realWork ??= new Error(`This test uses ${type}, so it needs the real-time tag`);
    },
  });
  await startedBy.run(run, onVirtualTime<void>, { seed, ...delays }, async () => {
    const restore = replace(vitestTimers(), {
      setTimeout,
      clearTimeout,
      setInterval,
      clearInterval,
    });
    watch.enable();
    try {
      await run();
    } finally {
      watch.disable();
      restore();
    }
  });
  if (realWork !== undefined) throw realWork;
}
