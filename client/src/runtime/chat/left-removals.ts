/**
 * Makes sure that a message deleted just before the page closes stays deleted. The deletion is
 * recorded in synchronous web storage until it is done. Another tab or the next page load completes
 * any that are left.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { besideDatabase, forgetBeside, namesBeside } from "../../engine/core/beside-database.ts";
import type { Removals } from "./removals.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { deletionMark as mark, untilNoHold } from "../outbox/deletion-hold.ts";

/**
 * How long to leave a deletion to the tab that recorded it. Taking over too early would send a
 * second deletion, even for a message that was cancelled.
 */
const doneWithinMs = 2_000;

export interface LeftRemoval {
  readonly channel: DocumentId;
  /** The message's name: the reference that is the same on every device. */
  readonly message: string;
}

/** The name prefix of deletions during their undo period. They do not delay sending. */
const undoableMark = "deleting ";

const nameOf = ({ channel, message }: LeftRemoval): string => `${mark}${channel} ${message}`;

export function noteRemoval(core: SpaceCore, removal: LeftRemoval): void {
  besideDatabase(core, nameOf(removal), (marks, key) => marks.setItem(key, ""));
  core.device.tabs.post({ kind: "removing", space: core.tag });
}

export function forgetRemoval(core: SpaceCore, removal: LeftRemoval): void {
  forgetBeside(core, nameOf(removal));
}

/** Records a deletion that this tab can still undo, until the result is called. */
export function noteUndoable(core: SpaceCore, { channel, message }: LeftRemoval): () => void {
  const name = `${undoableMark}${channel} ${message}`;
  const { promise, resolve } = Promise.withResolvers<void>();
  withLock(core, name, async () => {
    besideDatabase(core, name, (marks, key) => marks.setItem(key, ""));
    await promise;
    forgetBeside(core, name);
  });
  return resolve;
}

function withLock({ device, tag }: SpaceCore, name: string, task: () => unknown): void {
  device.platform.locks.request(`${device.name}/${tag}/${name}`, task).catch(() => {});
}

export const hasLeftRemovals = (owner: Pick<SpaceCore, "device" | "tag">): boolean =>
  [mark, undoableMark].some((each) => namesBeside(owner, each).length > 0);

/**
 * Finds unfinished deletions, now and whenever another tab records one, and hides their messages
 * while `remove` runs. Returns a function that stops watching.
 */
export function watchLeftRemovals(
  core: SpaceCore,
  removals: Removals,
  remove: (left: LeftRemoval) => Promise<void>,
): () => void {
  const check = () => {
    for (const name of namesBeside(core, mark)) {
      const [channel, message] = name.split(" ") as [DocumentId, string];
      removals.resume(message, async () => {
        // Another tab may still offer Undo.
        await untilNoHold(core, false);
        if (namesBeside(core, mark).includes(name)) await remove({ channel, message });
      });
    }
  };
  check();
  for (const name of namesBeside(core, undoableMark)) {
    // A record that outlives its lock was left by a crash.
    withLock(core, undoableMark + name, () => {
      if (!namesBeside(core, undoableMark).includes(name)) return;
      besideDatabase(core, mark + name, (marks, key) => marks.setItem(key, ""));
      forgetBeside(core, undoableMark + name);
      check();
    });
  }
  const timer = core.device.scheduler.timer();
  const stop = core.device.tabs.on("removing", ({ space }) => {
    if (space === core.tag) timer.start(doneWithinMs, check);
  });
  return () => {
    stop();
    timer.cancel();
  };
}
