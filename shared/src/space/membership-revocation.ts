/**
 * Signs, publishes and queries the revocation of a lost or stolen device. Its proof, the member's
 * signature over the device id, holds in every space. `membership-revoked.ts` evaluates its effect.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { memberIdOf, readKeys } from "../crypto/identity.ts";
import { deviceId, type DeviceId, idBytes, type MemberId, type ReplicaId } from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { Membership, RevokedDevice } from "./membership.ts";

export const label = "skein/revoke-device/1";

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
