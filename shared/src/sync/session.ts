/**
 * The sync conversation about one space with one other party: who holds what, what is under way,
 * what is missing. Symmetric but for one choice: a relay pushes every log, a device its own, and
 * others' when asked. Everything is idempotent, so whatever goes wrong, comparing again is safe.
 *
 *   open ──digests──▶ comparing ──heads known──▶ following ──leave / end──▶ closed
 *
 * Invariants:
 *  1. A log is pushed only from a seq the other party is known to hold (its heads, its `stored`,
 *     or what we sent before on this ordered connection).
 *  2. At most `windowBytes` of entries are under way beyond the last `stored`, in each direction;
 *     who exceeds it by far is cut off.
 *  3. At most one read of the store is under way per session.
 *  4. `stored` never names more than is durable here.
 */
import { SparseMap } from "../bytes/sparse.ts";
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import type { EpochId, ReplicaId, SpaceTag } from "../id/id.ts";
import type { Branch } from "../log/branch.ts";
import { lastSeq, type Run } from "../log/entry.ts";
import type { StoredRegister } from "../log/store.ts";
import { runOfFrame } from "../protocol/codec.ts";
import { type Code, codeOfFault, codes } from "../protocol/codes.ts";
import { limits } from "../protocol/limits.ts";
import { capabilities, type Frame, type HeadRow, type Mode } from "../protocol/messages.ts";
import type { BlobAnswer, BlobRequest, BlobsAside, BlobShelf } from "./blob-line.ts";
import { BranchWords } from "./branch-words.ts";
import { Comparison, type Listed } from "./comparison.ts";
import type { Connection, Ending, LogNumber, LogNumbers } from "./connection.ts";
import { Cursors } from "./cursors.ts";
import { Divergence } from "./divergence.ts";
import type { Effects } from "./effects.ts";
import { flowBytes, Received } from "./flow.ts";
import type { Holdings } from "./holdings.ts";
import type { Suspect } from "./forks.ts";
import type { LogStart, RunSource } from "./run-source.ts";
import { News } from "./news.ts";
import { Questions } from "./questions.ts";
import { RegisterLine } from "./register-line.ts";
import { type Parcel, Sending } from "./sending.ts";
import type { InboxEnd } from "./inbox-end.ts";
import { SessionBlobs } from "./session-blobs.ts";

type Of<Type extends Frame["type"]> = Extract<Frame, { type: Type }>;
export type EntriesFrame = Of<"entry"> | Of<"entries">;
/** Frames that carry a space number and are no part of the handshake. */
export type SpaceFrame = Exclude<
  Extract<Frame, { space: number }>,
  { type: "hello" } | { type: "alias" }
>;

/** The party this session belongs to: a relay's room or a device's replica. */
export interface SessionOwner {
  readonly holdings: Holdings;
  readonly effects: Effects;
  readonly inbox?: InboxEnd | undefined;
  isReplicaKey(replica: ReplicaId, publicKey: Uint8Array): boolean;
  publicKeyOf(replica: ReplicaId): Uint8Array | undefined;
  /** What this party writes itself. */
  isOwn(replica: ReplicaId): boolean;
  /** For the other party: what is read goes out. */
  lend(replica: ReplicaId, first: number, bytesMax: number): Promise<Run | undefined>;
  hashes(replica: ReplicaId, first: number, last: number): Promise<readonly Uint8Array[]>;
  onRun(session: Session, publicKey: Uint8Array, run: Run): void;
  /** Whether the run was asked for to see where their log leaves ours: then it is no news. */
  looksForFork(session: Session, publicKey: Uint8Array, run: Run): boolean;
  /** Whether the run may stand in for what is damaged here; it is tried then. */
  mendsWith(session: Session, publicKey: Uint8Array, run: Run): boolean;
  /** Whether branches of that key's log are known. */
  hasForked(log: Pick<Run, "replica" | "branch">): boolean;
  /** Which log a `branch` frame speaks of. */
  branchOf(frame: Of<"branch">): { readonly replica: ReplicaId; readonly branch: Branch };
  onRegister(session: Session, publicKey: Uint8Array, register: Uint8Array): void;
  onWhisper(session: Session, publicKey: Uint8Array, whisper: Uint8Array): void;
  /** The other party committed entries of `replica` up to `seq`. */
  onStored(session: Session, replica: ReplicaId, seq: number): void;
  /** What the other party holds is known now, or known anew. */
  onCompared(session: Session): void;
  /** The other party holds logs we lack and does not push: ask for them, if not asked elsewhere. */
  onTheyHoldMore(session: Session, rows: readonly HeadRow[]): void;
  /** What both hold was asked of the other party, to mend or to compare it, and did not come. */
  onNotLent(session: Session): void;
  /** Entries that are missing here were asked of the other party, and did not come. */
  onNotSent?(session: Session): void;
  /** Whether the store may already hold another branch under this own log's id. */
  isSplitting?(replica: ReplicaId): boolean;
  /** Another entry stands at `seq` there. `theirHash` is theirs. */
  onFork(session: Session, replica: ReplicaId, seq: number, theirHash: Uint8Array): void;
  /** What of theirs is listed, before it comes. `isComplete`: it was all, and all of it is known. */
  onListed(session: Session, listed: Listed): void;
  /**
   * Nobody is told what is held here, so that nobody begins to send what a snapshot may bring:
   * `tellHeads` ends it.
   */
  readonly holdsBack: boolean;
  /** Answers what is asked about blobs. */
  readonly shelf: BlobShelf;
  onTruncate(session: Session, frame: Of<"truncate">): void;
  onInvite(session: Session, frame: Of<"invite"> | Of<"uninvite">): void;
  onClosed(session: Session): void;
}

export interface SessionOptions {
  readonly connection: Connection;
  readonly owner: SessionOwner;
  readonly tag: SpaceTag;
  /** This side's number for the space. */
  readonly mySpace: number;
  /** What the initiator proved; of the other party if we are the responder. */
  readonly mode: Mode;
  /** Replica keys the other party has proven. */
  readonly proven: ReadonlySet<ReplicaId>;
  /** Which logs are pushed unasked. */
  readonly pushes: "all" | ReadonlySet<ReplicaId>;
  /** Whether the other party may bring entries: a relay's readers may not. */
  readonly mayAppend: boolean;
  /**
   * Asked each time. While it says no, nothing is asked of the other party, and entries that it brings are passed over
   * without blame: it may not have heard yet that it may write no more.
   */
  readonly isHeeded?: () => boolean;
  readonly logNumbers: LogNumbers;
  readonly blobsAside?: BlobsAside;
  /** Of a device: what came from elsewhere, and is not pushed, is told (news.ts). */
  readonly tellsNews?: boolean;
}

/** What a session keeps for the other party, each within its limit. */
export interface Backlog {
  /** Bytes of bodies sent beyond the last `stored`, and received and not confirmed. */
  readonly sentBytes: number;
  readonly receivedBytes: number;
  /** Open questions. */
  readonly wants: number;
  /** Logs spoken of. */
  readonly logs: number;
}

/** Receives the answers to requests for entries below a log's base. */
interface LogReader {
  /** Whether it asked for this run. */
  takes?(run: Run): boolean;
  onHashes?(frame: Of<"hashes">): void;
  onClosed(): void;
}

export class Session implements RunSource, Suspect {
  readonly connection: Connection;
  readonly tag: SpaceTag;
  readonly mySpace: number;
  readonly mode: Mode;
  readonly proven: ReadonlySet<ReplicaId>;
  readonly logNumbers: LogNumbers;
  #left: Pick<Ending, "code" | "retryAfterMs" | "detail"> | undefined;
  /** Set by the connection when the session is registered. */
  theirSpace = -1;
  /** The other side's newest number of each log. */
  readonly theirLogNumbers = new SparseMap<ReplicaId, number>();

  readonly #owner: SessionOwner;
  readonly #mayAppend: boolean;
  readonly #isHeeded: SessionOptions["isHeeded"];
  #hasPassedOver = false;
  reader?: LogReader | undefined;
  readonly #cursors = new Cursors();
  readonly #sending: Sending;
  readonly #received = new Received();
  readonly #questions = new Questions();
  readonly #branches: BranchWords;
  readonly #comparison: Comparison;
  readonly #news: News | undefined;
  #state: "open" | "following" | "closed" = "open";

  readonly #blobsAside: BlobsAside | undefined;
  #madeRegisters: RegisterLine | undefined;
  #madeBlobs: SessionBlobs | undefined;
  #madeDivergence: Divergence | undefined;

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
    const [session, cursors, branches] = [this, this.#cursors, new BranchWords(this, owner)];
    const sending = new Sending({ session, owner, cursors, pushes });
    this.#branches = branches;
    this.#sending = sending;
    this.#comparison = new Comparison({ session, owner, cursors, sending, branches });
    if (options.tellsNews === true) this.#news = new News({ session, owner, cursors, branches });
    this.#blobsAside = options.blobsAside;
  }

  // What most sessions of a relay never speak of is made when it is needed: there are ten thousand

  get #blobs(): SessionBlobs {
    return (this.#madeBlobs ??= new SessionBlobs({
      session: this,
      owner: this.#owner,
      mayKeep: this.#mayAppend,
    }));
  }

  get #divergence(): Divergence {
    const { connection } = this;
    const owner = this.#owner;
    this.#forkRetries ??= forkRetriesMax;
    return (this.#madeDivergence ??= new Divergence({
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
      onTooMany: () => this.#tooManyQuestions(),
    }));
  }

  get #registers(): RegisterLine {
    return (this.#madeRegisters ??= new RegisterLine({
      send: ({ publicKey, bytes: register }) =>
        this.connection.send({ type: "register", space: this.mySpace, publicKey, register }),
      newest: (replica, name) => this.#owner.holdings.register(replica, name),
      whenRead: (done) => this.connection.whenRead(done),
    }));
  }

  get isClosed(): boolean {
    return this.#state === "closed";
  }

  /** Why this side left, if it did. */
  get left(): Pick<Ending, "code" | "retryAfterMs" | "detail"> | undefined {
    return this.#left;
  }

  /** What the other party holds is known. */
  get isFollowing(): boolean {
    return this.#state === "following";
  }

  /**
   * Their registers were compared with ours, or are about to be: what is newer from now on is news to
   * them. Long before it follows where the other party holds its heads back.
   */
  get hearsRegisters(): boolean {
    return this.#comparison.hearsRegisters;
  }

  get withRelay(): boolean {
    return this.connection.theirs?.party === "relay";
  }

  /** Entries that it holds can come from there, to this party and to others. */
  get isSource(): boolean {
    return this.#mayAppend && this.#isHeeded?.() !== false;
  }

  /** What it has is safe without this party. No relay ever gets it from a reader's device. */
  get keeps(): boolean {
    return this.durable && this.isSource;
  }

  /** The other party takes entries for sent that were passed over here. */
  get hasPassedOver(): boolean {
    return this.#hasPassedOver;
  }

  /** It takes runs whose heads were not checked before. */
  get checksHeads(): boolean {
    return this.connection.theyCan(capabilities.checksHeads);
  }

  /** The other party's store survives its restart. */
  get durable(): boolean {
    return this.connection.theirs?.durable ?? false;
  }

  /** Greatest seq of a log that the other party has committed, the very entries that are held here. */
  storedTo(replica: ReplicaId): number {
    if (this.#owner.isSplitting?.(replica) === true) return 0;
    return this.#cursors.known(replica)?.stored ?? 0;
  }

  /** Greatest seq of a log the other party is known to hold. */
  holdsFrom(replica: ReplicaId): number {
    return this.#cursors.known(replica)?.theirFrom ?? 1;
  }

  /** How far both are known to hold the same entries of a log. */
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

  /** Entries from there are on their way into the store here. */
  get receiving(): boolean {
    return !this.#received.isEmpty;
  }

  /** Everything we hold is known to be held there, and the reverse. */
  get equal(): boolean {
    if (this.#state !== "following") return false;
    for (const [replica, head] of this.#owner.holdings.logs) {
      if (this.#theirTo(replica) !== head.to) return false;
    }
    for (const [replica, cursor] of this.#cursors.entries) {
      if (cursor.theirs > this.#owner.holdings.to(replica) || cursor.forked) return false;
    }
    return true;
  }

  /** Entries the other party is known to hold that we do not. */
  get missing(): number {
    let count = 0;
    for (const [replica, cursor] of this.#cursors.entries) {
      // What it has written itself and may not bring will come from nobody.
      if (this.proven.has(replica) && !this.isSource) continue;
      count += Math.max(0, cursor.theirs - this.#owner.holdings.to(replica));
    }
    return count;
  }

  /** Frames with entries that went either way since the session began. */
  get passed(): number {
    return this.#framesReceived + this.#sending.framesSent;
  }

  get backlog(): Backlog {
    return {
      sentBytes: this.#sending.underwayBytes,
      receivedBytes: this.#received.bytes,
      wants: this.#questions.count + this.#sending.lentCount,
      logs: this.#cursors.size,
    };
  }

  start(): void {
    this.compare();
  }

  /** Says our digest: whoever sees a difference answers with lists. */
  compare(): void {
    if (this.isClosed) return;
    this.#lastEntryAtMs = this.connection.env.clock.now();
    this.#comparison.begin();
  }

  /** What is held here may be said now. */
  tellHeads(): void {
    if (!this.isClosed) this.#comparison.tellHeads();
  }

  /** What was said to be held here is less than a snapshot has brought since. */
  listAnew(): void {
    if (!this.isClosed) this.#comparison.listAnew();
  }

  // What the owner tells

  /**
   * A run is held here now, or about to be. Sent at once where it continues what the other party has and
   * the window is open.
   */
  offer(parcel: Parcel): void {
    this.#sending.offer(parcel);
  }

  /** What of others is held here now, durably, and came from elsewhere. */
  grew(replica: ReplicaId): void {
    if (!this.isClosed) this.#news?.grew(replica);
  }

  /** By their list they hold more of these logs: whatever could not be asked for at once is later. */
  lacks(rows: readonly HeadRow[]): void {
    this.#news?.lacks(rows);
  }

  /** They listed entries that no open request will bring. A device remembers those in `lacks`. */
  askLater(): void {
    if (this.#news === undefined) this.#comparison.beginLater();
  }

  renewed(register: StoredRegister): void {
    if (!this.isClosed) this.#news?.renewed(register);
  }

  /** They sent the version of a register that is already held here. */
  registerRepeated(register: StoredRegister): void {
    this.#news?.shares(register);
  }

  /** The store refused a register of theirs. A comparison makes them send it again. */
  registerLost(): void {
    this.#comparison.beginLater();
  }

  /** The holdings of a log grew in a way that is not at hand as a run. */
  offerFromStore(replica: ReplicaId): void {
    this.#sending.offerFromStore(replica);
  }

  /** The log is held up to there: most have been sent all of it before. */
  offerRest(replica: ReplicaId, to: number): void {
    this.#sending.offerRest(replica, to);
  }

  /** More of a log can be read here. */
  mended(replica: ReplicaId): void {
    if (this.isClosed) return;
    this.#comparison.grew(replica);
    this.#sending.offerFromStore(replica);
  }

  /** Asks for entries that are missing here. One question per log at a time. */
  want(replica: ReplicaId, first: number, last: number): void {
    if (this.isClosed) return;
    if (!this.#questions.want(replica, first, this.connection.env.clock.now())) return;
    this.#ask(replica, first, last, "entries");
  }

  #ask(replica: ReplicaId, first: number, last: number, form: Of<"want">["form"]): void {
    this.connection.send({ type: "want", space: this.mySpace, replica, first, last, form });
  }

  /** Another question may be put: the other party need not remember more of them. */
  get mayWant(): boolean {
    return this.isSource && this.#questions.mayAsk;
  }

  // Holder: what is damaged here is asked of them

  mayLend(replica: ReplicaId, seq: number): boolean {
    return this.#state === "following" && this.mayWant && this.#theirTo(replica) >= seq;
  }

  lend(replica: ReplicaId, first: number, lastLacked: number): void {
    // Of what both hold, and are known to: that tells it from entries that are new to us.
    this.confirm();
    const last = Math.min(lastLacked, this.#theirTo(replica));
    this.#questions.borrow(replica, last, this.connection.env.clock.now());
    this.#ask(replica, first, last, "entries");
  }

  refresh(): void {
    this.#comparison.askForLists(refreshRounds);
  }

  isLending(replica: ReplicaId): boolean {
    return this.#questions.isBorrowed(replica);
  }

  /** A run of theirs, which ends with `seq`, stands in for what is damaged. */
  runMended(replica: ReplicaId, seq: number): void {
    this.#questions.mended(replica, seq);
  }

  isWanting(replica: ReplicaId): boolean {
    return this.#questions.isWanted(replica);
  }

  sendRegister(register: StoredRegister): void {
    if (!this.isClosed) this.#registers.offer(register);
  }

  /** Beside the session if there is a way; else a few at a time are on theirs, and the others wait. */
  async askForBlob(request: BlobRequest): Promise<BlobAnswer> {
    const answer = this.isClosed ? undefined : await this.#blobsAside?.(request);
    return answer ?? (this.isClosed ? { type: "unanswered" } : this.#blobs.ask(request));
  }

  sendWhisper(publicKey: Uint8Array, whisper: Uint8Array): void {
    if (this.isClosed) return;
    this.connection.send({ type: "whisper", space: this.mySpace, publicKey, whisper });
  }

  leave(code: Code, retryAfterMs: number, detail: string): void {
    this.#left ??= { code, retryAfterMs, detail };
    this.connection.leave(this, code, retryAfterMs, detail);
  }

  closed(): void {
    if (this.isClosed) return;
    this.#state = "closed";
    // Whoever still refers to it (numbers announced for it, receipts) keeps no more than its name.
    this.#cursors.clear();
    this.#sending.close();
    this.#received.clear();
    this.#questions.clear();
    this.#comparison.close();
    this.#madeRegisters?.close();
    this.#madeBlobs?.close();
    this.#madeDivergence?.clear();
    this.#branches.clear();
    this.theirLogNumbers.clear();
    this.reader?.onClosed();
    this.#owner.onClosed(this);
  }

  confirmIfDue(now: number): void {
    if (now >= this.#received.dueAtMs) this.confirm();
  }

  /** Sends what has been committed here since the last `stored`. */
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

  // Time

  get #compareAtMs(): number {
    return this.#lastEntryAtMs + (this.#forkRetries ? forkRetryMs : limits.antiEntropyMs);
  }

  wakeAtMs(): number {
    if (this.isClosed) return Number.POSITIVE_INFINITY;
    return Math.min(
      this.#received.dueAtMs,
      this.#comparison.dueAtMs,
      this.#sending.wakeAtMs(),
      this.#questions.wakeAtMs(),
      this.#madeBlobs?.wakeAtMs() ?? Number.POSITIVE_INFINITY,
      this.#news?.wakeAtMs() ?? Number.POSITIVE_INFINITY,
      this.#compareAtMs,
    );
  }

  tick(now: number): void {
    if (this.isClosed) return;
    this.confirmIfDue(now);
    if (this.#madeBlobs?.expired(now) === true) {
      return this.connection.end(codes.deadline, "a request for a blob was not answered");
    }
    const unanswered = this.#questions.expire(now);
    if (unanswered.borrows > 0) this.#owner.onNotLent(this);
    if (unanswered.wants > 0) this.#owner.onNotSent?.(this);
    // An unanswered question, or long silence: compare anew rather than guess.
    const silent = now >= this.#compareAtMs;
    if (silent && this.#forkRetries) this.#forkRetries--;
    if (unanswered.wants > 0 || silent || now >= this.#comparison.dueAtMs) this.compare();
    this.#sending.tick(now);
    this.#news?.tick(now);
    this.#owner.inbox?.tick?.(this, now);
  }

  // What their lists and what goes out need of the session

  /** Another entry stands there in theirs, by their list. */
  forked(replica: ReplicaId, seq: number, theirHash: Uint8Array): void {
    this.#divergence.forked(replica, seq, theirHash);
  }

  /** Whether the other party understands what that log is. */
  understands(replica: ReplicaId): boolean {
    return this.#branches.isHeard(this.#owner.holdings.head(replica));
  }

  announce(replica: ReplicaId, epoch: EpochId, publicKey: Uint8Array): LogNumber {
    this.#branches.tell(this.#owner.holdings.head(replica));
    return this.connection.announce(this, replica, epoch, publicKey);
  }

  // RunSource: what the intake tells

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

  runRefused(replica: ReplicaId, heldTo: number, detail: string): void {
    // A relay passes on what it has not checked yet; by the answer it has, or has let go of it.
    const isFinal = !this.withRelay || this.#questions.isRefusedAgain(replica);
    if (isFinal) this.connection.end(codes.entryRefused, detail);
    else this.runMissing(replica, heldTo + 1);
  }

  runDiverges(replica: ReplicaId, heldTo: number): void {
    if (this.isClosed) return;
    this.#received.release(replica, Number.POSITIVE_INFINITY);
    this.#divergence.diverges(replica, heldTo);
  }

  runForks(replica: ReplicaId, seq: number, theirHash: Uint8Array): void {
    if (this.isClosed) return;
    this.#received.release(replica, Number.POSITIVE_INFINITY);
    this.#divergence.forked(replica, seq, theirHash);
  }

  runMissing(replica: ReplicaId, from: number): void {
    this.#received.release(replica, Number.POSITIVE_INFINITY);
    this.want(replica, from, Number.MAX_SAFE_INTEGER);
  }

  runNotCompared(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    this.#received.release(replica, seq);
    // Where both are known to agree it was confirmed before, and is again: else it would count as
    // under way there for ever.
    if (this.agreesTo(replica) >= seq) this.#confirmSoon(replica, seq);
    else this.#comparison.beginLater();
  }

  /** It was asked for to be looked at, of what both hold: they wait for no more of it. */
  runLookedAt(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    this.#received.release(replica, seq);
    this.#confirmSoon(replica, seq);
  }

  runHeld(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    // A copy of this profile wrote it, and no list of theirs will confirm it as stored.
    const isUnconfirmed =
      this.#owner.isOwn(replica) &&
      seq > Math.max(this.storedTo(replica), this.#comparison.listedTo(replica));
    if (isUnconfirmed) this.runRepeated(replica, seq);
    else this.#noteHeld(replica, seq);
  }

  #noteHeld(replica: ReplicaId, seq: number): void {
    this.#cursors.came(replica, seq);
    this.#questions.came(replica, seq);
    this.#received.release(replica, seq);
    this.#confirmSoon(replica, seq);
  }

  /**
   * What one has written may come back before it was sent here: a relay has it from another one. It is sent all
   * the same, for only what was sent is confirmed as stored.
   */
  runRepeated(replica: ReplicaId, seq: number): void {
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
    // A relay needs a device's word only to open the window; an author waits for theirs.
    this.#received.confirmSoon(replica, seq, now, this.withRelay);
  }

  /** The store failed: what was received since the last commit is forgotten, and asked for anew. */
  forgetReceived(): void {
    for (const replica of this.#received.logs) {
      this.#cursors.of(replica).sent = this.#owner.holdings.to(replica);
    }
    this.#received.forget();
    // They may now have the only copy of what was forwarded before the commit.
    for (const [replica, { sent }] of this.#cursors.entries) {
      if (sent > this.#owner.holdings.to(replica)) this.#comparison.beginLater();
    }
  }

  /** Whose branch that is, by their word; undefined if they did not speak of it. */
  signerOf(replica: ReplicaId): ReplicaId | undefined {
    return this.#branches.theirs.get(replica)?.branch.signer;
  }

  /** Of which logs they have said that they are branches. */
  *branches(): Generator<readonly [ReplicaId, Branch]> {
    for (const [replica, { branch }] of this.#branches.theirs) yield [replica, branch];
  }

  /** Where a log of which nothing is held here begins there, with what stands before it. */
  startOf(replica: ReplicaId): LogStart | undefined {
    return this.#branches.theirs.get(replica)?.start;
  }

  runOfBranch(replica: ReplicaId, branch: Branch): void {
    if (this.isClosed) return;
    this.#received.release(replica, Number.POSITIVE_INFINITY);
    this.#divergence.isOfBranch(replica, branch);
  }

  /** Both hold branches of it, as far as is known. */
  isForked(replica: ReplicaId): boolean {
    return this.#cursors.known(replica)?.forked === true;
  }

  get forkedLogs(): ReplicaId[] {
    return [...this.#cursors.entries].filter(([, { forked }]) => forked).map(([log]) => log);
  }

  /** More is held of the log now: if theirs has left ours before, they may be able to see it now. */
  reconsider(replica: ReplicaId): void {
    this.#comparison.grew(replica);
    if (this.isForked(replica)) this.#comparison.beginSoon();
  }

  runIgnored(replica: ReplicaId, seq: number): void {
    this.#received.release(replica, seq);
    this.#questions.came(replica, seq);
  }

  /** The log is taken apart here: what both hold of it has to be listed anew. */
  takenApart(replica: ReplicaId): void {
    if (this.isClosed) return;
    this.#forkRetries = forkRetriesMax;
    this.#divergence.takenApart(replica);
    this.#comparison.forget(replica);
    this.#received.release(replica, Number.POSITIVE_INFINITY);
  }

  // Frames

  /** Whether they may say something in that replica's name, or pass on what it has said. */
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
      this.#hasPassedOver = true;
      return;
    }
    const read = runOfFrame(replica, epoch, frame);
    if (isMalformed(read)) return this.connection.end(codeOfFault(read.fault), read.message);
    const branch = this.#branches.theirs.get(replica)?.branch;
    const run = branch === undefined ? read : { ...read, branch };
    const seq = lastSeq(run);
    if (!this.#received.begin(replica, seq, flowBytes(run))) {
      return this.connection.end(codes.tooFast, "more under way than the window allows", 1_000);
    }
    this.#lastEntryAtMs = this.connection.env.clock.now();
    this.#framesReceived++;
    const cursor = this.#cursors.of(replica);
    cursor.theirs = Math.max(cursor.theirs, seq);
    const isRead = this.reader?.takes?.(run) === true;
    const isLookedAt = this.#owner.looksForFork(this, publicKey, run);
    if (isLookedAt || isRead) this.#questions.mended(replica, seq);
    if (cursor.forked || isLookedAt) {
      // What both have in common may be damaged here, and be what shows where they part.
      if (!isLookedAt && this.isLending(replica)) this.#owner.mendsWith(this, publicKey, run);
      return this.#received.release(replica, seq);
    }
    if (isRead && seq <= this.#owner.holdings.to(replica)) return this.runLookedAt(replica, seq);
    this.#owner.onRun(this, publicKey, run);
  }

  onStored(replica: ReplicaId, seq: number): void {
    if (this.isClosed) return;
    const cursor = this.#cursors.of(replica);
    // They may confirm what we have forgotten meanwhile: a relay whose store failed after forwarding.
    if (seq > Math.max(cursor.sentMost, this.#owner.holdings.to(replica))) {
      return this.connection.end(codes.outOfTurn, "stored names an entry that was never sent");
    }
    // Said of what was sent before either side knew.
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
      case "whisper":
        return this.#owner.onWhisper(this, frame.publicKey, frame.whisper);
      case "keep":
      case "get":
      case "blob":
      case "lacking":
      case "kept":
        return this.#blobs.onFrame(frame);
      case "truncate":
        return this.#owner.onTruncate(this, frame);
      case "invite":
      case "uninvite":
        return this.#owner.onInvite(this, frame);
    }
  }

  /** What they hold of all logs is known now, or known anew. */
  follow(): void {
    this.#state = "following";
    this.#owner.onCompared(this);
    this.#sending.offerAll();
  }

  #onWant(frame: Of<"want">): void {
    const { replica, first, last, form } = frame;
    if (form === "hashes") return this.#divergence.tell(frame);
    const cursor = this.#cursors.of(replica);
    // Who looks for a fork may have written on since their list came.
    const isSearch = cursor.forked && first === last && last <= this.#owner.holdings.to(replica);
    if (last <= cursor.theirs || isSearch) {
      if (this.#sending.lend(replica, first, last) === "lending") return;
      return this.#tooManyQuestions();
    }
    // Of another branch than theirs they are told only what they hold as well.
    if (cursor.forked) return;
    // They say they lack it, whatever we believed.
    const held = Math.max(0, first - 1);
    this.#sending.theyHold(replica, Math.min(cursor.theirs, held), held);
    cursor.wantedTo = Math.max(cursor.wantedTo, last);
    this.#sending.offerFromStore(replica);
  }

  #tooManyQuestions(): void {
    this.connection.end(codes.tooLarge, `${limits.wantsMax} questions at a time`);
  }
}

/** The search for a fork gives up when either log changes under it, and only a comparison restarts it. */
const forkRetryMs = 10_000;
const forkRetriesMax = 3;
/** After these, the periodic comparison finds a party that can repair corrupted entries. */
const refreshRounds = 2;
/** Logs one session may speak of: those of a full space, those it never had, and a page of rows. */
const cursorsMax = 3 * limits.logsMax;
