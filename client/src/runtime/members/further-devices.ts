/**
 * Lists the members with a new device: one that this device has not acknowledged, and that is
 * neither revoked nor signed out. A member's keys never change, so a new device is the only visible
 * sign that they were stolen.
 */
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import { decodePreferences } from "../../model/settings/decode-push-preferences.ts";
import type { FurtherDevice } from "../api/members.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { EngineCore } from "../core/engine-core.ts";

export const furtherDevices = (core: EngineCore): Observable<readonly FurtherDevice[]> =>
  derived(
    [core.membership, core.record, core.registersVersion],
    ({ members }, { knownDevices: known }) => {
      if (known?.by !== core.replica) return [];
      return [...members.values()].flatMap((member) => {
        const { id, hasLeft } = member;
        const all = everyDeviceOf(core, member);
        if (hasLeft || all.length < 2) return [];
        const isMe = id === core.me;
        const old = isMe ? known.own : (known.others?.[id] ?? all.slice(0, known.counts[id] ?? 1));
        const isMore = devicesOf(member).some(
          (device) => !old.includes(device) && !isSignedOut(core, member, device),
        );
        return isMore ? [{ id, name: core.nameOf(id), isMe }] : [];
      });
    },
    sameValue,
  );

/**
 * Acknowledges all current devices.
 * @param coming the user's own devices, which will join this space if they have not yet.
 */
export function acknowledgeDevices(
  core: EngineCore,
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

/** In the order of their introductions, including revoked ones. */
function everyDeviceOf({ membership }: EngineCore, { id, replicas }: Member): readonly DeviceId[] {
  const revoked = revokedDevices(membership.get()).filter(({ member }) => member === id);
  const all = [...replicas, ...revoked.flatMap((each) => each.replicas)];
  return [...new Set(all.sort((a, b) => compareStamps(a.since, b.since)).map((one) => one.device))];
}

/**
 * Whether the member's other devices report the device as signed out, in their `push` registers.
 */
const isSignedOut = ({ board }: EngineCore, { replicas }: Member, device: DeviceId): boolean =>
  replicas.some((other) => {
    const register = other.device === device ? undefined : board.pushes.get(other.replica);
    return register && decodePreferences(register.plain)?.signedOut.includes(device);
  });

export const hasRevokedDevices = ({ membership }: EngineCore): Observable<boolean> =>
  derived([membership], ({ revoked = [] }) => revoked.length > 0);
