/** Records the devices that need no "new device" notice. */
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";

/**
 * Acknowledges all current devices.
 * @param coming the user's own devices, which will join this space if they have not yet.
 */
export function acknowledgeDevices(
  core: SpaceCore,
  coming: readonly DeviceId[] = [],
): Promise<void> {
  const { members } = core.membership.get();
  const counts: Record<MemberId, number> = {};
  const others: Record<MemberId, readonly DeviceId[]> = {};
  for (const member of members.values()) {
    const devices = everyDeviceOf(core, member);
    if (devices.length > 1) counts[member.id] = devices.length;
    if (devices.length > 0 && member.id !== core.me) others[member.id] = devices;
  }
  return core.changeRecord((record) => {
    const own = [
      ...(record.knownDevices?.own ?? []),
      ...coming,
      ...devicesOf(members.get(core.me)),
    ];
    return {
      ...record,
      knownDevices: { by: core.replica, counts, others, own: [...new Set(own)] },
    };
  });
}

/**
 * Deduplicated, because a device that removed the space locally and reopened it has two replicas.
 */
export const devicesOf = (member: Member | undefined): readonly DeviceId[] => [
  ...new Set(member?.replicas.map(({ device }) => device)),
];

/**
 * Includes revoked ones. The device that joined comes first, although a linked one can have an
 * earlier introduction. The others are in the order of theirs.
 */
export function everyDeviceOf(
  { membership }: SpaceCore,
  { id, replicas }: Member,
): readonly DeviceId[] {
  const revoked = revokedDevices(membership.get()).filter(({ member }) => member === id);
  const all = [...replicas, ...revoked.flatMap((each) => each.replicas)];
  all.sort((a, b) => compareStamps(a.since, b.since));
  const join = all.length > 1 && membership.get().events.find(({ member }) => member === id);
  const first = all.filter(({ replica }) => join && replica === join.id.replica);
  return [...new Set([...first, ...all].map((one) => one.device))];
}
