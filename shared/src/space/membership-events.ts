/**
 * What has happened to the members of a space, for people who look after it: who came in through whom, who
 * was removed or made something else by whom, who left. Only what counted is told.
 */
import { compareStamps, type Stamp } from "../crdt/crdt.ts";
import type { Role } from "../crypto/access-keys.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { InviteId } from "./membership-operation.ts";

export type MembershipEvent = Stamp & {
  /** Whom it is about. */
  readonly member: MemberId;
} & (
    | { readonly kind: "founded" }
    | {
        readonly kind: "joined";
        readonly role: Role;
        readonly invite: InviteId;
        /** Who published that invite. */
        readonly by: MemberId;
      }
    /** An owner let them in by name, also who had been removed. */
    | { readonly kind: "let in"; readonly role: Role; readonly by: MemberId }
    | { readonly kind: "given role"; readonly role: Role; readonly by: MemberId }
    | { readonly kind: "removed"; readonly by: MemberId }
    | { readonly kind: "left" }
  );

/** In order. @param events those by which somebody was given a role all as `given role`. */
export function inOrder(events: readonly MembershipEvent[]): readonly MembershipEvent[] {
  const here = new Set<MemberId>();
  const joinedBy = new Set<ReplicaId>();
  return events.toSorted(compareStamps).flatMap((event) => {
    const { kind, member } = event;
    const wasHere = here.has(member);
    if (kind === "removed" || kind === "left") here.delete(member);
    else here.add(member);
    if (kind === "joined") {
      // Whose role changes says it twice: in their log, and in a register.
      if (wasHere && joinedBy.has(event.id.replica)) return [];
      joinedBy.add(event.id.replica);
    }
    return kind === "given role" && !wasHere ? { ...event, kind: "let in" } : event;
  });
}
