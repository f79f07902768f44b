/**
 * Manages the keys of the personal space, in which the user's devices share the keys of all other
 * spaces. Devices get editor keys there. The admin key can only be derived from the seed (the
 * recovery words), so a stolen device cannot rotate first.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isExposed } from "@skein/shared/space/denials.ts";
import { Epochs } from "@skein/shared/space/epochs.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import type { RevokedDevice } from "@skein/shared/space/membership.ts";
import { contentKeyOf } from "@skein/shared/space/rotation.ts";
import { hashOf } from "../core/key-record.ts";
import type { EngineCore } from "../core/engine-core.ts";
import type { SpaceRecord } from "../core/space-records.ts";

export const ownRevoked = ({ membership, me }: EngineCore): readonly RevokedDevice[] =>
  revokedDevices(membership.get()).filter(({ member }) => member === me);

interface MembershipLog extends Pick<EngineCore, "device" | "tag"> {
  readonly documents: Pick<EngineCore["documents"], "membership">;
}

export async function loggedEpochs({ device, tag, documents }: MembershipLog): Promise<Epochs> {
  const epochs = new Epochs(device.suite);
  for (const each of await device.models.operations(tag, documents.membership)) epochs.hear(each);
  return epochs;
}

/**
 * Whether the relay has the keys that this device writes with (`ahead` is unset), and no revoked
 * device has them.
 */
export async function isPersonalSafe(core: EngineCore): Promise<boolean> {
  if (ownRevoked(core).length === 0) return true;
  const { suite } = core.device;
  const epochs = await loggedEpochs(core);
  const record = core.record.get();
  const epoch = record.certificates.flatMap((each) => epochs.get(hashOf(suite, each)) ?? []).at(-1);
  const newest = contentKeyOf(suite, newestOf(record), record.contentKeys);
  if (epoch === undefined || epoch.n === 0 || newest === undefined) return false;
  return (
    record.ahead === undefined &&
    equalBytes(newest, record.contentKeys.at(-1) ?? new Uint8Array()) &&
    !isExposed(core.membership.get(), epoch)
  );
}

type Chain = Pick<SpaceRecord, "certificates">;

export const newestOf = ({ certificates }: Chain): Uint8Array =>
  certificates.at(-1) ?? new Uint8Array();

export const endsAlike = ({ device: { suite } }: EngineCore, one: Chain, other: Chain): boolean =>
  hashOf(suite, newestOf(one)) === hashOf(suite, newestOf(other));
