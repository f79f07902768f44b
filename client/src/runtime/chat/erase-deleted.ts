/**
 * Erases the stored content of a space's deleted messages. It runs in the leader tab, the one that
 * syncs.
 */
import { Writer } from "@skein/shared/bytes/writer.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { isByAuthor, type Repost } from "@skein/shared/crdt/op/erasure.ts";
import { type Erased, eraseQueued } from "@skein/shared/read-models/erasing.ts";
import { disappears } from "@skein/shared/read-models/expiring.ts";
import { type DocumentId, prefixOf } from "@skein/shared/id/id.ts";
import { clockKind } from "@skein/shared/log/plain.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { announceErased } from "../outbox/erased-entries.ts";
import { mayCommandDrops } from "./body-drops.ts";

const appliedWithinMs = 5_000;

interface EraseOptions {
  readonly core: SpaceCore;
  readonly beforeErasing?: (erased: Erased) => Promise<void>;
  readonly isClosed: () => boolean;
}

/** Resolves with false if some erasures have to wait. */
export async function eraseDeleted(options: EraseOptions): Promise<boolean> {
  const { core, isClosed } = options;
  const { kv, store, env } = core.device;
  // Read once: erasing writes entries, which ends being in sync.
  const isInSync = core.catchUp.isInSync.get();
  const changed = new Set<DocumentId>();
  const isDone = await eraseQueued(
    {
      kv,
      store,
      keyring: core.keyring,
      authors: authorsIn(core),
      mayCommand: (log) => mayCommandDrops(core, log),
      async beforeErasing(erased) {
        const { erasure, reposts } = erased;
        // Until it is sent, the deletion may be cancelled together with its message, leaving no
        // placeholder.
        // Reposts must reach the relay before it erases what they replace.
        const isUnsent = [erasure, ...reposts].some(
          ({ id }) => id.replica === core.log && id.seq > core.sent.get().sentTo,
        );
        if (isUnsent || isClosed()) return false;
        // An owner's deletion of someone else's message waits until this device is in sync, because
        // that owner may have been demoted.
        const isOwners = !isByAuthor(authorsIn(core), erasure.id.replica, erasure.op.message);
        // So do this device's reposts, which count only if its member may still write.
        const hasOwnReposts = reposts.some(({ id }) => id.replica === core.log);
        if ((isOwners || hasOwnReposts) && !isInSync) return false;
        await options.beforeErasing?.(erased);
        await restateDependencies(core, erased);
        return !isClosed();
      },
      onErased({ channel, entries }) {
        announceErased(core, entries.filter(disappears));
        changed.add(channel);
      },
      isRefused: (channel, operation) => core.rules.isRefused(channel, operation),
      async repost(channel, reposts) {
        if (isInSync) await repost(core, channel, reposts);
        return isInSync;
      },
      onRestored() {
        core.device.tabs.post({ kind: "missed", space: core.tag });
        core.onMissed.emit();
      },
    },
    env.clock.now(),
  );
  for (const channel of changed) core.tellFilled(channel);
  return isDone;
}

/** One entry for each, so that it can be erased alone. */
async function repost(
  core: SpaceCore,
  channel: DocumentId,
  reposts: readonly Repost["op"][],
): Promise<void> {
  const { rules } = core;
  if (!core.mayWrite || (rules.isAnnouncementOnly(channel) && !rules.mayModerate)) return;
  const written = await Promise.all(
    reposts
      .filter(({ message }) => isByAuthor(authorsIn(core), core.log, message))
      .map((op) => core.append(channel, () => [encodeAmendment(op)], { shares: true })),
  );
  const last = written.at(-1);
  if (last !== undefined) await core.untilApplied(last.head.to, appliedWithinMs);
}

/**
 * A log entry lists the entries that it depends on, and erasing it loses that list. Late entries of
 * a removed member are delivered only if something depends on them, so a new entry lists the same
 * dependencies. The author's devices write it, or the device of the owner who erased the message.
 */
async function restateDependencies(
  core: SpaceCore,
  { channel, entries, erasure }: Erased,
): Promise<void> {
  for (const { replica, plain } of entries) {
    const isOwn = core.ownReplicas().has(replica);
    const restates = (plain?.deps ?? []).filter(
      (each) => isOwn || each.replica !== prefixOf(core.log),
    );
    if (restates.length === 0 || !core.mayWrite || !(isOwn || erasure.id.replica === core.log))
      continue;
    const payload = new Writer().varint(core.device.env.clock.now()).finish();
    await core.append(channel, () => [{ kind: clockKind, payload }], { restates });
  }
}
