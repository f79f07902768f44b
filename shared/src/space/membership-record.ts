/** The facts of the membership record that a device holds and hears. What they say is `membership-evaluation.ts`. */
import type { OpBased, Stamp } from "../crdt/crdt.ts";
import type { ReplicaId } from "../id/id.ts";
import { lamportAfter, lamportHeardAfter } from "../log/plain.ts";
import { evaluateMembership } from "./membership-evaluation.ts";
import type { MembershipClaim, MembershipFact } from "./membership-fact.ts";
import { isOfRegister } from "./membership-sorted.ts";
import type { KeptTerm } from "./membership-terms.ts";
import type { Membership } from "./membership.ts";

/**
 * The record as an operation-based CRDT. It asks less than the contract promises: facts may come
 * in any order and more than once.
 */
export class MembershipRecord implements OpBased<MembershipClaim, Membership> {
  /** By log and seq, then by index. */
  readonly #entries = new Map<string, Map<number, MembershipFact>>();
  /** In which log each entry stands, by its signer, seq and hash. */
  readonly #logs = new Map<string, ReplicaId>();
  /** Said by registers: the newest version of each. */
  readonly #readers = new Map<ReplicaId, { number: number; facts: readonly MembershipFact[] }>();
  readonly #signers = new Map<ReplicaId, ReplicaId>();
  #terms: readonly KeptTerm[] = [];
  #evaluated: Membership | undefined;
  #atBound: Membership | undefined;
  /** An entry just after this time can be applied at once. A later one could stall its log. */
  #answerableTo = lamportHeardAfter(0);
  /** Up to which Lamport time facts are heard. */
  #heardTo = lamportHeardAfter(0);
  /** The earliest of those that are not. */
  #unheardFrom = Number.POSITIVE_INFINITY;

  /** The same object until a fact is added, or heard. */
  get value(): Membership {
    if (this.#evaluated === undefined) {
      const heard = this.#heardOf(this.#facts);
      this.#evaluated = evaluateMembership(heard, this.#signers, this.#terms);
      this.#atBound = undefined;
    }
    const spokenAt = Math.min(this.#evaluated.spokenAt, this.#answerableTo);
    const isNextHeard = this.#unheardFrom <= this.#heardTo + lamportAfter(0);
    if (spokenAt === this.#evaluated.spokenAt && !isNextHeard) return this.#evaluated;
    if (this.#atBound?.spokenAt !== spokenAt)
      this.#atBound = { ...this.#evaluated, spokenAt, isAtBound: true };
    return this.#atBound;
  }

  /** What it would say if it held these facts, too. */
  supposing(facts: readonly MembershipFact[]): Membership {
    const news = facts.filter(({ id }) => this.#entries.get(placeOf(id))?.has(id.index) !== true);
    return evaluateMembership(this.#heardOf([...this.#facts, ...news]), this.#signers, this.#terms);
  }

  /**
   * Facts up to that time count, and not those that stand behind a later one in their log: somebody may have named a
   * time after which there is none, where no word could follow theirs.
   */
  hear(lamport: number): void {
    this.#answerableTo = Math.max(this.#answerableTo, lamport);
    this.hearAhead(lamport);
  }

  /** Like `hear`, for a time that this device's own entries cannot have yet. */
  hearAhead(lamport: number): void {
    // Where everything is applied anew there are fewer entries for a while, and nobody is forgotten for it.
    this.#heardTo = Math.max(this.#heardTo, lamport);
    if (this.#heardTo >= this.#unheardFrom) this.#evaluated = undefined;
  }

  #heardOf(facts: readonly MembershipFact[]): readonly MembershipFact[] {
    this.#unheardFrom = Number.POSITIVE_INFINITY;
    const ends = new Map<ReplicaId, number>();
    for (const fact of facts) {
      const { id, lamport } = fact;
      if (lamport <= this.#heardTo) continue;
      this.#unheardFrom = Math.min(lamport, this.#unheardFrom);
      // Nothing stands behind a register: one would take back a whole log.
      if (!isOfRegister(fact))
        ends.set(id.replica, Math.min(id.seq, ends.get(id.replica) ?? id.seq));
    }
    const isHeard = ({ id, lamport }: Stamp) =>
      lamport <= this.#heardTo && id.seq < (ends.get(id.replica) ?? Number.POSITIVE_INFINITY);
    return facts.filter((fact) => isHeard(fact) || fact.op.kind === "deviceRevoked");
  }

  get #facts(): readonly MembershipFact[] {
    const ofReaders = [...this.#readers.values()].flatMap(({ facts }) => facts);
    return [...[...this.#entries.values()].flatMap((facts) => [...facts.values()]), ...ofReaders];
  }

  /** Once a log has been taken apart its entries come again in their branch, and others in their places. */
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

  /** Whether another entry stands in its place, or its own in another log. */
  contradicts(fact: MembershipFact): boolean {
    const { id, entry } = fact;
    if (this.#entries.has(placeOf(id))) return this.#factsOf(id, entry) === undefined;
    return this.#logs.has(this.#nameOf(fact));
  }

  #nameOf({ id, entry }: MembershipFact): string {
    return `${this.signerOf(id.replica)}:${id.seq}:${entry}`;
  }

  /** Undefined unless that very entry stands there. */
  #factsOf(id: Stamp["id"], entry: string | undefined): Map<number, MembershipFact> | undefined {
    const facts = this.#entries.get(placeOf(id));
    const [first] = facts?.values() ?? [];
    return first?.entry === entry ? facts : undefined;
  }

  /** What a register of that number says, with seq 0. */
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

  /** What stands in that log, a branch, is the signer's word (log/branch.ts). */
  branched(branch: ReplicaId, signer: ReplicaId): void {
    if (this.#signers.has(branch)) return;
    this.#signers.set(branch, signer);
    this.#evaluated = undefined;
  }
}

const placeOf = ({ replica, seq }: Stamp["id"]): string => `${replica}:${seq}`;
