import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { waitingUpdate, watchUpdates } from "./updates.ts";

class Worker extends EventTarget {
  state: ServiceWorkerState = "installing";
  postMessage(): void {}
}

/** A browser that has never seen the app. */
class Workers extends EventTarget {
  controller: Worker | null = null;
  readonly ready = new Promise(() => {});
  readonly registration = Object.assign(new EventTarget(), {
    installing: new Worker() as Worker | null,
    waiting: null as Worker | null,
    active: null as Worker | null,
  });
  register = async () => this.registration;

  /**
   * @param isNamedEarly exposes the worker as the controller before it takes control, as WebKit
   * does on the first install.
   */
  async install(isNamedEarly = false): Promise<void> {
    const worker = (this.registration.installing ??= new Worker());
    this.registration.dispatchEvent(new Event("updatefound"));
    await vi.advanceTimersByTimeAsync(0);
    worker.state = "installed";
    Object.assign(this.registration, { installing: null, waiting: worker });
    if (isNamedEarly) this.controller = worker;
    worker.dispatchEvent(new Event("statechange"));
    await vi.advanceTimersByTimeAsync(0);
  }

  takeOver(): void {
    this.controller = this.registration.waiting;
    Object.assign(this.registration, { waiting: null, active: this.controller });
    this.dispatchEvent(new Event("controllerchange"));
  }
}

let workers: Workers;

beforeEach(() => {
  workers = new Workers();
  vi.useFakeTimers();
  vi.stubEnv("PROD", true);
  vi.stubGlobal("navigator", { serviceWorker: workers });
  vi.stubGlobal("document", { readyState: "complete" });
  vi.stubGlobal("location", new URL("https://skein.example"));
  vi.stubGlobal("addEventListener", () => {});
  waitingUpdate.set(undefined);
  watchUpdates();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

it.each([
  ["Chromium", false],
  ["WebKit", true],
])(
  "with the event order of %s, the first service worker install is not announced as an app update, but the second is",
  async (_, early) => {
    await workers.install(early);
    workers.takeOver();
    expect(waitingUpdate.get()).toBeUndefined();
    await workers.install();
    expect(waitingUpdate.get()?.kind).toBe("update ready");
  },
);
