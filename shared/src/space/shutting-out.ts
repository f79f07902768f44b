/**
 * Whose removal of a member holds, if somebody has taken that member's keys and fights it with a modified app
 * (docs/design/devices.md).
 */
import type { MemberId } from "../id/id.ts";
import type { Membership } from "./membership.ts";

/**
 * Nobody's, where the way out is a new space.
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
  // Who is or was an owner can answer with a removal that they date back, and of two such the senior one counts. By a
  // link that they kept they may come to stand before other owners, but never before who made it.
  const [senior] = present;
  const isBefore = senior !== undefined && owners.indexOf(senior) < owners.indexOf(member);
  return isBefore && isFounderNamed ? [senior] : [];
}
