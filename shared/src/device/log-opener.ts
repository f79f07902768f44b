/**
 * The way of entries from a device's logs into delivery: they are read, or taken from what has just come, opened, and
 * shown to the gate. One serves from one state of the read models on; where a snapshot takes that one's place
 * (replica.ts) it is closed, and nothing comes of what it had begun.
 *
 * Invariants:
 *  1. What is opened ahead of delivery is at most `aheadMax` entries and `aheadBytesMax` of each log,
 *     `waitingBytesMax` of all, and of each log the run that goes beyond; what waits in memory to be opened is at
 *     most `unopenedBytesMax`.
 *  2. At rest the gate has examined every log as far as there are keys for it, whatever may wait in memory.
 */
import type { Keyring } from "../crypto/keyring.ts";
import type { EpochId, ReplicaId, SpaceTag } from "../id/id.ts";
import { type Branch, ifBranch, signerOf } from "../log/branch.ts";
import { zeroHash } from "../log/chain.ts";
import { DamagedEntries } from "../log/damage.ts";
import { lastSeq, runEntriesMax } from "../log/entry.ts";
import type { LogHead, VerifiedRun } from "../log/store.ts";
import { limits } from "../protocol/limits.ts";
import { Effects } from "../sync/effects.ts";
import type { Exchange } from "../sync/exchange.ts";
import { parentOf } from "./branch-parent.ts";
import type { Delivery, OpenedEntry } from "./delivery.ts";
import type { Gate } from "./gate.ts";
import { type HashedRun, openEntries, type OpenedRun, type Opening } from "./opening.ts";
import type { DeviceStore } from "./store.ts";
import { Unopened } from "./unopened.ts";

/**
 * Entries of one log that may wait for their past in memory: a full run, so that the next one is opened
 * while it is applied.
 */
const aheadMax = runEntriesMax;
/** The same in bytes, of one log and of all, before the run that goes beyond. */
const aheadBytesMax = 2 * 1024 * 1024;
const waitingBytesMax = 32 * 1024 * 1024;
/** What came and waits in memory to be opened: some seconds of a fast line. */
const unopenedBytesMax = 32 * 1024 * 1024;

export interface LogOpenerOptions {
  readonly tag: SpaceTag;
  readonly delivery: Delivery;
  readonly exchange: Pick<Exchange, "holdings" | "sessions" | "read" | "hashes">;
  readonly store: Pick<DeviceStore, "sessionNonce">;
  readonly keyring: Keyring;
  readonly gate: Gate;
  /** Whether nothing is being read, opened or applied. */
  readonly isAtRest: () => boolean;
  /** More may come out of delivery now. */
  readonly onOpened: () => void;
  /** What is told of a log may be otherwise, though nothing of it comes out. */
  readonly onChanged: () => void;
  /** The disk refused: `loadAll` tries again. */
  readonly onFailed: (error: unknown) => void;
  readonly onBug: (error: unknown) => void;
}

export class LogOpener {
  readonly delivery: Delivery;
  readonly #options: LogOpenerOptions;
  readonly #exchange: LogOpenerOptions["exchange"];
  readonly #effects: Effects;
  readonly #nonces = new Map<ReplicaId, Map<number, Uint8Array>>();
  /** Of each signer. */
  readonly #branches: Map<ReplicaId, Set<ReplicaId>>;
  /** Of each branch the log that it left. */
  readonly #parents = new Map<ReplicaId, ReplicaId>();
  /** Branches of which no parent is held, and none is needed. */
  readonly #rooted = new Set<ReplicaId>();
  readonly #unopened = new Unopened(unopenedBytesMax);
  /** Logs whose next entries are being read and opened. */
  readonly #loading = new Set<ReplicaId>();
  /** Up to where logs that are held back, or stand still, were read for what they say of members. */
  readonly #scouted = new Map<ReplicaId, number>();
  /** Logs of which more is held than may wait in memory: mostly their past comes in a moment. */
  readonly #full = new Set<ReplicaId>();
  /** Logs that go on, after all that was read of them, under a key we were not given yet. */
  readonly #unknownEpochs = new Map<ReplicaId, EpochId>();

  /** @param before whose place it takes: which logs have forked stays known. */
  constructor(options: LogOpenerOptions, before: LogOpener | undefined) {
    this.#options = options;
    this.delivery = options.delivery;
    this.#exchange = options.exchange;
    this.#effects = new Effects(options.onBug);
    this.#branches = new Map(before === undefined ? [] : before.#branches);
  }

  /** Whether nothing is being read or opened. */
  get isIdle(): boolean {
    return this.#loading.size === 0;
  }

  get unknownEpochs(): ReadonlyMap<ReplicaId, EpochId> {
    return this.#unknownEpochs;
  }

  hasBranches(signer: ReplicaId): boolean {
    return this.#branches.has(signer);
  }

  /** Whether that log waits for something that it builds on, and not for being read. */
  standsStill(replica: ReplicaId): boolean {
    if (this.#loading.has(replica)) return false;
    if (this.delivery.waiting(replica) > 0) return true;
    const head = this.#exchange.holdings.head(replica);
    if (head?.branch === undefined || head.branch.seq === 1 || this.#rooted.has(replica))
      return false;
    const parent = this.#parents.get(replica);
    return parent === undefined || this.delivery.appliedTo(parent) < head.branch.seq - 1;
  }

  close(): void {
    this.#effects.close();
  }

  /** It is in the log now, and need not be read from there. */
  keep(run: VerifiedRun): void {
    if (run.first >= this.delivery.nextSeq(run.replica)) this.#unopened.add(run);
  }

  /** Opens a run that is not in the log yet. Nothing follows from it, also where that fails: it comes the longer way. */
  peek(run: VerifiedRun, done: (opened: readonly OpenedEntry[]) => void): void {
    // What it says of writer sessions does not count before it is in the log.
    const nonces = new Map(this.#nonces.get(run.replica));
    this.#effects.start(
      openEntries(this.#opening, run, nonces),
      ({ opened }) => done(opened),
      () => {},
    );
  }

  /** Keys are known now that were not. */
  reconsider(): void {
    this.#unknownEpochs.clear();
    this.loadAll();
  }

  loadAll(): void {
    for (const replica of [...this.#exchange.holdings.logs.keys()]) this.load(replica);
  }

  /** The log exists: dependencies may name it, and its author is the signer. */
  know({ replica, branch }: Pick<LogHead | VerifiedRun, "replica" | "branch">): void {
    this.delivery.know(replica, branch);
    if (branch === undefined) return;
    const known = this.#branches.get(branch.signer) ?? new Set();
    this.#branches.set(branch.signer, known.add(replica));
    this.#options.gate.know(replica, branch.signer);
  }

  /** Goes on with that log, as far as it is held and may wait in memory. */
  load(replica: ReplicaId): void {
    if (this.#effects.closed || this.#loading.has(replica)) return;
    const first = this.delivery.nextSeq(replica);
    if (this.#unknownEpochs.has(replica) && first > (this.#scouted.get(replica) ?? 0)) return;
    const head = this.#exchange.holdings.head(replica);
    if (head === undefined || head.to < first) return;
    if (this.#isFullOf(replica)) {
      if (this.delivery.isHeldBack(replica)) this.#scout(replica);
      else this.#full.add(replica);
      return;
    }
    this.#full.delete(replica);
    if (head.branch !== undefined && !this.#isRooted(head, head.branch)) return;
    const atHand = this.#unopened.take(replica, first);
    if (atHand !== undefined) return this.#open(atHand);
    this.#loading.add(replica);
    this.#effects.start(
      this.#read(replica, first),
      (run) => {
        this.#loading.delete(replica);
        if (run !== undefined && run.first === this.delivery.nextSeq(replica)) this.#open(run);
        // It was taken apart while it was read, and has come again. If not, another tab's append was not
        // told yet.
        else if (run === undefined && this.#exchange.holdings.head(replica) !== head) {
          this.load(replica);
        }
      },
      (error) => {
        this.#loading.delete(replica);
        // The exchange has heard of it, asks others, and tells when it is mended.
        if (!(error instanceof DamagedEntries)) this.#options.onFailed(error);
      },
    );
  }

  /**
   * Somebody who was removed may have removed others at the same time, long after what waits here of their log.
   * Who stays is judged by all that is said, so the rest is read for that, and opened again if it ever counts.
   */
  #scout(replica: ReplicaId): void {
    const to = this.#exchange.holdings.to(replica);
    const first = Math.max(this.delivery.nextSeq(replica), (this.#scouted.get(replica) ?? 0) + 1);
    if (first > to || this.#unknownEpochs.has(replica)) return;
    this.#loading.add(replica);
    const over = (run: OpenedRun | undefined): void => {
      this.#loading.delete(replica);
      this.#scouted.set(replica, run === undefined ? to : first - 1 + run.opened.length);
      this.#lacks(replica, run?.unknownEpoch);
      this.load(replica);
      this.#options.onOpened();
      this.#options.onChanged();
    };
    const scouted = this.#read(replica, first).then((run) => run && this.#examine(run));
    this.#effects.start(scouted, over, (error) => {
      this.#loading.delete(replica);
      if (!(error instanceof DamagedEntries)) this.#options.onFailed(error);
    });
  }

  /**
   * The same of logs that wait for a past which is not coming (invariant 2). While one that is may be on its way,
   * whoever catches up would open all twice.
   */
  scoutAtRest(): void {
    if (this.#full.size === 0 || this.#effects.closed || !this.#options.isAtRest()) return;
    const sessions = [...this.#exchange.sessions];
    if (sessions.length > 0 && !sessions.some(({ equal }) => equal)) return;
    const logs = [...this.#full];
    this.#full.clear();
    for (const replica of logs) this.#scout(replica);
  }

  /** Unless the key has come while the run was examined: nobody would say so again. */
  #lacks(replica: ReplicaId, epoch: EpochId | undefined): void {
    if (epoch === undefined || this.#options.keyring.has(epoch)) return;
    this.#unknownEpochs.set(replica, epoch);
  }

  /** What waits for its past may wait for ever, and there may be many logs of it (invariant 1). */
  #isFullOf(replica: ReplicaId): boolean {
    const count = this.delivery.waiting(replica);
    if (count === 0) return false;
    return (
      count >= aheadMax ||
      this.delivery.waitingBytes(replica) >= aheadBytesMax ||
      this.delivery.waitingBytes() >= waitingBytesMax
    );
  }

  async #read(replica: ReplicaId, first: number): Promise<HashedRun | undefined> {
    const run = await this.#exchange.read(replica, first, limits.runBytesMax);
    if (run === undefined) return undefined;
    const before = Math.max(1, first - 1);
    const hashes = await this.#exchange.hashes(replica, before, lastSeq(run));
    const previous = first === 1 ? zeroHash : hashes[0];
    const own = first === 1 ? hashes : hashes.slice(1);
    if (previous === undefined || own.length < run.entries.length) return undefined;
    const { branch, entries } = run;
    return { replica, first, entries, previous, hashes: own, ...ifBranch(branch) };
  }

  /** A branch comes out after what it has in common with the log that it left. */
  #isRooted(head: LogHead, { seq }: Branch): boolean {
    const { replica } = head;
    if (seq === 1 || this.#rooted.has(replica)) return true;
    const parent = this.#parents.get(replica);
    if (parent !== undefined) return this.delivery.appliedTo(parent) >= seq - 1;
    this.#loading.add(replica);
    const held = () =>
      this.#kinOf(head)
        .map(({ to }) => to)
        .join();
    const before = held();
    const over = (found: ReplicaId | undefined): void => {
      this.#loading.delete(replica);
      if (found !== undefined) this.#parents.set(replica, found);
      // What a snapshot had of it came out with the snapshot, which says what it goes on with.
      else if (this.delivery.appliedTo(replica) >= seq) this.#rooted.add(replica);
      // Where it is not held yet, what comes of that log looks again; or has come meanwhile.
      else if (held() === before) return;
      this.load(replica);
    };
    const hashes = (log: ReplicaId, first: number, last: number) =>
      this.#exchange.hashes(log, first, last);
    this.#effects.start(parentOf(replica, seq, this.#kinOf(head), hashes), over, (error) => {
      over(undefined);
      if (!(error instanceof DamagedEntries)) this.#options.onFailed(error);
    });
    return false;
  }

  #kinOf(head: LogHead): LogHead[] {
    const signer = signerOf(head);
    const logs = [signer, ...(this.#branches.get(signer) ?? [])];
    return logs.flatMap((each) => this.#exchange.holdings.head(each) ?? []);
  }

  /** Branches of the same key may have waited for this log. */
  loadKin(replica: ReplicaId): void {
    const head = this.#exchange.holdings.head(replica);
    for (const kin of head === undefined ? [] : this.#kinOf(head)) this.load(kin.replica);
  }

  get #opening(): Opening {
    const { keyring } = this.#options;
    return { keyring, sessionNonce: (of, seq) => this.#sessionNonce(of, seq) };
  }

  /** A branch may go on with writer sessions that were opened before it. */
  async #sessionNonce(replica: ReplicaId, seq: number): Promise<Uint8Array | undefined> {
    const { store, tag } = this.#options;
    const nonce = await store.sessionNonce(tag, replica, seq);
    const parent = this.#parents.get(replica);
    const branch = this.#exchange.holdings.head(replica)?.branch;
    const isBefore = branch !== undefined && seq < branch.seq;
    if (nonce !== undefined || parent === undefined || !isBefore) return nonce;
    return this.#sessionNonce(parent, seq);
  }

  /** Opens it, and takes in what it says of members. */
  async #examine(run: HashedRun): Promise<OpenedRun> {
    const nonces = this.#nonces.get(run.replica) ?? new Map<number, Uint8Array>();
    this.#nonces.set(run.replica, nonces);
    const result = await openEntries(this.#opening, run, nonces);
    await this.#options.gate.examine(result.opened);
    return result;
  }

  #open(run: HashedRun): void {
    const { replica } = run;
    this.#loading.add(replica);
    this.#effects.start(
      this.#examine(run),
      (result) => {
        this.#loading.delete(replica);
        this.#opened(replica, result);
      },
      (error) => {
        this.#loading.delete(replica);
        this.#options.onFailed(error);
      },
    );
  }

  #opened(replica: ReplicaId, { opened, unknownEpoch }: OpenedRun): void {
    for (const entry of opened) {
      if (entry.seq === this.delivery.nextSeq(replica)) this.delivery.add(entry);
    }
    if (unknownEpoch !== undefined) this.#scouted.delete(replica);
    this.#lacks(replica, unknownEpoch);
    this.#options.onOpened();
    // It was on its way until now, and is not any more.
    if (this.delivery.isHeldBack(replica)) this.#options.onChanged();
    this.load(replica);
    this.scoutAtRest();
  }
}
