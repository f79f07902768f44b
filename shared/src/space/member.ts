/** What is asked of members once the record is evaluated: how they are called, who was one when. */
import { compareStamps, type Stamp } from "../crdt/crdt.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { MembershipEvent } from "./membership-events.ts";
import type { Member, Membership } from "./membership.ts";

/** The `profile` register of a replica: docs/protocol.md section 5. */
export interface Profile {
  /** The register's. */
  readonly number: number;
  readonly name: string;
}

/**
 * How a member is called now: by the newest profile among their replicas, else as they were called
 * when they came in. Of equally numbered profiles the greater replica's, so that all agree. The
 * text is another person's: nothing in it is trusted but its length.
 */
export function displayName(
  member: Member,
  profileOf: (replica: ReplicaId) => Profile | undefined,
): string {
  let newest: (Profile & { readonly replica: ReplicaId }) | undefined;
  for (const { replica } of member.replicas) {
    const profile = profileOf(replica);
    if (profile === undefined || profile.name.trim() === "") continue;
    const isNewer =
      newest === undefined ||
      profile.number > newest.number ||
      (profile.number === newest.number && replica > newest.replica);
    if (isNewer) newest = { ...profile, replica };
  }
  return newest?.name ?? member.name;
}

/**
 * Whom something written at `stamp` was written for: everybody who was a member by then, its author
 * included, and those who have left since. In the order in which messages are shown, so that a newcomer is in the audience of what
 * stands below their coming.
 */
export function membersAt({ members, events }: Membership, stamp: Stamp): MemberId[] {
  const wasThereByReturner = returnersAt(events, stamp);
  const audience: MemberId[] = [];
  for (const member of members.values()) {
    const wasThere = wasThereByReturner.get(member.id) ?? compareStamps(member.since, stamp) < 0;
    if (wasThere || hasLeftAsReader(member)) audience.push(member.id);
  }
  return audience;
}

/** Whether those were there who have come back at some time: `since` tells of one of their stays only. */
function returnersAt(events: readonly MembershipEvent[], stamp: Stamp): Map<MemberId, boolean> {
  const [parted, returned, there] = [new Set<MemberId>(), new Set<MemberId>(), new Set<MemberId>()];
  for (const event of events) {
    const { kind, member } = event;
    const parts = kind === "left" || kind === "removed";
    if (parts) parted.add(member);
    else if (parted.has(member)) returned.add(member);
    if (compareStamps(event, stamp) >= 0) continue;
    if (parts) there.delete(member);
    else there.add(member);
  }
  return new Map([...returned].map((member) => [member, there.has(member)]));
}

/**
 * The register that says so has taken the place of the one that said when they came. Who has left counts only for
 * what they had by then (receipt.ts).
 */
const hasLeftAsReader = ({ hasLeft, role, removedBy }: Member): boolean =>
  hasLeft && role === "reader" && removedBy === undefined;
