/**
 * Signs, publishes and queries the revocation of a lost or stolen device. Its proof, the member's
 * signature over the device id, holds in every space. `membership-revoked.ts` evaluates its effect.
 */
import { concatBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import { type Identity, memberIdOf, publicKeysOf, readKeys } from "../crypto/identity.ts";
import type { Suite } from "../crypto/suite.ts";
import {
  bytesOfId,
  deviceId,
  type DeviceId,
  idBytes,
  type MemberId,
  type ReplicaId,
} from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { type MembershipOperation, pinnedMax } from "./membership-operation.ts";
import type { ActEntry } from "./membership-sorted.ts";
import type { Membership, RevokedDevice } from "./membership.ts";

const label = "skein/revoke-device/1";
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

/** Undefined if the proof is malformed or forged. */
export async function verifyRevocation(
  suite: VerifyingSuite,
  proof: Uint8Array,
): Promise<Pick<RevokedDevice, "member" | "device"> | undefined> {
  const parsed = decode(proof, (reader) => ({
    keys: readKeys(reader),
    device: deviceId(reader.raw(idBytes.device)),
    signature: reader.raw(signatureBytes),
  }));
  if (isMalformed(parsed)) return undefined;
  const { keys, device, signature } = parsed;
  const isValid = await suite.verify(
    keys.signing,
    label,
    proof.slice(0, -signatureBytes),
    signature,
  );
  return isValid ? { member: memberIdOf(suite, keys), device } : undefined;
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

type Revoked = Pick<Membership, "revoked">;

export const revokedDevices = ({ revoked = [] }: Revoked): readonly RevokedDevice[] => revoked;

/** A revocation applies only to its signer's devices, so the member must match too. */
export const isRevokedDevice = (membership: Revoked, member: MemberId, device: DeviceId): boolean =>
  revokedDevices(membership).some((each) => each.member === member && each.device === device);

/** Whether a revoked device writes this log or branch. */
export function isRevokedLog(
  membership: Pick<Membership, "revoked" | "signers">,
  log: ReplicaId,
): boolean {
  const signer = membership.signers?.get(log) ?? log;
  return revokedDevices(membership).some(({ replicas }) =>
    replicas.some(({ replica }) => replica === signer),
  );
}
