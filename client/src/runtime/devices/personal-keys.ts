/**
 * Rotates the keys of the personal space, in which the user's devices share the keys of all other
 * spaces. Devices get editor keys there. The admin key can only be derived from the seed (the
 * recovery words), so a stolen device cannot rotate first.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";
import { isExposed } from "@skein/shared/space/denials.ts";
import { denialGrant, encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { Epochs, staying } from "@skein/shared/space/epochs.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { revocationOperations, revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import type { RevokedDevice } from "@skein/shared/space/membership.ts";
import { nextPersonalKeys, personalKeysAt } from "@skein/shared/space/personal-epoch.ts";
import { contentKeyOf, type NewKeys, newKeys, sealGrants } from "@skein/shared/space/rotation.ts";
import { hashOf, knownCertificate, withKeysAhead, withKeysOfRelay } from "../core/key-record.ts";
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

/** Appends the revocation and new keys as one entry. The leader tab delivers them to the relay. */
export const rotateWithout = (
  core: EngineCore,
  seed: Uint8Array | undefined,
  device: DeviceId,
  proof: Uint8Array,
): Promise<void> =>
  core.device.platform.locks.request(`${core.device.name}/keys/${core.tag}`, async () => {
    const { suite } = core.device;
    const keys = await nextKeys(core, seed);
    const membership = core.membership.get();
    const recipients = new Map(
      staying(membership).map((each) => [each.device, { ...each, role: "editor" as const }]),
    );
    recipients.delete(device);
    const denied = new Set([device, ...ownRevoked(core).map((each) => each.device)]);
    const grants = [
      ...[...denied].map((each) => denialGrant({ device: each, reason: "revoked" })),
      ...(await sealGrants(suite, core.tag, keys, [...recipients.values()])),
    ];
    const epoch = { kind: membershipKinds.epoch, payload: encodeEpoch(newestOf(keys), grants) };
    const target = { member: core.me, device, proof };
    // The first device's genesis entry must stay valid. Only the first operation is used: any
    // further ones could only cover a thief's entries.
    const [revocation] = revocationOperations(target, membership, core.vector.get());
    if (revocation === undefined)
      // Untranslated: an error for developers.
      throw new Error("The revocation produced no operation to append.");
    core.announceKeys();
    const { head } = await core.appendMembership(revocation, [epoch]);
    await core.changeRecord((record) =>
      // The leader may have read this device's own editor grant already.
      endsAlike(core, record, keys)
        ? { ...record, seeds: keys.seeds }
        : withKeysAhead(record, { ...keys, contentKeys: [keys.contentKey] }, true),
    );
    await core.untilApplied(head.to);
  });

function nextKeys({ device, record }: EngineCore, seed: Uint8Array | undefined): Promise<NewKeys> {
  const [certificate, { seeds }] = [newestOf(record.get()), record.get()];
  if (seed !== undefined) return nextPersonalKeys(device.suite, seed, certificate);
  // An identity without a seed has the admin key on its first device.
  if (seeds.role !== "owner")
    // Untranslated: an error for developers.
    throw new Error("This device lacks the admin key of the personal space.");
  return newKeys(device.suite, device.env.random, { certificate, admin: seeds.admin }, false);
}

/** For a device whose keys the relay has refused. False if it cannot derive newer ones. */
export async function deriveNextKeys(core: EngineCore): Promise<boolean> {
  const [{ seed }, before] = [core.identity(), core.record.get()];
  if (seed === undefined || before.kind !== "personal" || !core.mayWrite) return false;
  const keys = await nextPersonalKeys(core.device.suite, seed, newestOf(before));
  const coming = { ...keys, contentKeys: [keys.contentKey] };
  await core.changeRecord((record) =>
    endsAlike(core, record, before)
      ? withKeysOfRelay(record, record.certificates.length - 1, coming)
      : record,
  );
  return true;
}

/**
 * Stores the admin key only while the device has an unencrypted seed, or until a rotation is
 * delivered.
 */
export async function updateAdminKey(core: EngineCore): Promise<void> {
  await core.ready;
  const [{ seed, member }, before] = [core.identity(), core.record.get()];
  const { suite } = core.device;
  if (seed !== undefined && before.seeds.role !== "owner") {
    const { n } = knownCertificate(suite, newestOf(before));
    const { seeds } = await personalKeysAt(suite, seed, n);
    if (!equalBytes(seeds.read, before.seeds.read)) return;
    await core.changeRecord((held) => (endsAlike(core, held, before) ? { ...held, seeds } : held));
  } else if (seed === undefined && member === undefined && hasUnusedAdminKey(before)) {
    await core.changeRecord((held) =>
      hasUnusedAdminKey(held) ? { ...held, seeds: seedsForRole(held.seeds, "editor") } : held,
    );
  }
}

const hasUnusedAdminKey = ({ seeds, undelivered }: SpaceRecord): boolean =>
  seeds.role === "owner" && undelivered === undefined;

type Chain = Pick<SpaceRecord, "certificates">;

const newestOf = ({ certificates }: Chain): Uint8Array => certificates.at(-1) ?? new Uint8Array();

const endsAlike = ({ device: { suite } }: EngineCore, one: Chain, other: Chain): boolean =>
  hashOf(suite, newestOf(one)) === hashOf(suite, newestOf(other));
