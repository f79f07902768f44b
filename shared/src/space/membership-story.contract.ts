/**
 * Builds membership histories for tests. Each call writes to its author's log, and has seen all
 * earlier calls unless they are marked as concurrent.
 */
import type { Stamp } from "../crdt/crdt.ts";
import type { Role } from "../crypto/access-keys.ts";
import { type DeviceId, type MemberId, prefixOf, type ReplicaId } from "../id/id.ts";
import type { MembershipClaim, MembershipFact } from "./membership-fact.ts";
import type { InviteId, SeenLog } from "./membership-operation.ts";
import { evaluateMembership } from "./membership-evaluation.ts";
import type { Membership } from "./membership.ts";
import { successorMark } from "./replacement.ts";

/** A membership history. Each call appends to its author's log. */
export class Story {
  readonly facts: MembershipFact[] = [];
  readonly #seqs = new Map<ReplicaId, number>();
  /** The log positions when the writers were last in sync. */
  #together: ReadonlyMap<ReplicaId, number> | undefined;
  #lamport = 0;

  introduce(replica: ReplicaId, member: MemberId): Stamp {
    return this.#say(replica, {
      kind: "introduced",
      introduction: {
        kind: "introduction",
        replica,
        memberId: member,
        member: keysOf(member),
        deviceId: `d${replica.slice(1)}` as DeviceId,
        device: keysOf(replica),
      },
    });
  }

  found(replica: ReplicaId, member: MemberId, spaceName = "Garden"): Stamp {
    this.introduce(replica, member);
    const name = `${nameOf(member)} at first`;
    return this.#say(replica, { kind: "founded", member, name, spaceKind: "shared", spaceName }, 0);
  }

  invite(replica: ReplicaId, invite: InviteId, role: Role, uses?: number): Stamp {
    const terms = { expiresMs: undefined, uses, codeHash: new Uint8Array(16) };
    return this.#knowingly(replica, { kind: "invited", invite, role, ...terms });
  }

  revoke(replica: ReplicaId, invite: InviteId): Stamp {
    return this.#say(replica, { kind: "revoked", invite });
  }

  /** @param members the members who joined with these invites. */
  close(replica: ReplicaId, invites: readonly InviteId[], members: readonly MemberId[]): Stamp {
    return this.#knowingly(replica, { kind: "closed", invites, members });
  }

  join(replica: ReplicaId, member: MemberId, invite: InviteId, ...knowing: Stamp[]): Stamp {
    this.introduce(replica, member);
    const deps = knowing.map(({ id }) => ({ replica: prefixOf(id.replica), seq: id.seq }));
    const name = `${nameOf(member)} on ${replica.slice(0, 2)}`;
    return this.#say(replica, { kind: "joined", member, name, invite, deps }, 0);
  }

  appoint(replica: ReplicaId, whom: MemberId, role: Role): Stamp {
    return this.#knowingly(replica, { kind: "appointed", member: whom, role });
  }

  /** @param logs overrides the log positions that were seen. */
  remove(replica: ReplicaId, whom: MemberId, logs = this.#seenBy(replica)): Stamp {
    return this.#say(replica, { kind: "removed", member: whom, logs });
  }

  replace(replica: ReplicaId, whom: MemberId, successor: MemberId): Stamp {
    const stamp = this.remove(replica, whom);
    this.#say(replica, { kind: "witnessed", member: successorMark, entries: [successor] }, 0);
    return stamp;
  }

  see(replica: ReplicaId, ...logs: SeenLog[]): Stamp {
    return this.#say(replica, { kind: "seen", logs });
  }

  /** Makes the callback's writes concurrent: each author sees only their own. */
  apart(write: () => void): void {
    this.#together = new Map(this.#seqs);
    write();
    this.#together = undefined;
  }

  name(replica: ReplicaId, spaceName: string): Stamp {
    return this.#say(replica, { kind: "named", spaceName });
  }

  #seenBy(replica: ReplicaId): SeenLog[] {
    const others = [...(this.#together ?? this.#seqs)].filter(([log]) => log !== replica);
    return others.map(([log, seq]) => ({ replica: log, seq }));
  }

  #knowingly(replica: ReplicaId, op: MembershipClaim): Stamp {
    const stamp = this.#say(replica, op);
    this.#say(replica, { kind: "seen", logs: this.#seenBy(replica) }, 0);
    return stamp;
  }

  /** @param sameEntry 0 to add the operation to the previous entry. */
  #say(replica: ReplicaId, op: MembershipClaim, sameEntry = 1): Stamp {
    const seq = (this.#seqs.get(replica) ?? 0) + sameEntry;
    const index = sameEntry === 0 ? 1 : 0;
    this.#seqs.set(replica, seq);
    this.#lamport += sameEntry;
    const stamp = { id: { replica, seq, index }, lamport: this.#lamport };
    this.facts.push({ ...stamp, op });
    return stamp;
  }

  get membership(): Membership {
    return evaluateMembership(this.facts);
  }
}

export const member = (letter: string) => letter.repeat(32) as MemberId;
export const replica = (name: string) => name.padEnd(32, "0") as ReplicaId;
export const invite = (name: string) => name.padEnd(64, "0") as InviteId;
const keysOf = (id: string) => ({
  signing: new TextEncoder().encode(id),
  agreement: new Uint8Array(32),
});
const nameOf = (id: MemberId) => `member ${id.slice(0, 1)}`;
