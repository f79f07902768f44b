/**
 * One party's side of one space: what it holds, all sessions about it, and the way of entries and
 * registers from a session through verification and commit to the other sessions. A relay's room
 * and a device's replica are both built around one.
 *
 * Invariants:
 *  1. `holdings` names only what the store has committed; `stored` and digests speak from it.
 *  2. A run goes to other sessions after verification (`forwards: "verified"`, a relay) or after the
 *     commit (`"held"`, a device). A relay passes on before it has checked the head what continues the chain
 *     and comes from who has proven the key, to those who check heads themselves (`ahead.ts`).
 *  3. A register is kept and passed on only if its signature holds and it is newer.
 *  4. Another party is asked for a log only while no other session is being asked.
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
import { lastSeq, type Run } from "../log/entry.ts";
import { equalBytes } from "../bytes/bytes.ts";
import { DamagedEntries, type Repaired } from "../log/damage.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import type {
  Appended,
  LogHead,
  Split,
  SplitOff,
  StoredRegister,
  VerifiedRun,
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
import { type Hole, Mending } from "./mending.ts";
import type { BlobShelf } from "./blob-line.ts";
import type { Listed } from "./comparison.ts";
import type { RunSource } from "./run-source.ts";
import { Parcel } from "./sending.ts";
import type { InboxEnd } from "./inbox-end.ts";
import { Session, type SessionOwner } from "./session.ts";
import { RegisterIntake } from "./register-intake.ts";
import { reachingBack } from "./fork-proof.ts";
import { HeadReloader } from "./head-reloader.ts";
import { EntryRequests } from "./entry-requests.ts";

/** The store as one space sees it. */
export interface SpaceStore {
  append(runs: readonly VerifiedRun[]): Promise<readonly Appended[]>;
  read(replica: ReplicaId, first: number, bytesMax: number): Promise<Run | undefined>;
  hashes(replica: ReplicaId, first: number, last: number): Promise<readonly Uint8Array[]>;
  putRegisters(registers: readonly StoredRegister[]): Promise<readonly boolean[]>;
  /** Of a store that others write, too. */
  heads?(): Promise<readonly LogHead[]>;
  /** Takes a log apart that has forked; absent where forks are only told. */
  split?(split: Split): Promise<SplitOff>;
  /** Of a store whose records can be damaged one by one (log/damage.ts). */
  repair?(run: VerifiedRun): Promise<Repaired>;
  /** Of a store that keeps some entries twice: a run of what it has of these, from the first on. */
  readSpares?(replica: ReplicaId, first: number, last: number): Promise<Run | undefined>;
}

export interface ExchangeHost {
  /** A verified run has been passed on or will be; not durable yet. */
  onVerified(run: VerifiedRun): void;
  /** Durable here now. */
  onHeld(run: VerifiedRun): void;
  /** Durable here now, newer than what was held. */
  onRegister(register: StoredRegister): void;
  /** In place of `onRegister` when it was read from the store before its own write had returned. */
  onRegisterReadEarly?(register: StoredRegister): void;
  onWhisper(session: Session, publicKey: Uint8Array, whisper: Uint8Array): void;
  onStored(session: Session, replica: ReplicaId, seq: number): void;
  onCompared(session: Session): void;
  onFork(session: Session, replica: ReplicaId, seq: number, theirHash: Uint8Array): void;
  /** A log was taken apart, here: its rest and its branch are held as two logs now. */
  onSplit(replica: ReplicaId, off: LogsSplit): void;
  /** The store holds other entries of a log than was known: another party of it wrote them. */
  onFound(head: LogHead): void;
  onListed(session: Session, listed: Listed): void;
  onTruncate(session: Session, frame: Extract<Frame, { type: "truncate" }>): void;
  onInvite(session: Session, frame: Extract<Frame, { type: "invite" | "uninvite" }>): void;
  onSessionClosed(session: Session): void;
  onStoreFailed(error: unknown): void;
  /** Own entries are about to be read for somebody else, once this has resolved; undefined: they may be. */
  beforeLending?(): Promise<void> | undefined;
  /** Entries of a log cannot be read here and are asked for: `holes` tells which. */
  onHole(replica: ReplicaId): void;
  /** Some or all of them can be read again. */
  onMended(replica: ReplicaId): void;
  /** Nothing is on its way into the store any more (`idle`). */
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
  /** Where a relay waits before it checks the next head (`intake.ts`). */
  readonly turnToCheck?: IntakeOptions["turnToCheck"];
  /** Where a device waits before it stores more of what others wrote (`intake.ts`). */
  readonly turnToStore?: IntakeOptions["turnToStore"];
  readonly shelf: BlobShelf;
}

export class Exchange implements SessionOwner, IntakeHost {
  readonly holdings: Holdings;
  readonly effects: Effects;
  readonly shelf: BlobShelf;
  readonly sessions = new Set<Session>();
  /** Logs that are pushed unasked where not all are: own ones, and branches of them that were written here. */
  readonly ownLogs = new Set<ReplicaId>();
  /** Whether an own log may be about to be replaced. Meanwhile it is neither lent nor split. */
  isWithheld: ((replica: ReplicaId) => boolean) | undefined;
  inbox: InboxEnd | undefined;
  readonly #splitting = new SparseSet<ReplicaId>();
  #holdsBack = false;
  /** What was taken back here though others have it: up to where it is asked for, by log. */
  readonly #hollow = new SparseMap<ReplicaId, number>();
  readonly #requests: EntryRequests;
  readonly #options: ExchangeOptions;
  readonly #intake: Intake;
  readonly #mending: Mending;
  readonly #forks: Forks | undefined;
  readonly #branches: Branches;
  readonly #reloader: HeadReloader;
  /** Keys of logs that are not held yet but were announced: needed to pass a first run on. */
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
    this.#mending = new Mending({
      suite: options.suite,
      space: options.tag,
      holders: () => this.sessions,
      hashes: (replica, first, last) => store.hashes(replica, first, last),
      repair: (run) => store.repair?.(run) ?? Promise.resolve("unfit"),
      readSpares: (replica, first, last) =>
        store.readSpares?.(replica, first, last) ?? Promise.resolve(undefined),
      onUnlooked: (replica, hole) => this.#lookAtHole(replica, hole),
      onHole: (replica) => options.host.onHole(replica),
      onMended: (replica) => this.#onMended(replica),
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
      merge: (split) => this.#takeApart(split, undefined),
      stale: (signer) => {
        if (store.heads !== undefined) this.splitElsewhere(signer);
      },
      onFailed: (error) => options.host.onStoreFailed(error),
    });
    if (store.split === undefined) return;
    const split = (apart: Split, proof: VerifiedRun) => {
      if (this.isWithheld?.(apart.replica) !== true) this.#takeApart(apart, proof);
    };
    const common = (suspect: Suspect, publicKey: Uint8Array, run: Run) => {
      if (suspect instanceof Session && !suspect.isClosed) {
        // They may have listed another log while it was looked at.
        this.#intake.offer(suspect, publicKey, run, outdated);
      }
    };
    const stale = (signer: ReplicaId) => this.splitElsewhere(signer);
    this.#forks = new Forks({ suite, space, holdings, hashes, split, common, stale });
  }

  /** No run is being verified or committed. */
  get idle(): boolean {
    return !this.#intake.busy && !this.#registers.busy;
  }

  join(session: Session): void {
    this.sessions.add(session);
  }

  /**
   * The store holds own entries that did not come through a session.
   * @param newest the last of them, if it is at hand: where it may leave at once it is not read again.
   */
  ownHeld(head: LogHead, newest?: Run): void {
    if (head.to <= this.holdings.to(head.replica)) return;
    this.holdings.setHead(head);
    this.#intake.reset(head.replica);
    const isAwaited = [...this.sessions].some(({ isFollowing }) => isFollowing);
    const mayLeave = isAwaited && this.#options.host.beforeLending?.() === undefined;
    const parcel = mayLeave && newest ? new Parcel(newest, head.publicKey) : undefined;
    for (const session of this.sessions) {
      if (parcel === undefined) session.offerFromStore(head.replica);
      else session.offer(parcel);
    }
  }

  /** What is held may come from a snapshot: until then nobody is told what is. */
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

  /** Something of the log is held, or on its way into the store. */
  isKnown(replica: ReplicaId): boolean {
    return this.holdings.head(replica) !== undefined || this.#publicKeys.has(replica);
  }

  /**
   * The log begins after a base now. What is above it only grows: news of it may come late, and what
   * was committed since counts.
   */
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

  /** The store holds these logs otherwise now, less of them perhaps: all parties compare anew. */
  replaced(heads: readonly LogHead[]): void {
    for (const head of heads) {
      this.holdings.setHead(head);
      this.#intake.rewound(head.replica);
      for (const session of this.sessions) session.takenApart(head.replica);
    }
    this.compare();
  }

  /** A run that another party of the same store has committed (a relay beside us, another tab). */
  heldElsewhere(run: VerifiedRun): void {
    const to = this.holdings.to(run.replica);
    const end = Math.max(to, to === 0 ? beginsAfter(run) : 0);
    if (lastSeq(run) <= to || run.first > end + 1) return;
    const { replica, publicKey } = run;
    this.#reloader.onGrown(signerOf(run));
    const hash = run.hashes[run.hashes.length - 1];
    if (hash === undefined) throw new Error("a run is never empty");
    const held = this.holdings.head(replica);
    // Another relay holds another branch by now: what we hold is read anew when it matters.
    if (run.first === to + 1 && held !== undefined && !equalBytes(run.previous, held.hash)) return;
    const from = held?.from ?? beginsAfter(run) + 1;
    const branch = held?.branch ?? ifHeldBranch(run.branch, run.previous).branch;
    const grown = { replica, publicKey, from, to: lastSeq(run), hash };
    this.holdings.setHead(branch === undefined ? grown : { ...grown, branch });
    this.#intake.reset(replica);
    this.#forward(run, undefined);
  }

  /** The store holds a register that did not come through a session. */
  ownRegister(register: StoredRegister): void {
    this.#registers.ownRegister(register);
  }

  /** Somebody here holds another branch of that log, and it has not healed. */
  isForked(replica: ReplicaId): boolean {
    for (const session of this.sessions) if (session.isForked(replica)) return true;
    return false;
  }

  /** Entries that are held and cannot be read, by log. */
  get holes(): ReadonlyMap<ReplicaId, readonly Hole[]> {
    return this.#mending.holes;
  }

  /** They have entries whole that are hollow here. */
  askAgain(session: Session, replica: ReplicaId, first: number, last: number): void {
    this.#hollow.set(replica, last);
    session.lend(replica, first, last);
  }

  /** Every party is compared with again. */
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

  lend(replica: ReplicaId, first: number, bytesMax: number): Promise<Run | undefined> {
    if (this.isWithheld?.(replica) === true) return Promise.resolve(undefined);
    const ready = this.isOwn(replica) ? this.#options.host.beforeLending?.() : undefined;
    const read = () => this.read(replica, first, bytesMax);
    return ready === undefined ? read() : ready.then(read);
  }

  async read(replica: ReplicaId, first: number, bytesMax: number): Promise<Run | undefined> {
    const { store } = this.#options;
    const run = await this.#mending.watch(store.read(replica, first, bytesMax));
    const head = this.holdings.head(replica);
    const isMissed = run === undefined && head !== undefined && first >= head.from;
    // A database was put back to an older backup: those who have what it lost are asked for it.
    if (isMissed && first <= head.to && store.heads !== undefined) {
      this.splitElsewhere(signerOf(head));
    }
    return run;
  }

  hashes(replica: ReplicaId, first: number, last: number): Promise<readonly Uint8Array[]> {
    return this.#mending.watch(this.#options.store.hashes(replica, first, last));
  }

  onRun(session: Session, publicKey: Uint8Array, run: Run): void {
    if (!this.holdings.head(run.replica)) {
      const isCounted = this.#publicKeys.has(run.replica);
      if (!isCounted && this.holdings.logs.size + this.#publicKeys.size >= limits.logsMax) {
        return session.leave(codes.tooLarge, 0, `${limits.logsMax} ${tooManyLogs}`);
      }
      this.#publicKeys.set(run.replica, publicKey);
    }
    const listings = session.listingsOf(run.replica);
    const offer = () => this.#intake.offer(session, publicKey, run, listings);
    if (!this.mendsWith(session, publicKey, run, offer)) offer();
  }

  mendsWith(session: Session, publicKey: Uint8Array, run: Run, over?: () => void): boolean {
    const { replica } = run;
    const heldTo = this.holdings.to(replica);
    const isHollow = run.first <= (this.#hollow.get(replica) ?? 0) && lastSeq(run) <= heldTo;
    if (!isHollow && !this.#mending.wants(run, heldTo)) return false;
    const mended = (isWhole: boolean): void => {
      if (isWhole) session.runMended(replica, lastSeq(run));
      this.#afterMending(replica);
      over?.();
    };
    this.effects.start(this.#mending.mend(publicKey, run), mended, (error) => {
      over?.();
      this.#options.host.onStoreFailed(error);
    });
    return true;
  }

  /** Asks for what is damaged still. Where nothing is, a fork may be what stood behind the damage. */
  #afterMending(replica: ReplicaId): void {
    this.#mending.ask();
    for (const session of this.sessions) {
      if (session.isForked(replica)) this.#forks?.suspect(session, replica);
    }
  }

  #lookAtHole(replica: ReplicaId, hole: Hole): void {
    this.effects.start(
      this.#mending.look(this.publicKeyOf(replica), replica, hole),
      () => this.#afterMending(replica),
      (error) => this.#options.host.onStoreFailed(error),
    );
  }

  #onMended(replica: ReplicaId): void {
    if (this.effects.closed) return;
    this.#options.host.onMended(replica);
    for (const session of this.sessions) session.mended(replica);
  }

  onRegister(session: Session, publicKey: Uint8Array, bytes: Uint8Array): void {
    this.#registers.onRegister(session, publicKey, bytes);
  }

  onWhisper(session: Session, publicKey: Uint8Array, whisper: Uint8Array): void {
    this.#options.host.onWhisper(session, publicKey, whisper);
  }

  onStored(session: Session, replica: ReplicaId, seq: number): void {
    this.#options.host.onStored(session, replica, seq);
  }

  onCompared(session: Session): void {
    this.#mending.ask();
    // What their lists showed before the last of them had come.
    for (const replica of session.forkedLogs) this.#forks?.suspect(session, replica);
    this.#options.host.onCompared(session);
  }

  onNotLent(session: Session): void {
    this.#mending.ask();
    // What was asked for may be damaged there, until somebody has mended it: the next one is asked, or it again.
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

  looksForFork(session: Session, publicKey: Uint8Array, run: Run): boolean {
    if (this.#branches.looksBeneath(session, run)) {
      // What reaches beyond what is held here is news, and is confirmed when it is held.
      if (lastSeq(run) > this.holdings.to(run.replica)) return false;
      session.runLookedAt(run.replica, lastSeq(run));
      return true;
    }
    if (this.#forks?.awaits(session, run) !== true) return false;
    this.effects.start(
      this.#forks.look(session, publicKey, run),
      () => {},
      // Damage is known and asked for; another comparison looks again.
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

  /** @param proof the run of the other branch that shows the fork; undefined where one is held twice. */
  #takeApart(split: Split, proof: VerifiedRun | undefined): void {
    const { store } = this.#options;
    this.#intake.pause(split.replica, async () => {
      if (this.isOwn(split.replica)) this.#splitting.add(split.replica);
      try {
        const reaching = proof && (await reachingBack(this, proof));
        const taking = store.split?.({ ...split, ...(reaching && { proof: reaching }) });
        const off = await this.#mending.watch(taking ?? Promise.resolve(moved));
        if (this.effects.closed) return;
        if (off.kind === "moved") return this.splitElsewhere(split.branch.signer);
        this.tookApart(split.replica, off);
        if (reaching !== undefined && off.proven !== undefined) this.#holdsProof(off, reaching);
      } catch (error) {
        // Damage is known and asked for; another comparison looks again.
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

  /** Another party of the same store has taken logs of that key apart, and says so, perhaps again. */
  splitElsewhere(signer: ReplicaId): void {
    this.#reloader.reload(signer);
  }

  #holdsProof({ rest, proven }: LogsSplit, proof: VerifiedRun): void {
    if (proven === undefined || proven.to <= this.holdings.to(proof.replica)) return;
    this.holdings.setHead(proven);
    const skip = Math.max(0, (rest?.to ?? 0) + 1 - proof.first);
    const previous = proof.hashes[skip - 1] ?? proof.previous;
    const [entries, hashes] = [proof.entries.slice(skip), proof.hashes.slice(skip)];
    this.onHeld({ ...proof, first: proof.first + skip, entries, previous, hashes }, undefined);
  }

  /** The store holds the log's branch as a log of its own now. */
  tookApart(replica: ReplicaId, off: LogsSplit): void {
    const { rest, branch } = off;
    if (rest === undefined) this.holdings.removeLog(replica);
    else this.holdings.setHead(rest);
    if (this.holdings.to(branch.replica) < branch.to) this.holdings.setHead(branch);
    for (const session of this.sessions) session.takenApart(replica);
    this.#options.host.onSplit(replica, off);
    this.compare();
  }

  hasForked(log: Pick<Run, "replica" | "branch">): boolean {
    return log.branch !== undefined || this.holdings.kinOf(log).length > 0;
  }

  branchWithin(run: VerifiedRun): Branch | undefined {
    return this.#branches.within(run);
  }

  async admitsBranch(run: VerifiedRun, source: RunSource): Promise<boolean> {
    const admitted = await this.#branches.admit(
      run,
      source instanceof Session ? source : undefined,
    );
    const isKnown = admitted || this.holdings.head(run.replica) !== undefined;
    if (!isKnown) this.#publicKeys.delete(run.replica);
    return admitted;
  }

  onListed(session: Session, listed: Listed): void {
    this.#options.host.onListed(session, listed);
  }

  onTruncate(session: Session, frame: Extract<Frame, { type: "truncate" }>): void {
    this.#options.host.onTruncate(session, frame);
  }

  onInvite(session: Session, frame: Extract<Frame, { type: "invite" | "uninvite" }>): void {
    this.#options.host.onInvite(session, frame);
  }

  onClosed(session: Session): void {
    this.sessions.delete(session);
    this.#options.host.onSessionClosed(session);
    // Who has given up leading closes all sessions, one after the other.
    if (this.effects.closed) return;
    this.#mending.ask();
    this.onNotSent(session);
  }

  onNotSent(session: Session): void {
    // What was asked of it may be held by another: compare, who has it will say so.
    for (const other of this.sessions) {
      if (other !== session && !other.withRelay && other.missing > 0) other.compare();
    }
  }

  // IntakeHost

  onAhead(run: Run, publicKey: Uint8Array, source: RunSource): void {
    const parcel = new Parcel(run, publicKey);
    for (const session of this.sessions) {
      if (session !== source && session.checksHeads) session.offer(parcel);
    }
  }

  onVerified(run: VerifiedRun, source: RunSource, wentAhead: boolean): void {
    this.#options.host.onVerified(run);
    if (this.#options.forwards === "held") return;
    if (wentAhead) this.#forward(run, source, (session) => !session.checksHeads);
    else this.#forward(run, source);
  }

  onHeld(run: VerifiedRun, source: RunSource | undefined): void {
    this.#publicKeys.delete(run.replica);
    this.#requests.onHeld(run.replica);
    this.#options.host.onHeld(run);
    for (const session of this.sessions) session.reconsider(run.replica);
    if (this.#forks !== undefined) this.#branches.onHeld(run);
    if (this.#options.forwards === "held") {
      this.#forward(run, source);
      for (const session of this.sessions) if (session !== source) session.grew(run.replica);
    }
    // Sessions that were too far behind to be forwarded to read it from the store.
    else {
      const to = this.holdings.to(run.replica);
      for (const session of this.sessions) session.offerRest(run.replica, to);
    }
  }

  onBatchHeld(): void {
    const now = this.#options.env.clock.now();
    for (const session of this.sessions) session.confirmIfDue(now);
  }

  onStoreFailed(error: unknown): void {
    this.#publicKeys.clear();
    this.#branches.onStoreFailed();
    // The host first: it may want to tell those whose entries were lost from the others.
    this.#options.host.onStoreFailed(error);
    for (const session of this.sessions) session.forgetReceived();
  }

  onIdle(): void {
    if (this.idle) this.#options.host.onIdle();
  }

  persist(runs: readonly VerifiedRun[]): Promise<readonly Appended[]> {
    return this.#options.store.append(runs);
  }

  #forward(
    run: VerifiedRun,
    source: RunSource | undefined,
    mayHave: (session: Session) => boolean = () => true,
  ): void {
    const parcel = new Parcel(run, run.publicKey);
    for (const session of this.sessions) {
      if (session !== source && mayHave(session)) session.offer(parcel);
    }
  }
}

const moved: SplitOff = { kind: "moved" };
/** No session has ever listed a log so often. */
const outdated = -1;

/** Devices recognise the refusal by this text, since its code has other causes too. */
export const tooManyLogs = "logs are the most in a space";
