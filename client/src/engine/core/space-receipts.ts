/**
 * Feeds the ledger from which this tab's delivery receipts are derived. Its inputs are other
 * devices' clocks (how far they have received each log) and read marks. These arrive in registers
 * (stored, signed values) and ephemeral messages.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { RegisterTopic } from "@skein/shared/device/register-topics.ts";
import type { ReceiptPart } from "@skein/shared/gossip/receipt-part.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { type LedgerState, ReceiptLedger } from "@skein/shared/receipt/ledger.ts";
import type { SpaceCore } from "./space-core.ts";
import type { ScopeFacts } from "@skein/shared/receipt/scope.ts";

export class SpaceReceipts {
  readonly #core: SpaceCore;
  /** The topics whose registers can be decrypted. */
  readonly #topics: () => Iterable<RegisterTopic>;
  #ledger: ReceiptLedger;
  /** The number of the user's replicas in this space. */
  #ownCount = 1;

  constructor(core: SpaceCore, topics: () => Iterable<RegisterTopic>) {
    this.#core = core;
    this.#topics = topics;
    this.#ledger = this.#ledgerOf(undefined);
  }

  get ledger(): ReceiptLedger {
    return this.#ledger;
  }

  /** Restores the ledger from the database. */
  recall(state: LedgerState): void {
    this.#ledger = this.#ledgerOf(state);
  }

  /** Records what a replica's register says about this device's entries. */
  note(topic: RegisterTopic, replica: ReplicaId): void {
    const core = this.#core;
    if (topic.kind === "clock")
      this.#ledger.noteClock(replica, core.board.clock(replica), this.#now);
    else if (topic.kind === "read") {
      const { document } = topic;
      this.#noteMark(document, replica, core.board.readMark(document, replica));
    } else if (topic.kind === "receipts") {
      // Read marks may have arrived before the register that turns read receipts back on.
      const member = core.memberOf(replica);
      const devices = member === undefined ? [] : core.roster.replicasOf(member);
      const reads = [...this.#topics()].filter(({ kind }) => kind === "read");
      for (const device of devices) for (const read of reads) this.note(read, device);
    }
  }

  /**
   * Takes the leader tab's knowledge of forked logs, which decides which entries a receipt covers.
   * Returns whether receipts may change, beyond what sending entries up to `sentTo` changes anyway.
   */
  learnScope(facts: ScopeFacts, sentTo: number): boolean {
    const { scope } = this.#core;
    const isMatched = facts.matchedTo > Math.max(sentTo, scope.matchedTo(facts.ownLog));
    const { branchCount } = scope;
    const isNew = scope.learn(facts);
    if (scope.branchCount > branchCount) for (const topic of this.#topics()) this.noteAll(topic);
    return isNew || isMatched;
  }

  noteAll(topic: RegisterTopic): void {
    const { board, membership } = this.#core;
    const reporters =
      topic.kind === "read" ? board.readers(topic.document) : membership.get().memberByReplica;
    for (const replica of reporters.keys()) this.note(topic, replica);
  }

  /**
   * Re-evaluates the registers when another of the user's devices becomes known, since receipts for
   * it count only from then. Returns whether there was a new one.
   */
  noteOwn(): boolean {
    const { size } = this.#core.ownReplicas();
    if (size === this.#ownCount) return false;
    this.#ownCount = size;
    for (const topic of this.#topics()) this.noteAll(topic);
    return true;
  }

  /**
   * Records receipts that a device sent ephemerally, ahead of its registers. Returns whether any
   * was new.
   */
  takeParts(from: ReplicaId, parts: readonly ReceiptPart[]): boolean {
    const core = this.#core;
    // Ignore unknown logs. A register can hold only so many invented ones, but ephemeral messages
    // are unlimited.
    const isKnown = (log: ReplicaId) =>
      core.memberOf(core.signerOf(core.scope.logOf(log))) !== undefined;
    let isNews = false;
    for (const { document, vector: reported } of parts) {
      const vector = new Map([...reported].filter(([log]) => isKnown(log)));
      if (!core.board.takePart(from, { document, vector })) continue;
      if (document === undefined) this.#ledger.noteClock(from, vector, this.#now);
      else this.#noteMark(document, from, vector);
      isNews = true;
    }
    return isNews;
  }

  /**
   * Ignores marks of members who turned read receipts off. A device that was offline may send one
   * more before it learns of that.
   */
  #noteMark(document: DocumentId, replica: ReplicaId, mark: VersionVector): void {
    const member = this.#core.memberOf(replica);
    if (mark.size === 0 || (member !== undefined && !this.#core.roster.sharesReads(member))) return;
    this.#ledger.noteMark(document, replica, mark, this.#now);
  }

  #ledgerOf(state: LedgerState | undefined): ReceiptLedger {
    const core = this.#core;
    const owner = {
      log: () => core.log,
      signerOf: (log: ReplicaId) => core.signerOf(log),
      head: () => core.head.get(),
      scope: core.scope,
      vectorOf: (replica: ReplicaId, document: DocumentId | undefined) =>
        document ? core.board.readMark(document, replica) : core.board.clock(replica),
      isMine: (replica: ReplicaId) => core.memberOf(replica) === core.me,
    };
    return new ReceiptLedger(owner, state);
  }

  get #now(): number {
    return this.#core.device.env.clock.now();
  }
}
