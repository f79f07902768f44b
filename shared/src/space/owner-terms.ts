/** Decides whether an operation outside the membership document was written by an owner. */
import { compareStamps, keyOfId, type RawOperation, type Stamp } from "../crdt/crdt.ts";
import type { Role } from "../crypto/access-keys.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { MembershipEvent } from "./membership-events.ts";
import { membershipKinds, type SeenLog, understandMembership } from "./membership-operation.ts";
import type { Membership } from "./membership.ts";
import { type RevocationCopy, revocationCuts } from "./revocation-cuts.ts";

type Event = MembershipEvent | (Stamp & { readonly kind: "succeeded"; readonly member: MemberId });

interface Derived {
  readonly events: ReadonlyMap<MemberId, readonly Event[]>;
  readonly revokedAfter: ReadonlyMap<ReplicaId, number>;
}

/** These cause a member's events, or say what their author had seen. Most of a log is other kinds. */
const relevantKinds: ReadonlySet<number> = new Set(
  (["genesis", "join", "role", "remove", "seen", "name", "revokeDevice"] as const).map(
    (kind) => membershipKinds[kind],
  ),
);

const entryOf = ({ id }: Stamp): string => keyOfId({ ...id, index: 0 });

export class OwnerTerms {
  /** Every operation that names the space, whoever wrote it. */
  readonly renames = new Map<string, Stamp & { readonly name: string }>();
  /** The log positions that each membership entry names, by entry and operation index. */
  readonly #cuts = new Map<string, Map<number, readonly SeenLog[]>>();
  readonly #revocations = new Map<string, RevocationCopy>();
  #derived = new WeakMap<Membership, Derived>();
  readonly #signerOf: (log: ReplicaId) => ReplicaId;

  constructor(signerOf: (log: ReplicaId) => ReplicaId) {
    this.#signerOf = signerOf;
  }

  /** Takes operations of the membership document, in any order and any number of times. */
  add(operations: readonly (Stamp & RawOperation)[]): void {
    for (const operation of operations) {
      if (!relevantKinds.has(operation.kind)) continue;
      const read = understandMembership(operation);
      if (read.kind !== "known") continue;
      const { op } = read;
      const { id, lamport } = operation;
      if (op.kind === "name")
        this.renames.set(`${this.#signerOf(id.replica)} ${lamport} ${id.index}`, {
          id,
          lamport,
          name: op.spaceName,
        });
      if (op.kind === "revokeDevice") {
        this.#revocations.set(keyOfId(operation.id), { ...op, id: operation.id });
        this.#derived = new WeakMap();
      }
      const logs = op.kind === "seen" ? op.logs : op.kind === "remove" ? op.cut : [];
      const cuts = this.#cuts.get(entryOf(operation)) ?? new Map<number, readonly SeenLog[]>();
      this.#cuts.set(entryOf(operation), cuts.set(operation.id.index, logs));
    }
  }

  /** Always false in a conversation, where every participant has the owner's role. */
  isByOwner(membership: Membership, stamp: Stamp): boolean {
    return membership.founding?.spaceKind === "shared" && this.hadOwnerRole(membership, stamp);
  }

  /** Like `isByOwner`, but for any kind of space. */
  hadOwnerRole(membership: Membership, stamp: Stamp): boolean {
    const id = membership.memberByReplica.get(this.#signerOf(stamp.id.replica));
    const member = id && membership.members.get(id);
    if (member === undefined) return false;
    const { events, revokedAfter } = this.#derive(membership);
    if (stamp.id.seq > (revokedAfter.get(this.#signerOf(stamp.id.replica)) ?? Infinity))
      return false;
    let role: Role | undefined;
    let isRuled = false;
    let hasLeft = false;
    for (const event of events.get(member.id) ?? []) {
      if (event.kind === "left") hasLeft = !this.#precedes(stamp, event);
      else if (event.kind === "succeeded") {
        if (role !== "owner" && stamp.lamport <= event.lamport) return false;
        role = "owner";
      } else if (event.kind === "founded" || event.kind === "joined") {
        if (role !== undefined && role !== "owner" && stamp.lamport <= event.lamport) return false;
        hasLeft &&= stamp.lamport <= event.lamport;
        // Joining again neither lowers a role nor overrides an owner's removal or role change.
        if (!isRuled && role !== "owner") role = event.kind === "founded" ? "owner" : event.role;
      } else {
        const next = event.kind === "removed" ? undefined : event.role;
        const isTooEarly = next === "owner" && stamp.lamport <= event.lamport;
        if (isTooEarly || this.#precedes(stamp, event)) return role === "owner" && !hasLeft;
        [role, isRuled, hasLeft] = [next, true, false];
      }
    }
    // The current role also reflects concurrent rulings.
    return member.role === "owner" && !hasLeft;
  }

  /** Changes when an operation may have gained or lost its authority. */
  revision(membership: Membership): string {
    const { events, revokedAfter } = this.#derive(membership);
    const ofOwners = membership.owners.flatMap((owner) => events.get(owner) ?? []);
    const applied = ofOwners.filter((event) => this.#cuts.has(entryOf(event)));
    return `${ofOwners.length}.${applied.length}.${revokedAfter.size}`;
  }

  #derive(membership: Membership): Derived {
    const known = this.#derived.get(membership);
    if (known !== undefined) return known;
    const { events, heirs = [] } = membership;
    const all = [...events, ...heirs.map((each): Event => ({ ...each, kind: "succeeded" }))];
    const derived = {
      events: Map.groupBy(all.sort(compareStamps), ({ member }) => member),
      revokedAfter: revocationCuts(membership, [...this.#revocations.values()], this.#signerOf),
    };
    this.#derived.set(membership, derived);
    return derived;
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
