/**
 * Decides which membership operations ("facts") survive the revocation of the device that wrote
 * them. Several devices may publish a copy of one revocation; the member's own list what to keep.
 */
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { MembershipFact } from "./membership-fact.ts";
import {
  type FactOf,
  filterFacts,
  isOfRegister,
  memberReplica,
  type SortedFacts,
} from "./membership-sorted.ts";
import type { Membership, RevokedDevice } from "./membership.ts";

interface Device {
  readonly member: MemberId;
  readonly copies: FactOf<"deviceRevoked">[];
  /** Undefined until the member confirms the revocation. */
  kept?: ReadonlySet<string | undefined>;
  readonly introductions: Map<ReplicaId, FactOf<"introduced">>;
}

export class RevokedLogs {
  readonly #devices = new Map<string, Device>();
  /** A replica has several devices only if it was introduced for several members. */
  readonly #bySigner = new Map<ReplicaId, readonly Device[]>();
  readonly #signerOf: (log: ReplicaId) => ReplicaId;

  constructor({ deviceRevoked, introduced }: SortedFacts, signerOf: (log: ReplicaId) => ReplicaId) {
    this.#signerOf = signerOf;
    for (const fact of deviceRevoked) {
      const { member } = fact.op;
      const key = `${member} ${fact.op.device}`;
      const device: Device = this.#devices.get(key) ?? {
        member,
        copies: [],
        introductions: new Map(),
      };
      this.#devices.set(key, device);
      device.copies.push(fact);
    }
    if (this.#devices.size === 0) return;
    for (const fact of introduced) {
      const { memberId, deviceId, replica } = fact.op.introduction;
      const device = this.#devices.get(`${memberId} ${deviceId}`);
      if (device === undefined || device.introductions.has(replica)) continue;
      device.introductions.set(replica, fact);
      this.#bySigner.set(replica, [...(this.#bySigner.get(replica) ?? []), device]);
    }
    const own = new Set(
      introduced.map(
        ({ op: { introduction } }) => `${introduction.memberId} ${introduction.replica}`,
      ),
    );
    this.#confirm(
      deviceRevoked.filter(({ id, op }) => own.has(`${op.member} ${signerOf(id.replica)}`)),
    );
  }

  /** Only the member's own devices list what to keep. Others could erase the member's history. */
  #confirm(copies: readonly FactOf<"deviceRevoked">[]): void {
    const pending = new Set(copies);
    const accept = (isTrusted: (copy: MembershipFact, carrier?: Device) => boolean): boolean => {
      const trusted = [...pending].filter((copy) =>
        isTrusted(copy, this.#of(copy.id.replica, copy.op.member)),
      );
      for (const copy of trusted) {
        pending.delete(copy);
        const device = this.#devices.get(`${copy.op.member} ${copy.op.device}`);
        if (device === undefined || device === this.#of(copy.id.replica, copy.op.member)) continue;
        device.kept = new Set([...(device.kept ?? []), ...copy.op.entries]);
      }
      return trusted.length > 0;
    };
    // A copy from a device that was revoked since counts only if its other operations do.
    for (let isNew = true; isNew;) {
      isNew =
        accept(
          ({ entry }, carrier) => carrier === undefined || carrier.kept?.has(entry) === true,
        ) || accept((_, carrier) => carrier?.kept === undefined);
    }
  }

  has(log: ReplicaId): boolean {
    return this.#bySigner.has(this.#signerOf(log));
  }

  /** Whether a revocation by `member` lists the fact's entry. */
  keeps(member: MemberId | undefined, { id, entry }: MembershipFact): boolean {
    return this.#of(id.replica, member)?.kept?.has(entry) === true;
  }

  #of(log: ReplicaId, member: MemberId | undefined): Device | undefined {
    return this.#bySigner.get(this.#signerOf(log))?.find((each) => each.member === member);
  }

  /** Returns `sorted` itself if no log is revoked. */
  surviving(sorted: SortedFacts, isKept: (fact: MembershipFact) => boolean): SortedFacts {
    if (this.#bySigner.size === 0) return sorted;
    const stands = (fact: MembershipFact): boolean =>
      this.#bySigner
        .get(this.#signerOf(fact.id.replica))
        ?.some(({ kept }) => kept !== undefined) !== true || isKept(fact);
    const admitted = (facts: readonly (FactOf<"founded"> | FactOf<"joined">)[]): Set<MemberId> =>
      new Set(facts.filter(stands).map(({ op }) => op.member));
    const [founders, joiners] = [admitted(sorted.founded), admitted(sorted.joined)];
    return filterFacts(sorted, (fact) => {
      const { op } = fact;
      if (op.kind === "introduced" || op.kind === "deviceRevoked" || stands(fact)) return true;
      // Nobody loses their membership by revoking the device that they joined with.
      if (op.kind === "founded") return !founders.has(op.member);
      return op.kind === "joined" && (isOfRegister(fact) || !joiners.has(op.member));
    });
  }

  list({
    members,
    memberByReplica,
    reach,
  }: Pick<Membership, "members" | "memberByReplica" | "reach">): RevokedDevice[] {
    const isApplied = (fact: MembershipFact): boolean =>
      !isOfRegister(fact) &&
      !this.has(fact.id.replica) &&
      memberByReplica.has(fact.id.replica) &&
      fact.id.seq <= (reach.get(fact.id.replica) ?? Number.POSITIVE_INFINITY);
    return [...this.#devices.values()].flatMap(({ member, copies, kept, introductions }) => {
      const first = copies.find(isApplied) ?? copies[0];
      if (first === undefined || !members.has(member)) return [];
      return {
        member,
        device: first.op.device,
        proof: first.op.proof,
        replicas: [...introductions.values()].map(memberReplica),
        since: { id: first.id, lamport: first.lamport },
        isLogged: copies.some(isApplied),
        isConfirmed: kept !== undefined,
      };
    });
  }
}
