/** Combines devices' presence. A member has the status of their most active device. */
import type { DocumentId, MemberId, ReplicaId } from "../id/id.ts";
import type { DevicePresence } from "./presence.ts";

export interface MemberPresence {
  readonly presence: "online" | "away" | "offline";
  /** The document open on the most active device. Ties go to the latest update. */
  readonly where: DocumentId | undefined;
  readonly typingIn: DocumentId | undefined;
  /** The time of the last update from any of the devices, if there was one. */
  readonly heardAtMs: number | undefined;
  /** The replica that forwarded that update, or undefined if it came directly. */
  readonly via: ReplicaId | undefined;
  readonly devices: readonly DevicePresence[];
}

const rankOfPresence = { offline: 0, away: 1, online: 2 } as const;

/** @param devices the known devices of one member. */
export function memberPresence(devices: readonly DevicePresence[]): MemberPresence {
  let best: DevicePresence | undefined;
  let latest: DevicePresence | undefined;
  for (const device of devices) {
    const rank = rankOfPresence[device.presence];
    const bestRank = best === undefined ? -1 : rankOfPresence[best.presence];
    const isNewer = best === undefined || device.heardAtMs > best.heardAtMs;
    if (rank > bestRank || (rank === bestRank && isNewer)) best = device;
    if (latest === undefined || device.heardAtMs > latest.heardAtMs) latest = device;
  }
  return {
    presence: best?.presence ?? "offline",
    where: best?.where,
    typingIn: devices.find(({ typing }) => typing)?.where,
    heardAtMs: latest?.heardAtMs,
    via: latest?.via,
    devices,
  };
}

/** Groups the known devices by member. Replicas without a member are omitted. */
export function presenceByMember(
  devices: readonly DevicePresence[],
  memberOf: (replica: ReplicaId) => MemberId | undefined,
): ReadonlyMap<MemberId, MemberPresence> {
  const devicesByMember = Map.groupBy(devices, ({ replica }) => memberOf(replica));
  const presences = new Map<MemberId, MemberPresence>();
  for (const [member, theirs] of devicesByMember) {
    if (member !== undefined) presences.set(member, memberPresence(theirs));
  }
  return presences;
}

/** Returns the members who are typing in a document, on any device. */
export const typingIn = (
  presences: ReadonlyMap<MemberId, MemberPresence>,
  document: DocumentId,
): readonly MemberId[] =>
  [...presences]
    .filter(([, { devices }]) => devices.some(({ typing, where }) => typing && where === document))
    .map(([member]) => member);
