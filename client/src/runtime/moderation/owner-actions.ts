/**
 * Writes an owner's deletions of messages, and the steps that make a channel announcement-only
 * ("restricted"). A restriction's *cut* is the log positions up to which everyone's entries still
 * count. Its *baseline* is the channel's name and other fields at that point.
 */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { type AnnouncementStep, encodeAnnouncement } from "@skein/shared/chat/announcements.ts";
import type { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { deletionOf } from "../messages/deletion.ts";
import { baselineOf, recordOwnersChanges } from "./restricted-channels.ts";
import type { Space } from "../../engine/space.ts";

/** An entry holds 256 operations. */
const deletionsPerEntryMax = 120;
const appliedMsMax = 10_000;

export async function appendSteps(
  space: Space,
  channel: DocumentId,
  steps: readonly AnnouncementStep[],
): Promise<void> {
  const { core } = space;
  // Read before the baseline, which must have every change that the cut accepts.
  const applied = new Map<ReplicaId, number>();
  for (const [log, seq] of core.vector.get()) {
    const signer = core.signerOf(log);
    applied.set(signer, Math.max(seq, applied.get(signer) ?? 0));
  }
  const operations = steps.flatMap((step) => encodeAnnouncement(channel, step, applied));
  if (steps.includes("cut")) operations.push(...(await baselineOf(space, channel)));
  await core.rules.append(() => operations);
}

/** Adds the cuts, baselines and owners' changes that restrictions lack. The device must be in sync. */
export async function completeRestrictions(space: Space): Promise<void> {
  const { core } = space;
  for (const channel of core.rules.awaitingCut) await appendSteps(space, channel, ["cut"]);
  for (const [channel, { hasBaseline }] of core.rules.restricted) {
    const baseline = hasBaseline ? [] : await baselineOf(space, channel);
    if (baseline.length > 0) await core.rules.append(() => baseline);
    await recordOwnersChanges(space, channel);
  }
}

export async function appendDeletions(
  core: SpaceCore,
  channel: DocumentId,
  messages: readonly AmendedMessage[],
): Promise<void> {
  const lasting = messages.filter(({ expiry }) => expiry === undefined);
  // The deletion of a disappearing message disappears with it, so it needs its own entry.
  const batches = messages.filter(({ expiry }) => expiry !== undefined).map((each) => [each]);
  while (lasting.length > 0) batches.push(lasting.splice(0, deletionsPerEntryMax));
  for (const batch of batches) {
    const expiry = batch[0]?.expiry;
    const operations = batch.flatMap((each) => deletionOf(core, each));
    if (expiry !== undefined) operations.push(encodeAmendment({ ...expiry, kind: "expire" }));
    const after = core.membership.get().spokenAt;
    await core.append(channel, () => operations, { disappears: expiry !== undefined, after });
  }
  await core.untilApplied(core.head.get(), appliedMsMax);
}
