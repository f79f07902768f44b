/**
 * Manages the keys of the personal space, in which the user's devices share the keys of all other
 * spaces. Devices get editor keys there. The admin key can only be derived from the seed (the
 * recovery words), so a stolen device cannot rotate first.
 */
import { Epochs } from "@skein/shared/space/epochs.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import type { RevokedDevice } from "@skein/shared/space/membership.ts";
import { nextPersonalKeys } from "@skein/shared/space/personal-epoch.ts";
import { hashOf, withKeysOfRelay } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceRecord } from "../core/space-records.ts";

export const ownRevoked = ({ membership, me }: SpaceCore): readonly RevokedDevice[] =>
  revokedDevices(membership.get()).filter(({ member }) => member === me);

interface MembershipLog extends Pick<SpaceCore, "device" | "tag"> {
  readonly documents: Pick<SpaceCore["documents"], "membership">;
}

export async function loggedEpochs({ device, tag, documents }: MembershipLog): Promise<Epochs> {
  const epochs = new Epochs(device.suite);
  for (const each of await device.models.operations(tag, documents.membership)) epochs.hear(each);
  return epochs;
}

type Chain = Pick<SpaceRecord, "certificates">;

export const newestOf = ({ certificates }: Chain): Uint8Array =>
  certificates.at(-1) ?? new Uint8Array();

export const endsAlike = ({ device: { suite } }: SpaceCore, one: Chain, other: Chain): boolean =>
  hashOf(suite, newestOf(one)) === hashOf(suite, newestOf(other));

/** For a device whose personal keys the relay has refused. False if it cannot derive newer ones. */
export async function deriveNextKeys(core: SpaceCore): Promise<boolean> {
  const [{ seed }, before] = [core.identity(), core.record.get()];
  if (seed === undefined || !core.mayWrite) return false;
  const keys = await nextPersonalKeys(core.device.suite, seed, newestOf(before));
  const coming = { ...keys, contentKeys: [keys.contentKey] };
  await core.changeRecord((record) =>
    endsAlike(core, record, before)
      ? withKeysOfRelay(record, record.certificates.length - 1, coming)
      : record,
  );
  return true;
}
