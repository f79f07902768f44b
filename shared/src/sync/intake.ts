/**
 * Verifies and commits the batches received from peers. It recomputes the hash chain and checks the
 * signature of the last entry. Each log verifies one batch at a time, because a batch needs the
 * preceding hash, but logs proceed concurrently. Commits happen one batch at a time and preserve
 * each log's order.
 *
 * Invariants:
 * 1. A batch is persisted only after it was verified against the preceding entry.
 * 2. A log's batches are persisted in order, and `holdings` advances only after the commit.
 * 3. A source is blamed only if its batch must be invalid, because it has reported the same preceding
 *    entry as ours. Having sent that entry is not enough, since a relay forwards before its commit,
 *    which may fail. Otherwise the log may have forked, which never ends a session. If a fork is
 *    already known, no source is blamed.
 * 4. The queues are bounded by the sources' flow-control windows, which session.ts enforces.
 * 5. A batch is acknowledged only if the stored entries are identical to it.
 */
import { SparseSet } from "../bytes/sparse.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { equalBytes } from "../bytes/bytes.ts";
import { chainHashes, checkBatch, verifyHead, zeroHash } from "../log/chain.ts";
import { type Branch, containsForkEntry, signerOf } from "../log/branch.ts";
import { lastSeq, type Batch } from "../log/entry.ts";
import { type Appended, isSameHead, type VerifiedBatch } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { Ahead } from "./ahead.ts";
import type { Effects } from "./effects.ts";
import type { Holdings } from "./holdings.ts";
import type { Arrival, BatchSource } from "./batch-source.ts";

export interface IntakeHost {
  /** Forwards a batch whose signature is unchecked, but which chains and comes from its author. */
  onAhead(entryBatch: Batch, publicKey: Uint8Array, source: BatchSource): void;
  /**
   * Called when a batch is verified but not yet committed. A relay now forwards it to the remaining
   * peers.
   * @param wentAhead whether the whole batch was already passed to `onAhead`.
   */
  onVerified(entryBatch: VerifiedBatch, source: BatchSource, wentAhead: boolean): void;
  /** Called when a batch is committed and recorded in `holdings`. */
  onHeld(entryBatch: VerifiedBatch, source: BatchSource): void;
  /** Called after each commit, when acknowledgements can be sent. */
  onBatchHeld(): void;
  /** Called when the store disagrees with `holdings` about this signer's logs. */
  splitElsewhere(signer: ReplicaId): void;
  /** A commit failed. The batch is discarded, and none of it is acknowledged. */
  onStoreFailed(error: unknown): void;
  /** Called when every received batch of this log has been committed or dropped. */
  onLogIdle(replica: ReplicaId): void;
  /** Called when nothing is being verified or committed any more. */
  onIdle(): void;
  /** The branch (a log split off after conflicting entries) that this batch continues into. */
  branchWithin(entryBatch: VerifiedBatch): Branch | undefined;
  /** Whether any branches signed by this log's key are known. */
  hasForked(log: Pick<Batch, "replica" | "branch">): boolean;
  /** Decides whether to accept a verified batch that would start a new branch here. */
  admitsBranch(entryBatch: VerifiedBatch, source: BatchSource): Promise<boolean>;
  persist(batches: readonly VerifiedBatch[]): Promise<readonly Appended[]>;
  /** Returns the hashes of consecutive stored entries, starting at `first`. */
  hashes(replica: ReplicaId, first: number, last: number): Promise<readonly Uint8Array[]>;
}

interface LogIntake {
  /** The last verified entry. It is never behind the last committed one. */
  to: number;
  hash: Uint8Array;
  /** Whether a batch is being compared or verified, which blocks the next. */
  verifying: boolean;
  /** The number of verified batches that await their commit. */
  committing: number;
  readonly queue: Arrival[];
  /** A change to apply once no batch of the log is being verified or committed. */
  pause: (() => Promise<void>) | undefined;
  /** Batches that duplicate entries being committed. They are compared after the commit. */
  repeats: Arrival[];
  /** Batches that were forwarded and still await their signature check. */
  ahead: Ahead | undefined;
  /** The source of the entry at `to`. */
  by: BatchSource | undefined;
}

export interface IntakeOptions {
  readonly suite: VerifyingSuite;
  readonly space: SpaceTag;
  readonly holdings: Holdings;
  readonly effects: Effects;
  readonly host: IntakeHost;
  /**
   * Resolves when the signature of already forwarded batches may be checked; undefined means now.
   * Without this option, no batch is forwarded unverified.
   */
  readonly turnToCheck?: (() => Promise<void> | undefined) | undefined;
  /**
   * Resolves when the next batch may be committed; undefined means now. Batches that arrive meanwhile
   * join the batch.
   */
  readonly turnToStore?: (() => Promise<void> | undefined) | undefined;
}

export class Intake {
  readonly #options: IntakeOptions;
  readonly #logs = new Map<ReplicaId, LogIntake>();
  #batch: { readonly batch: VerifiedBatch; readonly source: BatchSource }[] = [];
  #persisting = false;
  /** Incremented after a failed commit, so that verifications started earlier are ignored. */
  #generation = 0;
  /** Logs that had a batch rejected after it was forwarded. Theirs are now verified first. */
  readonly #verifyFirst = new SparseSet<ReplicaId>();

  constructor(options: IntakeOptions) {
    this.#options = options;
  }

  /** The last entry of the log that is stored or being processed. */
  reachesTo(replica: ReplicaId): number {
    const log = this.#logs.get(replica);
    return log?.ahead?.to ?? log?.to ?? this.#options.holdings.to(replica);
  }

  get busy(): boolean {
    return this.#persisting || this.#batch.length > 0 || this.#logs.size > 0;
  }

  /** @param listings the source's `listingsOf` when the batch arrived. */
  offer(source: BatchSource, publicKey: Uint8Array, entryBatch: Batch, listings: number): void {
    const log = this.#log(entryBatch.replica);
    log.queue.push({ source, batch: entryBatch, publicKey, listings });
    this.#next(entryBatch.replica, log);
  }

  /**
   * Runs `change` once none of the log's runs is being verified or committed. Later runs continue
   * from the resulting head.
   */
  pause(replica: ReplicaId, change: () => Promise<void>): void {
    const log = this.#log(replica);
    if (log.pause !== undefined) return;
    log.pause = change;
    this.#next(replica, log);
  }

  #log(replica: ReplicaId): LogIntake {
    const known = this.#logs.get(replica);
    if (known !== undefined) return known;
    const head = this.#options.holdings.head(replica);
    const log: LogIntake = {
      to: head?.to ?? 0,
      hash: head?.hash ?? zeroHash,
      verifying: false,
      committing: 0,
      queue: [],
      pause: undefined,
      repeats: [],
      ahead: undefined,
      by: undefined,
    };
    this.#logs.set(replica, log);
    return log;
  }

  /** Called when a log advanced outside the intake, through own entries or a new base. */
  reset(replica: ReplicaId): void {
    const log = this.#logs.get(replica);
    if (log !== undefined && log.to < this.#options.holdings.to(replica)) {
      this.#resetToStoredHead(replica, log);
    }
  }

  /** Like `reset`, but the log may be shorter now, which invalidates the batch being verified. */
  rewound(replica: ReplicaId): void {
    const log = this.#logs.get(replica);
    if (log !== undefined && log.committing === 0) this.#resetToStoredHead(replica, log);
  }

  #next(replica: ReplicaId, log: LogIntake): void {
    for (;;) {
      const next = log.queue[0];
      if (next !== undefined && this.#forwardUnverified(log, next)) {
        log.queue.shift();
        continue;
      }
      if (log.verifying) return;
      const { ahead } = log;
      if (ahead !== undefined) {
        const isWaitedFor = next !== undefined || log.pause !== undefined;
        if (!isWaitedFor && !this.#mayCheckNow(replica, log, ahead)) return;
        this.#checkAhead(replica, log, ahead);
        continue;
      }
      if (log.pause !== undefined) {
        // Otherwise the last commit calls this again when it settles.
        if (log.committing === 0) this.#change(replica, log, log.pause);
        return;
      }
      const waiting = log.queue.shift();
      if (waiting === undefined) {
        // Once everything is committed, `holdings` has all the state that is needed.
        if (log.committing > 0) return;
        this.#logs.delete(replica);
        this.#options.host.onLogIdle(replica);
        if (!this.busy) this.#options.host.onIdle();
        return;
      }
      const last = lastSeq(waiting.batch);
      this.#beginAsBranch(replica, log, waiting);
      if (waiting.batch.first > log.to + 1) this.#missing(log, waiting);
      else if (last > log.to) this.#verify(replica, log, waiting);
      else if (last > this.#options.holdings.to(replica)) log.repeats.push(waiting);
      else this.#compare(replica, log, waiting);
    }
  }

  /** Forwards a batch unverified if it is from its author and chains. Returns whether it did. */
  #forwardUnverified(log: LogIntake, arrival: Arrival): boolean {
    const { suite, space, host, turnToCheck } = this.#options;
    const { source, batch: entryBatch, publicKey } = arrival;
    if (turnToCheck === undefined || log.pause !== undefined || entryBatch.branch !== undefined)
      return false;
    if (log.ahead === undefined) {
      if (log.verifying || this.#verifyFirst.has(entryBatch.replica)) return false;
      if (!this.#isOfAuthor(log, arrival) || host.hasForked(entryBatch)) return false;
    }
    const ahead = log.ahead ?? new Ahead(arrival, log.to, log.hash);
    if (ahead.source !== source || entryBatch.first !== ahead.to + 1) return false;
    ahead.add(arrival, chainHashes(suite, space, entryBatch, ahead.hash));
    log.ahead = ahead;
    host.onAhead(entryBatch, publicKey, source);
    return true;
  }

  /** Whether the sender has proven the log's key, and sent or has the preceding entry. */
  #isOfAuthor(log: LogIntake, { source, batch: entryBatch, listings }: Arrival): boolean {
    return source.vouchesFor(entryBatch.replica, log.by === source ? 0 : log.to, listings);
  }

  /** Whether to check the forwarded batches' signature now. If not, `#next` is called in time. */
  #mayCheckNow(replica: ReplicaId, log: LogIntake, ahead: Ahead): boolean {
    if (ahead.isFull || ahead.turn === "come") return true;
    if (ahead.turn === "awaited") return false;
    const turn = this.#options.turnToCheck?.();
    if (turn === undefined) return true;
    ahead.turn = "awaited";
    this.#options.effects.start(turn, () => {
      ahead.turn = "come";
      if (this.#logs.get(replica) === log) this.#next(replica, log);
    });
    return false;
  }

  /** Checks one signature for all forwarded batches. On failure they are verified one by one. */
  #checkAhead(replica: ReplicaId, log: LogIntake, ahead: Ahead): void {
    const { suite, space, host } = this.#options;
    const { batch: entryBatch, arrivals } = ahead.take();
    const isContinued = (): boolean =>
      log.to === entryBatch.first - 1 && log.hash === entryBatch.previous;
    const requeue = (): void => {
      log.ahead = undefined;
      log.queue.unshift(...arrivals, ...ahead.giveUp());
    };
    if (!isContinued()) return requeue();
    const checking = verifyHead(suite, space, entryBatch, entryBatch.hashes, entryBatch.publicKey);
    this.#whileVerifying(replica, log, checking, (isSigned) => {
      if (!isContinued()) return requeue();
      if (!isSigned || host.branchWithin(entryBatch) !== undefined) {
        this.#verifyFirst.add(replica);
        return requeue();
      }
      if (ahead.isEmpty) log.ahead = undefined;
      this.#accept(log, entryBatch, ahead.source, true);
    });
  }

  #missing(log: LogIntake, { batch: entryBatch, source }: Arrival): void {
    const { replica, branch } = entryBatch;
    // The branch's first batch was rejected, so requesting it again is pointless.
    const isRefused = branch !== undefined && this.#isBeginning(log, entryBatch);
    if (isRefused) source.batchIgnored(replica, lastSeq(entryBatch));
    else source.batchMissing(replica, log.to + 1);
  }

  #change(replica: ReplicaId, log: LogIntake, change: () => Promise<void>): void {
    log.pause = undefined;
    const changed = (): void => this.#resetToStoredHead(replica, log);
    this.#whileVerifying(replica, log, change(), changed, changed);
  }

  /** A branch with no stored or pending entries starts where its source says. */
  #beginAsBranch(replica: ReplicaId, log: LogIntake, { source, batch: entryBatch }: Arrival): void {
    if (entryBatch.branch === undefined || log.committing > 0) return;
    if (this.#options.holdings.head(replica) !== undefined) return;
    const start = source.startOf(replica);
    log.to = start?.seq ?? 0;
    log.hash = start?.hash ?? zeroHash;
  }

  /** Compares a batch with the stored entries. One from another branch must not be acknowledged. */
  #compare(replica: ReplicaId, log: LogIntake, { source, batch: entryBatch }: Arrival): void {
    const { suite, space, host } = this.#options;
    const last = lastSeq(entryBatch);
    const from = Math.max(1, entryBatch.first - 1);
    const compared = (held: readonly Uint8Array[]): void => {
      const previous = entryBatch.first === 1 ? zeroHash : held[0];
      const ours = held[last - from];
      if (previous === undefined || ours === undefined)
        return source.batchNotCompared(replica, last);
      const theirs = chainHashes(suite, space, entryBatch, previous).at(-1) ?? zeroHash;
      if (equalBytes(theirs, ours)) source.batchRepeated(replica, last);
      else source.batchForks(replica, last, theirs);
    };
    this.#whileVerifying(replica, log, host.hashes(replica, from, last), compared, () =>
      compared([]),
    );
  }

  #verify(replica: ReplicaId, log: LogIntake, waiting: Arrival): void {
    const { suite, space } = this.#options;
    const { source, publicKey } = waiting;
    // Trim the overlap. The hash chain and signature then show whether the rest continues our log.
    const known = log.to - waiting.batch.first + 1;
    const entryBatch: Batch =
      known > 0
        ? { ...waiting.batch, first: log.to + 1, entries: waiting.batch.entries.slice(known) }
        : waiting.batch;
    const previous = log.hash;
    const before = log.to;
    const checking = checkBatch(suite, { space, batch: entryBatch, previous }, publicKey);
    this.#whileVerifying(replica, log, checking, ({ hashes, isSigned }) => {
      const verified = { ...entryBatch, publicKey, previous, hashes };
      // The log changed during verification, so the result no longer applies.
      if (log.to !== before || log.hash !== previous) {
        log.queue.unshift(waiting);
        return;
      }
      const other = isSigned ? this.#options.host.branchWithin(verified) : undefined;
      if (other !== undefined) source.batchOfBranch(replica, other);
      else if (isSigned && entryBatch.branch !== undefined && this.#isBeginning(log, entryBatch)) {
        this.#admit(replica, log, verified, source);
      } else if (isSigned) this.#accept(log, verified, source);
      else if (this.#options.host.hasForked(entryBatch)) {
        // Either side may have split the log while the batch was in flight.
        if (this.#isBeginning(log, entryBatch)) source.batchIgnored(replica, lastSeq(entryBatch));
        else source.batchDiverges(replica, before);
      } else if (
        source.agreesAt(replica, before, waiting.listings) ||
        this.#isOfAuthor(log, waiting)
      ) {
        source.batchRefused(replica, before, "chain or signature is wrong");
      } else source.batchDiverges(replica, before);
    });
  }

  /** Whether the log has no entries here, so that only the source says where it starts. */
  #isBeginning(log: LogIntake, { replica }: Batch): boolean {
    return log.committing === 0 && this.#options.holdings.head(replica) === undefined;
  }

  #admit(replica: ReplicaId, log: LogIntake, entryBatch: VerifiedBatch, source: BatchSource): void {
    const { branch, first, hashes } = entryBatch;
    if (branch === undefined || !containsForkEntry(branch, first, hashes)) {
      return source.batchRefused(replica, log.to, "a branch without its own first entry");
    }
    const before = log.hash;
    const judged = (admitted: boolean): void => {
      if (admitted && log.hash === before) this.#accept(log, entryBatch, source);
      else source.batchIgnored(replica, lastSeq(entryBatch));
    };
    const admitting = this.#options.host.admitsBranch(entryBatch, source);
    // If the lookup fails, the next comparison retries.
    this.#whileVerifying(replica, log, admitting, judged, () => judged(false));
  }

  #whileVerifying<T>(
    replica: ReplicaId,
    log: LogIntake,
    effect: Promise<T>,
    done: (value: T) => void,
    failed?: () => void,
  ): void {
    const generation = this.#generation;
    const then = (step: () => void): void => {
      if (generation !== this.#generation) return;
      log.verifying = false;
      step();
      this.#next(replica, log);
    };
    log.verifying = true;
    this.#options.effects.start(
      effect,
      (value) => then(() => done(value)),
      failed && (() => then(failed)),
    );
  }

  #accept(log: LogIntake, entryBatch: VerifiedBatch, source: BatchSource, wentAhead = false): void {
    log.to = lastSeq(entryBatch);
    log.hash = entryBatch.hashes[entryBatch.hashes.length - 1] ?? log.hash;
    log.by = source;
    log.committing++;
    this.#options.host.onVerified(entryBatch, source, wentAhead);
    this.#batch.push({ batch: entryBatch, source });
    this.#flush();
  }

  #flush(): void {
    if (this.#persisting || this.#batch.length === 0) return;
    this.#persisting = true;
    const turn = this.#options.turnToStore?.();
    if (turn === undefined) this.#persist();
    else this.#options.effects.start(turn, () => this.#persist());
  }

  #persist(): void {
    const batch = this.#batch;
    this.#batch = [];
    const { effects, host } = this.#options;
    effects.start(
      host.persist(batch.map(({ batch: entryBatch }) => entryBatch)),
      (outcomes) => {
        this.#persisting = false;
        batch.forEach(({ batch: entryBatch, source }, index) =>
          this.#settle(entryBatch, source, outcomes[index]),
        );
        host.onBatchHeld();
        this.#flush();
      },
      (error) => {
        this.#persisting = false;
        this.#discardUncommitted();
        host.onStoreFailed(error);
        if (!this.busy) host.onIdle();
      },
    );
  }

  #settle(entryBatch: VerifiedBatch, source: BatchSource, outcome: Appended | undefined): void {
    const { holdings, host } = this.#options;
    const { replica } = entryBatch;
    if (outcome === undefined) throw new Error("The store returned fewer outcomes than runs.");
    switch (outcome.kind) {
      case "held":
        if (outcome.head.to > holdings.to(replica)) holdings.setHead(outcome.head);
        // Notify the source first, so that the batch is not sent back to it.
        source.batchHeld(replica, lastSeq(entryBatch));
        host.onHeld(entryBatch, source);
        break;
      case "fork":
        // Another relay with this store split the log, or an own entry was appended meanwhile.
        if (!isSameHead(outcome.head, holdings.head(replica)))
          host.splitElsewhere(signerOf(entryBatch));
        source.batchDiverges(replica, outcome.head.to);
        break;
      case "gap":
        // The store was restored to an older state. Reload its heads and request the lost entries.
        if (outcome.to < holdings.to(replica)) host.splitElsewhere(signerOf(entryBatch));
        source.batchMissing(replica, outcome.to + 1);
        break;
    }
    const log = this.#logs.get(replica);
    if (log === undefined) return;
    log.committing--;
    if (outcome.kind !== "held") this.#resetToStoredHead(replica, log);
    log.queue.unshift(...log.repeats.splice(0));
    this.#next(replica, log);
  }

  #resetToStoredHead(replica: ReplicaId, log: LogIntake): void {
    const head = this.#options.holdings.head(replica);
    log.to = head?.to ?? 0;
    log.hash = head?.hash ?? zeroHash;
    log.by = undefined;
  }

  /** Discards all uncommitted state after a failed commit. The sources then compare again. */
  #discardUncommitted(): void {
    this.#generation++;
    this.#batch = [];
    this.#logs.clear();
  }
}
