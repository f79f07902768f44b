/** Waits for the service worker to cache the app, or to be replaced. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "@playwright/test";

interface CacheState {
  readonly files: number;
  readonly isComplete: boolean;
}

const pollMs = 500;
const activatesWithinMs = 10_000;

/**
 * Resolves when the page can start without a network. The workers of earlier releases store
 * hundreds of files, which can take a minute. So the timeout restarts with each new file.
 */
export async function untilCached(page: Page, timeoutMs: number): Promise<void> {
  let filesMax = 0;
  let progressAtMs = performance.now();
  for (;;) {
    const { files, isComplete } = await page.evaluate(readCaches);
    if (isComplete) return;
    if (files > filesMax) {
      filesMax = files;
      progressAtMs = performance.now();
    } else if (performance.now() - progressAtMs > timeoutMs) {
      throw new Error(`The service worker stopped after caching ${files} files.`);
    }
    await sleep(pollMs);
  }
}

/**
 * Call it after accepting an update. A request at that moment restarts the old worker, and Chromium
 * then activates the new one only when it stops the old one for being idle. It never does that while
 * Playwright is attached, so this does it instead.
 */
export async function stopWorkerThatDelaysUpdate(page: Page): Promise<void> {
  const isWaiting = (): Promise<boolean> =>
    page
      .evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null)
      // The page is reloading.
      .catch(() => false);
  for (let waitedMs = 0; waitedMs < activatesWithinMs; waitedMs += pollMs) {
    if (!(await isWaiting())) return;
    await sleep(pollMs);
  }
  const session = await page.context().newCDPSession(page);
  await session.send("ServiceWorker.enable");
  await session.send("ServiceWorker.stopAllWorkers");
}

/** Runs in the page. The worker caches Automerge's WebAssembly last. */
async function readCaches(): Promise<CacheState> {
  const names = await caches.keys();
  const stored = await Promise.all(names.map(async (name) => (await caches.open(name)).keys()));
  const requests = stored.flat();
  const hasEngine = requests.some(({ url }) => url.endsWith(".wasm"));
  return {
    files: requests.length,
    isComplete: navigator.serviceWorker.controller !== null && hasEngine,
  };
}
