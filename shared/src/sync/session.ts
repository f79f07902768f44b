/**
 * Syncs one space with one peer, tracking what each side has, what is in flight and what is
 * missing. The protocol is symmetric, except that a relay pushes every log, while a device pushes
 * its own and sends others on request. All operations are idempotent, so comparing again is a safe
 * response to any failure.
 *
 *   open ──digests──▶ comparing ──heads known──▶ following ──leave / end──▶ closed
 *
 * Invariants:
 * 1. A log is pushed only from a position that the peer is known to have: from its heads, its
 *    `stored` acknowledgement, or earlier sends on this ordered connection.
 * 2. At most `windowBytes` of entries are unacknowledged in each direction. A peer that far exceeds
 *    this is disconnected.
 * 3. Each session has at most one store read in progress for sending.
 * 4. `stored` acknowledges only committed entries.
 */
import { SparseMap } from "../bytes/sparse.ts";
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import type { EpochId, ReplicaId, SpaceTag } from "../id/id.ts";
import type { Branch } from "../log/branch.ts";
import { lastSeq, type Batch } from "../log/entry.ts";
import type { StoredRegister } from "../log/store.ts";
import { batchOfFrame } from "../protocol/codec.ts";
import { type Code, codeOfFault, codes } from "../protocol/codes.ts";
import { limits } from "../protocol/limits.ts";
import type { Frame, HeadRow, Mode } from "../protocol/messages.ts";
import type { BlobAnswer, BlobRequest, BlobsAside, BlobShelf } from "./blob-requests.ts";
import { BranchAnnouncements } from "./branch-announcements.ts";
import { Comparison, type Listed } from "./comparison.ts";
import type { Connection, Ending, LogNumber, LogNumbers } from "./connection.ts";
import { Cursors } from "./cursors.ts";
import { Divergence } from "./divergence.ts";
import type { Effects } from "./effects.ts";
import { flowBytes, Received } from "./flow.ts";
import type { Holdings } from "./holdings.ts";
import type { Suspect } from "./forks.ts";
import type { LogStart, BatchSource } from "./batch-source.ts";
import { News } from "./news.ts";
import { PendingEntryRequests } from "./questions.ts";
import { RegisterSendQueue } from "./register-send-queue.ts";
import { type Parcel, Sending } from "./sending.ts";
import type { InboxEnd } from "./inbox-handler.ts";
import { SessionBlobs } from "./session-blobs.ts";
import type { RetirementRules } from "./retirement-rules.ts";

type Of<Type extends Frame["type"]> = Extract<Frame, { type: Type }>;
export type EntriesFrame = Of<"entry"> | Of<"entries">;
/** Frames that carry a space number and are no part of the handshake. */
export type SpaceFrame = Exclude<
  Extract<Frame, { space: number }>,
  { type: "hello" } | { type: "alias" }
>;

/** The local side that owns the session: a relay's room or a device's replica. */
export interface SessionOwner {
  readonly holdings: Holdings;
  readonly effects: Effects;
  readonly inbox?: InboxEnd | undefined;
  readonly retirement?: RetirementRules | undefined;
  isReplicaKey(replica: ReplicaId, publicKey: Uint8Array): boolean;
  publicKeyOf(replica: ReplicaId): Uint8Array | undefined;
  /** Whether this side writes the log. */
  isOwn(replica: ReplicaId): boolean;
  /** Reads entries in order to send them to the peer. */
  lend(replica: ReplicaId, first: number, bytesMax: number): Promise<Batch | undefined>;
  hashes(replica: ReplicaId, first: number, last: number): Promise<readonly Uint8Array[]>;
  onBatch(session: Session, publicKey: Uint8Array, batch: Batch): void;
  /** Consumes a batch that was requested to find a fork (two entries signed at one position). */
  looksForFork(session: Session, publicKey: Uint8Array, batch: Batch): boolean;
  /** Starts a repair and returns true if the batch may replace corrupted local entries. */
  mendsWith(session: Session, publicKey: Uint8Array, batch: Batch): boolean;
  /** Whether this log's key has known branches: logs that were split off after a fork. */
  hasForked(log: Pick<Batch, "replica" | "branch">): boolean;
  /** Identifies the log that a `branch` frame describes. */
  branchOf(frame: Of<"branch">): { readonly replica: ReplicaId; readonly branch: Branch };
  onRegister(session: Session, publicKey: Uint8Array, register: Uint8Array): void;
  onEphemeral(session: Session, publicKey: Uint8Array, ephemeral: Uint8Array): void;
  /** Called when the peer has committed the entries of `replica` up to `seq`. */
  onStored(session: Session, replica: ReplicaId, seq: number): void;
  /** Called after each comparison, when the peer's heads are known. */
  onCompared(session: Session): void;
  /**
   * Called when the peer lists entries that are missing here. The owner requests those that are not
   * pushed or already requested elsewhere.
   */
  onTheyHoldMore(session: Session, rows: readonly HeadRow[]): void;
  /** Called when a request for entries that both sides have (for a repair or fork) times out. */
  onNotLent(session: Session): void;
  /** Called when a request for missing entries times out. */
  onNotSent?(session: Session): void;
  /** Whether the store may already hold another branch under this own log's id. */
  isSplitting?(replica: ReplicaId): boolean;
  /** Called when the peer has a different entry at `seq`, with the hash `theirHash`. */
  onFork(session: Session, replica: ReplicaId, seq: number, theirHash: Uint8Array): void;
  /** Receives each page of the peer's lists, before the listed data arrives. */
  onListed(session: Session, listed: Listed): void;
  /**
   * Whether our heads are withheld, so that peers do not start sending entries that a snapshot may
   * cover. `tellHeads` ends this.
   */
  readonly holdsBack: boolean;
  /** The blob store that serves the peer's blob requests. */
  readonly shelf: BlobShelf;
  onCommand(session: Session, frame: Of<"command">): void;
  onInvite(session: Session, frame: Of<"invite"> | Of<"uninvite">): void;
  onClosed(session: Session): void;
}

export interface SessionOptions {
  readonly connection: Connection;
  readonly owner: SessionOwner;
  readonly tag: SpaceTag;
  /** This side's number for the space. */
  readonly mySpace: number;
  /** The access mode that the initiator proved, whichever side that is. */
  readonly mode: Mode;
  /** The replicas whose keys the peer has proven. */
  readonly proven: ReadonlySet<ReplicaId>;
  /** The logs that are pushed without a request. */
  readonly pushes: "all" | ReadonlySet<ReplicaId>;
  /** Whether the peer may send entries. At a relay, read-only members may not. */
  readonly mayAppend: boolean;
  /**
   * Checked on each use. While it returns false, nothing is requested from the peer and its entries
   * are dropped. There is no penalty, because it may not know yet that it has lost write access.
   */
  readonly isHeeded?: () => boolean;
  readonly logNumbers: LogNumbers;
  readonly blobsAside?: BlobsAside;
  /** On a device, whether to announce data from other peers that is not pushed (news.ts). */
  readonly tellsNews?: boolean;
}

/** The state that a session retains for its peer. Each quantity has a limit. */
export interface Backlog {
  /** The unacknowledged bytes of entry bodies, in each direction. */
  readonly sentBytes: number;
  readonly receivedBytes: number;
  /** The number of pending requests. */
  readonly wants: number;
  /** The number of logs that have a cursor. */
  readonly logs: number;
}

/** Receives the answers to requests for entries below a log's base. */
interface LogReader {
  /** Whether the reader requested this batch. */
  takes?(batch: Batch): boolean;
  onHashes?(frame: Of<"hashes">): void;
  onClosed(): void;
}

export class Session implements BatchSource, Suspect {
  readonly connection: Connection;
  readonly tag: SpaceTag;
  readonly mySpace: number;
  readonly mode: Mode;
  readonly proven: ReadonlySet<ReplicaId>;
  readonly logNumbers: LogNumbers;
  #left: Pick<Ending, "code" | "retryAfterMs" | "detail"> | undefined;
  /** Set by the connection when the session is registered. */
  theirSpace = -1;
  /** The peer's latest number for each log. */
  readonly theirLogNumbers = new SparseMap<ReplicaId, number>();

  readonly #owner: SessionOwner;
  readonly #mayAppend: boolean;
  readonly #isHeeded: SessionOptions["isHeeded"];
  #hasDroppedEntries = false;
  reader?: LogReader | undefined;
  readonly #cursors = new Cursors();
  readonly #sending: Sending;
  readonly #received = new Received();
  readonly #requests = new PendingEntryRequests();
  readonly #branches: BranchAnnouncements;
  readonly #comparison: Comparison;
  readonly #news: News | undefined;
  #state: "open" | "following" | "closed" = "open";

  readonly #blobsAside: BlobsAside | undefined;
  #lazyRegisters: RegisterSendQueue | undefined;
  #lazyBlobs: SessionBlobs | undefined;
  #lazyDivergence: Divergence | undefined;

  #lastEntryAtMs: number;
  /** Early comparisons left. Undefined until a fork is seen; only a split renews them. */
  #forkRetries: number | undefined;
  #framesReceived = 0;

  constructor(options: SessionOptions) {
    this.connection = options.connection;
    this.#owner = options.owner;
    this.tag = options.tag;
    this.mySpace = options.mySpace;
    this.mode = options.mode;
    this.proven = options.proven;
    this.logNumbers = options.logNumbers;
    this.#mayAppend = options.mayAppend;
    this.#isHeeded = options.isHeeded;
    this.#lastEntryAtMs = options.connection.env.clock.now();
    const { owner, pushes } = options;
    const [session, cursors, branches] = [
      this,
      this.#cursors,
      new BranchAnnouncements(this, owner),
    ];
    const sending = new Sending({ session, owner, cursors, pushes });
    this.#branches = branches;
    this.#sending = sending;
    this.#comparison = new Comparison({ session, owner, cursors, sending, branches });
    if (options.tellsNews === true) this.#news = new News({ session, owner, cursors, branches });
    this.#blobsAside = options.blobsAside;
  }

  // These are lazy, because a relay has ten thousand sessions and most never use them.

  get #blobs(): SessionBlobs {
    return (this.#lazyBlobs ??= new SessionBlobs({
      session: this,
      owner: this.#owner,
      mayKeep: this.#mayAppend,
    }));
  }

  get #divergence(): Divergence {
    const { connection } = this;
    const owner = this.#owner;
    this.#forkRetries ??= forkRetriesMax;
    return (this.#lazyDivergence ??= new Divergence({
      mySpace: this.mySpace,
      holdings: owner.holdings,
      cursors: this.#cursors,
      sending: this.#sending,
      effects: owner.effects,
      hashes: (replica, first, last) => owner.hashes(replica, first, last),
      hasForked: (log) => owner.hasForked(log),
      isClosed: () => this.isClosed,
      send: (frame) => connection.send(frame),
      compare: () => this.compare(),
      onFork: (replica, seq, theirHash) => owner.onFork(this, replica, seq, theirHash),
      onWrong: () => connection.end(codes.entryRefused, "chain or signature is wrong"),
      onTooMany: () => this.#tooManyRequests(),
    }));
  }

  get #registers(): RegisterSendQueue {
    return (this.#lazyRegisters ??= new RegisterSendQueue({
      send: ({ publicKey, bytes: register }) =>
        this.connection.send({ type: "register", space: this.mySpace, publicKey, register }),
      newest: (replica, name) => this.#owner.holdings.register(replica, name),
      whenRead: (done) => this.connection.whenRead(done),
    }));
  }

  get isClosed(): boolean {
    return this.#state === "closed";
  }

  get left(): Pick<Ending, "code" | "retryAfterMs" | "detail"> | undefined {
    return this.#left;
  }

  /** Whether the peer's heads are known. */
  get isFollowing(): boolean {
    return this.#state === "following";
  }

  /**
   * Whether the peer's registers have been compared with ours, or are about to be, so that later
   * changes must be sent. This can be true long before `isFollowing` if the peer withholds its
   * heads.
   */
  get hearsRegisters(): boolean {
    return this.#comparison.hearsRegisters;
  }

  /** Whether the registers that the peer lacked at the start have been sent or queued. */
  get hasComparedRegisters(): boolean {
    return this.#comparison.hasComparedRegisters;
  }

  get withRelay(): boolean {
    return this.connection.theirs?.party === "relay";
  }

  /** Whether the peer's entries are accepted, here and by others. */
  get isSource(): boolean {
    return this.#mayAppend && this.#isHeeded?.() !== false;
  }

  /**
   * Whether data on the peer is safe without this side's copy. A read-only device does not count,
   * because it cannot upload to a relay.
   */
  get keeps(): boolean {
    return this.durable && this.isSource;
  }

  /** Whether entries were dropped here that the peer considers sent. */
  get hasPassedOver(): boolean {
    return this.#hasDroppedEntries;
  }

  /** Whether the peer's store survives a restart. */
  get durable(): boolean {
    return this.connection.theirs?.durable ?? false;
  }

  /** The last sequence number up to which the peer has committed the same entries as ours. */
  storedTo(replica: ReplicaId): number {
    if (this.#owner.isSplitting?.(replica) === true) return 0;
    return this.#cursors.known(replica)?.stored ?? 0;
  }

  /** The peer's first unpruned entry of a log. It is 1 until the peer lists the log. */
  holdsFrom(replica: ReplicaId): number {
    return this.#cursors.known(replica)?.theirFrom ?? 1;
  }

  /** The last sequence number up to which both sides are known to have the same entries. */
  agreesTo(replica: ReplicaId): number {
    const { agreed = 0, came = 0 } = this.#cursors.known(replica) ?? {};
    return Math.max(agreed, came);
  }

  holdsTo(replica: ReplicaId): number {
    return this.#theirTo(replica);
  }

  #theirTo(replica: ReplicaId): number {
    return this.#cursors.known(replica)?.theirs ?? 0;
  }

  /** Whether entries from the peer are waiting to be committed. */
  get receiving(): boolean {
    return !this.#received.isEmpty;
  }

  /**
   * Whether both sides are known to have the same entries. A reader may hold more of other devices'
   * logs than its relay, because it can never send them.
   */
  get equal(): boolean {
    if (this.#state !== "following") return false;
    const cannotForward = this.withRelay && this.mode === "read";
    for (const [replica, head] of this.#owner.holdings.logs) {
      if (cannotForward && !this.#owner.isOwn(replica)) continue;
      const theirs = this.#theirTo(replica);
      if (theirs < head.to || (theirs > head.to && !this.#isUnsendable(replica))) return false;
    }
    for (const [replica, cursor] of this.#cursors.entries) {
      if (cursor.forked) return false;
      if (cursor.theirs > this.#owner.holdings.to(replica) && !this.#isUnsendable(replica))
        return false;
    }
    return true;
  }

  /** If the peer may not send its own entries, they will never arrive. */
  #isUnsendable(replica: ReplicaId): boolean {
    return this.proven.has(replica) && !this.isSource;
  }

  /** The number of entries that the peer is known to have and that are missing here. */
  get missing(): number {
    let count = 0;
    for (const [replica, cursor] of this.#cursors.entries) {
      if (this.#isUnsendable(replica)) continue;
      count += Math.max(0, cursor.theirs - this.#owner.holdings.to(replica));
    }
    return count;
  }

  /** The number of entry frames exchanged in this session, in both directions. */
  get passed(): number {
    return this.#framesReceived + this.#sending.framesSent;
  }

  get backlog(): Backlog {
    return {
      sentBytes: this.#sending.underwayBytes,
      receivedBytes: this.#received.bytes,
      wants: this.#requests.count + this.#sending.lentCount,
      logs: this.#cursors.size,
    };
  }

  start(): void {
    this.compare();
  }

  /** Starts a comparison by sending our digests. The peer replies with lists if its own differ. */
  compare(): void {
    if (this.isClosed) return;
    this.#lastEntryAtMs = this.connection.env.clock.now();
    this.#comparison.begin();
  }

  /** Sends the list of heads if it was withheld. */
  tellHeads(): void {
    if (!this.isClosed) this.#comparison.tellHeads();
  }

  /** Resends our heads after a snapshot advanced the logs. */
  listAnew(): void {
    if (!this.isClosed) this.#comparison.listAnew();
  }

  // Called by the owner

  /**
   * Offers a batch that is or will soon be stored. It is sent immediately if it continues the peer's
   * log and the window is open.
   */
  offer(parcel: Parcel): void {
    this.#sending.offer(parcel);
  }

  /** Called when entries from another peer were committed. */
  grew(replica: ReplicaId): void {
    if (!this.isClosed) this.#news?.grew(replica);
  }

  /** Remembers entries that the peer listed and we lack, so that they can be requested later. */
  lacks(rows: readonly HeadRow[]): void {
    this.#news?.lacks(rows);
  }

  /** The peer listed entries that no request covers. A device tracks those through `lacks`. */
  askLater(): void {
    if (this.#news === undefined) this.#comparison.beginLater();
  }

  renewed(register: StoredRegister): void {
    if (!this.isClosed) this.#news?.renewed(register);
  }

  /** Called when the peer sends the version of a register that is already stored. */
  registerRepeated(register: StoredRegister): void {
    this.#news?.shares(register);
  }

  /** Storing one of the peer's registers failed. A comparison makes the peer resend it. */
  registerLost(): void {
    this.#comparison.beginLater();
  }

  /** Called when a log grew and the new entries must be read from the store. */
  offerFromStore(replica: ReplicaId): void {
    this.#sending.offerFromStore(replica);
  }

  /** Sends the log up to `to` from the store. It is a no-op for the many peers that have it. */
  offerRest(replica: ReplicaId, to: number): void {
    this.#sending.offerRest(replica, to);
  }

  /** Called when more of a log has become readable, for example after a repair. */
  mended(replica: ReplicaId): void {
    if (this.isClosed) return;
    this.#comparison.grew(replica);
    this.#sending.offerFromStore(replica);
  }

  /** Requests missing entries. At most one request per log is pending. */
  want(replica: ReplicaId, first: number, last: number): void {
    if (this.isClosed) return;
    if (!this.#requests.want(replica, first, this.connection.env.clock.now())) return;
    this.#ask(replica, first, last, "entries");
  }

  #ask(replica: ReplicaId, first: number, last: number, form: Of<"want">["form"]): void {
    this.connection.send({ type: "want", space: this.mySpace, replica, first, last, form });
  }

  /** Whether another request may be sent without exceeding the peer's limit. */
  get mayWant(): boolean {
    return this.isSource && this.#requests.mayAsk;
  }

  // Holder: fetching replacements for corrupted entries from the peer

  mayLend(replica: ReplicaId, seq: number): boolean {
    return this.#state === "following" && this.mayWant && this.#theirTo(replica) >= seq;
  }

  lend(replica: ReplicaId, first: number, lastLacked: number): void {
    // Acknowledge first and request only entries that both sides are known to have. That is how the
    // peer distinguishes a resend from a request for new entries.
    this.confirm();
    const last = Math.min(lastLacked, this.#theirTo(replica));
    this.#requests.borrow(replica, last, this.connection.env.clock.now());
    this.#ask(replica, first, last, "entries");
  }

  refresh(): void {
    this.#comparison.askForLists(refreshRounds);
  }

  isLending(replica: ReplicaId): boolean {
    return this.#requests.isBorrowed(replica);
  }

  /** Called when the peer's batch that ends at `seq` has replaced corrupted entries. */
  batchMended(replica: ReplicaId, seq: number): void {
    this.#requests.mended(replica, seq);
  }

  isWanting(replica: ReplicaId): boolean {
    return this.#requests.isWanted(replica);
  }

  sendRegister(register: StoredRegister): void {
    if (!this.isClosed) this.#registers.offer(register);
  }

  /** Uses the separate blob transport if there is one, or else the session, a few at a time. */
  async askForBlob(request: BlobRequest): Promise<BlobAnswer> {
    const answer = this.isClosed ? undefined : await this.#blobsAside?.(request);
    return answer ?? (this.isClosed ? { type: "unanswered" } : this.#blobs.ask(request));
  }

  sendEphemeral(publicKey: Uint8Array, ephemeral: Uint8Array): void {
    if (this.isClosed) return;
    this.connection.send({ type: "ephemeral", space: this.mySpace, publicKey, ephemeral });
  }

  leave(code: Code, retryAfterMs: number, detail: string): void {
    this.#left ??= { code, retryAfterMs, detail };
    this.connection.leave(this, code, retryAfterMs, detail);
  }

  closed(): void {
    if (this.isClosed) return;
    this.#state = "closed";
    // Announced log numbers and receipts may still refer to the session, so release its state.
    this.#cursors.clear();
    this.#sending.close();
    this.#received.clear();
    this.#requests.clear();
    this.#comparison.close();
    this.#lazyRegisters?.close();
    this.#lazyBlobs?.close();
    this.#lazyDivergence?.clear();
    this.#branches.clear();
    this.theirLogNumbers.clear();
    this.reader?.onClosed();
    this.#owner.onClosed(this);
  }

  confirmIfDue(now: number): void {
    if (now >= this.#received.dueAtMs) this.confirm();
  }

  /** Acknowledges the entries committed since the last `stored` frame. */
  confirm(): void {
    if (this.isClosed) return;
    const logs: { yourLog: number; seq: number }[] = [];
    for (const [replica, seq] of this.#received.take()) {
      const yourLog = this.theirLogNumbers.get(replica);
      if (yourLog !== undefined) logs.push({ yourLog, seq });
    }
    for (let at = 0; at < logs.length; at += limits.rowsMax) {
      this.connection.send({ type: "stored", logs: logs.slice(at, at + limits.rowsMax) });
    }
  }

  // Timers

  get #compareAtMs(): number {
    return this.#lastEntryAtMs + (this.#forkRetries ? forkRetryMs : limits.antiEntropyMs);
  }

  wakeAtMs(): number {
    if (this.isClosed) return Number.POSITIVE_INFINITY;
    return Math.min(
      this.#received.dueAtMs,
      this.#comparison.dueAtMs,
      this.#sending.wakeAtMs(),
      this.#requests.wakeAtMs(),
      this.#lazyBlobs?.wakeAtMs() ?? Number.POSITIVE_INFINITY,
      this.#news?.wakeAtMs() ?? Number.POSITIVE_INFINITY,
      this.#compareAtMs,
    );
  }

  tick(now: number): void {
    if (this.isClosed) return;
    this.confirmIfDue(now);
    if (this.#lazyBlobs?.expired(now) === true) {
      return this.connection.end(codes.deadline, "a request for a blob was not answered");
    }
    const unanswered = this.#requests.expire(now);
    if (unanswered.borrows > 0) this.#owner.onNotLent(this);
    if (unanswered.wants > 0) this.#owner.onNotSent?.(this);
    // After a timed-out request or a long idle period, compare again instead of guessing.
    const silent = now >= this.#compareAtMs;
    if (silent && this.#forkRetries) this.#forkRetries--;
    if (unanswered.wants > 0 || silent || now >= this.#comparison.dueAtMs) this.compare();
    this.#sending.tick(now);
    this.#news?.tick(now);
    this.#owner.inbox?.tick?.(this, now);
  }

  // Used by comparison and sending

  /** Called when the peer's list shows a different entry at `seq`. */
  forked(replica: ReplicaId, seq: number, theirHash: Uint8Array): void {
    this.#divergence.forked(replica, seq, theirHash);
  }

  announce(replica: ReplicaId, epoch: EpochId, publicKey: Uint8Array): LogNumber {
    this.#branches.tell(this.#owner.holdings.head(replica));
    return this.connection.announce(this, replica, epoch, publicKey);
  }

  // RunSource: called by the intake

  agreesAt(replica: ReplicaId, seq: number, listings: number): boolean {
    const { agreed = 0 } = this.#cursors.known(replica) ?? {};
    return seq === 0 || (agreed >= seq && this.listingsOf(replica) === listings);
  }

  listingsOf(replica: ReplicaId): number {
    return this.#cursors.known(replica)?.listings ?? 0;
  }

  vouchesFor(replica: ReplicaId, seq: number, listings: number): boolean {
    const isSame = this.listingsOf(replica) === listings && !this.isForked(replica);
    return isSame && this.proven.has(replica) && (seq === 0 || this.agreesTo(replica) >= seq);
  }

  batchRefused(replica: ReplicaId, heldTo: number, detail: string): void {
    // A relay forwards unverified batches, so ask once more. By then it has verified or dropped the
    // batch.
    const isFinal = !this.withRelay || this.#requests.isRefusedAgain(replica);
    if (isFinal) this.connection.end(codes.entryRefused, detail);
    else this.batchMissing(replica, heldTo + 1);
  }

  batchDiverges(replica: ReplicaId, heldTo: number): void {
    if (this.isClosed) return;
    this.#received.release(replica, Number.POSITIVE_INFINITY);
    this.#divergence.diverges(replica, heldTo);
  }

  batchForks(replica: ReplicaId, seq: number, theirHash: Uint8Array): void {
    if (this.isClosed) return;
    this.#received.release(replica, Number.POSITIVE_INFINITY);
    this.#divergence.forked(replica, seq, theirHash);
  }

  batchMissing(replica: ReplicaId, from: number): void {
    this.#received.release(replica, Number.POSITIVE_INFINITY);
    this.want(replica, from, Number.MAX_SAFE_INTEGER);
  }

  batchNotCompared(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    this.#received.release(replica, seq);
    // Acknowledge again where both sides are known to agree. Otherwise the batch would stay in the
    // peer's window forever.
    if (this.agreesTo(replica) >= seq) this.#confirmSoon(replica, seq);
    else this.#comparison.beginLater();
  }

  /** Acknowledges a batch that both sides have and that was requested only for inspection. */
  batchLookedAt(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    this.#received.release(replica, seq);
    this.#confirmSoon(replica, seq);
  }

  batchHeld(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    // A copy of this profile wrote the entry, and no list of the peer's will confirm it.
    const isUnconfirmed =
      this.#owner.isOwn(replica) &&
      seq > Math.max(this.storedTo(replica), this.#comparison.listedTo(replica));
    if (isUnconfirmed) this.batchRepeated(replica, seq);
    else this.#noteHeld(replica, seq);
  }

  #noteHeld(replica: ReplicaId, seq: number): void {
    this.#cursors.came(replica, seq);
    this.#requests.came(replica, seq);
    this.#received.release(replica, seq);
    this.#confirmSoon(replica, seq);
  }

  /**
   * Own entries can come back before they were sent in this session, if the relay got them from
   * another relay. They are sent anyway, because only sent entries are acknowledged as stored.
   */
  batchRepeated(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    const cursor = this.#cursors.of(replica);
    const { sent } = cursor;
    this.#noteHeld(replica, seq);
    if (sent >= seq || !this.#owner.isOwn(replica)) return;
    cursor.sent = sent;
    this.#sending.offerFromStore(replica);
  }

  #confirmSoon(replica: ReplicaId, seq: number): void {
    const now = this.connection.env.clock.now();
    // Acknowledgements to a relay only open its window, and can wait. An author's cannot.
    this.#received.confirmSoon(replica, seq, now, this.withRelay);
  }

  /** Called when the store fails. Uncommitted entries are discarded and must be fetched again. */
  forgetReceived(): void {
    for (const replica of this.#received.logs) {
      this.#cursors.of(replica).sent = this.#owner.holdings.to(replica);
    }
    this.#received.forget();
    // The peer may now have the only copy of entries that were forwarded before the commit.
    for (const [replica, { sent }] of this.#cursors.entries) {
      if (sent > this.#owner.holdings.to(replica)) this.#comparison.beginLater();
    }
  }

  /** A branch's signer according to the peer. Undefined if the peer has not announced it. */
  signerOf(replica: ReplicaId): ReplicaId | undefined {
    return this.#branches.theirs.get(replica)?.branch.signer;
  }

  /** Yields the branches that the peer has announced. */
  *branches(): Generator<readonly [ReplicaId, Branch]> {
    for (const [replica, { branch }] of this.#branches.theirs) yield [replica, branch];
  }

  /** Where the peer's copy of a branch starts: the position and hash of the preceding entry. */
  startOf(replica: ReplicaId): LogStart | undefined {
    return this.#branches.theirs.get(replica)?.start;
  }

  batchOfBranch(replica: ReplicaId, branch: Branch): void {
    if (this.isClosed) return;
    this.#received.release(replica, Number.POSITIVE_INFINITY);
    this.#divergence.isOfBranch(replica, branch);
  }

  /** Whether the two sides are known to have different branches of the log. */
  isForked(replica: ReplicaId): boolean {
    return this.#cursors.known(replica)?.forked === true;
  }

  get forkedLogs(): ReplicaId[] {
    return [...this.#cursors.entries].filter(([, { forked }]) => forked).map(([log]) => log);
  }

  /** Called when the local log grows, which may let the peer detect an earlier fork. */
  reconsider(replica: ReplicaId): void {
    this.#comparison.grew(replica);
    if (this.isForked(replica)) this.#comparison.beginSoon();
  }

  batchIgnored(replica: ReplicaId, seq: number): void {
    this.#received.release(replica, seq);
    this.#requests.came(replica, seq);
  }

  /** Called when the log is split locally. Both sides must list it again. */
  takenApart(replica: ReplicaId): void {
    if (this.isClosed) return;
    this.#forkRetries = forkRetriesMax;
    this.#divergence.takenApart(replica);
    this.#comparison.forget(replica);
    this.#received.release(replica, Number.POSITIVE_INFINITY);
  }

  // Frames

  /** Whether the peer may send or forward data of this replica. */
  mayBring(replica: ReplicaId): boolean {
    return this.#mayAppend || this.proven.has(replica);
  }

  isReplicaKey(replica: ReplicaId, publicKey: Uint8Array): boolean {
    const theirs = this.#branches.theirs.get(replica);
    if (theirs !== undefined) return equalBytes(theirs.publicKey, publicKey);
    return this.#owner.isReplicaKey(replica, publicKey);
  }

  onEntries(replica: ReplicaId, epoch: EpochId, publicKey: Uint8Array, frame: EntriesFrame): void {
    if (this.isClosed) return;
    if (!this.#mayAppend) return this.leave(codes.forbidden, 0, "readers append nothing");
    if (!this.isSource) {
      this.#hasDroppedEntries = true;
      return;
    }
    const read = batchOfFrame(replica, epoch, frame);
    if (isMalformed(read)) return this.connection.end(codeOfFault(read.fault), read.message);
    const branch = this.#branches.theirs.get(replica)?.branch;
    const batch = branch === undefined ? read : { ...read, branch };
    const seq = lastSeq(batch);
    if (!this.#received.begin(replica, seq, flowBytes(batch))) {
      return this.connection.end(codes.tooFast, "more under way than the window allows", 1_000);
    }
    this.#lastEntryAtMs = this.connection.env.clock.now();
    this.#framesReceived++;
    const cursor = this.#cursors.of(replica);
    cursor.theirs = Math.max(cursor.theirs, seq);
    const isRead = this.reader?.takes?.(batch) === true;
    const isLookedAt = this.#owner.looksForFork(this, publicKey, batch);
    if (isLookedAt || isRead) this.#requests.mended(replica, seq);
    if (cursor.forked || isLookedAt) {
      // The shared entries that reveal the fork may be corrupted here, so repair them.
      if (!isLookedAt && this.isLending(replica)) this.#owner.mendsWith(this, publicKey, batch);
      return this.#received.release(replica, seq);
    }
    if (isRead && seq <= this.#owner.holdings.to(replica)) return this.batchLookedAt(replica, seq);
    this.#owner.onBatch(this, publicKey, batch);
  }

  onStored(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    const cursor = this.#cursors.of(replica);
    // The peer may acknowledge entries that we no longer have, if this relay's store failed after
    // forwarding.
    if (seq > Math.max(cursor.sentMost, this.#owner.holdings.to(replica))) {
      return this.connection.end(codes.outOfTurn, "stored names an entry that was never sent");
    }
    // This acknowledges entries that were sent before the fork was detected.
    if (cursor.forked) return this.#sending.landed(replica, seq);
    cursor.theirs = Math.max(cursor.theirs, seq);
    cursor.stored = Math.max(cursor.stored, seq);
    this.#sending.landed(replica, seq);
    this.#owner.onStored(this, replica, seq);
    this.#sending.pump();
  }

  onFrame(frame: SpaceFrame): void {
    if (this.isClosed) return;
    const isList = frame.type === "heads" || frame.type === "news";
    const named = isList ? frame.heads.length : 1;
    if (this.#cursors.size + named > cursorsMax) {
      return this.connection.end(codes.tooLarge, "speaks of more logs than a space may have");
    }
    switch (frame.type) {
      case "digest":
        return this.#comparison.onDigest(frame);
      case "heads":
        return this.#comparison.onHeads(frame.heads);
      case "branch":
        this.#forkRetries ??= forkRetriesMax;
        if (this.#branches.heard(frame)) return;
        return this.connection.end(codes.tooLarge, "speaks of more branches than a space may have");
      case "versions":
        return this.#comparison.onVersions(frame.rows);
      case "news":
        if (this.#news !== undefined && !this.withRelay) return this.#news.hear(frame);
        return this.connection.end(codes.outOfTurn, "news are for devices");
      case "inbox":
      case "missing":
        if (this.#owner.inbox !== undefined) return this.#owner.inbox.onFrame(this, frame);
        return this.connection.end(codes.outOfTurn, "there are no inboxes here");
      case "want":
        return this.#onWant(frame);
      case "hashes":
        this.reader?.onHashes?.(frame);
        return this.#divergence.onHashes(frame);
      case "fork":
        return this.#divergence.onFork(frame);
      case "register":
        return this.#owner.onRegister(this, frame.publicKey, frame.register);
      case "ephemeral":
        return this.#owner.onEphemeral(this, frame.publicKey, frame.ephemeral);
      case "keep":
      case "get":
      case "blob":
      case "lacking":
      case "kept":
        return this.#blobs.onFrame(frame);
      case "command":
        return this.#owner.onCommand(this, frame);
      case "invite":
      case "uninvite":
        return this.#owner.onInvite(this, frame);
    }
  }

  /** Called after each comparison. Starts sending the entries that the peer lacks. */
  follow(): void {
    this.#state = "following";
    this.#owner.onCompared(this);
    this.#sending.offerAll();
  }

  #onWant(frame: Of<"want">): void {
    const { replica, first, last, form } = frame;
    if (form === "hashes") return this.#divergence.tell(frame);
    const cursor = this.#cursors.of(replica);
    // A peer that is searching for a fork may have appended entries since it sent its list.
    const isSearch = cursor.forked && first === last && last <= this.#owner.holdings.to(replica);
    if (last <= cursor.theirs || isSearch) {
      if (this.#sending.lend(replica, first, last) === "lending") return;
      return this.#tooManyRequests();
    }
    // A peer on another branch is sent only positions that it also has.
    if (cursor.forked) return;
    // The request shows that the peer lacks these entries, whatever the cursor says.
    const held = Math.max(0, first - 1);
    this.#sending.theyHold(replica, Math.min(cursor.theirs, held), held);
    cursor.wantedTo = Math.max(cursor.wantedTo, last);
    this.#sending.offerFromStore(replica);
  }

  #tooManyRequests(): void {
    this.connection.end(codes.tooLarge, `${limits.wantsMax} questions at a time`);
  }
}

/** The search for a fork gives up when either log changes under it, and only a comparison restarts it. */
const forkRetryMs = 10_000;
const forkRetriesMax = 3;
/** After these, the periodic comparison finds a party that can repair corrupted entries. */
const refreshRounds = 2;
/** Allows for the logs of a full space, logs that it never had, and one page of rows. */
const cursorsMax = limits.logsEverMax + limits.logsMax + limits.rowsMax;
