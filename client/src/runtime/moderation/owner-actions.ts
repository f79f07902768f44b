/** Writes an owner's restrictions and deletions. */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { type AnnouncementStep, encodeAnnouncement } from "@skein/shared/chat/announcements.ts";
import type { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { deletionOf } from "../messages/deletion.ts";

/** An entry holds 256 operations. */
const deletionsPerEntryMax = 120;
const appliedMsMax = 10_000;

export async function appendSteps(
  core: SpaceCore,
  channel: DocumentId,
  steps: readonly AnnouncementStep[],
): Promise<void> {
  const { head } = await core.append(
    core.documents.settings,
    () => {
      const applied = new Map<ReplicaId, number>();
      for (const [log, seq] of core.vector.get()) {
        const signer = core.signerOf(log);
        applied.set(signer, Math.max(seq, applied.get(signer) ?? 0));
      }
      return steps.flatMap((step) => encodeAnnouncement(channel, step, applied));
    },
    { after: core.membership.get().spokenAt },
  );
  await core.untilApplied(head.to, appliedMsMax);
  await core.rules.readSettings();
}

export async function appendDeletions(
  core: SpaceCore,
  channel: DocumentId,
  messages: readonly AmendedMessage[],
  erases: boolean,
): Promise<void> {
  const lasting = messages.filter(({ expiry }) => expiry === undefined);
  // The deletion of a disappearing message disappears with it, so it needs its own entry.
  const batches = messages.filter(({ expiry }) => expiry !== undefined).map((each) => [each]);
  while (lasting.length > 0) batches.push(lasting.splice(0, deletionsPerEntryMax));
  for (const batch of batches) {
    const expiry = batch[0]?.expiry;
    const operations = batch.flatMap((each) => deletionOf(core, each, erases));
    if (expiry !== undefined) operations.push(encodeAmendment({ ...expiry, kind: "expire" }));
    const after = core.membership.get().spokenAt;
    await core.append(channel, () => operations, { disappears: expiry !== undefined, after });
  }
  await core.untilApplied(core.head.get(), appliedMsMax);
}
