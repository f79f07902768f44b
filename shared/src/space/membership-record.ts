/** Stores a device's verified membership operations ("facts"), and caches their evaluation. */
import type { OpBased, Stamp } from "../crdt/crdt.ts";
import type { ReplicaId } from "../id/id.ts";
import { lamportLimitAfter, membershipLamportLimitAfter } from "../log/plain.ts";
import { evaluateMembership } from "./membership-evaluation.ts";
import type { MembershipClaim, MembershipFact } from "./membership-fact.ts";
import { isOfRegister } from "./membership-sorted.ts";
import type { KeptTerm } from "./membership-terms.ts";
import type { Membership } from "./membership.ts";

export type Evaluate = (
  facts: readonly MembershipFact[],
  signers: ReadonlyMap<ReplicaId, ReplicaId>,
  terms: readonly KeptTerm[],
) => Membership;

/** An operation-based CRDT whose facts may arrive in any order and more than once. */
export class MembershipRecord implements OpBased<MembershipClaim, Membership> {
  /** Replaces `evaluateMembership`, and must give the same results. */
  evaluate: Evaluate | undefined;
  /** By log and seq, then by index. */
  readonly #entries = new Map<string, Map<number, MembershipFact>>();
  /** The log that contains each entry, keyed by signer, seq and hash. */
  readonly #logs = new Map<string, ReplicaId>();
  /** A read-only member has no log. These facts come from their newest register (signed value). */
  readonly #readers = new Map<ReplicaId, { number: number; facts: readonly MembershipFact[] }>();
  readonly #signers = new Map<ReplicaId, ReplicaId>();
  #terms: readonly KeptTerm[] = [];
  #evaluated: Membership | undefined;
  #atBound: Membership | undefined;
  /** An entry just after this time can be applied at once. A later one could stall its log. */
  #answerableTo = membershipLamportLimitAfter(0);
  /** Facts with a greater Lamport time are ignored for now. */
  #lamportBound = membershipLamportLimitAfter(0);
  /** The smallest Lamport time among the ignored facts. */
  #firstIgnoredLamport = Number.POSITIVE_INFINITY;

  /** Returns the same object until a fact is added or starts to count. */
  get value(): Membership {
    if (this.#evaluated === undefined) {
      const counted = this.#withinBound(this.#facts);
      this.#evaluated = (this.evaluate ?? evaluateMembership)(counted, this.#signers, this.#terms);
      this.#atBound = undefined;
    }
    const spokenAt = Math.min(this.#evaluated.spokenAt, this.#answerableTo);
    const isNextHeard = this.#firstIgnoredLamport <= this.#lamportBound + lamportLimitAfter(0);
    if (spokenAt === this.#evaluated.spokenAt && !isNextHeard) return this.#evaluated;
    if (this.#atBound?.spokenAt !== spokenAt)
      this.#atBound = { ...this.#evaluated, spokenAt, isAtBound: true };
    return this.#atBound;
  }

  /** Evaluates the membership as if these facts were added, without storing them. */
  supposing(facts: readonly MembershipFact[]): Membership {
    const news = facts.filter(({ id }) => this.#entries.get(placeOf(id))?.has(id.index) !== true);
    return evaluateMembership(
      this.#withinBound([...this.#facts, ...news]),
      this.#signers,
      this.#terms,
    );
  }

  /**
   * Raises the Lamport bound. Facts beyond it are ignored, as is the rest of their log. Otherwise a
   * member could use the maximum time, which no ruling could follow.
   */
  hear(lamport: number): void {
    this.#answerableTo = Math.max(this.#answerableTo, lamport);
    this.hearAhead(lamport);
  }

  /** Like `hear`, for a time that this device's own entries cannot have yet. */
  hearAhead(lamport: number): void {
    // Never lower the bound. The entry count drops temporarily while everything is reapplied.
    this.#lamportBound = Math.max(this.#lamportBound, lamport);
    if (this.#lamportBound >= this.#firstIgnoredLamport) this.#evaluated = undefined;
  }

  #withinBound(facts: readonly MembershipFact[]): readonly MembershipFact[] {
    this.#firstIgnoredLamport = Number.POSITIVE_INFINITY;
    const ends = new Map<ReplicaId, number>();
    for (const fact of facts) {
      const { id, lamport } = fact;
      if (lamport <= this.#lamportBound) continue;
      this.#firstIgnoredLamport = Math.min(lamport, this.#firstIgnoredLamport);
      // A register has no position in the log. With seq 0, it would hide the whole log.
      if (!isOfRegister(fact))
        ends.set(id.replica, Math.min(id.seq, ends.get(id.replica) ?? id.seq));
    }
    const isWithinBound = ({ id, lamport }: Stamp) =>
      lamport <= this.#lamportBound && id.seq < (ends.get(id.replica) ?? Number.POSITIVE_INFINITY);
    return facts.filter((fact) => isWithinBound(fact) || fact.op.kind === "deviceRevoked");
  }

  get #facts(): readonly MembershipFact[] {
    const ofReaders = [...this.#readers.values()].flatMap(({ facts }) => facts);
    return [...[...this.#entries.values()].flatMap((facts) => [...facts.values()]), ...ofReaders];
  }

  /** Adds a fact. After a fork, entries come again under a new log id, and others replace them. */
  apply(fact: MembershipFact): void {
    const { id, entry } = fact;
    const known = this.#factsOf(id, entry);
    if (known?.has(id.index) === true) return;
    if (known === undefined && entry !== undefined) {
      const name = this.#nameOf(fact);
      const before = { ...id, replica: this.#logs.get(name) ?? id.replica };
      if (this.#factsOf(before, entry) !== undefined) this.#entries.delete(placeOf(before));
      this.#logs.set(name, id.replica);
    }
    this.#entries.set(
      placeOf(id),
      (known ?? new Map<number, MembershipFact>()).set(id.index, fact),
    );
    this.#evaluated = undefined;
  }

  /** Whether another entry is stored at the fact's position, or its entry in another log. */
  contradicts(fact: MembershipFact): boolean {
    const { id, entry } = fact;
    if (this.#entries.has(placeOf(id))) return this.#factsOf(id, entry) === undefined;
    return this.#logs.has(this.#nameOf(fact));
  }

  #nameOf({ id, entry }: MembershipFact): string {
    return `${this.signerOf(id.replica)}:${id.seq}:${entry}`;
  }

  /** Returns undefined unless exactly this entry is stored at that position. */
  #factsOf(id: Stamp["id"], entry: string | undefined): Map<number, MembershipFact> | undefined {
    const facts = this.#entries.get(placeOf(id));
    const [first] = facts?.values() ?? [];
    return first?.entry === entry ? facts : undefined;
  }

  /** Stores the facts from a register, which have seq 0, unless a newer version is known. */
  applyReader(replica: ReplicaId, number: number, facts: readonly MembershipFact[]): void {
    if ((this.#readers.get(replica)?.number ?? -1) >= number) return;
    this.#readers.set(replica, { number, facts });
    this.#evaluated = undefined;
  }

  keepTerms(terms: readonly KeptTerm[]): void {
    if (terms.at(-1)?.digest === this.#terms.at(-1)?.digest) return;
    this.#terms = terms;
    this.#evaluated = undefined;
  }

  signerOf(log: ReplicaId): ReplicaId {
    return this.#signers.get(log) ?? log;
  }

  /** Attributes a log that split off after a fork to the replica that signs it. */
  branched(branch: ReplicaId, signer: ReplicaId): void {
    if (this.#signers.has(branch)) return;
    this.#signers.set(branch, signer);
    this.#evaluated = undefined;
  }
}

const placeOf = ({ replica, seq }: Stamp["id"]): string => `${replica}:${seq}`;
