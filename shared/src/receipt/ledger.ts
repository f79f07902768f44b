/**
 * The memory behind the ticks: the most that was ever known of where entries of mine have come. It
 * only grows, so a tick never goes back, though a relay may lose its store, a device may come back
 * with an old clock, and the record of members may turn out to hold one more. (What is *waiting* now
 * is another question: the outbox asks the parties' present vectors.)
 *
 * Clocks and marks name entries by seq alone. They are stored as claimed, and cut down when read to what
 * cannot mean the entries of a copy of this device (scope.ts).
 *
 * It holds numbers about logs of mine alone, a few for each device of the space and document, none
 * for messages. One tab keeps it up and saves it; it is as good as its last save.
 */
import { mergeVectors, seqOf, type VersionVector } from "../clock/version-vector.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import {
  deriveMessageInfo,
  deriveReceipt,
  type Evidence,
  greaterLevel,
  type Inquiry,
  type Level,
  type MessageInfo,
  type Receipt,
  type Roster,
} from "./receipt.ts";
import { extendDayTrail, extendTrail, knownByMs, reachedBy, type Trail } from "./trail.ts";
import type { ReceiptScope } from "./scope.ts";

/** By the log of mine that they are about. */
export type Trails = ReadonlyMap<ReplicaId, Trail>;
/** By the device that said so. */
export type TrailsByReplica = ReadonlyMap<ReplicaId, Trails>;

/** Plain (structured clone). */
export interface LedgerState {
  readonly stored: Trails;
  readonly clocks: TrailsByReplica;
  readonly marks: ReadonlyMap<DocumentId, TrailsByReplica>;
  readonly shown: ReadonlyMap<DocumentId, Shown>;
}

/**
 * Up to where entries in a document were complete for all of their audience. Whoever is in the audience of an entry
 * is in those of all later ones by the same author, so what is complete for one was complete for those before, if
 * those were for anybody: a first member may come later, or the first who tells what they read.
 */
export interface Shown extends Readonly<Record<Complete, VersionVector>> {
  /** The first entries that were seen to be complete. Earlier versions kept none: then all are. */
  readonly from?: Readonly<Record<Complete, VersionVector>>;
}

type Complete = "delivered" | "read";

const nothingShown: Shown = { delivered: new Map(), read: new Map() };

/** Whose logs have receipts here. */
export interface LedgerOwner {
  /** Where this device's own entries go on. */
  log(): ReplicaId;
  /** Greatest seq there. */
  head(): number;
  /** Whose log that is, or is a branch of (log/branch.ts). */
  signerOf(log: ReplicaId): ReplicaId;
  /** Whether a replica is a device of this person, this one included. */
  isMine(replica: ReplicaId): boolean;
  /** Without it, every clock and mark is taken to be about this copy of the device. */
  readonly scope?: ReceiptScope;
  /** A device's whole read mark for a document, or without a document its clock. */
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

  /** Goes up whenever something was learned: what to save, and what to draw again. */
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
   * A relay, or another device that says its storage is durable, has committed a log of mine up to
   * `seq`. Never told of a tab of this device: it stores where this one does.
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

  /** The receipt as it is to be shown: it remembers what it has said. */
  receipt(roster: Roster, inquiry: Inquiry): Receipt {
    const derived = deriveReceipt(this, roster, inquiry);
    this.#remember(inquiry, derived.level);
    return { ...derived, level: greaterLevel(derived.level, this.#shownLevel(inquiry, derived)) };
  }

  info(roster: Roster, inquiry: Inquiry): MessageInfo {
    return deriveMessageInfo(this, roster, inquiry);
  }

  // Evidence

  storedTo(author: ReplicaId): number {
    const own = this.#owner.log();
    // Another copy's entries came from elsewhere. Just after a split, views still show own ones under that id.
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
    const certain = scope.certainTo(author, claimed, vector, document ? "mark" : "clock");
    return Math.min(certain, this.#matchedTo(author));
  }

  /** Nobody can have an entry of this device that no party has confirmed by its hash. */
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
      // The plain row may be stuck above the head, at the length of a branch that has left the log.
      const author = this.#owner.scope?.logOf(row) ?? row;
      // Not cut down to what there is: a register is read at every start, and would cover more each time.
      if (author === this.#owner.log() && seq > this.#owner.head()) continue;
      this.#extend(trails, author, seq, atMs);
      // Whose clock or mark covers it has committed it, and goes on having it when they leave.
      if (this.#owner.signerOf(author) === replica) continue;
      this.#extend(this.#stored, author, Math.min(seq, this.#matchedTo(author)), atMs);
    }
    if (trails.size > 0) trailsByReplica.set(replica, trails);
  }

  #extend(trails: Map<ReplicaId, Trail>, author: ReplicaId, seq: number, atMs: number): void {
    if (!this.#owner.isMine(author)) return;
    // Nobody has what does not exist yet, whatever they claim.
    const claimed = author === this.#owner.log() ? Math.min(seq, this.#owner.head()) : seq;
    const before = trails.get(author) ?? [];
    // Own messages that disappear go by when they left (`ownExpiresAtMs`).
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

/** The same object if it says so already. */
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
