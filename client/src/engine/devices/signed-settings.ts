/**
 * Signs and verifies the personal settings that make another device delete something. Any of the
 * user's devices can write any setting, so these count only with the member's signature, which is
 * stored in a second setting.
 */
import { Writer } from "@skein/shared/bytes/writer.ts";
import { memberOfSeed } from "@skein/shared/crypto/member-seed.ts";
import { bytesOfId, type DeviceId, type ReplicaId } from "@skein/shared/id/id.ts";
import { signatureBytes } from "@skein/shared/log/entry.ts";
import { isRevokedDevice, revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import type { OwnIdentity } from "../core/identity.ts";
import type { PersonalSettings } from "../core/settings.ts";

const label = "skein/personal-setting/1";
const proofKey = (author: DeviceId, key: string): string => `proof/${author}/${key}`;

/** Names the author, so that another device cannot repeat a cancelled request. */
const statementOf = (author: DeviceId, key: string, value: Uint8Array): Uint8Array =>
  new Writer().raw(bytesOfId(author)).text(key).bytes(value).finish();

/** The device that wrote the current value. */
export function authorOf(personal: PersonalSettings, key: string): DeviceId | undefined {
  return deviceOfLog(personal, personal.logOf(key));
}

export function deviceOfLog(
  { core }: PersonalSettings,
  log: ReplicaId | undefined,
): DeviceId | undefined {
  const signer = log && core.signerOf(log);
  if (signer === core.replica) return core.identity().deviceId;
  const membership = core.membership.get();
  return [membership.members.get(core.me), ...revokedDevices(membership)]
    .flatMap((each) => each?.replicas ?? [])
    .find(({ replica }) => replica === signer)?.device;
}

export function isByRevoked(personal: PersonalSettings, key: string): boolean {
  const { membership, me } = personal.core;
  const author = authorOf(personal, key);
  return author !== undefined && isRevokedDevice(membership.get(), me, author);
}

/** Leaves the value unsigned if `me` has no access to the member key. */
export async function setSigned(
  personal: PersonalSettings,
  me: OwnIdentity,
  key: string,
  value: string | Uint8Array,
): Promise<void> {
  const { suite } = personal.core.device;
  const bytes = typeof value === "string" ? new TextEncoder().encode(value) : value;
  if (me.seed !== undefined) {
    const member = await memberOfSeed(suite, me.seed);
    const statement = statementOf(me.deviceId, key, bytes);
    const signature = await suite.sign(member.signing.secret, label, statement);
    await personal.set(proofKey(me.deviceId, key), signature);
  }
  await personal.set(key, bytes);
}

export async function isSigned(personal: PersonalSettings, key: string): Promise<boolean> {
  const { device, identity } = personal.core;
  const [author, value] = [authorOf(personal, key), personal.bytesOf(key)];
  if (author === undefined || value === undefined || isByRevoked(personal, key)) return false;
  const signature = personal.bytesOf(proofKey(author, key));
  if (signature?.length !== signatureBytes) return false;
  const statement = statementOf(author, key, value);
  return device.suite.verify(identity().memberKeys.signing, label, statement, signature);
}
