/**
 * Sends the entries of one session. New batches are sent directly while the flow-control window is
 * open. The rest is read from the store, one read at a time, taking the logs in turn. It also
 * resends entries that are corrupted on the peer.
 */
import { SparseSet } from "../bytes/sparse.ts";
import type { EpochId, ReplicaId } from "../id/id.ts";
import { lastSeq, type Batch } from "../log/entry.ts";
import { frameOfBatch } from "../protocol/codec.ts";
import { limits } from "../protocol/limits.ts";
import type { LogNumber } from "./connection.ts";
import type { Cursor, Cursors } from "./cursors.ts";
import { flowBytes, type InFlightBatch, batchFlowBytesMax, InFlightBatches } from "./flow.ts";
import type { Session, SessionOwner } from "./session.ts";

/** A batch of entries to send. Its derived data is shared by all recipients. */
export class Parcel {
  readonly batch: Batch;
  readonly publicKey: Uint8Array;
  readonly epoch: EpochId;
  /** The only part that is retained until the peer acknowledges the batch. */
  readonly passage: InFlightBatch;
  #frame: Uint8Array | undefined;
  #number: LogNumber | undefined;

  constructor(batch: Batch, publicKey: Uint8Array) {
    const epoch = batch.entries[0]?.epoch;
    if (epoch === undefined) throw new Error("The batch is empty.");
    this.batch = batch;
    this.publicKey = publicKey;
    this.epoch = epoch;
    this.passage = { replica: batch.replica, seq: lastSeq(batch), bytes: flowBytes(batch) };
  }

  /** Encodes the frame. It is cached for peers that share log numbers, as a relay's sockets do. */
  frame(number: LogNumber): Uint8Array {
    if (this.#frame === undefined || this.#number !== number) {
      this.#number = number;
      this.#frame = frameOfBatch(number.log, number.epoch, this.batch);
    }
    return this.#frame;
  }
}

export interface SendingOptions {
  readonly session: Session;
  readonly owner: SessionOwner;
  readonly cursors: Cursors;
  /** The logs that are pushed without a request. */
  readonly pushes: "all" | ReadonlySet<ReplicaId>;
}

/** A range that the peer requests again, for example because its copy is corrupted. */
interface ResendRange {
  readonly replica: ReplicaId;
  next: number;
  readonly last: number;
  /** The bytes sent so far. */
  bytes: number;
}

/** The delay before a failed read is retried. */
const readAgainMs = 5_000;

export class Sending {
  readonly #session: Session;
  readonly #owner: SessionOwner;
  readonly #cursors: Cursors;
  readonly #pushes: SendingOptions["pushes"];
  readonly #inFlight = new InFlightBatches();
  #reading = false;
  #closed = false;
  /** The logs whose read failed. They are retried at `#readAgainAtMs`. */
  readonly #failedReads = new SparseSet<ReplicaId>();
  #readAgainAtMs = Number.POSITIVE_INFINITY;
  /** The logs that may have unsent entries. They take turns, so that none starves. */
  readonly #behind = new SparseSet<ReplicaId>();
  /** The ranges to resend. They are short, so they go first. */
  #resends: ResendRange[] = [];
  #framesSent = 0;

  constructor(options: SendingOptions) {
    this.#session = options.session;
    this.#owner = options.owner;
    this.#cursors = options.cursors;
    this.#pushes = options.pushes;
  }

  /** The bytes sent but not yet acknowledged. */
  get underwayBytes(): number {
    return this.#inFlight.bytes;
  }

  get framesSent(): number {
    return this.#framesSent;
  }

  get lentCount(): number {
    return this.#resends.length;
  }

  wakeAtMs(): number {
    return this.#readAgainAtMs;
  }

  tick(nowMs: number): void {
    if (nowMs < this.#readAgainAtMs) return;
    this.#readAgainAtMs = Number.POSITIVE_INFINITY;
    for (const replica of this.#failedReads.items) this.#behind.add(replica);
    this.#failedReads.clear();
    this.pump();
  }

  close(): void {
    this.#closed = true;
    this.#behind.clear();
    this.#failedReads.clear();
    this.#inFlight.clear();
    this.#resends = [];
  }

  offer(parcel: Parcel): void {
    const { batch, passage } = parcel;
    const { replica, seq } = passage;
    if (!this.#session.isFollowing || !this.#pushesLog(replica)) return;
    // A branch (a log split off after a fork) is announced first, which needs it to be stored.
    if (batch.branch !== undefined && this.#owner.holdings.head(replica) === undefined) return;
    const cursor = this.#cursors.of(replica);
    if (cursor.forked || seq <= cursor.sent) return;
    this.#skipSnapshotted(replica, cursor);
    if (cursor.sent === batch.first - 1 && this.#windowOpen()) this.#send(cursor, parcel);
    else this.offerFromStore(replica);
  }

  offerFromStore(replica: ReplicaId): void {
    this.#behind.add(replica);
    this.pump();
  }

  offerRest(replica: ReplicaId, to: number): void {
    const isBehind = this.#behind.size > 0 || this.#cursors.of(replica).sent < to;
    if (isBehind) this.offerFromStore(replica);
  }

  /** Called after each comparison, when the peer's heads are known. */
  offerAll(): void {
    for (const replica of this.#owner.holdings.logs.keys()) {
      // A log that could not be read is retried by its timer.
      if (this.#pushesLog(replica) && !this.#failedReads.has(replica)) this.#behind.add(replica);
    }
    this.pump();
  }

  /** Queues a range that the peer already has for resending, without rewinding the log's cursor. */
  lend(replica: ReplicaId, first: number, last: number): "lending" | "too many" {
    // A new request replaces the previous one for the same log.
    this.#resends = this.#resends.filter((lent) => lent.replica !== replica);
    if (this.#resends.length >= limits.wantsMax) return "too many";
    this.#resends.push({ replica, next: first, last, bytes: 0 });
    this.pump();
    return "lending";
  }

  /** Replaces the assumed position with the one that the peer reported, even if that is lower. */
  theyHold(replica: ReplicaId, to: number, sent: number): void {
    const cursor = this.#cursors.of(replica);
    cursor.theirs = to;
    cursor.stored = Math.min(cursor.stored, to);
    cursor.sent = sent;
    // The report covers all that arrived. Lost entries are never acknowledged, so resend them.
    this.landed(replica, Number.POSITIVE_INFINITY);
  }

  /** Releases the log's entries up to `seq` from the flow-control window. */
  landed(replica: ReplicaId, seq: number): void {
    this.#inFlight.end(replica, seq);
  }

  /** Sends pending entries from the store, one read at a time, taking the logs in turn. */
  pump(): void {
    if (this.#closed || !this.#session.isFollowing || this.#reading || !this.#windowOpen()) return;
    const lent = this.#resends[0];
    if (lent !== undefined) return this.#resend(lent);
    for (const replica of this.#behind.items) {
      this.#behind.delete(replica);
      const cursor = this.#cursors.of(replica);
      const { from, to, branch } = this.#owner.holdings.head(replica) ?? emptyLog;
      // A stored branch can start anywhere before its fork point.
      if (branch !== undefined && from <= branch.seq) cursor.sent = Math.max(cursor.sent, from - 1);
      this.#skipSnapshotted(replica, cursor);
      // The peer must get entries before our first one from a snapshot.
      const isBehind = cursor.sent < to && cursor.sent + 1 >= from;
      if (cursor.forked || !this.#pushesLog(replica) || !isBehind) continue;
      const first = cursor.sent + 1;
      this.#reading = true;
      this.#owner.effects.start(
        this.#owner.lend(replica, first, limits.batchBytesMax),
        (batch) => this.#onRead(replica, first, batch),
        () => this.#notRead(replica),
      );
      return;
    }
  }

  /** A snapshot can move a log's start past the cursor, over entries that the peer has. */
  #skipSnapshotted(replica: ReplicaId, cursor: Cursor): void {
    if (cursor.forked || cursor.sent >= cursor.theirs) return;
    const { from } = this.#owner.holdings.head(replica) ?? emptyLog;
    cursor.sent = Math.max(cursor.sent, Math.min(cursor.theirs, from - 1));
  }

  #onRead(replica: ReplicaId, first: number, batch: Batch | undefined): void {
    this.#reading = false;
    if (this.#closed) return;
    const cursor = this.#cursors.of(replica);
    const publicKey = this.#owner.publicKeyOf(replica);
    const continues = cursor.sent === first - 1 && !cursor.forked;
    if (batch !== undefined && publicKey !== undefined && continues) {
      this.#send(cursor, new Parcel(batch, publicKey));
    }
    if (cursor.sent < this.#owner.holdings.to(replica) && batch !== undefined) {
      this.#behind.add(replica);
    }
    this.pump();
  }

  #notRead(replica: ReplicaId): void {
    this.#reading = false;
    if (this.#closed) return;
    this.#behind.delete(replica);
    this.#failedReads.add(replica);
    this.#readAgainAtMs = Math.min(
      this.#readAgainAtMs,
      this.#session.connection.env.clock.now() + readAgainMs,
    );
    this.pump();
  }

  /** Resends one stored batch at a time, so that it stops where the corrupted range ends. */
  #resend(lent: ResendRange): void {
    const { replica, next, last } = lent;
    const sent = (batch: Batch | undefined): void => {
      this.#reading = false;
      if (this.#closed) return;
      const cursor = this.#cursors.of(replica);
      const publicKey = this.#owner.publicKeyOf(replica);
      const isSent = batch !== undefined && publicKey !== undefined;
      if (isSent) {
        const parcel = new Parcel(batch, publicKey);
        this.#send(cursor, parcel);
        lent.next = parcel.passage.seq + 1;
        lent.bytes += parcel.passage.bytes;
      }
      // Entries from another branch are never acknowledged, so flow control does not apply. Limit
      // each request to the size of one batch instead.
      const isEnough = cursor.forked && lent.bytes >= limits.batchBytesMax;
      // If the range is unreadable here too, the peer asks someone else.
      if (!isSent || isEnough || lent.next > last) {
        this.#resends = this.#resends.filter((each) => each !== lent);
      }
      this.pump();
    };
    this.#reading = true;
    this.#owner.effects.start(this.#owner.lend(replica, next, 1), sent, () => sent(undefined));
  }

  #send(cursor: Cursor, parcel: Parcel): void {
    const { batch, passage, epoch, publicKey } = parcel;
    const { replica, seq } = passage;
    // A branch's start may have to be announced again.
    if (cursor.announced?.epoch !== epoch || batch.branch !== undefined) {
      cursor.announced = this.#session.announce(replica, epoch, publicKey);
    }
    this.#framesSent++;
    cursor.sent = Math.max(cursor.sent, seq);
    cursor.sentMost = Math.max(cursor.sentMost, seq);
    // The peer never acknowledges entries from another branch. It only inspects them.
    if (!cursor.forked) this.#inFlight.begin(passage);
    this.#session.connection.sendEncoded(parcel.frame(cursor.announced));
  }

  #pushesLog(replica: ReplicaId): boolean {
    if (this.#pushes === "all" || this.#pushes.has(replica)) return true;
    return (this.#cursors.known(replica)?.wantedTo ?? 0) > 0;
  }

  /** Reserves room for the batch that is being read, because it will be sent regardless. */
  #windowOpen(): boolean {
    const reservedBytes = this.#reading ? batchFlowBytesMax : 0;
    return this.#inFlight.bytes + reservedBytes < limits.windowBytes;
  }
}

const emptyLog = { from: 1, to: 0, branch: undefined } as const;
