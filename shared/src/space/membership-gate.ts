/**
 * Maintains a space's membership on a device, and decides whose entries may be applied. Membership
 * entries are added as soon as they are decrypted, before causal delivery, because delivery depends
 * on the result. Only signature checks are asynchronous.
 */
import { toHex } from "../bytes/bytes.ts";
import type { Memo } from "../bytes/memo.ts";
import type { Stamp } from "../crdt/crdt.ts";
import { type DocumentId, prefixOf, type ReplicaId } from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import { knownDocument } from "../log/known-document.ts";
import { lamportLimitAfter, membershipLamportLimitAfter, type Plain } from "../log/plain.ts";
import { accessCertificateBytes } from "../protocol/access-certificate.ts";
import {
  type MembershipClaim,
  type MembershipContext,
  type MembershipEntry,
  type MembershipVerdict,
  type MembershipFact,
  type Unfounded,
  verifyMembershipEntry,
} from "./membership-fact.ts";
import { membershipKinds } from "./membership-operation.ts";
import { type Evaluate, MembershipRecord } from "./membership-record.ts";
import type { KeptTerm } from "./membership-terms.ts";
import type { Membership } from "./membership.ts";
import type { UnheardRuling } from "./unheard-ruling.ts";

/** A verified and decrypted entry. */
export interface ExaminedEntry {
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly hash: Uint8Array;
  /** The plaintext. Undefined for void and erased entries. */
  readonly plain: Plain | undefined;
}

/** A membership operation as the device stores it. */
export interface KeptMembershipOperation extends Stamp {
  readonly kind: number;
  readonly payload: Uint8Array;
  readonly hash: Uint8Array;
  readonly deps: readonly { readonly replica: ReplicaId; readonly seq: number }[];
}

/** A sequence number beyond any real log. */
const unseenSeq = 2 ** 52;
const unheardClaims: ReadonlySet<MembershipClaim["kind"]> = new Set([
  "removed",
  "appointed",
  "seen",
]);
/** The number of rejected operations to remember for diagnostics. */
const rejectedMax = 100;

/** A certificate without its signature. An `epoch` operation begins with its certificate. */
const statementOf = (bytes: Uint8Array): string =>
  toHex(bytes.subarray(0, accessCertificateBytes - signatureBytes));

export class MembershipGate {
  readonly #context: MembershipContext;
  readonly #document: DocumentId;
  readonly #record = new MembershipRecord();
  readonly #rejected: Unfounded[] = [];
  /** The certificates in restored `epoch` operations, by `statementOf`. */
  readonly #certificates = new Set<string>();
  #storedCount = 0;
  /** The entries of the newest batch, until it starts. */
  readonly #waiting: MembershipEntry[] = [];
  #batch: Promise<void> = Promise.resolve();

  constructor(context: MembershipContext) {
    this.#context = context;
    this.#document = knownDocument(context.suite, context.space, "membership");
  }

  /** Returns the same object until the membership changes. */
  get membership(): Membership {
    return this.#record.value;
  }

  /** Lets a cache stand in for the evaluation, until this is called without one. */
  evaluateBy(evaluate?: Evaluate): void {
    this.#record.evaluate = evaluate;
  }

  /** The most recently rejected operations, oldest first. */
  get unfounded(): readonly Unfounded[] {
    return this.#rejected;
  }

  /** False if no applied operation has this certificate, which saves reading them all. */
  mayHaveLogged(certificate: Uint8Array): boolean {
    return this.#certificates.has(statementOf(certificate));
  }

  /** Whether any entry of the replica's log counts. */
  admitted(replica: ReplicaId): boolean {
    const { memberByReplica, reach } = this.membership;
    return memberByReplica.has(replica) && reach.get(replica) !== 0;
  }

  /** Reports how many entries are applied. That bounds the Lamport times of valid operations. */
  cameOut(entries: number): void {
    this.holds(entries);
    this.#record.hear(membershipLamportLimitAfter(entries));
  }

  /**
   * Reports the number of stored entries, applied or not. Devices with the same entries may have
   * applied different ones, so this count decides which operations count.
   */
  holds(entries: number): void {
    this.#storedCount = Math.max(this.#storedCount, entries);
    this.#record.hearAhead(membershipLamportLimitAfter(entries));
  }

  /**
   * Whether an entry may be applied (device/gate.ts). A writer's all may, and others' up to the
   * last position that a writer has seen. So may any entry that a writer's entry depends on.
   */
  passes({
    replica,
    seq,
    plain,
  }: Pick<ExaminedEntry, "replica" | "seq"> & Partial<Pick<ExaminedEntry, "plain">>) {
    const { memberByReplica, reach, strangers } = this.membership;
    // Their admission may be invalid, but devices that did not know treated them as a member.
    const isStrangers = strangers.has(replica);
    if (!isStrangers && !memberByReplica.has(replica)) return "held back";
    const to = reach.get(replica) ?? (isStrangers ? 0 : undefined);
    if (to !== undefined) return seq <= to ? "alone" : "built on";
    // An entry that would wait even if every stored entry were applied vouches for nothing.
    return (plain?.lamport ?? 0) > lamportLimitAfter(this.#storedCount) ? "alone" : "through";
  }

  /** From now on, rival claims do not replace these primary owners. See `termsToKeep`. */
  keepTerms(terms: readonly KeptTerm[] = []): void {
    this.#record.keepTerms(terms);
  }

  /** Records that a log split off from `signer`'s, so its entries count as that device's. */
  know(branch: ReplicaId, signer: ReplicaId): void {
    this.#record.branched(branch, signer);
  }

  /**
   * Adds the register that a read-only member uses instead of a log (rule 10 in `membership.ts`),
   * with their introduction, join and departure. The version with the greatest number wins.
   */
  async meet(replica: ReplicaId, number: number, plain: Plain): Promise<void> {
    if (plain.document !== this.#document) return;
    const operations = plain.operations.map((raw, index) => ({ ...raw, index }));
    const entry = { ...plain, replica, seq: 0, operations };
    const { facts, unfounded } = await verifyMembershipEntry(this.#context, entry);
    const [first] = facts;
    const own = first?.op.kind === "introduced" ? first.op.introduction.memberId : undefined;
    const isOwnRuling = ({ op }: MembershipFact) =>
      op.kind === "introduced" ||
      op.kind === "deviceRevoked" ||
      ((op.kind === "joined" || op.kind === "removed") && op.member === own);
    this.#record.applyReader(replica, number, facts.filter(isOwnRuling));
    this.#note(unfounded);
  }

  /**
   * Adds the membership operations of any decrypted entries, in any order and repeatedly. Calls that
   * wait for the same earlier one take effect together, so that many logs cost one evaluation.
   */
  async examine(entries: readonly ExaminedEntry[]): Promise<void> {
    const added = entries.flatMap(({ replica, seq, hash, plain }): MembershipEntry[] => {
      if (plain?.document !== this.#document) return [];
      const operations = plain.operations.map((raw, index) => ({ ...raw, index }));
      return [{ replica, seq, hash, lamport: plain.lamport, deps: plain.deps, operations }];
    });
    if (added.length === 0) return;
    const takeWaiting = (): Promise<void> => this.#take(this.#waiting.splice(0));
    if (this.#waiting.length === 0) this.#batch = this.#batch.then(takeWaiting, takeWaiting);
    this.#waiting.push(...added);
    await this.#batch;
  }

  /**
   * The membership if the replica's log continued with these rulings (removals and role changes).
   * It changes no state. Their claimed positions are unverified, so they are placed after every
   * entry that anyone has seen. Otherwise a removal of their author would appear to have known of
   * them.
   * @param admission the verified claims of a first entry, placed just before the rulings.
   */
  async supposing(
    replica: ReplicaId,
    rulings: readonly UnheardRuling[],
    admission: readonly MembershipClaim[] = [],
  ): Promise<Membership> {
    const facts = admission.map((op, index): MembershipFact => ({
      id: { replica, seq: unseenSeq - 1, index },
      lamport: this.membership.spokenAt,
      op,
    }));
    for (const [at, { lamport, operations }] of rulings
      .toSorted((a, b) => a.seq - b.seq)
      .entries()) {
      const verdict = await verifyMembershipEntry(this.#context, {
        replica,
        seq: unseenSeq + at,
        lamport,
        deps: [],
        operations: operations.map((raw, index) => ({ ...raw, index })),
      });
      facts.push(...verdict.facts.filter(({ op }) => unheardClaims.has(op.kind)));
    }
    return this.#record.supposing(facts);
  }

  /**
   * Loads stored membership operations, for example at startup.
   * @param as `claimed` for operations from a snapshot that may still be rejected. They never
   * replace known ones.
   * @param memo cached verification results. Pass it only for stored operations, whose entry hash
   * can be trusted.
   */
  async restore(
    kept: readonly KeptMembershipOperation[],
    as: "kept" | "claimed" = "kept",
    memo?: Memo,
  ): Promise<void> {
    for (const { kind, payload } of kept) {
      if (kind === membershipKinds.epoch) this.#certificates.add(statementOf(payload));
    }
    const byEntry = Map.groupBy(kept, ({ id }) => `${id.replica}:${id.seq}`);
    const checking = [...byEntry].flatMap(([place, operations]) => {
      const [first] = operations;
      if (first === undefined) return [];
      const verify = (): Promise<MembershipVerdict> =>
        this.#verify({
          replica: first.id.replica,
          seq: first.id.seq,
          hash: first.hash,
          lamport: first.lamport,
          deps: first.deps.map(({ replica, seq }) => ({ replica: prefixOf(replica), seq })),
          operations: operations
            .map(({ id, kind, payload }) => ({ index: id.index, kind, payload }))
            .sort((a, b) => a.index - b.index),
        });
      const signer = this.#record.signerOf(first.id.replica);
      return (
        memo?.get([place, signer, operations.length, toHex(first.hash)].join(), verify) ?? verify()
      );
    });
    // Verify in parallel: page load waits, and each check is a round trip to another thread.
    for (const verdict of await Promise.all(checking)) this.#apply(verdict, as);
  }

  async #take(entries: readonly MembershipEntry[]): Promise<void> {
    const verdicts = await Promise.all(entries.map((entry) => this.#verify(entry)));
    for (const verdict of verdicts) this.#apply(verdict);
  }

  #verify(entry: MembershipEntry): Promise<MembershipVerdict> {
    const signer = this.#record.signerOf(entry.replica);
    return verifyMembershipEntry(this.#context, { ...entry, signer });
  }

  #apply({ facts, unfounded }: MembershipVerdict, as: "kept" | "claimed" = "kept"): void {
    for (const fact of facts) {
      if (as === "kept" || !this.#record.contradicts(fact)) this.#record.apply(fact);
    }
    this.#note(unfounded);
  }

  #note(unfounded: readonly Unfounded[]): void {
    this.#rejected.push(...unfounded);
    this.#rejected.splice(0, this.#rejected.length - rejectedMax);
  }
}
