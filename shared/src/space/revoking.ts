/** Creates the operations that revoke a device. */
import { concatBytes } from "../bytes/bytes.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import { type Identity, publicKeysOf } from "../crypto/identity.ts";
import type { Suite } from "../crypto/suite.ts";
import { bytesOfId, type DeviceId, type MemberId, type ReplicaId } from "../id/id.ts";
import { type MembershipOperation, pinnedMax } from "./membership-operation.ts";
import type { ActEntry } from "./membership-sorted.ts";
import type { Membership, RevokedDevice } from "./membership.ts";
import { label } from "./membership-revocation.ts";

/** A thief can create any number of logs, and the revocation must still fit into one entry. */
const cutMax = 256;

/** Returns the proof: the member's public keys, the device id and a signature. */
export async function signRevocation(
  suite: Suite,
  member: Identity,
  device: DeviceId,
): Promise<Uint8Array<ArrayBuffer>> {
  const { signing, agreement } = publicKeysOf(member);
  const statement = concatBytes(signing, agreement, bytesOfId(device));
  return concatBytes(statement, await suite.sign(member.signing.secret, label, statement));
}

/**
 * One operation per 2,000 kept entries, and at least one. Each needs its own entry. The member's own
 * device must catch up first: its copy voids the membership operations that it has not applied.
 *
 * @param keeps return false to void the membership operations of an applied entry.
 */
export function revocationOperations(
  { member, device, proof }: Pick<RevokedDevice, "member" | "device" | "proof">,
  membership: Membership,
  applied: VersionVector,
  keeps: (entry: ActEntry) => boolean = () => true,
): MembershipOperation[] {
  const logs = logsOfDevice(membership, member, device);
  const cut = [...applied]
    .filter(([log]) => logs.has(log))
    .map(([replica, seq]) => ({ replica, seq }))
    .sort((a, b) => b.seq - a.seq || (a.replica < b.replica ? -1 : 1))
    .slice(0, cutMax);
  // Someone who revokes a device here means to stay, so a departure in effect is the thief's.
  const hasLeft = membership.members.get(member)?.hasLeft === true;
  const kept = membership.actEntries
    .filter(({ replica, seq }) => logs.has(replica) && seq <= (applied.get(replica) ?? 0))
    .filter((entry) => !(hasLeft && entry.removes?.includes(member)) && keeps(entry))
    .map(({ entry }) => entry);
  return Array.from({ length: Math.max(1, Math.ceil(kept.length / pinnedMax)) }, (_, at) => ({
    kind: "revokeDevice",
    proof,
    cut,
    entries: kept.slice(at * pinnedMax, (at + 1) * pinnedMax),
  }));
}

function logsOfDevice(
  { members, revoked = [], signers = new Map<ReplicaId, ReplicaId>() }: Membership,
  member: MemberId,
  device: DeviceId,
): ReadonlySet<ReplicaId> {
  const replicas =
    revoked.find((each) => each.member === member && each.device === device)?.replicas ??
    members.get(member)?.replicas.filter((each) => each.device === device);
  const logs = new Set(replicas?.map(({ replica }) => replica));
  for (const [branch, signer] of signers) if (logs.has(signer)) logs.add(branch);
  return logs;
}
