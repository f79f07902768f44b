/** Chooses the former members whom a rotation command tells of their removal. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Membership } from "@skein/shared/space/membership.ts";

/**
 * A removed device can decrypt only the first rotation that omits it, so early departures need no
 * mention. A device that is not listed learns of its removal through a key request.
 */
const goneMax = 256;

export function recentlyGone({
  members,
  events,
}: Pick<Membership, "members" | "events">): MemberId[] {
  const lastEvent = new Map(events.map(({ member }, at) => [member, at]));
  // A member whose admission became void has no event.
  const positionOf = (member: MemberId): number => lastEvent.get(member) ?? events.length;
  return [...members.values()]
    .flatMap(({ id, hasLeft }) => (hasLeft ? [id] : []))
    .sort((a, b) => positionOf(a) - positionOf(b))
    .slice(-goneMax);
}
