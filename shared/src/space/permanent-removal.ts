/**
 * Determines who can permanently remove a member whose keys were stolen, even if the thief resists
 * with a modified app (docs/design/devices.md).
 */
import type { MemberId } from "../id/id.ts";
import type { Membership } from "./membership.ts";

/**
 * Returns an empty list if nobody can, so that the only remedy is a new space.
 * @param isFounderNamed whether the space's address names its founder (founder.ts).
 */
export function removersForGood(
  { members, owners, ranks }: Pick<Membership, "members" | "owners" | "ranks">,
  member: MemberId,
  isFounderNamed: boolean,
): readonly MemberId[] {
  const present = owners.filter((id) => {
    const { role, hasLeft } = members.get(id) ?? {};
    return role === "owner" && hasLeft === false;
  });
  if (!owners.includes(member)) return present;
  if (ranks !== undefined) {
    if (member === ranks.primary || ranks.contenders.includes(member)) return [];
    return present.filter((id) => id === ranks.primary || members.get(member)?.role !== "owner");
  }
  // A current or former owner can respond with a backdated removal, and the senior owner's removal
  // wins. With a saved invite link they can become senior to other owners, but never to the link's
  // creator.
  const [senior] = present;
  const isBefore = senior !== undefined && owners.indexOf(senior) < owners.indexOf(member);
  return isBefore && isFounderNamed ? [senior] : [];
}
