/**
 * The membership record of one space as a device keeps it up: entries of the membership document go
 * in as they are opened, before causal delivery, because delivery asks it whose entries to deliver.
 * Checking signatures is the only thing that waits; everything else happens at once.
 */
import { toHex } from "../bytes/bytes.ts";
import type { Memo } from "../bytes/memo.ts";
import type { Stamp } from "../crdt/crdt.ts";
import { type DocumentId, prefixOf, type ReplicaId } from "../id/id.ts";
import { knownDocument } from "../log/known-document.ts";
import { lamportAfter, lamportHeardAfter, type Plain } from "../log/plain.ts";
import {
  type MembershipClaim,
  type MembershipContext,
  type MembershipEntry,
  type MembershipVerdict,
  type MembershipFact,
  type Unfounded,
  verifyMembershipEntry,
} from "./membership-fact.ts";
import { MembershipRecord } from "./membership-record.ts";
import type { KeptTerm } from "./membership-terms.ts";
import type { Membership } from "./membership.ts";
import type { UnheardWord } from "./unheard-word.ts";

/** An entry whose signature was verified and whose body was opened. */
export interface ExaminedEntry {
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly hash: Uint8Array;
  /** Undefined for void and hollow entries. */
  readonly plain: Plain | undefined;
}

/** An operation of the membership document as a device has kept it. */
export interface KeptMembershipOperation extends Stamp {
  readonly kind: number;
  readonly payload: Uint8Array;
  /** Of its entry. */
  readonly hash: Uint8Array;
  readonly deps: readonly { readonly replica: ReplicaId; readonly seq: number }[];
}

/** No log comes as far. */
const unseenSeq = 2 ** 52;
const unheardClaims: ReadonlySet<MembershipClaim["kind"]> = new Set([
  "removed",
  "appointed",
  "seen",
]);
/** Claims without ground that are remembered for diagnostics. */
const unfoundedMax = 100;

export class MembershipGate {
  readonly #context: MembershipContext;
  readonly #document: DocumentId;
  readonly #record = new MembershipRecord();
  readonly #unfounded: Unfounded[] = [];
  #storedCount = 0;

  constructor(context: MembershipContext) {
    this.#context = context;
    this.#document = knownDocument(context.suite, context.space, "membership");
  }

  /** The same object until something new is known. */
  get membership(): Membership {
    return this.#record.value;
  }

  /** The latest operations that were not believed, oldest first. */
  get unfounded(): readonly Unfounded[] {
    return this.#unfounded;
  }

  /** Whether anything in its log counts. */
  admitted(replica: ReplicaId): boolean {
    const { memberByReplica, reach } = this.membership;
    return memberByReplica.has(replica) && reach.get(replica) !== 0;
  }

  /** So many entries have come out, of all logs. What is said at times beyond that is not heard yet. */
  cameOut(entries: number): void {
    this.holds(entries);
    this.#record.hear(lamportHeardAfter(entries));
  }

  /**
   * So many entries are stored, applied or not. Devices with the same entries can have applied
   * different ones, so this count decides what is heard.
   */
  holds(entries: number): void {
    this.#storedCount = Math.max(this.#storedCount, entries);
    this.#record.hearAhead(lamportHeardAfter(entries));
  }

  /**
   * Which entries may be applied: of who may write all; of others up to where their log counts. What somebody had
   * applied who may write is applied by everybody, since what they wrote builds on it.
   */
  passes({
    replica,
    seq,
    plain,
  }: Pick<ExaminedEntry, "replica" | "seq"> & Partial<Pick<ExaminedEntry, "plain">>) {
    const { memberByReplica, reach, strangers } = this.membership;
    // They may have been let in by who had no say any more, and were members to who did not know that yet.
    const isStrangers = strangers.has(replica);
    if (!isStrangers && !memberByReplica.has(replica)) return "held back";
    const to = reach.get(replica) ?? (isStrangers ? 0 : undefined);
    if (to !== undefined) return seq <= to ? "alone" : "built on";
    // An entry that would wait even if every stored entry were applied vouches for nothing.
    return (plain?.lamport ?? 0) > lamportAfter(this.#storedCount) ? "alone" : "through";
  }

  /** From now on, rival charters do not replace these primary owners. See `termsToKeep`. */
  keepTerms(terms: readonly KeptTerm[] = []): void {
    this.#record.keepTerms(terms);
  }

  /** That log is a branch of the signer's: its entries are the same device's. */
  know(branch: ReplicaId, signer: ReplicaId): void {
    this.#record.branched(branch, signer);
  }

  /**
   * Takes in what a replica says of its member in a register, for want of a log (rule 9): who they are,
   * how they came in, and that they have left. Of several versions the one with the greatest number counts.
   */
  async meet(replica: ReplicaId, number: number, plain: Plain): Promise<void> {
    if (plain.document !== this.#document) return;
    const operations = plain.operations.map((raw, index) => ({ ...raw, index }));
    const entry = { ...plain, replica, seq: 0, operations };
    const { facts, unfounded } = await verifyMembershipEntry(this.#context, entry);
    const [first] = facts;
    const own = first?.op.kind === "introduced" ? first.op.introduction.memberId : undefined;
    const isOwnWord = ({ op }: MembershipFact) =>
      op.kind === "introduced" ||
      op.kind === "deviceRevoked" ||
      ((op.kind === "joined" || op.kind === "removed") && op.member === own);
    this.#record.applyReader(replica, number, facts.filter(isOwnWord));
    this.#note(unfounded);
  }

  /** Takes in what opened entries say about members. Any entries, in any order, any number of times. */
  async examine(entries: readonly ExaminedEntry[]): Promise<void> {
    for (const { replica, seq, hash, plain } of entries) {
      if (plain?.document !== this.#document) continue;
      const operations = plain.operations.map((raw, index) => ({ ...raw, index }));
      const { lamport, deps } = plain;
      await this.#take({ replica, seq, hash, lamport, deps, operations });
    }
  }

  /**
   * The membership as it would be if that replica's log went on with these words. Nothing is taken in.
   *
   * Where they stand is what their author says, and nothing vouches for it: so they count as coming after all that
   * anybody has seen of the log. Among that, whoever removes the author would seem to have known them.
   */
  async supposing(replica: ReplicaId, words: readonly UnheardWord[]): Promise<Membership> {
    const facts: MembershipFact[] = [];
    for (const [at, { lamport, operations }] of words.toSorted((a, b) => a.seq - b.seq).entries()) {
      const verdict = await verifyMembershipEntry(this.#context, {
        ...{ replica, seq: unseenSeq + at, lamport, deps: [] },
        operations: operations.map((raw, index) => ({ ...raw, index })),
      });
      facts.push(...verdict.facts.filter(({ op }) => unheardClaims.has(op.kind)));
    }
    return this.#record.supposing(facts);
  }

  /**
   * Takes in what the device has kept of the membership document, as after a start.
   * @param as `claimed` by a snapshot that may yet be refused: it takes the place of nothing.
   * @param memo earlier verdicts. Only for stored operations, whose entry hash can be trusted.
   */
  async restore(
    kept: readonly KeptMembershipOperation[],
    as: "kept" | "claimed" = "kept",
    memo?: Memo,
  ): Promise<void> {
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
    // All at once: a page that opens waits for it, and each signature is a way to another thread and back.
    for (const verdict of await Promise.all(checking)) this.#apply(verdict, as);
  }

  async #take(entry: MembershipEntry): Promise<void> {
    this.#apply(await this.#verify(entry));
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
    this.#unfounded.push(...unfounded);
    this.#unfounded.splice(0, this.#unfounded.length - unfoundedMax);
  }
}
