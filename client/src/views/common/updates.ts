/**
 * Installs the service worker and detects when a newer version of the app is waiting. The tab keeps
 * its own version until the user reloads. Only an app that a relay refuses as outdated loads the
 * update by itself, as soon as that interrupts nobody.
 */
import type { Trouble } from "../../engine/api/trouble.ts";
import { scriptUrl } from "../../platform/trusted-types.ts";
import { watchInput } from "../../platform/last-input.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { ToWorker } from "../../platform/messages.ts";
import { holdUpdate, isBusy, isUpdateHeld } from "./update-holds.ts";

/** The pending update, which is shown in the list of problems. */
export const waitingUpdate = new Cell<Extract<Trouble, { kind: "update ready" }> | undefined>(
  undefined,
);

const checkEveryMs = 60 * 60_000;
/** The app's own host may be upgraded later than the relay that refuses it. */
const checkWhileOutdatedEveryMs = 60_000;
const pollMs = 500;
/** The pause in the user's input before an automatic reload. Busy tabs place their holds meanwhile. */
const quietMs = 3_000;
const installAgainMs = { first: 5_000, max: 5 * 60_000 };

type Troubles = Observable<readonly Trouble[]>;

const hasWorkers = (): boolean => "serviceWorker" in navigator && import.meta.env.PROD;

const isOutdated = (troubles: Troubles): boolean =>
  troubles.get().some(({ kind }) => kind === "app outdated");

/** A reload is served by the old service worker, so the page has to activate a waiting one. */
export async function takeUpdateOnReload(): Promise<void> {
  const [entry] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (!hasWorkers() || entry?.type !== "reload") return;
  const { serviceWorker } = navigator;
  if (serviceWorker.controller === null) return;
  const waiting = (await serviceWorker.getRegistration())?.waiting;
  if (!waiting || waiting === serviceWorker.controller || (await isUpdateHeld())) return;
  const reload = (): void => {
    if (!isBusy()) location.reload();
  };
  serviceWorker.addEventListener("controllerchange", reload, { once: true });
  send(waiting, { kind: "take over" });
}

/** @param troubles absent if the app could not open. */
export function watchUpdates(troubles: Troubles = new Cell([])): void {
  if (!hasWorkers()) return;
  const start = () => {
    register(troubles).catch(() => {
      // Registration was denied (private window or policy). The app still works, but not offline.
    });
  };
  // Wait for the page to load, because the first install downloads the rest of the app.
  if (document.readyState === "complete") start();
  else addEventListener("load", start, { once: true });
}

/** Registers the service worker. Its first download is retried with backoff on network errors. */
async function installed(): Promise<ServiceWorkerRegistration> {
  for (let waitMs = installAgainMs.first; ; waitMs = Math.min(2 * waitMs, installAgainMs.max)) {
    try {
      const registration = await navigator.serviceWorker.register(scriptUrl("/service-worker.js"), {
        updateViaCache: "none",
      });
      const { active, installing } = registration;
      if (active !== null || installing === null) return registration;
      if ((await endOfInstall(installing)) !== "redundant") return registration;
    } catch (error) {
      // Network failures are TypeErrors. Any other error is permanent.
      if (!(error instanceof TypeError)) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, waitMs));
  }
}

const endOfInstall = (worker: ServiceWorker): Promise<ServiceWorkerState> =>
  new Promise((resolve) => {
    const look = () => {
      if (worker.state !== "installing") resolve(worker.state);
    };
    worker.addEventListener("statechange", look);
    look();
  });

async function register(troubles: Troubles): Promise<void> {
  const { serviceWorker } = navigator;
  const registration = await installed();
  // The first install replaces no older version. There is then no controller or, in WebKit, the
  // controller is the waiting worker itself.
  let { controller } = serviceWorker;
  let askedHere = false;

  /** Takes the next step towards the update: activates its worker, or reloads once that is active. */
  let advance: (() => void) | undefined;
  const offer = (step: () => void): void => {
    if (advance === undefined) void advanceWhenFree(troubles, () => advance?.());
    advance = step;
    const reload = (): void => {
      askedHere = true;
      step();
    };
    waitingUpdate.set({ kind: "update ready", atMs: Date.now(), reload });
  };
  const look = () => {
    const { waiting } = registration;
    if (waiting === null || controller === null || waiting === controller) return;
    offer(() => send(waiting, { kind: "take over" }));
  };
  look();
  registration.addEventListener("updatefound", () => {
    registration.installing?.addEventListener("statechange", look);
  });
  serviceWorker.addEventListener("controllerchange", () => {
    const before = controller;
    ({ controller } = serviceWorker);
    if (before === null || before === controller) return;
    if (askedHere) location.reload();
    else offer(() => location.reload());
  });

  const update = (): void => {
    registration.update().catch(() => {
      // The server is unreachable. The next check tries again.
    });
  };
  const check = () => {
    if (document.visibilityState === "visible" && navigator.onLine) update();
  };
  setInterval(check, checkEveryMs);
  addEventListener("online", check);
  const updateIfOutdated = (): void => {
    if (isOutdated(troubles)) update();
  };
  setInterval(updateIfOutdated, checkWhileOutdatedEveryMs);
  troubles.subscribe(updateIfOutdated);
  updateIfOutdated();

  const ready = await serviceWorker.ready;
  const keep = () => {
    if (ready.active !== null) send(ready.active, { kind: "keep the rest" });
  };
  // Cache the rarely needed parts of the app once the page is idle.
  if ("requestIdleCallback" in globalThis) requestIdleCallback(keep, { timeout: 15_000 });
  else setTimeout(keep, 5_000);
}

/** Runs from the first offer of an update until the page ends. */
async function advanceWhenFree(troubles: Troubles, advance: () => void): Promise<void> {
  const idleMs = watchInput();
  const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
  for (;;) {
    // Holds overlap, so that another tab finds no gap between them.
    if (isBusy()) holdUpdate(sleep(quietMs));
    else if (isOutdated(troubles) && !(await isUpdateHeld()) && idleMs() >= quietMs) {
      advance();
      // A second reload would restart the first.
      await sleep(quietMs);
    }
    await sleep(pollMs);
  }
}

function send(worker: ServiceWorker, message: ToWorker): void {
  worker.postMessage(message);
}
