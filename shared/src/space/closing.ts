/**
 * Finds the invite links that a removed member may still have: those they created or joined
 * through. With one, they could rejoin under a new identity and backdate the join. So an owner's
 * device closes those links permanently, and lists the members who legitimately joined through
 * them.
 */
import { compareStamps, type Stamp } from "../crdt/crdt.ts";
import type { MemberId } from "../id/id.ts";
import type { InviteId, MembershipOperation } from "./membership-operation.ts";
import type { Invite, Membership } from "./membership.ts";
import { isRevokedLog, revokedDevices } from "./membership-revocation.ts";

/** With these limits, both lists fit in one entry with its other operations. */
const invitesMax = 400;
const membersMax = 2_000;

type History = Pick<Membership, "events" | "members" | "revoked" | "signers">;

/** Whether a revoked device, or its member before the revocation, created or used the link. */
export function isKnownToRevoked(membership: History, offer: Invite): boolean {
  return revokedDevices(membership).some(({ member, since }) => {
    const isKnown = (by: MemberId, stamp: Stamp): boolean =>
      by === member &&
      (compareStamps(stamp, since) < 0 || isRevokedLog(membership, stamp.id.replica));
    return (
      isKnown(offer.by, offer) ||
      membership.events.some(
        (event) =>
          event.kind === "joined" && event.invite === offer.invite && isKnown(event.member, event),
      )
    );
  });
}

/** Whether a link must stop working, because it is revoked or a removed member may have it. */
export function isSpent(membership: History, offer: Invite): boolean {
  const { events, members } = membership;
  const { invite, by, revoked } = offer;
  const isRemoved = (member: MemberId) => members.get(member)?.removedBy !== undefined;
  if (revoked || isRemoved(by) || isKnownToRevoked(membership, offer)) return true;
  // The owner who removed them may not have known that they joined through this link.
  return events.some(
    (event) => event.kind === "joined" && event.invite === invite && isRemoved(event.member),
  );
}

/** The next `close` operation, or undefined if none is due. Several may be needed. */
export function closingFor(
  membership: History & Pick<Membership, "invites">,
): MembershipOperation | undefined {
  const { invites, events, members } = membership;
  const isRemoved = (member: MemberId) => members.get(member)?.removedBy !== undefined;
  const open = invites.filter(({ closed }) => !closed);
  const hasCause = revokedDevices(membership).length > 0 || [...members.keys()].some(isRemoved);
  if (open.length === 0 || !hasCause) return undefined;
  const joinersByInvite = new Map<InviteId, Set<MemberId>>();
  for (const event of events) {
    if (event.kind !== "joined") continue;
    const known = joinersByInvite.get(event.invite);
    if (known === undefined) joinersByInvite.set(event.invite, new Set([event.member]));
    else known.add(event.member);
  }
  const closing = new Set<InviteId>();
  let named: ReadonlySet<MemberId> = new Set();
  for (const offer of open) {
    const { invite, by } = offer;
    const through = joinersByInvite.get(invite) ?? new Set<MemberId>();
    if (![by, ...through].some(isRemoved) && !isKnownToRevoked(membership, offer)) continue;
    const all = new Set([...named, ...through]);
    if (all.size > membersMax || closing.size === invitesMax) continue;
    closing.add(invite);
    named = all;
  }
  if (closing.size === 0) return undefined;
  return { kind: "close", invites: [...closing], members: [...named] };
}
