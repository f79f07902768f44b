/**
 * Stores a few entries and applies them in one commit, in the leader tab. That is the usual way of
 * a message or a key, on both sides. Entries that have to wait for anything are only stored, and
 * the replica applies them later.
 *
 * Invariants:
 * 1. Causal delivery advances only after the commit, so a failure leaves nothing to undo.
 * 2. Membership operations never take this way, because they take effect when they are examined.
 * 3. Received edits are shown when their commit starts. Later own entries wait for it and depend on
 *    them. If it fails, it is repeated until it succeeds, so no edit outlives what it builds on.
 */
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { clockKind } from "../log/plain.ts";
import { type Appended, isSameHead, type VerifiedBatch } from "../log/store.ts";
import type { Holdings } from "../sync/holdings.ts";
import { type DeliveredEntry, readyOf } from "./delivery.ts";
import { KvFailure } from "./kv.ts";
import type { LogDecryptor } from "./log-decryptor.ts";
import { updateKind } from "./placement.ts";
import type {
  Application,
  AppliedState,
  ApplyStep,
  DeviceStore,
  Operation,
  OwnAppend,
  ReadyEntry,
  WriterBase,
} from "./store.ts";
import type { OwnAppends } from "./writer.ts";
import type { Clock } from "../env.ts";

/** Larger batches are cheap per entry, and their rows would delay the acknowledgement. */
const entriesMax = 64;

export interface JointCommitsOptions {
  readonly clock: Clock;
  readonly tag: SpaceTag;
  readonly store: DeviceStore;
  readonly leaderEpoch: number;
  readonly membership: DocumentId;
  readonly holdings: Holdings;
  readonly decryptor: () => LogDecryptor;
  readonly applied: () => AppliedState;
  /** Resolves when the running commit to the read models has ended. Undefined if there is none. */
  readonly untilCommitted: () => Promise<void> | undefined;
  /** Whether a transaction may be about to change the stored logs and the writer's state. */
  readonly isInstalling: () => boolean;
  /** Whether entries could be applied now. */
  readonly isFree: () => boolean;
  /** Makes the step the replica's running one, unless its entries should share a later commit. */
  readonly reserve: (step: ApplyStep) => boolean;
  readonly onShown: (entries: readonly ReadyEntry[]) => void;
  /** Ends a reservation. `outcome` is undefined if the entries were not stored. */
  readonly onEnded: (step: ApplyStep, outcome: Application | undefined) => void;
  /** Called when the commit of shown edits has failed, and waits for `retry`. */
  readonly onFailed: (error: unknown) => void;
  readonly onBug: (error: unknown) => void;
}

interface Plan {
  readonly step: ApplyStep;
  readonly delivered: readonly DeliveredEntry[];
  readonly isOwn: boolean;
}

export class JointCommits implements OwnAppends {
  readonly #options: JointCommitsOptions;
  /** A step that is committed, until the exchange has learned of its entries. */
  #committed: Plan | undefined;
  /** Set while edits are shown that are not applied. It rejects if an attempt fails. */
  #attempt: PromiseWithResolvers<void> | undefined;
  #onRetry: (() => void) | undefined;
  /** The base after this tab's last append. */
  #base: WriterBase | undefined;
  #isClosed = false;

  constructor(options: JointCommitsOptions) {
    this.#options = options;
  }

  /** Appends received batches. */
  async append(batches: readonly VerifiedBatch[]): Promise<readonly Appended[]> {
    const { store, tag, onShown } = this.#options;
    const plan = this.#mayPlan(batches) ? await this.#plan(batches, false) : undefined;
    if (this.#isClosed) return [];
    if (plan === undefined) return store.append(tag, batches);
    const { step } = plan;
    const showsEdits = step.entries.some(isEdit);
    if (showsEdits) this.#beginAttempt();
    let appending = store.appendAndApply(tag, batches, step);
    onShown(step.entries);
    for (;;) {
      try {
        const { outcomes, application } = await appending;
        this.#settle(plan, application);
        return outcomes;
      } catch (error) {
        if (!showsEdits || !(error instanceof KvFailure) || this.#isClosed) {
          this.#settle(plan, undefined);
          throw error;
        }
        await this.#untilRetry(error);
        appending = store.appendAndApply(tag, batches, step);
      }
    }
  }

  async writerBase(space: SpaceTag, log: ReplicaId): Promise<WriterBase> {
    const { store, holdings, applied, untilCommitted, isInstalling, leaderEpoch } = this.#options;
    this.retry();
    await (this.#attempt?.promise ?? untilCommitted());
    const [base, head] = [this.#base, holdings.head(log)];
    const isCurrent = base?.head?.replica === log && isSameHead(base.head, head) && !isInstalling();
    return isCurrent
      ? { ...base, head, applied: applied(), leaderEpoch }
      : store.writerBase(space, log);
  }

  async appendOwn(
    space: SpaceTag,
    base: WriterBase,
    batches: readonly VerifiedBatch[],
    lamport: number,
    named: ReadonlyMap<ReplicaId, number>,
  ): Promise<OwnAppend> {
    const plan = this.#mayPlan(batches) ? await this.#plan(batches, true) : undefined;
    let application: Application | undefined;
    this.#base = undefined;
    try {
      const { store } = this.#options;
      const outcome = await store.appendOwn(space, base, batches, lamport, named, plan?.step);
      if (outcome.kind !== "appended") return outcome;
      application = outcome.application;
      if (!this.#isClosed) this.#base = { ...base, head: outcome.head, lamport, named };
      return outcome;
    } finally {
      if (plan !== undefined) this.#settle(plan, application);
    }
  }

  /** Call when the exchange has learned of stored entries. */
  onHeld(): void {
    const { holdings, decryptor, onBug } = this.#options;
    const plan = this.#committed;
    if (plan?.step.entries.every(({ replica, seq }) => holdings.to(replica) >= seq) !== true)
      return;
    this.#committed = undefined;
    decryptor()
      .adopt(plan.delivered.map(({ entry }) => entry))
      .then(() => {
        if (plan.isOwn) this.#options.onShown(plan.step.entries);
        this.#end(plan.step, "applied");
      })
      .catch(onBug);
  }

  /** Call at the end of an installation. */
  forgetBase(): void {
    this.#base = undefined;
  }

  /** Repeats a failed commit of shown edits. */
  retry(): void {
    if (this.#onRetry === undefined) return;
    this.#beginAttempt();
    this.#onRetry();
    this.#onRetry = undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.#base = undefined;
    this.#onRetry = undefined;
    this.#endAttempt();
  }

  #mayPlan(batches: readonly VerifiedBatch[]): boolean {
    const decryptor = this.#options.decryptor();
    let entries = 0;
    for (const batch of batches) {
      if (batch.branch !== undefined || decryptor.hasBranches(batch.replica)) return false;
      entries += batch.entries.length;
    }
    const isBusy = !this.#options.isFree() && this.#options.untilCommitted() === undefined;
    return entries <= entriesMax && !isBusy;
  }

  /** Decrypts the batches, and reserves their application if all their entries can be delivered now. */
  async #plan(batches: readonly VerifiedBatch[], isOwn: boolean): Promise<Plan | undefined> {
    const { clock, leaderEpoch, membership, applied, untilCommitted, isFree, reserve } =
      this.#options;
    const peeking = batches.map((batch) => this.#options.decryptor().peek(batch));
    const decrypted = (await Promise.all(peeking)).flat();
    // The database would make this commit wait for the running one anyway.
    await untilCommitted();
    const changesMembers = decrypted.some(({ plain }) => plain?.document === membership);
    // The writer does not announce an entry that only merges dependencies, so `onHeld` never follows.
    const onlyMerges = decrypted.some(({ plain }) => plain?.operations.every(isClock) === true);
    if (changesMembers || (isOwn && onlyMerges) || !isFree() || !this.#mayPlan(batches))
      return undefined;
    const { delivery } = this.#options.decryptor();
    const delivered = [...Map.groupBy(decrypted, ({ replica }) => replica)].flatMap(
      ([log, entries]) =>
        delivery.waiting(log) > 0
          ? []
          : delivery.foresee(entries, (each) => delivery.appliedTo(each)),
    );
    if (delivered.length < batches.reduce((sum, batch) => sum + batch.entries.length, 0))
      return undefined;
    const step: ApplyStep = {
      leaderEpoch,
      before: applied(),
      entries: delivered.map((each) => readyOf(each, clock.now())),
      after: delivery.stateAfter(delivered),
    };
    return reserve(step) ? { step, delivered, isOwn } : undefined;
  }

  #settle(plan: Plan, outcome: Application | undefined): void {
    if (outcome !== "applied") return this.#end(plan.step, outcome);
    this.#options.decryptor().delivery.takeForeseen(plan.delivered);
    this.#committed = plan;
  }

  #end(step: ApplyStep, outcome: Application | undefined): void {
    this.#endAttempt();
    if (!this.#isClosed) this.#options.onEnded(step, outcome);
  }

  #beginAttempt(): void {
    this.#attempt = Promise.withResolvers();
    // Only a waiting append needs the error.
    this.#attempt.promise.catch(() => {});
  }

  #endAttempt(): void {
    this.#attempt?.resolve();
    this.#attempt = undefined;
  }

  #untilRetry(error: unknown): Promise<void> {
    return new Promise((retry) => {
      this.#onRetry = retry;
      this.#attempt?.reject(error);
      this.#options.onFailed(error);
    });
  }
}

const isClock = ({ kind }: Operation): boolean => kind === clockKind;

const isEdit = ({ operations }: ReadyEntry): boolean =>
  operations.some(({ kind }) => kind === updateKind);
