/**
 * Installs the service worker and detects when a newer version of the app is waiting. An update
 * never activates by itself: the tab keeps loading its own version until the user reloads. If
 * another tab activated the update, this tab offers to reload.
 */
import type { Trouble } from "../../runtime/api/app.ts";
import { scriptUrl } from "../../platform/trusted-types.ts";
import { Cell } from "../../platform/observable.ts";
import type { ToWorker } from "../../platform/messages.ts";

/** The pending update, which is shown in the list of problems. */
export const waitingUpdate = new Cell<Trouble | undefined>(undefined);

const checkEveryMs = 60 * 60_000;
const installAgainMs = { first: 5_000, max: 5 * 60_000 };

export function watchUpdates(): void {
  if (!("serviceWorker" in navigator) || !import.meta.env.PROD) return;
  const start = () => {
    register().catch(() => {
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

async function register(): Promise<void> {
  const { serviceWorker } = navigator;
  const registration = await installed();
  // The first install replaces no older version. There is then no controller or, in WebKit, the
  // controller is the waiting worker itself.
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
        // The server is unreachable. The next check tries again.
      });
    }
  };
  setInterval(check, checkEveryMs);
  addEventListener("online", check);

  const ready = await serviceWorker.ready;
  const keep = () => {
    if (ready.active !== null) send(ready.active, { kind: "keep the rest" });
  };
  // Cache the rarely needed parts of the app once the page is idle.
  if ("requestIdleCallback" in globalThis) requestIdleCallback(keep, { timeout: 15_000 });
  else setTimeout(keep, 5_000);
}

function send(worker: ServiceWorker, message: ToWorker): void {
  worker.postMessage(message);
}
