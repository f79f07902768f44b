/**
 * Signs and verifies a member's admission to a space. The founder signs with the space's first
 * admin key, and a joining member with the invite's key (docs/protocol.md section 4.2, *genesis*
 * and *join*). The signature covers the member and replica, so it cannot be copied into another
 * log.
 */
import { Writer } from "../bytes/writer.ts";
import type { SigningKey, Suite } from "../crypto/suite.ts";
import { bytesOfId, type MemberId, type ReplicaId, type SpaceTag } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";

/** The signature's label, which says how the member was admitted. */
export type AdmissionLabel = "skein/genesis" | "skein/join";

export interface Admission {
  readonly space: SpaceTag;
  readonly member: MemberId;
  readonly replica: ReplicaId;
}

/** @param key the space's first admin key for *genesis*, or the invite's key for *join*. */
export const signAdmission = (
  suite: Suite,
  key: SigningKey,
  label: AdmissionLabel,
  admission: Admission,
): Promise<Uint8Array<ArrayBuffer>> => suite.sign(key, label, messageOf(admission));

export const verifyAdmission = (
  suite: VerifyingSuite,
  publicKey: Uint8Array,
  label: AdmissionLabel,
  admission: Admission,
  signature: Uint8Array,
): Promise<boolean> => suite.verify(publicKey, label, messageOf(admission), signature);

const messageOf = ({ space, member, replica }: Admission): Uint8Array<ArrayBuffer> =>
  new Writer(48).raw(bytesOfId(space)).raw(bytesOfId(member)).raw(bytesOfId(replica)).finish();
