/**
 * Rotates a space's keys on an owner's device. The new keys go into the same entry as the change
 * that requires them, encrypted to the devices of all remaining members. From that entry on, this
 * device writes with the new content key. The leader tab delivers the new access keys to relays
 * (leader-keys.ts).
 */
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import {
  type Denial,
  denialGrant,
  encodeEpoch,
  grantsPerEpochMax,
} from "@skein/shared/space/epoch-operation.ts";
import { Epochs, holdingOf } from "@skein/shared/space/epochs.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
  membershipKinds,
} from "@skein/shared/space/membership-operation.ts";
import type { Invite, Member, Membership } from "@skein/shared/space/membership.ts";
import {
  contentKeyOf,
  newKeys,
  type Recipient,
  encryptGrants,
} from "@skein/shared/space/rotation.ts";
import { asksForSight } from "@skein/shared/space/writing-key.ts";
import { isKnownToRevoked } from "@skein/shared/space/closing.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import { causeMark } from "@skein/shared/space/membership-sorted.ts";
import { naming } from "@skein/shared/space/replacement.ts";
import { hashOf, withKeysAhead } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { sparedCodes } from "../invites/ending-links.ts";
import { denialsOf, isRevocationPending, recipientsOf } from "./revocation-plan.ts";
import { endingMark, hasApprovalKey, isUnexpired } from "@skein/shared/space/link-endings.ts";

/** An owner's removal of a member, or change of their role. */
export type MemberChange = Extract<MembershipOperation, { kind: "remove" | "role" }> & {
  /** Makes a removal end all invites except those with these code hashes (link-endings.ts). */
  readonly spared?: readonly string[] | undefined;
  /** See `ActEntry`. */
  readonly cause?: string | undefined;
  /** Makes a removal a replacement (replacement.ts). */
  readonly successor?: MemberId | undefined;
};

/**
 * Reads all key rotations from the log. Each starts an epoch, with grants: its keys encrypted to
 * each recipient.
 */
export async function readEpochs({ device, tag, documents }: SpaceCore): Promise<Epochs> {
  const epochs = new Epochs(device.suite);
  for (const operation of await device.models.operations(tag, documents.membership)) {
    epochs.hear(operation);
  }
  return epochs;
}

/**
 * Writes the change. It rotates the keys if anyone would hold keys that they are not entitled to,
 * and otherwise grants missing keys. False if there was nothing to do, or this device has no owner
 * keys.
 */
export const changeMember = (
  core: SpaceCore,
  change?: MemberChange,
  forcesRotation = false,
): Promise<boolean> =>
  // The lock keeps two tabs from each rotating the keys.
  core.device.platform.locks.request(`${core.device.name}/keys/${core.tag}`, async () => {
    const { suite, env } = core.device;
    const { certificates, seeds, contentKeys } = core.record.get();
    const newest = certificates.at(-1);
    if (seeds.role !== "owner" || newest === undefined) return false;
    if (isRevokedLog(core.membership.get(), core.replica)) return false;
    const after = withChange(core.membership.get(), change);
    const epoch = (await readEpochs(core)).get(hashOf(suite, newest));
    const { gone, above, isOwners, lacking } = holdingOf(after, epoch);
    // Always rotate on removal: an owner who has not seen it yet may still grant the member the
    // current keys.
    const isRemoval = change?.kind === "remove";
    const isRevocation = isRevocationPending(after, epoch);
    if (gone.length + above.length === 0 && !isRemoval && !forcesRotation && !isRevocation) {
      // Do not share keys that came from a relay until the log explains them. They may be meant to
      // exclude someone.
      const isUnexplained = epoch === undefined && certificates.length > 1;
      const recipients = isUnexplained ? [] : lacking;
      const contentKey = contentKeyOf(suite, newest, contentKeys);
      if (contentKey === undefined || (change === undefined && recipients.length === 0)) {
        return false;
      }
      const grants = await epochsFor(core, [newest], { seeds, contentKey }, recipients);
      await appendKeyChange(core, change, recipients.length === 0 ? [] : grants);
      return true;
    }
    const before = { certificate: newest, admin: seeds.admin };
    // A device that is now denied keys may hold the owners' admin key without the log saying so.
    const takesAdminKey = isOwners || isRevocation;
    const keys = await newKeys(suite, env.random, before, takesAdminKey);
    const epochs = await epochsFor(
      core,
      keys.certificates,
      keys,
      recipientsOf(after),
      denialsOf(after),
    );
    // The relay must get these keys first only if someone else holds the admin key and could submit
    // competing ones.
    if (takesAdminKey) core.announceKeys();
    // Until this rotation, a revoked device could read every link that was posted in the space.
    const spared = change?.spared ?? (isRevocation ? await sparedCodes(core) : undefined);
    const revocations = revocationsFor(core.membership.get(), change, spared, env.clock.now());
    const ending: MembershipOperation[] =
      isRevocation && !isRemoval ? [{ kind: "close", invites: [], members: [] }] : [];
    const sight =
      asksForSight(after) || revocations.length > 0
        ? ({ kind: "seen", logs: [] } as const)
        : undefined;
    const [first = sight, ...more] = [...(change ? [change] : []), ...ending];
    const operations = [...more.map(encodeMembershipOperation), ...revocations, ...epochs];
    await appendKeyChange(core, first, operations);
    const coming = { ...keys, contentKeys: [keys.contentKey] };
    await core.changeRecord((record) => withKeysAhead(record, coming, true));
    return true;
  });

/**
 * Writes the user's departure, if it is not written yet. If no other owner remains, another member
 * becomes one, and only the departing device can grant them the owner keys.
 */
export const leave = (core: SpaceCore): Promise<void> =>
  core.device.platform.locks.request(`${core.device.name}/keys/${core.tag}`, async () => {
    const { suite } = core.device;
    const { certificates, seeds, contentKeys } = core.record.get();
    if (!core.hasLeft) {
      const said = await core.appendMembership({ kind: "remove", member: core.me, cut: [] });
      await core.untilApplied(said.head.to, appliedMsMax);
    }
    const newest = certificates.at(-1);
    const contentKey = newest && contentKeyOf(suite, newest, contentKeys);
    if (seeds.role !== "owner" || newest === undefined || contentKey === undefined) return;
    const epoch = (await readEpochs(core)).get(hashOf(suite, newest));
    if (epoch === undefined && certificates.length > 1) return;
    const heirs = holdingOf(core.membership.get(), epoch).lacking.filter(
      ({ role }) => role === "owner",
    );
    if (heirs.length === 0) return;
    await appendKeyChange(
      core,
      undefined,
      await epochsFor(core, [newest], { seeds, contentKey }, heirs),
    );
  });

/**
 * Returns operations that revoke invite links. Links survive a key rotation, and a removed member
 * may have kept the one that they joined with.
 */
function revocationsFor(
  membership: Membership,
  change: MemberChange | undefined,
  spared: readonly string[] | undefined,
  nowMs: number,
): readonly RawOperation[] {
  const { invites, events } = membership;
  const removed = change?.kind === "remove" ? change.member : undefined;
  const theirs = new Set(
    events.flatMap((event) =>
      event.kind === "joined" && event.member === removed ? [event.invite] : [],
    ),
  );
  const open = invites.filter(({ revoked }) => !revoked);
  // An unused link that would bring the member back must not outlast their removal.
  for (const { invite, replaces, usesMade } of open)
    if (removed !== undefined && replaces === removed && usesMade === 0) theirs.add(invite);
  const ends = (offer: Invite): boolean =>
    spared?.includes(toHex(offer.codeHash)) === false &&
    !hasApprovalKey(offer) &&
    isUnexpired(offer, nowMs);
  // Also revoke the links that the removal ends or a revoked device knows. Joins through them are
  // then void at once, whereas a `close` must wait until an owner has caught up.
  const exposed = open
    .filter((each) => ends(each) || isKnownToRevoked(membership, each))
    .slice(0, exposedMax);
  const operations = open
    .filter((each) => theirs.has(each.invite) || exposed.includes(each))
    .map(({ invite }): MembershipOperation => ({ kind: "revoke", publicKey: fromHex(invite) }));
  if (spared !== undefined)
    operations.push({ kind: "witness", member: endingMark, entries: spared });
  if (change?.cause !== undefined)
    operations.push({ kind: "witness", member: causeMark, entries: [change.cause] });
  return [...operations.map(encodeMembershipOperation), ...naming(change?.successor)];
}

/**
 * This many revocations fit into an entry beside the keys. A later `close` operation covers all
 * such links (leader-keys.ts).
 */
const exposedMax = 64;

/** Builds the epoch operations that carry the grants, each small enough for one entry. */
async function epochsFor(
  { device, tag }: SpaceCore,
  certificates: readonly Uint8Array[],
  keys: Parameters<typeof encryptGrants>[2],
  recipients: readonly Recipient[],
  denials: readonly Denial[] = [],
): Promise<readonly RawOperation[]> {
  const grants = [
    ...denials.map(denialGrant),
    ...(await encryptGrants(device.suite, tag, keys, recipients)),
  ];
  const certificate = certificates.at(-1) ?? new Uint8Array();
  const epochs = certificates.slice(0, -1).map((each) => encodeEpoch(each, []));
  for (let at = 0; at === 0 || at < grants.length; at += grantsPerEpochMax) {
    epochs.push(encodeEpoch(certificate, grants.slice(at, at + grantsPerEpochMax)));
  }
  return epochs.map((payload) => ({ kind: membershipKinds.epoch, payload }));
}

/**
 * Appends the change and the epoch operations in as few entries as possible. Short operations share
 * an entry with the first long one.
 */
async function appendKeyChange(
  core: SpaceCore,
  change: MembershipOperation | undefined,
  epochs: readonly RawOperation[],
): Promise<void> {
  const longAt = epochs.findIndex(
    ({ kind, payload }) => kind === membershipKinds.epoch && payload.length > shortBytesMax,
  );
  const together = longAt < 0 ? epochs : epochs.slice(0, longAt + 1);
  // The Lamport time proves that the author of these keys has seen all removals (writing-key.ts).
  const after = core.membership.get().spokenAt;
  const append = (operations: readonly RawOperation[]) =>
    core.append(core.documents.membership, () => operations, { after });
  if (change !== undefined) await core.appendMembership(change, together);
  else if (together.length > 0) await append(together);
  for (const epoch of epochs.slice(together.length)) await append([epoch]);
}

const shortBytesMax = 1_024;
/** Without a leader tab nothing is applied, and the work waits until the app is next opened. */
const appliedMsMax = 10_000;

/**
 * The membership after the change. The recipients of new keys must be known before it is written.
 */
function withChange(membership: Membership, change: MemberChange | undefined): Membership {
  const member = change && membership.members.get(change.member);
  if (change === undefined || member === undefined) return membership;
  const changed: Member =
    change.kind === "remove"
      ? { ...member, hasLeft: true }
      : { ...member, hasLeft: false, role: change.role };
  return { ...membership, members: new Map([...membership.members, [member.id, changed]]) };
}
