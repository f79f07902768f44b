/** Lets a short-lived program finish the compaction and snapshots that its documents have made due. */
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import type { SpaceCore } from "./space-core.ts";

/** What is unfinished by then is due again at the next start. */
export const upkeepMsMax = 10_000;

const tasks = new WeakMap<SpaceCore, Set<() => Promise<unknown>>>();

/** Returns a function that removes the task. The task must not reject. */
export function addUpkeep(core: SpaceCore, finish: () => Promise<unknown>): () => void {
  const all = tasks.get(core) ?? new Set();
  tasks.set(core, all.add(finish));
  return () => all.delete(finish);
}

/** Resolves at once if nothing is due, or if another tab is the leader. */
export async function finishUpkeep(core: SpaceCore): Promise<void> {
  const finishing = Array.from(tasks.get(core) ?? [], (finish) => finish());
  await core.device.scheduler.within(upkeepMsMax, Promise.all(finishing));
}

/** Reports the size of each batch of Yjs updates that the leader applies. */
export const onUpdateBytes = (core: SpaceCore, listener: (bytes: number) => void): (() => void) =>
  core.onApplied.on((entries: readonly ReadyEntry[]) => {
    let bytes = 0;
    for (const { operations } of entries)
      for (const { kind, payload } of operations) if (kind === updateKind) bytes += payload.length;
    if (bytes > 0) listener(bytes);
  });
