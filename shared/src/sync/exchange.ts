/**
 * Coordinates all sync sessions of one space on a relay or device. It tracks what is stored, and
 * takes entries and registers from one session through verification and commit to the others. A
 * relay's room and a device's replica each have one.
 *
 * Invariants:
 * 1. `holdings` lists only committed data. Acknowledgements (`stored`) and digests are based on it.
 * 2. A batch is forwarded after verification (`forwards: "verified"`, a relay) or after the commit
 *    (`"held"`, a device). As an exception, a relay forwards a batch before checking its signature if
 *    it continues the hash chain and its sender has proven the log's key. It does so only to peers
 *    that accept unverified batches (`ahead.ts`).
 * 3. A register is stored and forwarded only if its signature is valid and it is newer.
 * 4. A log is requested from at most one session at a time.
 */
import { SparseMap, SparseSet } from "../bytes/sparse.ts";
import {
  beginsAfter,
  type Branch,
  branchIdOf,
  ifHeldBranch,
  isKeyOf,
  signerOf,
} from "../log/branch.ts";
import type { Env } from "../env.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { lastSeq, type Batch } from "../log/entry.ts";
import { equalBytes } from "../bytes/bytes.ts";
import { DamagedEntries, type Repaired } from "../log/damage.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import type {
  Appended,
  LogHead,
  Split,
  SplitOff,
  StoredRegister,
  VerifiedBatch,
} from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { codes } from "../protocol/codes.ts";
import { limits } from "../protocol/limits.ts";
import type { Frame, HeadRow } from "../protocol/messages.ts";
import type { Effects } from "./effects.ts";
import { Branches } from "./branches.ts";
import { Forks, type Suspect } from "./forks.ts";
import { Holdings } from "./holdings.ts";
import { Intake, type IntakeHost, type IntakeOptions } from "./intake.ts";
import { type Hole, LogRepair } from "./log-repair.ts";
import type { BlobShelf } from "./blob-requests.ts";
import type { Listed } from "./comparison.ts";
import type { BatchSource } from "./batch-source.ts";
import { Parcel } from "./sending.ts";
import type { InboxEnd } from "./inbox-handler.ts";
import { Session, type SessionOwner } from "./session.ts";
import { RegisterIntake } from "./register-intake.ts";
import { extendForkProof } from "./fork-proof.ts";
import { HeadReloader } from "./head-reloader.ts";
import { EntryRequests } from "./entry-requests.ts";
import type { RetirementRules } from "./retirement-rules.ts";

/** The store, scoped to one space. */
export interface SpaceStore {
  append(batches: readonly VerifiedBatch[]): Promise<readonly Appended[]>;
  read(replica: ReplicaId, first: number, bytesMax: number): Promise<Batch | undefined>;
  hashes(replica: ReplicaId, first: number, last: number): Promise<readonly Uint8Array[]>;
  putRegisters(registers: readonly StoredRegister[]): Promise<readonly boolean[]>;
  /** Present if other processes also write to the store. */
  heads?(): Promise<readonly LogHead[]>;
  /** Splits a fork (two entries signed at one position) into a log and a branch, if supported. */
  split?(split: Split): Promise<SplitOff>;
  /** Present if individual records can be corrupted (log/damage.ts). */
  repair?(batch: VerifiedBatch): Promise<Repaired>;
  /** Returns the store's spare copies of entries from `first` on, if it keeps any. */
  readSpares?(replica: ReplicaId, first: number, last: number): Promise<Batch | undefined>;
}

export interface ExchangeHost {
  /** Called when a batch is verified but not yet committed. It may already have been forwarded. */
  onVerified(batch: VerifiedBatch): void;
  /** Called when a batch is committed. */
  onHeld(batch: VerifiedBatch): void;
  /**
   * Called when a newer register (a signed value that is published outside logs) is committed, and
   * for an addressed one that loses to the stored version, whose receipts still have to be merged.
   */
  onRegister(register: StoredRegister): void;
  /** Replaces `onRegister` if the register was read from the store before its write returned. */
  onRegisterReadEarly?(register: StoredRegister): void;
  onEphemeral(session: Session, publicKey: Uint8Array, ephemeral: Uint8Array): void;
  onStored(session: Session, replica: ReplicaId, seq: number): void;
  onCompared(session: Session): void;
  onFork(session: Session, replica: ReplicaId, seq: number, theirHash: Uint8Array): void;
  /** Called after a local split, which stores the branch and the rest of the log as two logs. */
  onSplit(replica: ReplicaId, off: LogsSplit): void;
  /** Called when the store turns out to have entries that another process wrote. */
  onFound(head: LogHead): void;
  onListed(session: Session, listed: Listed): void;
  onCommand(session: Session, frame: Extract<Frame, { type: "command" }>): void;
  onInvite(session: Session, frame: Extract<Frame, { type: "invite" | "uninvite" }>): void;
  onSessionClosed(session: Session): void;
  onStoreFailed(error: unknown): void;
  /** Called before own entries are read for a peer. The read waits for the result. */
  beforeLending?(): Promise<void> | undefined;
  /** Entries of a log are unreadable and are being requested from peers. `holes` lists them. */
  onHole(replica: ReplicaId): void;
  /** Called when some or all of a log's corrupted entries have been repaired. */
  onMended(replica: ReplicaId): void;
  /** Called when no more writes are pending (`idle`). */
  onIdle(): void;
}

export type LogsSplit = Extract<SplitOff, { kind: "split" }>;

export interface ExchangeOptions {
  readonly env: Env;
  readonly suite: VerifyingSuite;
  readonly tag: SpaceTag;
  readonly store: SpaceStore;
  readonly heads: readonly LogHead[];
  readonly registers: readonly StoredRegister[];
  readonly effects: Effects;
  readonly host: ExchangeHost;
  readonly forwards: "verified" | "held";
  /** Lets a relay throttle signature checks (`intake.ts`). */
  readonly turnToCheck?: IntakeOptions["turnToCheck"];
  /** Lets a device throttle writes of received data (`intake.ts`). */
  readonly turnToStore?: IntakeOptions["turnToStore"];
  readonly shelf: BlobShelf;
}

export class Exchange implements SessionOwner, IntakeHost {
  readonly holdings: Holdings;
  readonly effects: Effects;
  readonly shelf: BlobShelf;
  readonly sessions = new Set<Session>();
  /** This device's own logs, including branches written here. They are pushed without a request. */
  readonly ownLogs = new Set<ReplicaId>();
  /** Whether an own log may be about to be replaced. Meanwhile it is not served or split. */
  isWithheld: ((replica: ReplicaId) => boolean) | undefined;
  inbox: InboxEnd | undefined;
  retirement: RetirementRules | undefined;
  readonly #splitting = new SparseSet<ReplicaId>();
  #holdsBack = false;
  /** For each log, the last entry requested again because only a peer still has its body. */
  readonly #erasedTo = new SparseMap<ReplicaId, number>();
  readonly #requests: EntryRequests;
  readonly #options: ExchangeOptions;
  readonly #intake: Intake;
  readonly #repair: LogRepair;
  readonly #forks: Forks | undefined;
  readonly #branches: Branches;
  readonly #reloader: HeadReloader;
  /** The keys of announced logs that are not stored yet, needed to forward their first batches. */
  readonly #publicKeys = new SparseMap<ReplicaId, Uint8Array>();
  readonly #registers: RegisterIntake;

  constructor(options: ExchangeOptions) {
    this.#options = options;
    this.effects = options.effects;
    this.shelf = options.shelf;
    this.holdings = new Holdings(options.heads, options.registers);
    this.#intake = new Intake({
      suite: options.suite,
      space: options.tag,
      holdings: this.holdings,
      effects: options.effects,
      host: this,
      turnToCheck: options.turnToCheck,
      turnToStore: options.turnToStore,
    });
    this.#registers = new RegisterIntake(this, options);
    this.#requests = new EntryRequests(this, this.#intake);
    this.#reloader = new HeadReloader(this, this.#intake, options);
    const { store } = options;
    this.#repair = new LogRepair({
      suite: options.suite,
      space: options.tag,
      holders: () => this.sessions,
      hashes: (replica, first, last) => store.hashes(replica, first, last),
      repair: (batch) => store.repair?.(batch) ?? Promise.resolve("unfit"),
      readSpares: (replica, first, last) =>
        store.readSpares?.(replica, first, last) ?? Promise.resolve(undefined),
      onUnlooked: (replica, hole) => this.#inspectHole(replica, hole),
      onHole: (replica) => options.host.onHole(replica),
      onMended: (replica) => this.#onRepaired(replica),
    });
    const { suite, tag: space, effects } = options;
    const { holdings } = this;
    const hashes = (replica: ReplicaId, first: number, last: number) =>
      this.hashes(replica, first, last);
    this.#branches = new Branches({
      suite,
      space,
      holdings,
      effects,
      hashes,
      suspect: (session, replica) => this.#forks?.suspect(session, replica),
      merge: (split) => this.#splitLog(split, undefined),
      stale: (signer) => {
        if (store.heads !== undefined) this.splitElsewhere(signer);
      },
      onFailed: (error) => options.host.onStoreFailed(error),
    });
    if (store.split === undefined) return;
    const split = (apart: Split, proof: VerifiedBatch) => {
      if (this.isWithheld?.(apart.replica) !== true) this.#splitLog(apart, proof);
    };
    const common = (suspect: Suspect, publicKey: Uint8Array, batch: Batch) => {
      if (suspect instanceof Session && !suspect.isClosed) {
        // The peer may have listed a different head during the search.
        this.#intake.offer(suspect, publicKey, batch, outdated);
      }
    };
    const stale = (signer: ReplicaId) => this.splitElsewhere(signer);
    this.#forks = new Forks({ suite, space, holdings, hashes, split, common, stale });
  }

  /** Whether no batch or register is being verified or committed. */
  get idle(): boolean {
    return !this.#intake.busy && !this.#registers.busy;
  }

  join(session: Session): void {
    this.sessions.add(session);
  }

  /**
   * Called when own entries were committed locally, not through a session.
   * @param newest the last batch, if available. It saves a read when it can be sent immediately.
   */
  ownHeld(head: LogHead, newest?: Batch): void {
    if (head.to <= this.holdings.to(head.replica)) return;
    this.holdings.setHead(head);
    this.#intake.reset(head.replica);
    const isAwaited = [...this.sessions].some(({ isFollowing }) => isFollowing);
    const maySend = isAwaited && this.#options.host.beforeLending?.() === undefined;
    const parcel = maySend && newest ? new Parcel(newest, head.publicKey) : undefined;
    for (const session of this.sessions) {
      if (parcel === undefined) session.offerFromStore(head.replica);
      else session.offer(parcel);
    }
  }

  /** Whether our heads are withheld from peers, because a snapshot may be about to be installed. */
  get holdsBack(): boolean {
    return this.#holdsBack;
  }

  holdBack(): void {
    this.#holdsBack = true;
  }

  tellHeads(): void {
    this.#holdsBack = false;
    for (const session of this.sessions) session.tellHeads();
  }

  /** Whether any of the log is stored or is being stored. */
  isKnown(replica: ReplicaId): boolean {
    return this.holdings.head(replica) !== undefined || this.#publicKeys.has(replica);
  }

  /** A log was pruned. The call may be late, so it never moves the head back over new entries. */
  began(head: LogHead): void {
    const held = this.holdings.head(head.replica);
    const isMore = held === undefined || held.to < head.to;
    if (isMore) this.holdings.setHead(head);
    else if (held.from < head.from) {
      const { from, branch } = head;
      this.holdings.setHead({ ...held, from, ...(branch && { branch }) });
    }
    this.#intake.reset(head.replica);
    for (const session of this.sessions) session.mended(head.replica);
  }

  /** These logs were replaced in the store, maybe by shorter ones. All sessions compare again. */
  replaced(heads: readonly LogHead[]): void {
    for (const head of heads) {
      this.holdings.setHead(head);
      this.#intake.rewound(head.replica);
      for (const session of this.sessions) session.takenApart(head.replica);
    }
    this.compare();
  }

  /** Handles a batch that another process with the same store (a relay or a tab) has committed. */
  heldElsewhere(batch: VerifiedBatch): void {
    const to = this.holdings.to(batch.replica);
    const end = Math.max(to, to === 0 ? beginsAfter(batch) : 0);
    if (lastSeq(batch) <= to || batch.first > end + 1) return;
    const { replica, publicKey } = batch;
    this.#reloader.onGrown(signerOf(batch));
    const hash = batch.hashes[batch.hashes.length - 1];
    if (hash === undefined) throw new Error("The batch is empty.");
    const held = this.holdings.head(replica);
    // The other relay is on a different branch. Our heads are reloaded when that matters.
    if (batch.first === to + 1 && held !== undefined && !equalBytes(batch.previous, held.hash))
      return;
    const from = held?.from ?? beginsAfter(batch) + 1;
    const branch = held?.branch ?? ifHeldBranch(batch.branch, batch.previous).branch;
    const grown = { replica, publicKey, from, to: lastSeq(batch), hash };
    this.holdings.setHead(branch === undefined ? grown : { ...grown, branch });
    this.#intake.reset(replica);
    this.#forward(batch, batch.publicKey, undefined);
  }

  /** Called when a register was committed locally, not through a session. */
  ownRegister(register: StoredRegister): void {
    this.#registers.ownRegister(register);
  }

  /** Whether any peer has an unresolved fork of this log. */
  isForked(replica: ReplicaId): boolean {
    for (const session of this.sessions) if (session.isForked(replica)) return true;
    return false;
  }

  /** The ranges of stored but unreadable entries, by log. */
  get holes(): ReadonlyMap<ReplicaId, readonly Hole[]> {
    return this.#repair.holes;
  }

  /** Requests entries whose bodies are erased here but intact on the peer. */
  askAgain(session: Session, replica: ReplicaId, first: number, last: number): void {
    this.#erasedTo.set(replica, last);
    session.lend(replica, first, last);
  }

  /** Starts a new comparison in every session. */
  compare(): void {
    for (const session of this.sessions) session.compare();
  }

  // SessionOwner

  isReplicaKey(replica: ReplicaId, publicKey: Uint8Array): boolean {
    const known = this.publicKeyOf(replica);
    if (known !== undefined) return known.every((byte, index) => byte === publicKey[index]);
    return isKeyOf(this.#options.suite, replica, undefined, publicKey);
  }

  isOwn(replica: ReplicaId): boolean {
    return this.ownLogs.has(replica);
  }

  isSplitting(replica: ReplicaId): boolean {
    return this.#splitting.has(replica);
  }

  publicKeyOf(replica: ReplicaId): Uint8Array | undefined {
    return this.holdings.head(replica)?.publicKey ?? this.#publicKeys.get(replica);
  }

  lend(replica: ReplicaId, first: number, bytesMax: number): Promise<Batch | undefined> {
    if (this.isWithheld?.(replica) === true) return Promise.resolve(undefined);
    const ready = this.isOwn(replica) ? this.#options.host.beforeLending?.() : undefined;
    const read = () => this.read(replica, first, bytesMax);
    return ready === undefined ? read() : ready.then(read);
  }

  async read(replica: ReplicaId, first: number, bytesMax: number): Promise<Batch | undefined> {
    const { store } = this.#options;
    const batch = await this.#repair.watch(store.read(replica, first, bytesMax));
    const head = this.holdings.head(replica);
    const isMissed = batch === undefined && head !== undefined && first >= head.from;
    // The database was restored from a backup. Reload the heads, so that peers resend.
    if (isMissed && first <= head.to && store.heads !== undefined) {
      this.splitElsewhere(signerOf(head));
    }
    return batch;
  }

  hashes(replica: ReplicaId, first: number, last: number): Promise<readonly Uint8Array[]> {
    return this.#repair.watch(this.#options.store.hashes(replica, first, last));
  }

  onBatch(session: Session, publicKey: Uint8Array, batch: Batch): void {
    if (!this.holdings.head(batch.replica)) {
      const isCounted = this.#publicKeys.has(batch.replica);
      if (!isCounted && !this.#hasRoomFor(batch)) {
        return session.leave(codes.tooLarge, 0, `${limits.logsMax} ${tooManyLogs}`);
      }
      this.#publicKeys.set(batch.replica, publicKey);
    }
    const listings = session.listingsOf(batch.replica);
    const offer = () => this.#intake.offer(session, publicKey, batch, listings);
    if (!this.mendsWith(session, publicKey, batch, offer)) offer();
  }

  #hasRoomFor(batch: Batch): boolean {
    const count = this.holdings.logs.size + this.#publicKeys.size;
    if (count >= limits.logsEverMax) return false;
    // A device learns who has left only from the logs, so relays enforce the lower limit.
    if (count < limits.logsMax || this.#options.forwards === "held") return true;
    return this.retirement?.hasRoomFor?.(batch, this.#publicKeys.rows.keys()) === true;
  }

  mendsWith(session: Session, publicKey: Uint8Array, batch: Batch, over?: () => void): boolean {
    const { replica } = batch;
    const heldTo = this.holdings.to(replica);
    const isErased = batch.first <= (this.#erasedTo.get(replica) ?? 0) && lastSeq(batch) <= heldTo;
    if (!isErased && !this.#repair.wants(batch, heldTo)) return false;
    const mended = (isWhole: boolean): void => {
      if (isWhole) session.batchMended(replica, lastSeq(batch));
      this.#afterRepair(replica);
      over?.();
    };
    this.effects.start(this.#repair.mend(publicKey, batch), mended, (error) => {
      over?.();
      this.#options.host.onStoreFailed(error);
    });
    return true;
  }

  /** Requests the entries that are still corrupted, and resumes fork searches that they blocked. */
  #afterRepair(replica: ReplicaId): void {
    this.#repair.ask();
    for (const session of this.sessions) {
      if (session.isForked(replica)) this.#forks?.suspect(session, replica);
    }
  }

  #inspectHole(replica: ReplicaId, hole: Hole): void {
    this.effects.start(
      this.#repair.look(this.publicKeyOf(replica), replica, hole),
      () => this.#afterRepair(replica),
      (error) => this.#options.host.onStoreFailed(error),
    );
  }

  #onRepaired(replica: ReplicaId): void {
    if (this.effects.closed) return;
    this.#options.host.onMended(replica);
    for (const session of this.sessions) session.mended(replica);
  }

  onRegister(session: Session, publicKey: Uint8Array, bytes: Uint8Array): void {
    this.#registers.onRegister(session, publicKey, bytes);
  }

  onEphemeral(session: Session, publicKey: Uint8Array, ephemeral: Uint8Array): void {
    this.#options.host.onEphemeral(session, publicKey, ephemeral);
  }

  onStored(session: Session, replica: ReplicaId, seq: number): void {
    this.#options.host.onStored(session, replica, seq);
  }

  onCompared(session: Session): void {
    this.#repair.ask();
    // Search the forks that were found before the peer's list was complete.
    for (const replica of session.forkedLogs) this.#forks?.suspect(session, replica);
    this.#options.host.onCompared(session);
  }

  onNotLent(session: Session): void {
    this.#repair.ask();
    // The peer's copy may be corrupted too. Try the other peers in order, and this one last.
    const all = [...this.sessions];
    const after = all.indexOf(session) + 1;
    const inTurn = [...all.slice(after), ...all.slice(0, after)];
    for (const replica of this.#forks?.unanswered(session) ?? []) {
      for (const other of inTurn) {
        if (other.isForked(replica)) this.#forks?.suspect(other, replica);
      }
    }
  }

  onTheyHoldMore(session: Session, rows: readonly HeadRow[]): void {
    this.#requests.onTheyHoldMore(session, rows);
  }

  onFork(session: Session, replica: ReplicaId, seq: number, theirHash: Uint8Array): void {
    this.#options.host.onFork(session, replica, seq, theirHash);
    this.#forks?.suspect(session, replica);
  }

  looksForFork(session: Session, publicKey: Uint8Array, batch: Batch): boolean {
    if (this.#branches.looksBeneath(session, batch)) {
      // A batch that extends past our head is handled as new, and is acknowledged once committed.
      if (lastSeq(batch) > this.holdings.to(batch.replica)) return false;
      session.batchLookedAt(batch.replica, lastSeq(batch));
      return true;
    }
    if (this.#forks?.awaits(session, batch) !== true) return false;
    this.effects.start(
      this.#forks.look(session, publicKey, batch),
      () => {},
      // Corrupted entries are already being requested, and a later comparison retries.
      (error) => {
        if (!(error instanceof DamagedEntries)) this.#options.host.onStoreFailed(error);
      },
    );
    return true;
  }

  branchOf({ publicKey, seq, hash }: Extract<Frame, { type: "branch" }>): {
    readonly replica: ReplicaId;
    readonly branch: Branch;
  } {
    const { suite } = this.#options;
    const branch = { signer: replicaIdOf(suite, publicKey), seq, hash: hash.slice() };
    return { replica: branchIdOf(suite, branch), branch };
  }

  /**
   * Splits a forked log in the store.
   * @param proof the batch from the other branch that proves the fork. Undefined when merging a
   * branch that is stored twice.
   */
  #splitLog(split: Split, proof: VerifiedBatch | undefined): void {
    const { store } = this.#options;
    this.#intake.pause(split.replica, async () => {
      if (this.isOwn(split.replica)) this.#splitting.add(split.replica);
      try {
        const reaching = proof && (await extendForkProof(this, proof));
        const taking = store.split?.({ ...split, ...(reaching && { proof: reaching }) });
        const off = await this.#repair.watch(taking ?? Promise.resolve(moved));
        if (this.effects.closed) return;
        if (off.kind === "moved") return this.splitElsewhere(split.branch.signer);
        this.tookApart(split.replica, off);
        if (reaching !== undefined && off.proven !== undefined) this.#onProofStored(off, reaching);
      } catch (error) {
        // Corrupted entries are already being requested, and a later comparison retries.
        if (!(error instanceof DamagedEntries)) this.#options.host.onStoreFailed(error);
      } finally {
        this.#endSplitting(split.replica);
      }
    });
  }

  /** Reports the acknowledgements that were withheld, which still hold if the log was not split. */
  #endSplitting(replica: ReplicaId): void {
    if (!this.#splitting.has(replica) || this.effects.closed) return;
    this.#splitting.delete(replica);
    for (const session of this.sessions) this.onStored(session, replica, session.storedTo(replica));
  }

  /** Reloads this key's logs after another process has split them. Repeated calls are safe. */
  splitElsewhere(signer: ReplicaId): void {
    this.#reloader.reload(signer);
  }

  #onProofStored({ rest, proven }: LogsSplit, proof: VerifiedBatch): void {
    if (proven === undefined || proven.to <= this.holdings.to(proof.replica)) return;
    this.holdings.setHead(proven);
    const skip = Math.max(0, (rest?.to ?? 0) + 1 - proof.first);
    const previous = proof.hashes[skip - 1] ?? proof.previous;
    const [entries, hashes] = [proof.entries.slice(skip), proof.hashes.slice(skip)];
    this.onHeld({ ...proof, first: proof.first + skip, entries, previous, hashes }, undefined);
  }

  /** Called after the store has split a branch off into a separate log. */
  tookApart(replica: ReplicaId, off: LogsSplit): void {
    const { rest, branch } = off;
    if (rest === undefined) this.holdings.removeLog(replica);
    else this.holdings.setHead(rest);
    if (this.holdings.to(branch.replica) < branch.to) this.holdings.setHead(branch);
    for (const session of this.sessions) session.takenApart(replica);
    this.#options.host.onSplit(replica, off);
    this.compare();
  }

  hasForked(log: Pick<Batch, "replica" | "branch">): boolean {
    return log.branch !== undefined || this.holdings.kinOf(log).length > 0;
  }

  branchWithin(batch: VerifiedBatch): Branch | undefined {
    return this.#branches.within(batch);
  }

  admitsBranch(batch: VerifiedBatch, source: BatchSource): Promise<boolean> {
    return this.#branches.admit(batch, source instanceof Session ? source : undefined);
  }

  onListed(session: Session, listed: Listed): void {
    this.#options.host.onListed(session, listed);
  }

  onCommand(session: Session, frame: Extract<Frame, { type: "command" }>): void {
    this.#options.host.onCommand(session, frame);
  }

  onInvite(session: Session, frame: Extract<Frame, { type: "invite" | "uninvite" }>): void {
    this.#options.host.onInvite(session, frame);
  }

  onClosed(session: Session): void {
    this.sessions.delete(session);
    this.#options.host.onSessionClosed(session);
    // A tab that gives up leadership closes all its sessions, so do not retry on the others.
    if (this.effects.closed) return;
    this.#repair.ask();
    this.onNotSent(session);
  }

  onNotSent(session: Session): void {
    // Another device may have the requested entries, and a comparison reveals that.
    for (const other of this.sessions) {
      if (other !== session && !other.withRelay && other.missing > 0) other.compare();
    }
  }

  // IntakeHost

  onAhead(batch: Batch, publicKey: Uint8Array, source: BatchSource): void {
    this.#forward(batch, publicKey, source);
  }

  onVerified(batch: VerifiedBatch, source: BatchSource, wentAhead: boolean): void {
    this.#options.host.onVerified(batch);
    if (this.#options.forwards !== "held" && !wentAhead)
      this.#forward(batch, batch.publicKey, source);
  }

  onHeld(batch: VerifiedBatch, source: BatchSource | undefined): void {
    this.#publicKeys.delete(batch.replica);
    this.#requests.onHeld(batch.replica);
    this.#options.host.onHeld(batch);
    for (const session of this.sessions) session.reconsider(batch.replica);
    if (this.#forks !== undefined) this.#branches.onHeld(batch);
    if (this.#options.forwards === "held") {
      this.#forward(batch, batch.publicKey, source);
      for (const session of this.sessions) if (session !== source) session.grew(batch.replica);
    }
    // Sessions that were too far behind for forwarding read the batch from the store.
    else {
      const to = this.holdings.to(batch.replica);
      for (const session of this.sessions) session.offerRest(batch.replica, to);
    }
  }

  onBatchHeld(): void {
    const now = this.#options.env.clock.now();
    for (const session of this.sessions) {
      session.confirmIfDue(now);
      this.#requests.askPostponed(session);
    }
  }

  onStoreFailed(error: unknown): void {
    this.#publicKeys.clear();
    this.#branches.onStoreFailed();
    const isDamage = error instanceof DamagedEntries;
    // Notify the host first, while it can still see which sessions lost entries.
    if (!isDamage) this.#options.host.onStoreFailed(error);
    for (const session of this.sessions) session.forgetReceived();
    if (!isDamage) return;
    // An append reads old entries only if another tab has stored more than `holdings` says.
    this.#reloader.reload(signerOf(this.holdings.head(error.replica) ?? error));
    this.compare();
  }

  /** A new log whose first batch was dropped must stop counting towards the limit on logs. */
  onLogIdle(replica: ReplicaId): void {
    this.#publicKeys.delete(replica);
  }

  onIdle(): void {
    if (this.idle) this.#options.host.onIdle();
  }

  persist(batches: readonly VerifiedBatch[]): Promise<readonly Appended[]> {
    return this.#repair.watch(this.#options.store.append(batches));
  }

  #forward(batch: Batch, publicKey: Uint8Array, source: BatchSource | undefined): void {
    const parcel = new Parcel(batch, publicKey);
    for (const session of this.sessions) {
      if (session !== source) session.offer(parcel);
    }
  }
}

const moved: SplitOff = { kind: "moved" };
/** A listing count that never matches a session's current one. */
const outdated = -1;

/** Devices recognise the refusal by this text, since its code has other causes too. */
export const tooManyLogs = "logs are the most in a space";
