/**
 * New keys for a space, as an owner's device makes them: in one entry with whatever makes them necessary,
 * sealed to the devices of everybody who stays. From that entry on this device writes under the new content
 * key. Relays hear of the new access keys from the tab that leads (leader-keys.ts).
 */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import {
  type Denial,
  denialGrant,
  encodeEpoch,
  grantsPerEpochMax,
} from "@skein/shared/space/epoch-operation.ts";
import { Epochs, holdingOf, staying } from "@skein/shared/space/epochs.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
  membershipKinds,
} from "@skein/shared/space/membership-operation.ts";
import type { Member, Membership } from "@skein/shared/space/membership.ts";
import {
  contentKeyOf,
  newKeys,
  type Recipient,
  sealGrants,
  sealRotation,
} from "@skein/shared/space/rotation.ts";
import { asksForSight } from "@skein/shared/space/writing-key.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { isKnownToRevoked } from "@skein/shared/space/closing.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import { hashOf, withKeysAhead } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { recipientsOf, revocationPlan } from "./revocation-plan.ts";

/** What an owner says of another member. */
export type MemberChange = Extract<MembershipOperation, { kind: "remove" | "role" }>;

/** All that the log has said of keys. */
export async function readEpochs({ device, tag, documents }: SpaceCore): Promise<Epochs> {
  const epochs = new Epochs(device.suite);
  for (const operation of await device.models.operations(tag, documents.membership)) {
    epochs.hear(operation);
  }
  return epochs;
}

/**
 * Says it, with new keys if anybody then holds some that are not theirs, or with what somebody lacks. False if
 * there was nothing to do, or this device has no owner's keys.
 * @param excludes members whose devices get no keys until they support revocation.
 */
export const changeMember = (
  core: SpaceCore,
  change?: MemberChange,
  isApart = false,
  excludes: readonly MemberId[] = [],
): Promise<boolean> =>
  // Two tabs would each change them.
  core.device.platform.locks.request(`${core.device.name}/keys/${core.tag}`, async () => {
    const { suite, env } = core.device;
    const { certificates, seeds, contentKeys } = core.record.get();
    const newest = certificates.at(-1);
    if (seeds.role !== "owner" || newest === undefined) return false;
    if (isRevokedLog(core.membership.get(), core.replica)) return false;
    const after = withChange(core.membership.get(), change);
    const epoch = (await readEpochs(core)).get(hashOf(suite, newest));
    const { gone, above, isOwners, lacking } = holdingOf(after, epoch);
    // Who holds none of the keys may be given them by another owner, who has not heard of the removal.
    const isRemoval = change?.kind === "remove";
    const plan = revocationPlan(core, after, epoch, excludes);
    if (gone.length + above.length === 0 && !isRemoval && !isApart && !plan.needsRotation) {
      // Why keys that came by a relay were made the log has yet to tell: perhaps to keep somebody out.
      const isUntold = epoch === undefined && certificates.length > 1;
      const recipients = isUntold ? [] : lacking.filter(({ device }) => !plan.excluded.has(device));
      const contentKey = contentKeyOf(suite, newest, contentKeys);
      if (contentKey === undefined || (change === undefined && recipients.length === 0)) {
        return false;
      }
      const grants = await epochsFor(core, [newest], { seeds, contentKey }, recipients);
      await say(core, change, recipients.length === 0 ? [] : grants);
      return true;
    }
    const before = { certificate: newest, admin: seeds.admin };
    // A denied device may hold the admin key without the log saying so.
    const takesAdminKey = isOwners || plan.needsRotation;
    const keys = await newKeys(suite, env.random, before, takesAdminKey);
    const epochs = await epochsFor(
      core,
      keys.certificates,
      keys,
      recipientsOf(after, plan),
      plan.denials,
    );
    // Nobody else could bring keys of their own, and all others read in the log who has removed them.
    if (takesAdminKey) core.announceKeys();
    const revocations = revocationsFor(core.membership.get(), change);
    const sight =
      asksForSight(after) || revocations.length > 0
        ? ({ kind: "seen", logs: [] } as const)
        : undefined;
    await say(core, change ?? sight, [...revocations, ...epochs]);
    const coming = { ...keys, contentKeys: [keys.contentKey] };
    await core.changeRecord((record) => withKeysAhead(record, coming, true));
    return true;
  });

/**
 * Says that this person leaves, if they have not yet. Where no other owner is left somebody else becomes one by it,
 * whom nobody but the device that leaves can give an owner's keys.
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
    const { excluded } = revocationPlan(core, core.membership.get(), epoch);
    const heirs = holdingOf(core.membership.get(), epoch).lacking.filter(
      ({ role, device }) => role === "owner" && !excluded.has(device),
    );
    if (heirs.length === 0) return;
    await say(core, undefined, await epochsFor(core, [newest], { seeds, contentKey }, heirs));
  });

/**
 * Who has an owner's keys and is no owner any more brings others to the relay, for those who are: what they say in the
 * log does not count. An owner's device finds no word of these there, and makes its own.
 */
export async function handBack(
  { device, tag, record, membership }: SpaceCore,
  request: (request: RelayRequest) => Promise<Answer>,
): Promise<void> {
  const { suite, env } = device;
  const { certificates, seeds, contentKeys } = record.get();
  const certificate = certificates.at(-1);
  const before = certificate && contentKeyOf(suite, certificate, contentKeys);
  if (seeds.role !== "owner" || certificate === undefined || before === undefined) return;
  const keys = await newKeys(suite, env.random, { certificate, admin: seeds.admin }, true);
  const handed = {
    grants: await sealGrants(suite, tag, keys, staying(membership.get())),
    gone: [...membership.get().members.values()].flatMap(({ id, hasLeft }) => (hasLeft ? id : [])),
    older: [],
  };
  const by = { certificates: keys.certificates, admin: keys.seeds.admin };
  for (const order of await sealRotation(suite, env.random, tag, before, by, handed)) {
    if ((await request({ type: "truncate", order })).kind === "refused") return;
  }
}

/** Links outlive a change of keys, and whoever is removed may have kept those by which they came. */
function revocationsFor(
  membership: Membership,
  change: MemberChange | undefined,
): readonly RawOperation[] {
  const { invites, events } = membership;
  const removed = change?.kind === "remove" ? change.member : undefined;
  const theirs = new Set(
    events.flatMap((event) =>
      event.kind === "joined" && event.member === removed ? [event.invite] : [],
    ),
  );
  const open = invites.filter(({ revoked }) => !revoked);
  // Older devices would otherwise renew these with the new keys.
  const exposed = open.filter((each) => isKnownToRevoked(membership, each)).slice(0, exposedMax);
  return open
    .filter((each) => theirs.has(each.invite) || exposed.includes(each))
    .map(({ invite }) => encodeMembershipOperation({ kind: "revoke", publicKey: fromHex(invite) }));
}

/** So many fit into an entry beside the keys. A `close` follows for all of them. */
const exposedMax = 64;

/** Operations, each of which fits into an entry. */
async function epochsFor(
  { device, tag }: SpaceCore,
  certificates: readonly Uint8Array[],
  keys: Parameters<typeof sealGrants>[2],
  recipients: readonly Recipient[],
  denials: readonly Denial[] = [],
): Promise<readonly RawOperation[]> {
  const grants = [
    ...denials.map(denialGrant),
    ...(await sealGrants(device.suite, tag, keys, recipients)),
  ];
  const certificate = certificates.at(-1) ?? new Uint8Array();
  const epochs = certificates.slice(0, -1).map((each) => encodeEpoch(each, []));
  for (let at = 0; at === 0 || at < grants.length; at += grantsPerEpochMax) {
    epochs.push(encodeEpoch(certificate, grants.slice(at, at + grantsPerEpochMax)));
  }
  return epochs.map((payload) => ({ kind: membershipKinds.epoch, payload }));
}

/** In one entry, or as few as it takes: what is short goes with the first that is not. */
async function say(
  core: SpaceCore,
  change: MembershipOperation | undefined,
  epochs: readonly RawOperation[],
): Promise<void> {
  const longAt = epochs.findIndex(({ payload }) => payload.length > shortBytesMax);
  const together = longAt < 0 ? epochs : epochs.slice(0, longAt + 1);
  // By its time everybody sees that whoever makes these keys has heard of all removals (writing-key.ts).
  const after = core.membership.get().spokenAt;
  const append = (operations: readonly RawOperation[]) =>
    core.append(core.documents.membership, () => operations, { after });
  if (change !== undefined) await core.appendMembership(change, together);
  else if (together.length > 0) await append(together);
  for (const epoch of epochs.slice(together.length)) await append([epoch]);
}

const shortBytesMax = 1_024;
/** Without a leading tab it stays undone until the app is opened again. */
const appliedMsMax = 10_000;

/** The record as it will be: to whom new keys are sealed must be known before it is said. */
function withChange(membership: Membership, change: MemberChange | undefined): Membership {
  const member = change && membership.members.get(change.member);
  if (change === undefined || member === undefined) return membership;
  const changed: Member =
    change.kind === "remove"
      ? { ...member, hasLeft: true }
      : { ...member, hasLeft: false, role: change.role };
  return { ...membership, members: new Map([...membership.members, [member.id, changed]]) };
}
