/**
 * Delays sending this device's entries while the deletion of an unsent message can be undone or is
 * being written. Each such *hold* is a shared Web Lock.
 */
import { namesBeside } from "../../engine/core/beside-database.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** The name prefix of pending deletions that are recorded in `localStorage`. */
export const deletionMark = "deleted ";

const pollMs = 50;
/** A stalled tab or a failing deletion must not stop sending for good. */
const holdMsMax = 30_000;

const lockOf = ({ device, tag }: SpaceCore): string => `${device.name}/deleting/${tag}`;

const releases = new WeakMap<SpaceCore, Set<() => void>>();

/** Called when a space closes. The next tab to open it finishes the recorded deletions. */
export function releaseHolds(core: SpaceCore): void {
  for (const release of releases.get(core) ?? []) release();
}

/** Holds until the result is called or the page closes. */
export function holdSending(core: SpaceCore): () => void {
  const { promise, resolve } = Promise.withResolvers<void>();
  core.device.platform.locks
    .request(lockOf(core), { mode: "shared" }, () => promise)
    .catch(() => {});
  const all = releases.get(core) ?? new Set();
  releases.set(core, all.add(resolve));
  void promise.then(() => all.delete(resolve));
  return resolve;
}

/** @param includesNoted also waits for the deletions that closed pages left. */
export async function untilNoHold(core: SpaceCore, includesNoted: boolean): Promise<void> {
  const { locks } = core.device.platform;
  const isReleased = async (): Promise<boolean> => {
    const isFree = await locks.request(
      lockOf(core),
      { ifAvailable: true },
      (lock) => lock !== null,
    );
    return (
      isFree && !(includesNoted && core.mayWrite && namesBeside(core, deletionMark).length > 0)
    );
  };
  await core.device.scheduler.poll(pollMs, isReleased, holdMsMax);
}
