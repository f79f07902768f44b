/** Decides when revoked (lost or stolen) devices require a key rotation, and who gets the new keys. */
import type { DeviceId } from "@skein/shared/id/id.ts";
import { devicesToDeny, protectionFrom } from "@skein/shared/space/denials.ts";
import type { Denial } from "@skein/shared/space/epoch-operation.ts";
import { type Epoch, staying } from "@skein/shared/space/epochs.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import type { Recipient } from "@skein/shared/space/rotation.ts";

/** Whether a revoked device may have the keys of `epoch`, the newest rotation. */
export const isRevocationPending = (membership: Membership, epoch: Epoch | undefined): boolean =>
  devicesToDeny(membership).some((each) => protectionFrom(membership, epoch, each) !== "final");

/** The devices that the next rotation records as deliberately left out. */
export const denialsOf = (membership: Membership): readonly Denial[] =>
  devicesToDeny(membership).map(({ device }) => ({ device, reason: "revoked" }));

/** A member who is left without a device gets a grant that their recovery words open. */
export function recipientsOf(membership: Membership): Recipient[] {
  const deviceless = [...membership.members.values()].flatMap(
    ({ id, keys, role, hasLeft, replicas }) =>
      hasLeft || keys === undefined || replicas.length > 0
        ? []
        : [{ device: id as string as DeviceId, agreement: keys.agreement, role }],
  );
  return [...staying(membership), ...deviceless];
}

/**
 * Whether keys went to someone whom a revoked device admitted, before that admission became void.
 * Meaningful only on a device that is caught up.
 */
export function hasVoidRecipient(membership: Membership, epoch: Epoch | undefined): boolean {
  const { members, strangers, revoked = [] } = membership;
  if (epoch === undefined || revoked.length === 0 || strangers.size === 0) return false;
  const devices = [...[...members.values()].flatMap(({ replicas }) => replicas), ...revoked];
  const known = new Set<string>([...members.keys(), ...devices.map(({ device }) => device)]);
  return [...epoch.held.keys()].some((recipient) => !known.has(recipient));
}
