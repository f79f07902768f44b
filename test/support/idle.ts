/** Waits until devices have no pending writes or sync work, in Node and in browsers. */
import { setTimeout as sleep } from "node:timers/promises";
import type { WorkReport } from "@skein/client/engine/core/pending-work.ts";

/** A `Browser` of app-world.ts, or a `DeviceTab` of the browser harness. */
type TestDevice =
  | { readonly apps: readonly { workReport(): WorkReport }[] }
  | { workReports(): Promise<readonly WorkReport[]> };

const timeoutMs = 30_000;
/** Asking a browser takes several milliseconds of processor time in three processes. */
const pollMs = { inNode: 20, inBrowser: 100 };

/** Includes data that one of these devices has written and another has yet to receive. */
export async function pendingWork(...devices: readonly TestDevice[]): Promise<string[]> {
  const reports = await Promise.all(
    devices.map(async (device) =>
      "apps" in device ? device.apps.map((app) => app.workReport()) : device.workReports(),
    ),
  );
  const all = reports.flat().flatMap(({ replicas }) => replicas);
  return reports.flatMap((tabs, index) => {
    const names = new Set(tabs.flatMap(({ pending }) => pending));
    for (const { room, held, inbox = [] } of tabs.flatMap(({ replicas }) => replicas)) {
      const isWanted = ([key]: [string, number]): boolean => inbox.some((id) => key.includes(id));
      const written = all.flatMap((other) =>
        other.room === room
          ? [
              ...Object.entries(other.written),
              ...Object.entries(other.addressed ?? {}).filter(isWanted),
            ]
          : [],
      );
      if (written.some(([key, version]) => (held[key] ?? 0) < version)) names.add("receiving");
    }
    return [...names].map((name) => `device ${index + 1}: ${name}`);
  });
}

/** Rejects with the names of the unfinished work if it does not end. */
export async function untilIdle(...devices: readonly TestDevice[]): Promise<void> {
  const deadline = AbortSignal.timeout(timeoutMs);
  const isInNode = devices.every((device) => "apps" in device);
  for (;;) {
    // Work hands over to its successor in microtasks, so look only between turns of the event loop.
    await sleep(isInNode ? pollMs.inNode : pollMs.inBrowser);
    const pending = await pendingWork(...devices);
    if (pending.length === 0) return;
    if (deadline.aborted) throw new Error(`Not idle: ${pending.join(", ")}`);
  }
}
