/** A valid join, role change, removal or departure in a space's history, for display. */
import { compareStamps, type Stamp } from "../crdt/crdt.ts";
import type { Role } from "../crypto/access-keys.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { InviteId } from "./membership-operation.ts";

export type MembershipEvent = Stamp & {
  /** The affected member. */
  readonly member: MemberId;
} & (
    | { readonly kind: "founded" }
    | {
        readonly kind: "joined";
        readonly role: Role;
        readonly invite: InviteId;
        /** The author of the invite. */
        readonly by: MemberId;
      }
    /** An owner admitted the member directly, or readmitted them after a removal. */
    | { readonly kind: "let in"; readonly role: Role; readonly by: MemberId }
    | { readonly kind: "given role"; readonly role: Role; readonly by: MemberId }
    | { readonly kind: "removed"; readonly by: MemberId }
    | { readonly kind: "left" }
  );

/** Sorts the events and drops duplicate joins. A `given role` for a non-member becomes `let in`. */
export function inOrder(events: readonly MembershipEvent[]): readonly MembershipEvent[] {
  const here = new Set<MemberId>();
  const joinedBy = new Set<ReplicaId>();
  return events.toSorted(compareStamps).flatMap((event) => {
    const { kind, member } = event;
    const wasHere = here.has(member);
    if (kind === "removed" || kind === "left") here.delete(member);
    else here.add(member);
    if (kind === "joined") {
      // A member whose role changes joins twice: as a writer and as a reader.
      if (wasHere && joinedBy.has(event.id.replica)) return [];
      joinedBy.add(event.id.replica);
    }
    return kind === "given role" && !wasHere ? { ...event, kind: "let in" } : event;
  });
}
