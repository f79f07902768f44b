/** From what other devices tell, in registers and in whispers, to the ledger behind one tab's ticks. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { RegisterTopic } from "@skein/shared/device/register-board.ts";
import type { ReceiptPart } from "@skein/shared/gossip/receipt-part.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { type LedgerState, ReceiptLedger } from "@skein/shared/receipt/ledger.ts";
import type { SpaceCore } from "./space-core.ts";
import type { ScopeFacts } from "@skein/shared/receipt/scope.ts";

export class SpaceReceipts {
  readonly #core: SpaceCore;
  /** Those whose registers can be read. */
  readonly #topics: () => Iterable<RegisterTopic>;
  #ledger: ReceiptLedger;
  /** Devices of this person here. */
  #ownCount = 1;

  constructor(core: SpaceCore, topics: () => Iterable<RegisterTopic>) {
    this.#core = core;
    this.#topics = topics;
    this.#ledger = this.#ledgerOf(undefined);
  }

  get ledger(): ReceiptLedger {
    return this.#ledger;
  }

  /** As the database has kept it. */
  recall(state: LedgerState): void {
    this.#ledger = this.#ledgerOf(state);
  }

  /** What somebody's register says about own entries. */
  note(topic: RegisterTopic, replica: ReplicaId): void {
    const core = this.#core;
    if (topic.kind === "clock")
      this.#ledger.noteClock(replica, core.board.clock(replica), this.#now);
    else if (topic.kind === "read") {
      const { document } = topic;
      this.#noteMark(document, replica, core.board.readMark(document, replica));
    } else if (topic.kind === "receipts") {
      // Marks may have come ahead of the word that they are told again.
      const member = core.memberOf(replica);
      const devices = member === undefined ? [] : core.roster.replicasOf(member);
      const reads = [...this.#topics()].filter(({ kind }) => kind === "read");
      for (const device of devices) for (const read of reads) this.note(read, device);
    }
  }

  /** Returns whether ticks may change, beyond what a sent mark of `sentTo` changes anyway. */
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
    const tellers =
      topic.kind === "read" ? board.readers(topic.document) : membership.get().memberByReplica;
    for (const replica of tellers.keys()) this.note(topic, replica);
  }

  /**
   * What others said of another device of this person's counts from when it is known to be one.
   * Answers whether there is a new one.
   */
  noteOwn(): boolean {
    const { size } = this.#core.ownReplicas();
    if (size === this.#ownCount) return false;
    this.#ownCount = size;
    for (const topic of this.#topics()) this.noteAll(topic);
    return true;
  }

  /** What a device has whispered ahead of its registers. Answers whether any of it is news. */
  takeParts(from: ReplicaId, parts: readonly ReceiptPart[]): boolean {
    const core = this.#core;
    // Of made-up logs a register holds so many and no more; whispers come without end.
    const isKnown = (log: ReplicaId) =>
      core.memberOf(core.signerOf(core.scope.logOf(log))) !== undefined;
    let isNews = false;
    for (const { document, vector: told } of parts) {
      const vector = new Map([...told].filter(([log]) => isKnown(log)));
      if (!core.board.takePart(from, { document, vector })) continue;
      if (document === undefined) this.#ledger.noteClock(from, vector, this.#now);
      else this.#noteMark(document, from, vector);
      isNews = true;
    }
    return isNews;
  }

  /** A device that was offline when its person switched receipts off may tell once more before it hears of that. */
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
