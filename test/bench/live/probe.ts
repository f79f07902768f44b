/** Runs in a page. Records when keys are pressed, and when another page's changes reach the DOM. */

import type { Segment } from "@skein/shared/device/log-segments.ts";

/** How many of the other page's changes were shown from this wall-clock time on. */
export interface Arrival {
  readonly atMs: number;
  readonly count: number;
}

export interface Probe {
  /**
   * Starts a measurement. The changes are either occurrences of `letter` in the selected elements,
   * or numbered after it, as in "q12". Returns the number that is already shown.
   */
  watch(selector: string, letter: string, kind: "letters" | "numbers"): number;
  /** Resolves once this many changes have arrived since `watch`. */
  arrivals(count: number): Promise<Arrival[]>;
  /** The times at which this key was pressed since `watch`. */
  pressed(key: string): number[];
  /** The log entries or y-indexeddb updates in this browser's databases. */
  stored(): Promise<{ entries: number; bytes: number }>;
  hasPeer: boolean;
}

export function installProbe(): void {
  let presses: { key: string; atMs: number }[] = [];
  let arrivals: Arrival[] = [];
  let observer: MutationObserver | undefined;
  const result = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve) => request.addEventListener("success", () => resolve(request.result)));

  const probe: Probe = {
    watch(selector, letter, kind) {
      const shown = (): number => {
        const elements = [...document.querySelectorAll(selector)];
        const parts = elements.flatMap(({ textContent }) => textContent.split(letter).slice(1));
        return kind === "letters" ? parts.length : Math.max(0, ...parts.map(Number));
      };
      const before = shown();
      [presses, arrivals] = [[], []];
      observer?.disconnect();
      observer = new MutationObserver(() => {
        const atMs = performance.timeOrigin + performance.now();
        const count = shown() - before;
        if (count > (arrivals.at(-1)?.count ?? 0)) arrivals.push({ atMs, count });
      });
      observer.observe(document.body, { subtree: true, childList: true, characterData: true });
      return before;
    },
    async arrivals(count) {
      for (let waits = 0; (arrivals.at(-1)?.count ?? 0) < count; waits++) {
        if (waits === 600) throw new Error(`${arrivals.at(-1)?.count} of ${count} changes arrived`);
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      return arrivals;
    },
    pressed: (key) => presses.filter((each) => each.key === key).map(({ atMs }) => atMs),
    async stored() {
      const total = { entries: 0, bytes: 0 };
      for (const { name = "" } of await indexedDB.databases()) {
        const database = await result(indexedDB.open(name));
        const store = ["segments", "updates"].find((each) =>
          database.objectStoreNames.contains(each),
        );
        const rows =
          store && (await result(database.transaction(store).objectStore(store).getAll()));
        for (const row of (rows || []) as (Segment | Uint8Array)[]) {
          total.entries += "ends" in row ? row.ends.length : 1;
          total.bytes += ("bytes" in row ? row.bytes : row).length;
        }
        database.close();
      }
      return total;
    },
    hasPeer: false,
  };

  addEventListener(
    "keydown",
    ({ key, timeStamp }) => presses.push({ key, atMs: performance.timeOrigin + timeStamp }),
    { capture: true },
  );
  if ("RTCPeerConnection" in globalThis) {
    globalThis.RTCPeerConnection = class extends RTCPeerConnection {
      constructor(configuration?: RTCConfiguration) {
        super(configuration);
        this.addEventListener("connectionstatechange", () => {
          probe.hasPeer ||= this.connectionState === "connected";
        });
      }
    };
  }
  Object.assign(globalThis, { probe });
}
