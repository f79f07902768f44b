/**
 * Installs the service worker and notices when a newer app waits behind it. It never takes over by
 * itself: the person reloads when it suits them, and until then this tab and its parts come from the
 * version it began with. Where another tab took the update, this one offers to reload.
 */
import type { Trouble } from "../../runtime/api/app.ts";
import { scriptUrl } from "../../platform/trusted-types.ts";
import { Cell } from "../../platform/observable.ts";
import type { ToWorker } from "../../platform/messages.ts";

/** The update that waits, for the list of troubles. */
export const waitingUpdate = new Cell<Trouble | undefined>(undefined);

const checkEveryMs = 60 * 60_000;
const installAgainMs = { first: 5_000, max: 5 * 60_000 };

export function watchUpdates(): void {
  if (!("serviceWorker" in navigator) || !import.meta.env.PROD) return;
  const start = () => {
    register().catch(() => {
      // Refused (a private window, a policy): the app works without, only not offline.
    });
  };
  // After the page has all it needs: the first install fetches the rest of the app.
  if (document.readyState === "complete") start();
  else addEventListener("load", start, { once: true });
}

/** The first install fetches the app: where the network goes in the middle of it, it begins again. */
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
      // What is refused for good has another name.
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

async function register(): Promise<void> {
  const { serviceWorker } = navigator;
  const registration = await installed();
  // At the first install there is no older version to replace: there is no controller, or, in WebKit, it is
  // already the worker that has yet to take over.
  let { controller } = serviceWorker;
  let askedHere = false;

  const offer = (reload: () => void) => {
    waitingUpdate.set({ kind: "update ready", atMs: Date.now(), reload });
  };
  const look = () => {
    const { waiting } = registration;
    if (waiting === null || controller === null || waiting === controller) return;
    offer(() => {
      askedHere = true;
      send(waiting, { kind: "take over" });
    });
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

  const check = () => {
    if (document.visibilityState === "visible" && navigator.onLine) {
      registration.update().catch(() => {
        // Not reachable now; the next check will tell.
      });
    }
  };
  setInterval(check, checkEveryMs);
  addEventListener("online", check);

  const ready = await serviceWorker.ready;
  const keep = () => {
    if (ready.active !== null) send(ready.active, { kind: "keep the rest" });
  };
  // What only some actions need, when the page has nothing else to do.
  if ("requestIdleCallback" in globalThis) requestIdleCallback(keep, { timeout: 15_000 });
  else setTimeout(keep, 5_000);
}

function send(worker: ServiceWorker, message: ToWorker): void {
  worker.postMessage(message);
}
