/**
 * Takes a note's guest copy from members who are removed from the note's space. A former member
 * whom the host invites afterwards is a guest like any other.
 */
import { covers } from "@skein/shared/clock/version-vector.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { changeMember } from "../../engine/keys/key-change.ts";
import type { Space } from "../../engine/space.ts";
import { readKnownRemovals, recordKnownRemovals, untilReadable } from "./records.ts";

/** The removals that are in effect in the note's audience and its parent space. */
function removalsIn(sources: readonly Space[]): { member: MemberId; id: OpId }[] {
  return sources.flatMap(({ core }) => {
    const { events, members } = core.membership.get();
    return events.filter(
      ({ kind, member }) => kind === "removed" && members.get(member)?.removedBy !== undefined,
    );
  });
}

/** Call before the invite's link is handed out. */
export async function recordInvite(
  sources: readonly Space[],
  guests: Space,
  invite: string,
): Promise<void> {
  const known = new Map<ReplicaId, number>();
  for (const { id } of removalsIn(sources))
    known.set(id.replica, Math.max(id.seq, known.get(id.replica) ?? 0));
  if (known.size > 0) await recordKnownRemovals(guests.core, invite, known);
}

export async function dismissRemovedMembers(
  sources: readonly Space[],
  { core }: Space,
): Promise<void> {
  for (const { member, id } of removalsIn(sources)) {
    const { members, events } = core.membership.get();
    if (member === core.me || members.get(member)?.hasLeft !== false) continue;
    const join = events.findLast((event) => event.kind === "joined" && event.member === member);
    const known = join?.kind === "joined" && (await readKnownRemovals(core, join.invite));
    if (known && covers(known, id.replica, id.seq)) continue;
    await changeMember(core, { kind: "remove", member, cut: [] });
    await untilReadable(core);
  }
}
