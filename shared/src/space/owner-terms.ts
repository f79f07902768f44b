/** Decides whether an operation outside the membership document was written by an owner. */
import { keyOfId, type RawOperation, type Stamp } from "../crdt/crdt.ts";
import type { Role } from "../crypto/access-keys.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { MembershipEvent } from "./membership-events.ts";
import { type SeenLog, understandMembership } from "./membership-operation.ts";
import type { Membership } from "./membership.ts";

const entryOf = ({ id }: Stamp): string => keyOfId({ ...id, index: 0 });

export class OwnerTerms {
  /** The log positions that each membership entry names, by entry and operation index. */
  readonly #cuts = new Map<string, Map<number, readonly SeenLog[]>>();
  readonly #events = new WeakMap<Membership, Map<MemberId, MembershipEvent[]>>();
  readonly #signerOf: (log: ReplicaId) => ReplicaId;

  constructor(signerOf: (log: ReplicaId) => ReplicaId) {
    this.#signerOf = signerOf;
  }

  /** Takes operations of the membership document, in any order and any number of times. */
  add(operations: readonly (Stamp & RawOperation)[]): void {
    for (const operation of operations) {
      const read = understandMembership(operation);
      if (read.kind !== "known") continue;
      const { op } = read;
      const logs = op.kind === "seen" ? op.logs : op.kind === "remove" ? op.cut : [];
      const cuts = this.#cuts.get(entryOf(operation)) ?? new Map<number, readonly SeenLog[]>();
      this.#cuts.set(entryOf(operation), cuts.set(operation.id.index, logs));
    }
  }

  /** Always false in a conversation, where every participant has the owner's role. */
  isByOwner(membership: Membership, stamp: Stamp): boolean {
    const id = membership.memberByReplica.get(this.#signerOf(stamp.id.replica));
    const member = id && membership.members.get(id);
    if (member === undefined || membership.founding?.spaceKind !== "shared") return false;
    const all = this.#events.get(membership) ?? Map.groupBy(membership.events, (e) => e.member);
    this.#events.set(membership, all);
    let role: Role | undefined;
    let isRuled = false;
    let hasLeft = false;
    for (const event of all.get(member.id) ?? []) {
      if (event.kind === "left") hasLeft = !this.#precedes(stamp, event);
      else if (event.kind === "founded" || event.kind === "joined") {
        hasLeft &&= stamp.lamport <= event.lamport;
        // Joining again neither lowers a role nor overrides a ruling.
        if (!isRuled && role !== "owner") role = event.kind === "founded" ? "owner" : event.role;
      } else {
        const next = event.kind === "removed" ? undefined : event.role;
        const isTooEarly = next === "owner" && stamp.lamport <= event.lamport;
        if (isTooEarly || this.#precedes(stamp, event)) return role === "owner" && !hasLeft;
        [role, isRuled, hasLeft] = [next, true, false];
      }
    }
    // The current role also reflects succession and concurrent rulings.
    return member.role === "owner" && !hasLeft;
  }

  /** Whether the event's author had seen the operation. Its Lamport time alone could be backdated. */
  #precedes({ id, lamport }: Stamp, event: MembershipEvent): boolean {
    if (lamport >= event.lamport) return false;
    const signer = this.#signerOf(id.replica);
    if (signer === this.#signerOf(event.id.replica)) return id.seq < event.id.seq;
    const cuts = this.#cuts.get(entryOf(event));
    // The event was read ahead and is not applied yet.
    if (cuts === undefined) return true;
    return [...cuts.values()]
      .flat()
      .some(({ replica, seq }) => this.#signerOf(replica) === signer && seq >= id.seq);
  }
}
