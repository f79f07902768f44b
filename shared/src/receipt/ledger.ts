/**
 * Records how far the user's own entries have been stored, delivered and read, for the status marks
 * on messages. The record only grows, so a mark never goes back, even if a relay loses data, a
 * device returns with old state, or another member turns up.
 *
 * Other devices report the last entry per log that they received (a delivery clock) or read (a read
 * mark). These are stored as claimed. When read, they are limited to positions that cannot refer to
 * a fork: different entries that a copy of this device signed (scope.ts).
 *
 * The ledger covers only the user's own logs, with a few numbers per device and document and none
 * per message. One tab updates and saves it. Changes since the last save can be lost.
 */
import { mergeVectors, seqOf, type VersionVector } from "../clock/version-vector.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import {
  deriveReceipt,
  type Evidence,
  greaterLevel,
  type Inquiry,
  type Level,
  type ProgressCache,
  type Receipt,
  type Roster,
} from "./receipt.ts";
import { extendDayTrail, extendTrail, knownByMs, reachedBy, type Trail } from "./trail.ts";
import type { ReceiptScope } from "./scope.ts";

/** For each of the user's logs, its trail: which position was reached at which time. */
export type Trails = ReadonlyMap<ReplicaId, Trail>;
/** Trails keyed by the device that reported them. */
export type TrailsByReplica = ReadonlyMap<ReplicaId, Trails>;

/** Plain data, suitable for structured cloning. */
export interface LedgerState {
  readonly stored: Trails;
  readonly clocks: TrailsByReplica;
  readonly marks: ReadonlyMap<DocumentId, TrailsByReplica>;
  readonly shown: ReadonlyMap<DocumentId, Shown>;
}

/**
 * How far a document's entries have been shown as delivered to or read by their whole audience. An
 * entry's audience is contained in that of its author's later entries. So completeness extends to
 * earlier entries, provided that they had an audience: the first member, or the first who sends
 * read receipts, may have come later.
 */
export interface Shown extends Readonly<Record<Complete, VersionVector>> {
  /** The first entries seen to be complete. Absent in older data, where all entries count. */
  readonly from?: Readonly<Record<Complete, VersionVector>>;
}

type Complete = "delivered" | "read";

const nothingShown: Shown = { delivered: new Map(), read: new Map() };

/** Describes the logs whose receipts the ledger tracks. */
export interface LedgerOwner {
  /** The log that this device currently appends to. */
  log(): ReplicaId;
  /** The last sequence number of that log. */
  head(): number;
  /** The replica that signs a log or branch (log/branch.ts). */
  signerOf(log: ReplicaId): ReplicaId;
  /** Whether a replica is one of the user's devices, including this one. */
  isMine(replica: ReplicaId): boolean;
  /** Without it, every clock and mark is taken to be about this copy of the device. */
  readonly scope?: ReceiptScope;
  /** A device's full read mark for a document, or its delivery clock if `document` is undefined. */
  vectorOf?(replica: ReplicaId, document: DocumentId | undefined): VersionVector;
}

export class ReceiptLedger implements Evidence {
  readonly #owner: LedgerOwner;
  readonly #stored: Map<ReplicaId, Trail>;
  readonly #clocks: Map<ReplicaId, Map<ReplicaId, Trail>>;
  readonly #marks: Map<DocumentId, Map<ReplicaId, Map<ReplicaId, Trail>>>;
  readonly #shown: Map<DocumentId, Shown>;
  #revision = 0;

  constructor(owner: LedgerOwner, state?: LedgerState) {
    this.#owner = owner;
    this.#stored = new Map(state?.stored);
    this.#clocks = copyTrails(state?.clocks);
    this.#marks = new Map(
      [...(state?.marks ?? [])].map(([document, trails]) => [document, copyTrails(trails)]),
    );
    this.#shown = new Map(state?.shown);
  }

  /** Incremented on every change, so that callers know when to save and redraw. */
  get revision(): number {
    return this.#revision;
  }

  get state(): LedgerState {
    return {
      stored: new Map(this.#stored),
      clocks: copyTrails(this.#clocks),
      marks: new Map([...this.#marks].map(([document, trails]) => [document, copyTrails(trails)])),
      shown: new Map(this.#shown),
    };
  }

  /**
   * Records that a relay, or another device with durable storage, has committed one of the user's
   * logs up to `seq`. Do not call it for another tab of this device, which shares the same store.
   */
  noteStored(author: ReplicaId, seq: number, atMs: number): void {
    this.#extend(this.#stored, author, seq, atMs);
  }

  /** The delivery clock of `replica`, or any part of it. */
  noteClock(replica: ReplicaId, clock: VersionVector, atMs: number): void {
    this.#extendAll(this.#clocks, replica, clock, atMs);
  }

  /** The read mark of `replica` for a document. */
  noteMark(document: DocumentId, replica: ReplicaId, mark: VersionVector, atMs: number): void {
    const trails = this.#marks.get(document) ?? new Map<ReplicaId, Map<ReplicaId, Trail>>();
    this.#extendAll(trails, replica, mark, atMs);
    if (trails.size > 0) this.#marks.set(document, trails);
  }

  /** Returns the receipt to display, and remembers its level so that it never goes back. */
  receipt(roster: Roster, inquiry: Inquiry, cache?: ProgressCache): Receipt {
    const derived = deriveReceipt(this, roster, inquiry, cache);
    this.#remember(inquiry, derived.level);
    return { ...derived, level: greaterLevel(derived.level, this.#shownLevel(inquiry, derived)) };
  }

  // Evidence

  storedTo(author: ReplicaId): number {
    const own = this.#owner.log();
    // Another copy's entries came from a peer, so they are stored elsewhere. But just after a
    // split, views still show own entries under that id.
    const isOfCopy = author !== own && this.#isOwnKey(author) && this.#stored.has(own);
    return isOfCopy ? Number.MAX_SAFE_INTEGER : reachedBy(this.#stored.get(author));
  }

  storedByMs(author: ReplicaId, seq: number): number | undefined {
    return knownByMs(this.#stored.get(author), seq);
  }

  deliveredTo(replica: ReplicaId, author: ReplicaId): number {
    return this.#certainTo(this.#clocks.get(replica), replica, author, undefined);
  }

  deliveredByMs(replica: ReplicaId, author: ReplicaId, seq: number): number | undefined {
    if (seq > this.deliveredTo(replica, author)) return undefined;
    return knownByMs(this.#clocks.get(replica)?.get(author), seq);
  }

  readTo(document: DocumentId, replica: ReplicaId, author: ReplicaId): number {
    return this.#certainTo(this.#marks.get(document)?.get(replica), replica, author, document);
  }

  readByMs(
    document: DocumentId,
    replica: ReplicaId,
    author: ReplicaId,
    seq: number,
  ): number | undefined {
    return knownByMs(this.#marks.get(document)?.get(replica)?.get(author), seq);
  }

  #certainTo(
    trails: Trails | undefined,
    replica: ReplicaId,
    author: ReplicaId,
    document: DocumentId | undefined,
  ): number {
    const claimed = reachedBy(trails?.get(author));
    const { scope } = this.#owner;
    if (scope === undefined || claimed === 0) return claimed;
    const vector = this.#owner.vectorOf?.(replica, document) ?? new Map<ReplicaId, number>();
    const certain = scope.certainTo(author, claimed, vector);
    return Math.min(certain, this.#matchedTo(author));
  }

  /** A peer can have only those of our entries that some peer has confirmed by hash. */
  #matchedTo(author: ReplicaId): number {
    if (!this.#isOwnKey(author)) return Number.MAX_SAFE_INTEGER;
    return Math.max(this.storedTo(author), this.#owner.scope?.matchedTo(author) ?? 0);
  }

  #isOwnKey(author: ReplicaId): boolean {
    const owner = this.#owner;
    return owner.scope !== undefined && owner.signerOf(author) === owner.signerOf(owner.log());
  }

  #extendAll(
    trailsByReplica: Map<ReplicaId, Map<ReplicaId, Trail>>,
    replica: ReplicaId,
    vector: VersionVector,
    atMs: number,
  ): void {
    const trails = trailsByReplica.get(replica) ?? new Map<ReplicaId, Trail>();
    for (const [row, seq] of vector) {
      // The unscoped row may be stuck above the head, at the length of a branch that was split off.
      const author = this.#owner.scope?.logOf(row) ?? row;
      // Ignore a claim beyond the head. Clamped, it would cover more at every start.
      if (author === this.#owner.log() && seq > this.#owner.head()) continue;
      this.#extend(trails, author, seq, atMs);
      // A device that reports an entry has committed it, and still has it after leaving.
      if (this.#owner.signerOf(author) === replica) continue;
      this.#extend(this.#stored, author, Math.min(seq, this.#matchedTo(author)), atMs);
    }
    if (trails.size > 0) trailsByReplica.set(replica, trails);
  }

  #extend(trails: Map<ReplicaId, Trail>, author: ReplicaId, seq: number, atMs: number): void {
    if (!this.#owner.isMine(author)) return;
    // A peer cannot have entries that do not exist yet, whatever it claims.
    const claimed = author === this.#owner.log() ? Math.min(seq, this.#owner.head()) : seq;
    const before = trails.get(author) ?? [];
    // Own disappearing messages expire relative to when they were first stored elsewhere.
    const extend = trails === this.#stored ? extendDayTrail : extendTrail;
    const after = extend(before, claimed, atMs);
    if (after === before) return;
    trails.set(author, after);
    this.#revision++;
  }

  #remember({ document, author, seq }: Inquiry, level: Level): void {
    if (level !== "delivered" && level !== "read") return;
    const before = this.#shown.get(document) ?? nothingShown;
    let after = withShown(before, "delivered", author, seq);
    if (level === "read") after = withShown(after, "read", author, seq);
    if (after === before) return;
    this.#shown.set(document, after);
    this.#revision++;
  }

  #shownLevel({ document, author, seq }: Inquiry, derived: Receipt): Level {
    // What was shown before the fork was known may have been about the other branch.
    if (this.#owner.scope?.isContested(author, seq) === true) return "saving";
    const shown = this.#shown.get(document) ?? nothingShown;
    const was = (level: Complete) =>
      seq <= seqOf(shown[level], author) &&
      (derived[level] > 0 || seq >= firstOf(shown, level, author));
    if (was("read")) return "read";
    return was("delivered") ? "delivered" : "saving";
  }
}

const firstOf = ({ from }: Shown, level: Complete, author: ReplicaId): number =>
  from?.[level].get(author) ?? 0;

/** Returns the same object if nothing changes. */
function withShown(shown: Shown, level: Complete, author: ReplicaId, seq: number): Shown {
  const to = mergeVectors(shown[level], new Map([[author, seq]]));
  const isFirst = !shown[level].has(author) || seq < firstOf(shown, level, author);
  if (!isFirst) return to === shown[level] ? shown : { ...shown, [level]: to };
  const { from = nothingShown } = shown;
  const first = new Map(from[level]).set(author, seq);
  return { ...shown, [level]: to, from: { ...from, [level]: first } };
}

const copyTrails = (trails: TrailsByReplica | undefined): Map<ReplicaId, Map<ReplicaId, Trail>> =>
  new Map([...(trails ?? [])].map(([replica, byAuthor]) => [replica, new Map(byAuthor)]));
