/**
 * Applies a replica's entries to the read models in causal order, one step at a time. A step is the
 * commit that also stores its entries (joint-commits.ts), a commit of entries that were stored
 * earlier, or the installation of a snapshot. The numbered invariants are those of replica.ts.
 */
import { entriesWithin } from "../clock/version-vector.ts";
import type { Keyring } from "../crypto/keyring.ts";
import type { Env } from "../env.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { knownDocument } from "../log/known-document.ts";
import type { VerifiedBatch } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { Effects } from "../sync/effects.ts";
import type { Exchange } from "../sync/exchange.ts";
import { applyMax } from "./applying.ts";
import { Delivery, readyOf } from "./delivery.ts";
import type { Gate } from "./gate.ts";
import { JointCommits } from "./joint-commits.ts";
import { LogDecryptor } from "./log-decryptor.ts";
import { readReplicaBase, type ReplicaBase } from "./replica-base.ts";
import type {
  Application as Outcome,
  AppliedState,
  ApplyStep,
  DeviceStore,
  ReadyEntry,
} from "./store.ts";

/** Longer batches are not shown before they are stored, as users would not notice single entries. */
const arrivingMax = 8;
/** Limits the wait of invariant 8, because a relay may list entries that it cannot send. */
const removalsWithinMs = 30_000;

export interface ApplierHost {
  /** Called with entries in the order applied. Update the views and notify other tabs. */
  onApplied(entries: readonly ReadyEntry[], state: AppliedState): void;
  /**
   * Called before an entry is stored, so it can be shown early. It is applied later unless storing
   * fails or its log has forked. Returns whether it is now shown.
   */
  onArriving?(entry: ReadyEntry): boolean;
  /**
   * Called when entries begin to be applied, maybe in the commit that stores them. Later writes of
   * this tab are ordered after that commit, so a new entry depends on them.
   */
  onApplying?(entries: readonly ReadyEntry[]): void;
  /** Whether these entries are part of a burst, which shares its commits to the read models. */
  isBurst?(entries: readonly ReadyEntry[]): boolean;
  /** Resolves when the entries of a burst are to be applied. */
  turnToApply?(): Promise<void>;
  /** The outbox, the sync state or receipts may have changed. Calls should be coalesced. */
  onChanged(): void;
}

export interface ApplierOptions {
  readonly env: Env;
  readonly suite: VerifyingSuite;
  readonly tag: SpaceTag;
  readonly self: ReplicaId;
  readonly store: DeviceStore;
  readonly leaderEpoch: number;
  readonly keyring: Keyring;
  readonly gate: Gate;
  /** See `ExchangeOptions`. */
  readonly turnToStore?: () => Promise<void> | undefined;
  /** Whether the device has keys from a rotation that it has not applied. */
  readonly isRotationUnread?: () => boolean;
  /** Whether own entries must pass the gate too. Otherwise they are always applied. */
  readonly isOwnLogGated?: () => boolean;
  readonly host: ApplierHost;
  readonly onBug: (error: unknown) => void;
}

/** The replica's part in applying. */
interface Owner {
  readonly exchange: Exchange;
  readonly effects: Effects;
  ownLog(): ReplicaId;
  /** Called when a step is committed, before the host learns of it. */
  onStored(): void;
  /** Called after the host has learned of applied entries. */
  onAdvanced(): void;
  /** Called after an installation, before its logs are loaded. */
  onRestarting(base: ReplicaBase): void;
  onRestarted(): void;
  onFailed(error: unknown): void;
  /** Called when another tab has become the leader. */
  onFenced(): void;
}

/** One transaction that replaces the state `before` with a snapshot. */
export type Fill = (before: AppliedState) => Promise<Outcome>;

export class Applier {
  readonly commits: JointCommits;
  readonly #options: ApplierOptions;
  readonly #owner: Owner;
  /** Replaced after every snapshot installation. */
  #decryptor: LogDecryptor;
  /** For each log, the last entry that is shown but not yet applied. */
  readonly #arriving = new Map<ReplicaId, number>();
  #installing: { readonly fill: Fill; readonly done: (outcome: Outcome) => void } | undefined;
  #applied: AppliedState;
  #applying: ApplyStep | undefined;
  /** Set while the commit of `#applying` runs. */
  #committing: PromiseWithResolvers<void> | undefined;
  /** Storing `#applying` failed, and it waits for the next retry. */
  #applyFailed = false;
  /** When the wait of invariant 8 ends at the latest. Infinite if there is none. */
  #removalsDueMs = Number.POSITIVE_INFINITY;
  #isClosed = false;

  constructor(options: ApplierOptions, applied: AppliedState, owner: Owner) {
    this.#options = options;
    this.#owner = owner;
    this.#applied = applied;
    this.commits = this.#newCommits();
    this.#decryptor = this.#newDecryptor(undefined);
  }

  #newCommits(): JointCommits {
    const { env, suite, tag, store, leaderEpoch, host, onBug, isRotationUnread } = this.#options;
    return new JointCommits({
      clock: env.clock,
      tag,
      store,
      leaderEpoch,
      membership: knownDocument(suite, tag, "membership"),
      holdings: this.#owner.exchange.holdings,
      decryptor: () => this.#decryptor,
      applied: () => this.#applied,
      untilCommitted: () => this.#committing?.promise,
      isInstalling: () => this.#installing !== undefined,
      isFree: () => this.#isFree && isRotationUnread?.() !== true,
      reserve: (step) => {
        if (host.isBurst?.(step.entries) === true) return false;
        this.#applying = step;
        this.#committing = Promise.withResolvers();
        return true;
      },
      onShown: (entries) => host.onApplying?.(entries),
      onEnded: (step, outcome) => this.#ended(step, outcome),
      onFailed: (error) => {
        this.#endCommit();
        this.#owner.onFailed(error);
      },
      onBug,
    });
  }

  #newDecryptor(before: LogDecryptor | undefined): LogDecryptor {
    const { self, gate, store, tag, keyring, host, onBug, isOwnLogGated } = this.#options;
    const delivery = new Delivery(this.#applied, (entry) => {
      const isOwn = entry.replica === self || entry.replica === this.#owner.ownLog();
      if (isOwn && isOwnLogGated?.() !== true) return "through";
      return this.#awaitsRemovals ? "held back" : gate.passes(entry);
    });
    return new LogDecryptor(
      {
        delivery,
        exchange: this.#owner.exchange,
        store,
        tag,
        keyring,
        gate,
        onBug,
        isAtRest: () => this.isAtRest,
        onOpened: () => this.deliver(),
        onExamined: () => this.endWaitForRemovals(),
        onChanged: () => host.onChanged(),
        onFailed: (error) => this.#owner.onFailed(error),
      },
      before,
    );
  }

  get decryptor(): LogDecryptor {
    return this.#decryptor;
  }

  get applied(): AppliedState {
    return this.#applied;
  }

  get isApplying(): boolean {
    return this.#applying !== undefined;
  }

  get #delivery(): Delivery {
    return this.#decryptor.delivery;
  }

  /** The number of stored entries that are not applied: in progress, blocked or held back. */
  get unapplied(): number {
    let count = 0;
    for (const head of this.#owner.exchange.holdings.logs.values()) {
      const begin = head.branch === undefined ? 0 : head.branch.seq - 1;
      count += Math.max(0, head.to - (this.#applied.vector.get(head.replica) ?? begin));
    }
    return count;
  }

  /** The largest number of decrypted entries that wait for dependencies in any one log. */
  get ahead(): number {
    let most = 0;
    for (const replica of this.#owner.exchange.holdings.logs.keys()) {
      most = Math.max(most, this.#delivery.waiting(replica));
    }
    return most;
  }

  /** Whether nothing is being read, decrypted or applied. */
  get isAtRest(): boolean {
    return this.#decryptor.isIdle && this.#applying === undefined && this.#installing === undefined;
  }

  /** Whether the rest of this log stays unapplied because its author is not authorised. */
  isHeldBack(replica: ReplicaId): boolean {
    return !this.#awaitsRemovals && this.#delivery.isHeldBack(replica);
  }

  /**
   * Whether this log is blocked on a dependency, and nothing is being applied that could satisfy
   * it. The dependency may not even exist.
   */
  waitsForOthers(replica: ReplicaId): boolean {
    const isBusy = this.#applying !== undefined || this.#installing !== undefined;
    return !isBusy && !this.#awaitsRemovals && this.#decryptor.standsStill(replica);
  }

  /** Shows verified entries before they are stored (invariant 6). */
  showEarly(batch: VerifiedBatch): void {
    const { host, env } = this.#options;
    const { replica, first, entries, branch } = batch;
    if (
      host.onArriving === undefined ||
      branch !== undefined ||
      this.#decryptor.hasBranches(replica)
    )
      return;
    if (entries.length > arrivingMax || first > this.#shownTo(replica) + 1) return;
    // Skip showing entries early while the user is typing in a note.
    if (this.#options.turnToStore?.() !== undefined) return;
    const decryptor = this.#decryptor;
    this.#owner.effects.start(decryptor.peek(batch), (decrypted) => {
      if (decryptor !== this.#decryptor) return;
      const now = env.clock.now();
      // After a failed write, some entries arrive again that are already shown.
      const news = decrypted.filter(({ seq }) => seq > this.#shownTo(replica));
      for (const each of this.#delivery.foresee(news, (log) => this.#shownTo(log))) {
        if (host.onArriving?.(readyOf(each, now)) !== true) return;
        this.#arriving.set(replica, each.entry.seq);
      }
    });
  }

  /** Call when a log has forked. */
  forgetShown(replica: ReplicaId): void {
    this.#arriving.delete(replica);
  }

  #shownTo(replica: ReplicaId): number {
    return Math.max(this.#applied.vector.get(replica) ?? 0, this.#arriving.get(replica) ?? 0);
  }

  /** Call when received entries are stored. */
  onHeld(batch: VerifiedBatch): void {
    if (!this.#awaitsRemovals && this.#options.isRotationUnread?.() === true)
      this.#removalsDueMs = this.#options.env.clock.now() + removalsWithinMs;
    this.#decryptor.know(batch);
    this.#decryptor.keep(batch);
    this.#decryptor.loadKin(batch.replica);
    this.commits.onHeld();
    this.#decryptor.scoutAtRest();
    this.endWaitForRemovals();
  }

  /** Repeats a failed commit of stored entries. */
  retry(): void {
    if (this.#applying === undefined || !this.#applyFailed) return;
    this.#applyFailed = false;
    this.#apply(this.#applying);
  }

  /** When `endWaitForRemovals` is due. */
  wakeAtMs(): number {
    return this.#removalsDueMs;
  }

  close(): void {
    this.#isClosed = true;
    this.#decryptor.close();
    this.commits.close();
    this.#endCommit();
    this.#installing?.done("fenced");
  }

  get #awaitsRemovals(): boolean {
    return this.#removalsDueMs < Number.POSITIVE_INFINITY;
  }

  endWaitForRemovals(): void {
    if (!this.#awaitsRemovals) return;
    const isReading =
      !this.#decryptor.isIdle ||
      [...this.#owner.exchange.sessions].some((each) => each.withRelay && each.missing > 0);
    if (isReading && this.#options.env.clock.now() < this.#removalsDueMs) return;
    this.#removalsDueMs = Number.POSITIVE_INFINITY;
    this.deliver();
    this.#options.host.onChanged();
  }

  get #isFree(): boolean {
    return !this.#isClosed && this.#applying === undefined && this.#installing === undefined;
  }

  deliver(): void {
    if (!this.#isFree) return;
    let stored = 0;
    for (const { to } of this.#owner.exchange.holdings.logs.values()) stored += to;
    this.#options.gate.cameOut(entriesWithin(this.#applied.vector), stored);
    const delivered = this.#delivery.take(applyMax);
    if (delivered.length === 0) return this.#decryptor.scoutAtRest();
    const now = this.#options.env.clock.now();
    const application: ApplyStep = {
      leaderEpoch: this.#options.leaderEpoch,
      before: this.#applied,
      entries: delivered.map((each) => readyOf(each, now)),
      after: this.#delivery.state,
    };
    this.#applying = application;
    const { host } = this.#options;
    const turn = host.isBurst?.(application.entries) === true ? host.turnToApply?.() : undefined;
    if (turn === undefined) this.#apply(application);
    else this.#owner.effects.start(turn, () => this.#apply(application));
  }

  #apply(application: ApplyStep): void {
    const { store, tag, host } = this.#options;
    const { leaderEpoch, before, entries, after } = application;
    this.#committing = Promise.withResolvers();
    this.#owner.effects.start(
      store.apply(tag, leaderEpoch, before, entries, after),
      (outcome) => this.#ended(application, outcome),
      (error) => {
        this.#endCommit();
        this.#applyFailed = true;
        this.#owner.onFailed(error);
      },
    );
    host.onApplying?.(entries);
  }

  /** @param outcome is undefined if the entries were to be stored by this commit, and were not. */
  #ended({ entries, after }: ApplyStep, outcome: Outcome | undefined): void {
    if (outcome === "fenced" || outcome === "moved") return this.#owner.onFenced();
    const { host } = this.#options;
    this.#endCommit();
    this.#applying = undefined;
    if (outcome === "applied") {
      this.#applied = after;
      this.#owner.onStored();
      for (const { replica, seq } of entries) {
        if ((this.#arriving.get(replica) ?? 0) <= seq) this.#arriving.delete(replica);
      }
      host.onApplied(entries, after);
      // Members may have been admitted by these very entries.
      for (const replica of new Set(entries.map((entry) => entry.replica))) {
        this.#decryptor.loadKin(replica);
      }
      this.#owner.onAdvanced();
    }
    host.onChanged();
    this.#installIfFree();
    this.deliver();
  }

  #endCommit(): void {
    this.#committing?.resolve();
    this.#committing = undefined;
  }

  /**
   * Runs `fill` between two applications to install a snapshot, and continues from the new state.
   * Resolves with its outcome, or `moved` if another installation is in progress. Rejects if the
   * store failed.
   */
  install(fill: Fill): Promise<Outcome> {
    if (this.#isClosed) return Promise.resolve("fenced");
    if (this.#installing !== undefined) return Promise.resolve("moved");
    return new Promise((done, failed) => {
      const guarded: Fill = (before) =>
        fill(before).catch((error: unknown) => {
          failed(error instanceof Error ? error : new Error(String(error)));
          return "moved";
        });
      this.#installing = { fill: guarded, done };
      this.#installIfFree();
    });
  }

  #installIfFree(): void {
    const installing = this.#installing;
    if (installing === undefined || this.#applying !== undefined || this.#isClosed) return;
    const { store, tag, self } = this.#options;
    const filled = installing.fill(this.#applied).then(async (outcome) => ({
      outcome,
      base: outcome === "applied" ? await readReplicaBase(store, tag, self) : undefined,
    }));
    const end = (outcome: Outcome): void => {
      this.#installing = undefined;
      this.commits.forgetBase();
      installing.done(outcome);
      this.deliver();
    };
    this.#owner.effects.start(
      filled,
      ({ outcome, base }) => {
        if (outcome === "fenced") this.#owner.onFenced();
        if (base !== undefined) this.#restartFrom(base);
        end(outcome);
      },
      (error) => {
        this.#owner.onFailed(error);
        end("moved");
      },
    );
  }

  #restartFrom(base: ReplicaBase): void {
    this.#decryptor.close();
    this.#arriving.clear();
    this.#applied = base.applied;
    this.#decryptor = this.#newDecryptor(this.#decryptor);
    this.#owner.onRestarting(base);
    // Include the logs that arrived since the base was read.
    const { logs } = this.#owner.exchange.holdings;
    for (const head of logs.values()) this.#decryptor.know(head);
    // An empty list tells the host to reload whatever it caches from the read models.
    this.#options.host.onApplied([], base.applied);
    this.#decryptor.loadAll();
    this.#owner.onRestarted();
    this.#options.host.onChanged();
  }
}
