/**
 * What goes out in one session: runs as they come while the window is open, the rest from the store,
 * log after log in turn, one read at a time; and entries that the other party holds and cannot read
 * any more.
 */
import { SparseSet } from "../bytes/sparse.ts";
import type { EpochId, ReplicaId } from "../id/id.ts";
import { lastSeq, type Run } from "../log/entry.ts";
import { frameOfRun } from "../protocol/codec.ts";
import { limits } from "../protocol/limits.ts";
import type { LogNumber } from "./connection.ts";
import type { Cursor, Cursors } from "./cursors.ts";
import { flowBytes, type Passage, runFlowBytesMax, Underway } from "./flow.ts";
import type { Session, SessionOwner } from "./session.ts";

/** A run that goes to one or to many: what all need to know of it is worked out once. */
export class Parcel {
  readonly run: Run;
  readonly publicKey: Uint8Array;
  readonly epoch: EpochId;
  /** All that is kept until they confirm it. */
  readonly passage: Passage;
  #frame: Uint8Array | undefined;
  #number: LogNumber | undefined;

  constructor(run: Run, publicKey: Uint8Array) {
    const epoch = run.entries[0]?.epoch;
    if (epoch === undefined) throw new Error("a run is never empty");
    this.run = run;
    this.publicKey = publicKey;
    this.epoch = epoch;
    this.passage = { replica: run.replica, seq: lastSeq(run), bytes: flowBytes(run) };
  }

  /** Parties that share log numbers get the same bytes: framed once (a relay's sockets). */
  frame(number: LogNumber): Uint8Array {
    if (this.#frame === undefined || this.#number !== number) {
      this.#number = number;
      this.#frame = frameOfRun(number.log, number.epoch, this.run);
    }
    return this.#frame;
  }
}

export interface SendingOptions {
  readonly session: Session;
  readonly owner: SessionOwner;
  readonly cursors: Cursors;
  /** Which logs are pushed unasked. */
  readonly pushes: "all" | ReadonlySet<ReplicaId>;
}

/** Entries they hold and ask for again, because they cannot read them any more. */
interface Lent {
  readonly replica: ReplicaId;
  next: number;
  readonly last: number;
  /** Sent so far. */
  bytes: number;
}

/** What the store did not give is asked for again after so long. */
const readAgainMs = 5_000;

export class Sending {
  readonly #session: Session;
  readonly #owner: SessionOwner;
  readonly #cursors: Cursors;
  readonly #pushes: SendingOptions["pushes"];
  readonly #underway = new Underway();
  #reading = false;
  #closed = false;
  /** Logs that the store did not give, and when to ask it again. */
  readonly #unread = new SparseSet<ReplicaId>();
  #readAgainAtMs = Number.POSITIVE_INFINITY;
  /** Logs that may have something to send; pumped in turn, so that none starves. */
  readonly #behind = new SparseSet<ReplicaId>();
  /** What is damaged there; served before anything else, for it is short. */
  #lent: Lent[] = [];
  #framesSent = 0;

  constructor(options: SendingOptions) {
    this.#session = options.session;
    this.#owner = options.owner;
    this.#cursors = options.cursors;
    this.#pushes = options.pushes;
  }

  /** Sent beyond the last `stored`. */
  get underwayBytes(): number {
    return this.#underway.bytes;
  }

  /** With entries. */
  get framesSent(): number {
    return this.#framesSent;
  }

  get lentCount(): number {
    return this.#lent.length;
  }

  wakeAtMs(): number {
    return this.#readAgainAtMs;
  }

  tick(nowMs: number): void {
    if (nowMs < this.#readAgainAtMs) return;
    this.#readAgainAtMs = Number.POSITIVE_INFINITY;
    for (const replica of this.#unread.items) this.#behind.add(replica);
    this.#unread.clear();
    this.pump();
  }

  close(): void {
    this.#closed = true;
    this.#behind.clear();
    this.#unread.clear();
    this.#underway.clear();
    this.#lent = [];
  }

  offer(parcel: Parcel): void {
    const { run, passage } = parcel;
    const { replica, seq } = passage;
    if (!this.#session.isFollowing || !this.#pushesLog(replica, run.branch !== undefined)) return;
    // Where a branch begins is told before it, and known once its first run is held.
    if (run.branch !== undefined && this.#owner.holdings.head(replica) === undefined) return;
    const cursor = this.#cursors.of(replica);
    if (cursor.forked || seq <= cursor.sent) return;
    this.#skipSnapshotted(replica, cursor);
    if (cursor.sent === run.first - 1 && this.#windowOpen()) this.#send(cursor, parcel);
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

  /** What they hold is known now, or known anew. */
  offerAll(): void {
    for (const replica of this.#owner.holdings.logs.keys()) {
      // A log that could not be read is retried by its timer.
      if (this.#pushesLog(replica) && !this.#unread.has(replica)) this.#behind.add(replica);
    }
    this.pump();
  }

  /** They hold it and cannot read it: what else is under way of the log stays as it is. */
  lend(replica: ReplicaId, first: number, last: number): "lending" | "too many" {
    // Who asks again waits for that answer alone.
    this.#lent = this.#lent.filter((lent) => lent.replica !== replica);
    if (this.#lent.length >= limits.wantsMax) return "too many";
    this.#lent.push({ replica, next: first, last, bytes: 0 });
    this.pump();
    return "lending";
  }

  /** Their own word on what they hold replaces what we believed, also where it is less. */
  theyHold(replica: ReplicaId, to: number, sent: number): void {
    const cursor = this.#cursors.of(replica);
    cursor.theirs = to;
    cursor.stored = Math.min(cursor.stored, to);
    cursor.sent = sent;
    // What came is in their word; what was lost would never be confirmed, and is sent again.
    this.landed(replica, Number.POSITIVE_INFINITY);
  }

  /** Up to `seq` nothing of the log is under way any more. */
  landed(replica: ReplicaId, seq: number): void {
    this.#underway.end(replica, seq);
  }

  /** Sends from the store what is behind, one log after the other, one read at a time. */
  pump(): void {
    if (this.#closed || !this.#session.isFollowing || this.#reading || !this.#windowOpen()) return;
    const lent = this.#lent[0];
    if (lent !== undefined) return this.#sendLent(lent);
    for (const replica of this.#behind.items) {
      this.#behind.delete(replica);
      const cursor = this.#cursors.of(replica);
      const { from, to, branch } = this.#owner.holdings.head(replica) ?? nothing;
      // A branch begins anywhere before its own first entry.
      if (branch !== undefined && from <= branch.seq) cursor.sent = Math.max(cursor.sent, from - 1);
      this.#skipSnapshotted(replica, cursor);
      // What lies below where the log begins here they get from a snapshot.
      const isBehind = cursor.sent < to && cursor.sent + 1 >= from;
      if (cursor.forked || !this.#pushesLog(replica) || !isBehind) continue;
      const first = cursor.sent + 1;
      this.#reading = true;
      this.#owner.effects.start(
        this.#owner.lend(replica, first, limits.runBytesMax),
        (run) => this.#onRead(replica, first, run),
        () => this.#notRead(replica),
      );
      return;
    }
  }

  /** A snapshot can move the start of a log past the cursor, over entries that they already have. */
  #skipSnapshotted(replica: ReplicaId, cursor: Cursor): void {
    if (cursor.forked || cursor.sent >= cursor.theirs) return;
    const { from } = this.#owner.holdings.head(replica) ?? nothing;
    cursor.sent = Math.max(cursor.sent, Math.min(cursor.theirs, from - 1));
  }

  #onRead(replica: ReplicaId, first: number, run: Run | undefined): void {
    this.#reading = false;
    if (this.#closed) return;
    const cursor = this.#cursors.of(replica);
    const publicKey = this.#owner.publicKeyOf(replica);
    const continues = cursor.sent === first - 1 && !cursor.forked;
    if (run !== undefined && publicKey !== undefined && continues) {
      this.#send(cursor, new Parcel(run, publicKey));
    }
    if (cursor.sent < this.#owner.holdings.to(replica) && run !== undefined) {
      this.#behind.add(replica);
    }
    this.pump();
  }

  #notRead(replica: ReplicaId): void {
    this.#reading = false;
    if (this.#closed) return;
    this.#behind.delete(replica);
    this.#unread.add(replica);
    this.#readAgainAtMs = Math.min(
      this.#readAgainAtMs,
      this.#session.connection.env.clock.now() + readAgainMs,
    );
    this.pump();
  }

  /** One stored run at a time: it should end where the damage does. */
  #sendLent(lent: Lent): void {
    const { replica, next, last } = lent;
    const sent = (run: Run | undefined): void => {
      this.#reading = false;
      if (this.#closed) return;
      const cursor = this.#cursors.of(replica);
      const publicKey = this.#owner.publicKeyOf(replica);
      const isSent = run !== undefined && publicKey !== undefined;
      if (isSent) {
        const parcel = new Parcel(run, publicKey);
        this.#send(cursor, parcel);
        lent.next = parcel.passage.seq + 1;
        lent.bytes += parcel.passage.bytes;
      }
      // Nobody confirms entries of another branch than theirs, so nothing paces them: as much as a run may
      // hold for each question.
      const isEnough = cursor.forked && lent.bytes >= limits.runBytesMax;
      // What cannot be read here either, they ask of another.
      if (!isSent || isEnough || lent.next > last) {
        this.#lent = this.#lent.filter((each) => each !== lent);
      }
      this.pump();
    };
    this.#reading = true;
    this.#owner.effects.start(this.#owner.lend(replica, next, 1), sent, () => sent(undefined));
  }

  #send(cursor: Cursor, parcel: Parcel): void {
    const { run, passage, epoch, publicKey } = parcel;
    const { replica, seq } = passage;
    // Where a branch begins may have to be told anew.
    if (cursor.announced?.epoch !== epoch || run.branch !== undefined) {
      cursor.announced = this.#session.announce(replica, epoch, publicKey);
    }
    this.#framesSent++;
    cursor.sent = Math.max(cursor.sent, seq);
    cursor.sentMost = Math.max(cursor.sentMost, seq);
    // Of another branch than theirs nothing is ever confirmed: they look at it and let it go.
    if (!cursor.forked) this.#underway.begin(passage);
    this.#session.connection.sendEncoded(parcel.frame(cursor.announced));
  }

  #pushesLog(replica: ReplicaId, mayBeBranch = true): boolean {
    if (mayBeBranch && !this.#session.understands(replica)) return false;
    if (this.#pushes === "all" || this.#pushes.has(replica)) return true;
    return (this.#cursors.known(replica)?.wantedTo ?? 0) > 0;
  }

  /** A run that is being read now will be sent, whatever else is by then. */
  #windowOpen(): boolean {
    const reservedBytes = this.#reading ? runFlowBytesMax : 0;
    return this.#underway.bytes + reservedBytes < limits.windowBytes;
  }
}

const nothing = { from: 1, to: 0, branch: undefined } as const;
