/**
 * Links that somebody may have kept who was removed: those that they made, and those by which they came. Whoever
 * holds one could come in by it as somebody new, and say that they had done so long ago. So an owner's device closes
 * them for good, and names everybody who has come by them.
 */
import { compareStamps, type Stamp } from "../crdt/crdt.ts";
import type { MemberId } from "../id/id.ts";
import type { InviteId, MembershipOperation } from "./membership-operation.ts";
import type { Invite, Membership } from "./membership.ts";
import { isRevokedLog, revokedDevices } from "./membership-revocation.ts";

/** Both fit into one entry, with what else it says. */
const invitesMax = 400;
const membersMax = 2_000;

type History = Pick<Membership, "events" | "members" | "revoked" | "signers">;

/** Links that a revoked device made or used, or that its member made or used before the revocation. */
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

/** Whether a link is to lead nowhere any more: it is revoked, or somebody who was removed may have kept it. */
export function isSpent(membership: History, offer: Invite): boolean {
  const { events, members } = membership;
  const { invite, by, revoked } = offer;
  const isRemoved = (member: MemberId) => members.get(member)?.removedBy !== undefined;
  if (revoked || isRemoved(by) || isKnownToRevoked(membership, offer)) return true;
  // Whoever removed them may not have known that they came by it.
  return events.some(
    (event) => event.kind === "joined" && event.invite === invite && isRemoved(event.member),
  );
}

/** Undefined where there is nothing to close; it may take several. */
export function closingFor(
  membership: History & Pick<Membership, "invites">,
): MembershipOperation | undefined {
  const { invites, events, members } = membership;
  const isRemoved = (member: MemberId) => members.get(member)?.removedBy !== undefined;
  const open = invites.filter(({ closed }) => !closed);
  const hasCause = revokedDevices(membership).length > 0 || [...members.keys()].some(isRemoved);
  if (open.length === 0 || !hasCause) return undefined;
  const comers = new Map<InviteId, Set<MemberId>>();
  for (const event of events) {
    if (event.kind !== "joined") continue;
    const known = comers.get(event.invite);
    if (known === undefined) comers.set(event.invite, new Set([event.member]));
    else known.add(event.member);
  }
  const closing = new Set<InviteId>();
  let named: ReadonlySet<MemberId> = new Set();
  for (const offer of open) {
    const { invite, by } = offer;
    const through = comers.get(invite) ?? new Set<MemberId>();
    if (![by, ...through].some(isRemoved) && !isKnownToRevoked(membership, offer)) continue;
    const all = new Set([...named, ...through]);
    if (all.size > membersMax || closing.size === invitesMax) continue;
    closing.add(invite);
    named = all;
  }
  if (closing.size === 0) return undefined;
  return { kind: "close", invites: [...closing], members: [...named] };
}
