/**
 * Runs the leader tab's work on permanently deleted notes, but only while in sync: a device that is
 * behind may have missed that a note was restored, or that the owner who deleted it was demoted.
 */
import { subjectOf } from "@skein/shared/catalog/item-fields.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";

interface TaskOptions {
  /** Defaults to being in sync with any relay or peer. */
  readonly isInSync?: Observable<boolean>;
  /** Whether there can be work. Defaults to whether any note was deleted. */
  readonly isDue?: () => boolean;
  /** Other changes that trigger a run. */
  readonly triggers?: readonly Observable<unknown>[];
}

/**
 * Calls `work` once the space is in sync: at the start, when deletions change, and when a deleted note is written to.
 * It is retried while it resolves with false. Returns a function that stops it.
 */
export function runDeletionTask(
  core: SpaceCore,
  name: string,
  work: (isClosed: () => boolean) => Promise<boolean>,
  { isInSync = core.catchUp.isInSync, isDue, triggers = [] }: TaskOptions = {},
): () => void {
  const { byNote, erased, refused, unfinished } = core.rules.deletions;
  let isBlocked = false;
  const task: RetryingTask = core.device.scheduler.retrying(async () => {
    unfinished.add(task);
    isBlocked = true;
    if (await core.device.store.isPartial(core.tag)) return true;
    // A deletion step of this device counts only once a relay or peer has it.
    const isSending = !core.mayOnlyRead && core.sent.get().sentTo < core.head.get();
    if (!isInSync.get() || isSending) return true;
    isBlocked = false;
    const isDone = await work(() => task.isClosed);
    if (isDone) unfinished.delete(task);
    return isDone;
  }, name);
  const request = (): void => {
    if (isDue?.() ?? byNote.get().size + refused.get().length > 0) task.request();
  };
  const resume = (): void => {
    if (isBlocked) task.request();
  };
  const undo = [
    ...[byNote, refused, core.membership, ...triggers].map((each) => each.subscribe(request)),
    ...[isInSync, core.sent].map((each) => each.subscribe(resume)),
    core.onFilled.on(resume),
    core.onMissed.on(request),
    core.onApplied.on((entries) => {
      const documents = erased.get();
      const isErased = ({ document, operations }: ReadyEntry): boolean =>
        document !== undefined && documents.has(subjectOf({ document, operations }));
      if (documents.size > 0 && entries.some(isErased)) request();
    }),
  ];
  request();
  return () => {
    task.close();
    unfinished.delete(task);
    for (const each of undo) each();
  };
}

/** On an owner's device, has deleted documents erased. Returns a function that stops it. */
export function runDocumentDeletions(core: SpaceCore): () => void {
  const { documentCount } = core.rules.deletions;
  return runDeletionTask(
    core,
    "deleting documents",
    async () => (await import("./document-deletion.ts")).confirmDeletedDocuments(core),
    { isDue: () => documentCount.get() > 0, triggers: [documentCount] },
  );
}
