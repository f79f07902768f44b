/** Chooses the invite links that an owner's device closes for good, by rank and invite policy. */
import type { MemberId } from "../id/id.ts";
import { closingFor } from "./closing.ts";
import type { InviteId, MembershipOperation } from "./membership-operation.ts";
import { type Invite, managesOwners, type Membership } from "./membership.ts";

const invitesMax = 400;
const membersMax = 2_000;
/** Someone who opened a link just in time may not have synced yet. */
const graceMs = 86_400_000;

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
  const isOver = ({
    by: maker,
    revoked,
    usesMade,
    usesAllowed = Infinity,
    expiresMs = Infinity,
  }: Invite): boolean =>
    revoked ||
    usesMade >= usesAllowed ||
    nowMs > expiresMs + graceMs ||
    membership.members.get(maker)?.role !== "owner";
  return (
    closingFor(closable) ??
    (membership.onlyOwnersInvite === true ? closingOf(closable, isOver) : undefined)
  );
}

/** Closes all owner links before the primary owner changes, so they create no more owners. */
export const closingOfOwnerLinks = (membership: Membership): MembershipOperation | undefined =>
  closingOf(membership, ({ role }) => role === "owner");

function closingOf(
  { invites, events }: Membership,
  isDue: (invite: Invite) => boolean,
): MembershipOperation | undefined {
  const joins = Map.groupBy(events, (event) =>
    event.kind === "joined" ? event.invite : undefined,
  );
  const closing = new Set<InviteId>();
  const members = new Set<MemberId>();
  for (const { invite } of invites.filter((each) => !each.closed && isDue(each))) {
    const through = joins.get(invite) ?? [];
    if (closing.size === invitesMax || members.size + through.length > membersMax) continue;
    closing.add(invite);
    for (const { member } of through) members.add(member);
  }
  return closing.size === 0
    ? undefined
    : { kind: "close", invites: [...closing], members: [...members] };
}
