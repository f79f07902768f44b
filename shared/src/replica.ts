/**
 * A device's replica of one space, run by the leader tab. It verifies, stores, decrypts and applies
 * incoming entries in causal order, sends own entries, and publishes its progress in registers.
 * This is the core's main entry point: a transport supplies connections, a `DeviceStore` supplies
 * storage, and the host is notified of changes. `Applier` does the applying.
 *
 *     leading ──another tab took over (fenced)──▶ deposed
 *
 * A snapshot may replace the applied state (`install`), and delivery then continues from it.
 *
 * Invariants:
 * 1. An entry is applied once, and only if it is durably stored, its replica is admitted and its
 *    dependencies are applied (device/store.ts 2 to 4).
 * 2. The published delivery clock never exceeds what has been applied.
 * 3. A deposed leader changes nothing. Until it notices, it may send receipts, which stay true.
 * 4. The entries decrypted ahead of delivery are bounded (device/log-decryptor.ts 1).
 * 5. The delivery clock does not advance while snapshot parts are pending.
 * 6. An entry that the host shows before it is stored (`onArriving`, `onApplying`) is signed, from
 *    a member, and depends only on entries already shown. It is not acknowledged.
 * 7. Devices with the same entries and keys see the same members (device/log-decryptor.ts 2).
 * 8. While a key rotation is unread, others' entries wait until all that the relay has are examined.
 *    The rotation may come with a removal, and applying a late entry would make it count for all.
 */
import { Applier, type ApplierHost, type ApplierOptions, type Fill } from "./device/applier.ts";
import type { ReplicaBase } from "./device/replica-base.ts";
import { ReceiptWriter } from "./device/receipt-writer.ts";
import { newerRegister } from "./log/register.ts";
import type { LogDecryptor } from "./device/log-decryptor.ts";
import type { OwnRegisterStore } from "./device/own-register-store.ts";
import type { Installation } from "./device/snapshot/installation.ts";
import { ambiguousLogs } from "./device/snapshot/ambiguous-logs.ts";
import type { AppliedState } from "./device/store.ts";
import type { EpochId, RegisterName, ReplicaId } from "./id/id.ts";
import type { LogHead, Split, SplitOff, StoredRegister, VerifiedBatch } from "./log/store.ts";
import { codes } from "./protocol/codes.ts";
import type { BlobShelf } from "./sync/blob-requests.ts";
import { Effects } from "./sync/effects.ts";
import { Exchange, type ExchangeHost, type LogsSplit } from "./sync/exchange.ts";
import type { Listed } from "./sync/comparison.ts";
import type { Session } from "./sync/session.ts";
import { ReceiptScope, type ScopeFacts, spansOf } from "./receipt/scope.ts";
import { inboxNameOf } from "./device/addressed-receipts.ts";
import type { ReceiptRoutes } from "./device/receipt-routes.ts";
import { InboxSync } from "./device/inbox-sync.ts";

/** How often to poll the own log. A tab that crashes after a commit never announces it. */
const ownHeadEveryMs = 30_000;
/** Limits how often a fork (two entries signed at one position) makes us reapply everything. */
const reapplyIntervalMs = 60_000;
/** Spare copies of acknowledged own entries are deleted in batches of at least this many. */
const sparesDropBatch = 32;
/** After a failed commit, how long until the next try. */
const retryAfterMs = 5_000;

export interface ReplicaHost extends ApplierHost {
  /** Whether a register is a receipt, which may be stored after it has taken effect. */
  isReceipt?(register: StoredRegister): boolean;
  /** Called when a register (a value that any device publishes outside its log) was stored. */
  onRegister(register: StoredRegister): void;
  onEphemeral(session: Session, publicKey: Uint8Array, ephemeral: Uint8Array): void;
  /** Called when the peer has stored the own log up to `seq`. It drops if the peer lost entries. */
  onOwnStored(session: Session, seq: number): void;
  /** See `ExchangeHost`. */
  beforeLending?(): Promise<void> | undefined;
  onFork(replica: ReplicaId, seq: number): void;
  /** Called when a log was split. Its local entries after the fork are now the log `branch`. */
  onSplit(replica: ReplicaId, branch: ReplicaId): void;
  /**
   * Returns a snapshot to restart from when a log is split and applied entries were pruned.
   * Undefined if none is ready; the next comparison asks again.
   */
  foundation(split: Split): Installation | undefined;
  /** Called when a peer lists its heads or registers. */
  onListed(session: Session, listed: Listed): void;
  /** Called when a log's corrupted ranges (`exchange.holes`) have changed. */
  onHoles(replica: ReplicaId): void;
  /** Called on a storage error before retrying, and with undefined once storage works again. */
  onStoreTrouble(error: unknown): void;
  /** Called last, when another tab has become the leader. */
  onDeposed(): void;
}

export interface ReplicaOptions extends ApplierOptions {
  readonly registers: OwnRegisterStore;
  /** The blob store that serves this device's snapshot chunks to peers. */
  readonly shelf: BlobShelf;
  readonly host: ReplicaHost;
}

export class Replica implements ExchangeHost {
  readonly exchange: Exchange;
  readonly inbox: InboxSync;
  readonly applier: Applier;
  readonly #receipts: ReceiptWriter;
  readonly #options: ReplicaOptions;
  readonly #effects: Effects;
  #ownLog: ReplicaId;
  readonly #scope = new ReceiptScope();
  #sparesDroppedTo = 0;
  /** When all entries were last reapplied. */
  #reappliedAtMs = Number.NEGATIVE_INFINITY;
  #isPartial: boolean;
  #retryAtMs = Number.POSITIVE_INFINITY;
  #polledAtMs: number;
  #hasStoreError = false;
  /** Own registers that could not be stored, and wait for the next retry. */
  readonly #unpublished = new Map<RegisterName, StoredRegister>();
  #deposed = false;

  constructor(options: ReplicaOptions, base: ReplicaBase) {
    this.#options = options;
    this.#effects = new Effects(options.onBug);
    this.#isPartial = base.isPartial;
    this.#ownLog = base.ownLog;
    this.#polledAtMs = options.env.clock.now();
    const { env, suite, tag, store } = options;
    this.exchange = new Exchange({
      env,
      suite,
      tag,
      heads: base.heads,
      registers: base.registers,
      effects: this.#effects,
      host: this,
      forwards: "held",
      turnToStore: options.turnToStore,
      shelf: options.shelf,
      store: {
        append: (batches) => this.applier.commits.append(batches),
        read: (replica, first, bytesMax) => store.read(tag, replica, first, bytesMax),
        hashes: (replica, first, last) => store.hashes(tag, replica, first, last),
        repair: (batch) => store.repair(tag, batch),
        readSpares: (replica, first, last) => store.readSpares(tag, replica, first, last),
        heads: () => store.heads(tag),
        split: (split) => this.#splitLog(split),
        putRegisters: (registers) => this.#putRegisters(registers),
      },
    });
    this.#receipts = new ReceiptWriter({
      store,
      tag,
      leaderEpoch: options.leaderEpoch,
      onFailed: (error) => {
        if (!this.#deposed) this.#failed(error);
      },
    });
    this.inbox = new InboxSync({
      clock: env.clock,
      self: options.self,
      exchange: this.exchange,
      mayLeave: (register) => options.registers.mayLeave(register),
      onStored: (stored) =>
        this.#effects.start(options.registers.withdrawBroadcasts(stored), () =>
          options.host.onChanged(),
        ),
      onDue: () => options.host.onChanged(),
    });
    this.exchange.inbox = this.inbox;
    this.applier = new Applier(options, base.applied, {
      exchange: this.exchange,
      effects: this.#effects,
      ownLog: () => this.#ownLog,
      onStored: () => this.#onStoreRecovered(),
      onAdvanced: () => {
        this.#publishClock();
        this.#publishDue();
      },
      onRestarting: ({ isPartial, heads, ownLog }) => {
        this.#isPartial = isPartial;
        for (const head of heads) this.exchange.began(head);
        this.#switchOwnLog(ownLog);
      },
      onRestarted: () => this.#publishClock(),
      onFailed: (error) => this.#failed(error),
      onFenced: () => this.#depose(),
    });
    this.exchange.ownLogs.add(options.self).add(base.ownLog);
    for (const head of base.heads) this.#opener.know(head);
    for (const head of base.heads) this.#opener.load(head.replica);
    // The last leader may have crashed before publishing what it applied (its delivery clock).
    this.#publishClock();
  }

  /** The log that this device writes to: its replica's log, or its branch after a fork. */
  get ownLog(): ReplicaId {
    return this.#ownLog;
  }

  /** The data that receipts need to distinguish this device's entries from those of its copies. */
  get scopeFacts(): ScopeFacts {
    const { sessions, holdings } = this.exchange;
    const branches = spansOf(holdings.logs.values());
    let matchedTo = 0;
    for (const session of sessions) {
      matchedTo = Math.max(matchedTo, session.storedTo(this.#ownLog));
      // An acknowledgement arrives before the entries of a competing branch.
      for (const [log, { signer, seq: first }] of session.branches()) {
        if (signer !== this.#options.self) continue;
        branches.push({ log, signer, first, last: Math.max(first, session.holdsTo(log)) });
      }
    }
    return { ownLog: this.#ownLog, matchedTo, branches };
  }

  get applied(): AppliedState {
    return this.applier.applied;
  }

  /** Whether nothing is being read, decrypted or applied. */
  get isAtRest(): boolean {
    return this.applier.isAtRest;
  }

  /** The number of stored entries that are not applied. */
  get unapplied(): number {
    return this.applier.unapplied;
  }

  get #opener(): LogDecryptor {
    return this.applier.decryptor;
  }

  // Calls from the tab

  /** Call after any tab has appended. Pass `newest` if this tab wrote the entries. */
  ownAppended(head: LogHead, newest?: VerifiedBatch): void {
    if (this.#deposed) return;
    // A late notification about a log that was split since.
    if (head.replica !== this.#ownLog) return;
    this.exchange.ownHeld(head, newest);
    this.#opener.know(head);
    // Cache the batch to avoid reading it back.
    if (newest !== undefined) this.#opener.keep(newest);
    this.#opener.load(head.replica);
    this.applier.commits.onHeld();
    this.#options.host.onChanged();
  }

  /** Logs whose next entry is encrypted with a key that this device does not have. */
  get unknownEpochs(): ReadonlyMap<ReplicaId, EpochId> {
    return this.#opener.unknownEpochs;
  }

  /** Retries waiting entries after new keys or members have become known. */
  reconsider(): void {
    this.#opener.reconsider();
    this.applier.deliver();
  }

  /** Sends receipts to each author from now on, and fetches ours. Call whenever routes change. */
  routeReceipts(routes: ReceiptRoutes): void {
    const { registers, keyring } = this.#options;
    registers.route(routes);
    this.#effects.start(inboxNameOf(keyring, routes.me), (name) =>
      this.inbox.subscribe(name, routes.ownReplicas),
    );
  }

  /**
   * Publishes a new value of an own register, once it is committed. A receipt is sent first, if a
   * relay or peer can return it after a crash.
   */
  publish(register: StoredRegister): void {
    if (this.#deposed) return;
    const { store, tag, leaderEpoch, registers, host } = this.#options;
    const { holdings, sessions } = this.exchange;
    const isSentFirst =
      host.isReceipt?.(register) === true &&
      newerRegister(register, holdings.register(register.replica, register.name)) &&
      [...sessions].some(({ isFollowing }) => isFollowing);
    const send = (): void => {
      if (!registers.holdBack(register)) this.exchange.ownRegister(register);
      host.onRegister(register);
    };
    if (isSentFirst) {
      this.#receipts.add(register);
      return send();
    }
    this.#effects.start(
      store.publish(tag, leaderEpoch, register),
      (outcome) => {
        if (outcome === "fenced") return this.#depose();
        this.#onStoreRecovered();
        if (outcome === "moved") return this.#overtaken(register);
        send();
      },
      (error) => {
        // A newer value of the same register replaces this one.
        this.#unpublished.set(register.name, register);
        this.#failed(error);
      },
    );
  }

  async #putRegisters(registers: readonly StoredRegister[]): Promise<readonly boolean[]> {
    const { store, tag, host } = this.#options;
    if (!registers.every((register) => host.isReceipt?.(register) === true))
      return store.putRegisters(tag, registers);
    for (const register of registers) this.#receipts.add(register);
    return registers.map(() => true);
  }

  /**
   * A register that this device wrote before a restore already has this version number. Read it
   * back to publish above it.
   */
  #overtaken({ replica, name }: StoredRegister): void {
    const { store, tag, registers, host } = this.#options;
    const readBack = store.registers(tag).then(async (held) => {
      const newest = held.find((each) => each.replica === replica && each.name === name);
      if (newest !== undefined) await registers.takeBack(newest);
      return newest;
    });
    this.#effects.start(
      readBack,
      (newest) => {
        if (newest === undefined) return;
        this.exchange.ownRegister(newest);
        host.onRegister(newest);
        host.onChanged();
      },
      (error) => this.#failed(error),
    );
  }

  wakeAtMs(): number {
    const pollAtMs = this.#polledAtMs + ownHeadEveryMs;
    return Math.min(
      this.#retryAtMs,
      this.applier.wakeAtMs(),
      pollAtMs,
      this.#options.registers.wakeAtMs(),
      this.inbox.wakeAtMs(),
    );
  }

  tick(): void {
    if (this.#deposed) return;
    const now = this.#options.env.clock.now();
    if (now >= this.#retryAtMs) {
      this.#retry();
    }
    // Use the absolute difference, in case the clock has jumped back.
    if (Math.abs(now - this.#polledAtMs) >= ownHeadEveryMs) this.#pollOwnHead(now);
    this.applier.endWaitForRemovals();
    this.#publishDue();
    this.#sendDeferred(false);
    this.inbox.listIfDue();
  }

  /** Sends deferred registers now, because the device may be about to close. */
  beforeLeaving(): void {
    if (!this.#deposed) this.#sendDeferred(true);
  }

  /**
   * Publishes changed registers without the usual pause between two versions. Call it until it
   * returns true: they are stored then, and each relay in use has been sent those that it lacks.
   */
  flushRegisters(): boolean {
    const { registers } = this.#options;
    registers.endPauses();
    if (registers.isWriting) this.#publishDue();
    const isWaiting = [...this.exchange.sessions].some(
      (session) => session.withRelay && session.isFollowing && !session.hasComparedRegisters,
    );
    return !isWaiting && this.#effects.pending === 0;
  }

  close(): void {
    this.#deposed = true;
    this.#effects.close();
    this.applier.close();
    for (const session of [...this.exchange.sessions]) session.closed();
  }

  // ExchangeHost

  onVerified(batch: VerifiedBatch): void {
    this.applier.showEarly(batch);
  }

  onHeld(batch: VerifiedBatch): void {
    const { first, branch } = batch;
    // A peer has split our log. This is how the copy that kept the log learns of the fork.
    const isNewBranch = branch !== undefined && first <= branch.seq;
    if (isNewBranch && branch.signer === this.#options.self) {
      this.#options.host.onFork(branch.signer, branch.seq);
    }
    this.applier.onHeld(batch);
    this.#options.host.onChanged();
  }

  onRegister(register: StoredRegister): void {
    this.#options.host.onRegister(register);
    this.#options.host.onChanged();
  }

  onEphemeral(session: Session, publicKey: Uint8Array, ephemeral: Uint8Array): void {
    this.#options.host.onEphemeral(session, publicKey, ephemeral);
  }

  onStored(session: Session, replica: ReplicaId): void {
    if (replica === this.#ownLog) this.#ownStored(session);
    this.#opener.scoutAtRest();
    this.#options.host.onChanged();
  }

  #ownStored(session: Session): void {
    const seq = session.storedTo(this.#ownLog);
    this.#options.host.onOwnStored(session, seq);
    if (!session.durable || seq < this.#sparesDroppedTo + sparesDropBatch) return;
    this.#sparesDroppedTo = seq;
    const { store, tag } = this.#options;
    this.#effects.start(
      store.dropSpares(tag, this.#options.self, seq),
      () => {},
      // If it fails, the spares are simply deleted later.
      () => {},
    );
  }

  onCompared(session: Session): void {
    this.inbox.listIfDue();
    this.#ownStored(session);
    this.#opener.scoutAtRest();
    this.#options.host.onChanged();
  }

  onFork(_session: Session, replica: ReplicaId, seq: number): void {
    this.applier.forgetShown(replica);
    this.#options.host.onFork(replica, seq);
  }

  /** Switches the own log to a branch. */
  #switchOwnLog(log: ReplicaId): void {
    if (log === this.#ownLog) return;
    const left = this.#ownLog;
    this.#ownLog = log;
    this.exchange.ownLogs.add(log);
    this.#options.host.onSplit(left, log);
  }

  onFound(head: LogHead): void {
    this.#opener.know(head);
    this.#opener.loadKin(head.replica);
    this.#options.host.onChanged();
  }

  onSplit(replica: ReplicaId, { branch }: LogsSplit): void {
    this.applier.forgetShown(replica);
    this.#opener.know(branch);
    if (replica === this.#ownLog) {
      this.#ownLog = branch.replica;
      this.exchange.ownLogs.add(branch.replica);
    }
    this.#options.host.onSplit(replica, branch.replica);
    this.#opener.loadKin(branch.replica);
    this.#options.host.onChanged();
  }

  onListed(session: Session, listed: Listed): void {
    this.#options.host.onListed(session, listed);
  }

  onCommand(session: Session): void {
    session.leave(codes.forbidden, 0, "a device decides itself what it keeps");
  }

  onInvite(session: Session): void {
    session.leave(codes.forbidden, 0, "devices keep no invites");
  }

  onSessionClosed(): void {
    this.applier.endWaitForRemovals();
    this.#opener.scoutAtRest();
    this.#options.host.onChanged();
  }

  onStoreFailed(error: unknown): void {
    this.#failed(error);
  }

  beforeLending(): Promise<void> | undefined {
    return this.#options.host.beforeLending?.();
  }

  onHole(replica: ReplicaId): void {
    this.#options.host.onHoles(replica);
  }

  onMended(replica: ReplicaId): void {
    this.#options.host.onHoles(replica);
    this.#opener.loadKin(replica);
  }

  onIdle(): void {}

  #publishClock(): void {
    if (this.#isPartial) return;
    const { vector } = this.applied;
    this.#scope.learnBranches(spansOf(this.exchange.holdings.logs.values()));
    this.#options.registers.clockMoved(this.#scope.qualify(vector, vector));
  }

  // Snapshots

  /** See `Applier.install`. */
  install(fill: Fill): ReturnType<Applier["install"]> {
    return this.applier.install(fill);
  }

  /** Splits a forked log. If the branch was applied under the log's id, all is reapplied. */
  async #splitLog(split: Split): Promise<SplitOff> {
    const { store, tag, leaderEpoch, host } = this.#options;
    let off = { kind: "moved" } as SplitOff;
    let replaced: ReadonlySet<ReplicaId> = new Set();
    const now = this.#options.env.clock.now();
    await this.install(async (before) => {
      const needsReapply = (before.vector.get(split.replica) ?? 0) >= split.branch.seq;
      const isOwn = split.replica === this.#ownLog;
      // The next comparison retries. The own log cannot wait: nothing is sent until it is split.
      const isTooSoon = now < this.#reappliedAtMs + reapplyIntervalMs && now >= this.#reappliedAtMs;
      if (needsReapply && isTooSoon && !isOwn) return "moved";
      const takeApart = (foundation?: Installation) =>
        store.takeApart(tag, leaderEpoch, before, split, isOwn, foundation);
      let taken = await takeApart();
      const foundation = taken.kind === "stuck" ? host.foundation(split) : undefined;
      if (foundation !== undefined) {
        replaced = ambiguousLogs(foundation.manifest, [...this.exchange.holdings.logs.values()]);
        taken = await takeApart(foundation);
      }
      if (needsReapply && taken.kind === "split") this.#reappliedAtMs = now;
      if (taken.kind === "fenced") return "fenced";
      if (taken.kind !== "split") return "moved";
      off = taken;
      return "applied";
    });
    if (off.kind === "split") await this.replaced(replaced);
    return off;
  }

  /** Reloads the heads of logs that a snapshot has replaced, which may be shorter now. */
  async replaced(logs: ReadonlySet<ReplicaId>): Promise<void> {
    if (logs.size === 0) return;
    const { store, tag } = this.#options;
    const heads = await store.heads(tag);
    if (!this.#deposed) this.exchange.replaced(heads.filter(({ replica }) => logs.has(replica)));
  }

  /** Call when the last pending snapshot part has arrived. */
  completed(): void {
    if (this.#deposed) return;
    this.#isPartial = false;
    this.#publishClock();
    this.#publishDue();
  }

  #pollOwnHead(now: number): void {
    this.#polledAtMs = now;
    const { store, tag } = this.#options;
    this.#effects.start(
      store.writerBase(tag, this.#ownLog),
      ({ head }) => {
        if (head !== undefined && head.to > this.exchange.holdings.to(head.replica)) {
          this.ownAppended(head);
        }
      },
      (error) => this.#failed(error),
    );
  }

  #publishDue(): void {
    const { registers } = this.#options;
    this.#effects.start(registers.takeDue(), (due) => {
      for (const register of due) this.publish(register);
    });
  }

  #sendDeferred(isLeaving: boolean): void {
    for (const register of this.#options.registers.takeHeldBack(isLeaving)) {
      this.exchange.ownRegister(register);
    }
  }

  /** Retries all failed writes, and compares with peers to fetch entries that were lost. */
  #retry(): void {
    this.#retryAtMs = Number.POSITIVE_INFINITY;
    const unpublished = [...this.#unpublished.values()];
    this.#unpublished.clear();
    if (!this.applier.isApplying && unpublished.length === 0) this.#onStoreRecovered();
    this.applier.retry();
    for (const register of unpublished) this.publish(register);
    this.applier.commits.retry();
    this.#receipts.retry();
    this.#opener.loadAll();
    this.exchange.compare();
    this.inbox.listAgain();
  }

  #onStoreRecovered(): void {
    if (!this.#hasStoreError || this.#retryAtMs !== Number.POSITIVE_INFINITY) return;
    this.#hasStoreError = false;
    this.#options.host.onStoreTrouble(undefined);
  }

  #failed(error: unknown): void {
    this.#hasStoreError = true;
    this.#retryAtMs = this.#options.env.clock.now() + retryAfterMs;
    this.#options.host.onStoreTrouble(error);
    // The wake time has changed.
    this.#options.host.onChanged();
  }

  #depose(): void {
    if (this.#deposed) return;
    this.close();
    this.#options.host.onDeposed();
  }
}
