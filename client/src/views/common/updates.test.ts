import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import { guardUnsaved } from "./unsaved.ts";
import { takeUpdateOnReload, waitingUpdate, watchUpdates } from "./updates.ts";

class Worker extends EventTarget {
  state: ServiceWorkerState = "installing";
  postMessage = vi.fn<() => void>();
}

/** A browser that has never seen the app. */
class Workers extends EventTarget {
  controller: Worker | null = null;
  readonly ready = new Promise(() => {});
  readonly registration = Object.assign(new EventTarget(), {
    installing: new Worker() as Worker | null,
    waiting: null as Worker | null,
    active: null as Worker | null,
    update: vi.fn<() => Promise<void>>(async () => {}),
  });
  getRegistration = async () => this.registration;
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
let troubles: Cell<readonly Trouble[]>;
let page: EventTarget;
let dialog: object | null;
/** The names of the Web Locks that any tab holds. */
let locks: string[];
const reload = vi.fn<() => void>();

beforeEach(() => {
  [workers, troubles, page] = [new Workers(), new Cell<readonly Trouble[]>([]), new EventTarget()];
  [dialog, locks] = [null, []];
  reload.mockClear();
  vi.useFakeTimers();
  vi.stubEnv("PROD", true);
  vi.stubGlobal("navigator", {
    serviceWorker: workers,
    locks: {
      query: async () => ({ held: locks.map((name) => ({ name })) }),
      async request(name: string, _options: unknown, work: () => Promise<void>) {
        locks.push(name);
        await work();
        locks.pop();
      },
    },
  });
  vi.stubGlobal("document", { readyState: "complete", querySelector: () => dialog });
  vi.stubGlobal("location", Object.assign(new URL("https://skein.example"), { reload }));
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  waitingUpdate.set(undefined);
  watchUpdates(troubles);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  vi.useRealTimers();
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

describe("with a waiting update", () => {
  const outdated: Trouble = { kind: "app outdated", atMs: 0, space: "a" as SpaceTag, relay: "r" };
  const isActivated = (): boolean =>
    workers.registration.waiting?.postMessage.mock.lastCall !== undefined;

  beforeEach(async () => {
    await workers.install();
    workers.takeOver();
    await workers.install();
  });

  it("an app that still syncs waits for the user", async () => {
    await vi.advanceTimersByTimeAsync(60_000);
    expect(isActivated()).toBe(false);
  });

  it("an outdated app looks for updates at once, and loads one when the user pauses", async () => {
    troubles.set([outdated]);
    expect(workers.registration.update).toHaveBeenCalledOnce();
    for (let second = 0; second < 10; second++) {
      page.dispatchEvent(new Event("keydown"));
      await vi.advanceTimersByTimeAsync(1_000);
    }
    expect(isActivated()).toBe(false);
    await vi.advanceTimersByTimeAsync(3_000);
    expect(isActivated()).toBe(true);
    workers.takeOver();
    await vi.advanceTimersByTimeAsync(3_000);
    expect(reload).toHaveBeenCalledOnce();
  });

  const unsaved = new Cell(false);
  guardUnsaved(unsaved, new EventTarget());

  it.each<[string, (isOn: boolean) => void]>([
    ["a call in any tab", (isOn) => (locks = isOn ? ["skein/call"] : [])],
    ["an open dialog", (isOn) => (dialog = isOn ? {} : null)],
    ["an unsaved change", (isOn) => unsaved.set(isOn)],
  ])("an outdated app holds all tabs back during %s", async (_, set) => {
    set(true);
    troubles.set([outdated]);
    await vi.advanceTimersByTimeAsync(60_000);
    expect([isActivated(), locks.length > 0]).toEqual([false, true]);
    set(false);
    await vi.advanceTimersByTimeAsync(5_000);
    expect(isActivated()).toBe(true);
  });

  it.each([
    ["reload", [], true],
    ["reload", ["skein/call"], false],
    ["navigate", [], false],
  ])("a page load of type %s with the locks %j takes it: %s", async (type, held, isTaken) => {
    locks = held;
    vi.stubGlobal("performance", { now: () => 0, getEntriesByType: () => [{ type }] });
    await takeUpdateOnReload();
    expect(isActivated()).toBe(isTaken);
    workers.takeOver();
    expect(reload).toHaveBeenCalledTimes(Number(isTaken));
  });
});
