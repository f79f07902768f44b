/**
 * Links that somebody may have kept who was removed: those that they made, and those by which they came. Whoever
 * holds one could come in by it as somebody new, and say that they had done so long ago. So an owner's device closes
 * them for good, and names everybody who has come by them.
 */
import type { MemberId } from "../id/id.ts";
import type { InviteId, MembershipOperation } from "./membership-operation.ts";
import type { Invite, Membership } from "./membership.ts";

/** Both fit into one entry, with what else it says. */
const invitesMax = 400;
const membersMax = 2_000;

/** Whether a link is to lead nowhere any more: it is revoked, or somebody who was removed may have kept it. */
export function isSpent(
  { events, members }: Pick<Membership, "events" | "members">,
  { invite, by, revoked }: Invite,
): boolean {
  const isRemoved = (member: MemberId) => members.get(member)?.removedBy !== undefined;
  if (revoked || isRemoved(by)) return true;
  // Whoever removed them may not have known that they came by it.
  return events.some(
    (event) => event.kind === "joined" && event.invite === invite && isRemoved(event.member),
  );
}

/** Undefined where there is nothing to close; it may take several. */
export function closingFor({
  invites,
  events,
  members,
}: Pick<Membership, "invites" | "events" | "members">): MembershipOperation | undefined {
  const isRemoved = (member: MemberId) => members.get(member)?.removedBy !== undefined;
  const open = invites.filter(({ closed }) => !closed);
  if (open.length === 0 || ![...members.keys()].some(isRemoved)) return undefined;
  const comers = new Map<InviteId, Set<MemberId>>();
  for (const event of events) {
    if (event.kind !== "joined") continue;
    const known = comers.get(event.invite);
    if (known === undefined) comers.set(event.invite, new Set([event.member]));
    else known.add(event.member);
  }
  const closing = new Set<InviteId>();
  let named: ReadonlySet<MemberId> = new Set();
  for (const { invite, by } of open) {
    const through = comers.get(invite) ?? new Set<MemberId>();
    if (!isRemoved(by) && ![...through].some(isRemoved)) continue;
    const all = new Set([...named, ...through]);
    if (all.size > membersMax || closing.size === invitesMax) continue;
    closing.add(invite);
    named = all;
  }
  if (closing.size === 0) return undefined;
  return { kind: "close", invites: [...closing], members: [...named] };
}
