/**
 * A *replacement* is a removal that names a successor: its author vouches that the successor is the
 * same person with new keys. It grants no role and no keys.
 */
import type { RawOperation, Stamp } from "../crdt/crdt.ts";
import type { MemberId } from "../id/id.ts";
import { encodeMembershipOperation } from "./membership-operation.ts";
import type { FactOf } from "./membership-sorted.ts";
import type { Membership } from "./membership.ts";

/** A `witness` for this id lists one member: a removal's successor, or whom an invite replaces. */
export const successorMark = "e".repeat(32) as MemberId;

/** The operations that make their entry list the member, if there is one. */
export const naming = (member: MemberId | undefined): RawOperation[] =>
  member === undefined
    ? []
    : [encodeMembershipOperation({ kind: "witness", member: successorMark, entries: [member] })];

/** Returns a lookup of the member that an operation's entry lists under `successorMark`. */
export function markedMembers(
  witnessed: readonly FactOf<"witnessed">[],
): (operation: Stamp) => MemberId | undefined {
  const marks = witnessed.filter(({ op }) => op.member === successorMark);
  const byEntry = new Map(marks.map(({ id, op }) => [`${id.replica}:${id.seq}`, op.entries[0]]));
  return ({ id }) => byEntry.get(`${id.replica}:${id.seq}`) as MemberId | undefined;
}

/**
 * Maps each replaced member to their newest identity. The latest replacement applies, until an owner
 * restores the member.
 */
export function successorsOf({ events, members }: Membership): ReadonlyMap<MemberId, MemberId> {
  const next = new Map<MemberId, MemberId>();
  for (const event of events) {
    if (event.kind === "let in") next.delete(event.member);
    if (event.kind !== "removed" || event.successor === undefined) continue;
    if (members.has(event.successor) && members.get(event.member)?.hasLeft === true)
      next.set(event.member, event.successor);
  }
  const newest = new Map<MemberId, MemberId>();
  for (const member of next.keys()) {
    const chain = new Set<MemberId>();
    let last = member;
    for (; next.has(last) && !chain.has(last); last = next.get(last) ?? last) chain.add(last);
    // Members who replace each other have no newest identity.
    if (!chain.has(last)) newest.set(member, last);
  }
  return newest;
}
