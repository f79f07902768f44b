/** Revokes one of the user's devices in the personal space (personal-keys.ts). */
import type { DeviceId } from "@skein/shared/id/id.ts";
import { denialGrant, encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { staying } from "@skein/shared/space/epochs.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { revocationOperations } from "@skein/shared/space/revoking.ts";
import { nextPersonalKeys } from "@skein/shared/space/personal-epoch.ts";
import { encryptGrants } from "@skein/shared/space/rotation.ts";
import { withKeysAhead } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { endsAlike, newestOf, ownRevoked } from "./personal-keys.ts";

/** Appends the revocation and new keys as one entry. The leader tab delivers them to the relay. */
export const rotateWithout = (
  core: SpaceCore,
  seed: Uint8Array,
  device: DeviceId,
  proof: Uint8Array,
): Promise<void> =>
  core.device.platform.locks.request(`${core.device.name}/keys/${core.tag}`, async () => {
    const { suite } = core.device;
    const keys = await nextPersonalKeys(suite, seed, newestOf(core.record.get()));
    const membership = core.membership.get();
    const recipients = new Map(
      staying(membership).map((each) => [each.device, { ...each, role: "editor" as const }]),
    );
    recipients.delete(device);
    const denied = new Set([device, ...ownRevoked(core).map((each) => each.device)]);
    const grants = [
      ...[...denied].map((each) => denialGrant({ device: each, reason: "revoked" })),
      ...(await encryptGrants(suite, core.tag, keys, [...recipients.values()])),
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
