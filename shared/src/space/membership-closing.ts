/** Chooses the invite links that an owner's device closes for good, by rank and invite policy. */
import type { MemberId } from "../id/id.ts";
import { closingFor, closingOf } from "./closing.ts";
import type { MembershipOperation } from "./membership-operation.ts";
import { type Invite, managesOwners, type Membership } from "./membership.ts";
import { isUnexpired } from "./link-endings.ts";

/** The next `close` that the owner `by` should write, if any. */
export function closingBy(
  membership: Membership,
  by: MemberId,
  nowMs: number,
): MembershipOperation | undefined {
  const ownerLinks = new Set(
    managesOwners(membership, by)
      ? []
      : membership.invites.flatMap(({ invite, role }) => (role === "owner" ? invite : [])),
  );
  const closable = {
    ...membership,
    invites: membership.invites.filter(({ invite }) => !ownerLinks.has(invite)),
  };
  // Editors keep the key of the link that they joined by, and only the relay counts its uses.
  const isOver = (offer: Invite): boolean =>
    offer.revoked ||
    offer.usesMade >= (offer.usesAllowed ?? Infinity) ||
    !isUnexpired(offer, nowMs) ||
    membership.members.get(offer.by)?.role !== "owner";
  return (
    closingFor(closable) ??
    (membership.onlyOwnersInvite === true ? closingOf(closable, isOver) : undefined)
  );
}

/** Closes all owner links before the primary owner changes, so they create no more owners. */
export const closingOfOwnerLinks = (membership: Membership): MembershipOperation | undefined =>
  closingOf(membership, ({ role }) => role === "owner");
