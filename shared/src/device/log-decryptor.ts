/**
 * Feeds entries from a device's logs into causal delivery. It reads them in batches
 * or takes recent batches from memory, decrypts them and shows them to the gate, which
 * checks membership. Installing a snapshot closes this instance, which discards its pending work.
 *
 * Invariants:
 * 1. Entries decrypted ahead of delivery are limited to `aheadMax` and `aheadBytesMax` per log, and
 *    `waitingBytesMax` in total. Each log may exceed that by one batch. Batches that wait in memory for
 *    decryption are limited to `undecryptedBytesMax`.
 * 2. When idle, the gate has examined every log that it has keys for, regardless of those limits.
 */
import { getOrInsert } from "../bytes/maps.ts";
import type { Keyring } from "../crypto/keyring.ts";
import type { EpochId, ReplicaId, SpaceTag } from "../id/id.ts";
import { type Branch, ifBranch, signerOf } from "../log/branch.ts";
import { zeroHash } from "../log/chain.ts";
import { DamagedEntries } from "../log/damage.ts";
import { lastSeq, batchEntriesMax } from "../log/entry.ts";
import type { LogHead, VerifiedBatch } from "../log/store.ts";
import { limits } from "../protocol/limits.ts";
import { Effects } from "../sync/effects.ts";
import type { Exchange } from "../sync/exchange.ts";
import { parentOf } from "./branch-parent.ts";
import type { Delivery, DecryptedEntry } from "./delivery.ts";
import type { Gate } from "./gate.ts";
import {
  type HashedBatch,
  decryptEntries,
  type DecryptedBatch,
  type Decryption,
} from "./decryption.ts";
import type { DeviceStore } from "./store.ts";
import { EncryptedBatchCache } from "./encrypted-batch-cache.ts";

/** Entries that may wait per log: a full batch, so the next is decrypted while one is applied. */
const aheadMax = batchEntriesMax;
/** The same limit in bytes, per log and in total. One more batch may exceed it. */
const aheadBytesMax = 2 * 1024 * 1024;
const waitingBytesMax = 32 * 1024 * 1024;
/** Received batches that wait in memory for decryption: a few seconds of a fast connection. */
const undecryptedBytesMax = 32 * 1024 * 1024;

export interface LogDecryptorOptions {
  readonly tag: SpaceTag;
  readonly delivery: Delivery;
  readonly exchange: Pick<Exchange, "holdings" | "sessions" | "read" | "hashes">;
  readonly store: Pick<DeviceStore, "sessionNonce">;
  readonly keyring: Keyring;
  readonly gate: Gate;
  /** Whether nothing is being read, decrypted or applied. */
  readonly isAtRest: () => boolean;
  /** Called when more entries may be ready for delivery. */
  readonly onOpened: () => void;
  /** Called when the gate has examined a batch, and the log's next one, if any, is being loaded. */
  readonly onExamined: () => void;
  /** Called when a log's status may have changed without any delivery. */
  readonly onChanged: () => void;
  /** Called on a storage error. `loadAll` retries. */
  readonly onFailed: (error: unknown) => void;
  readonly onBug: (error: unknown) => void;
}

export class LogDecryptor {
  readonly delivery: Delivery;
  readonly #options: LogDecryptorOptions;
  readonly #exchange: LogDecryptorOptions["exchange"];
  readonly #effects: Effects;
  readonly #nonces = new Map<ReplicaId, Map<number, Uint8Array>>();
  /** Each signer's branches: logs that split off where it signed two entries at one position. */
  readonly #branches: Map<ReplicaId, Set<ReplicaId>>;
  /** For each branch, the log that it forked from. */
  readonly #parents = new Map<ReplicaId, ReplicaId>();
  /** Branches that need no parent, because a snapshot covered their start. */
  readonly #rooted = new Set<ReplicaId>();
  readonly #undecrypted = new EncryptedBatchCache(undecryptedBytesMax);
  readonly #peeked = new WeakMap<HashedBatch, Promise<readonly DecryptedEntry[]>>();
  /** Logs whose next entries are being read and decrypted. */
  readonly #loading = new Set<ReplicaId>();
  /** How far each blocked log was scanned for membership operations. */
  readonly #scannedTo = new Map<ReplicaId, number>();
  /** Logs that have reached the memory limit. Their dependencies usually arrive soon. */
  readonly #full = new Set<ReplicaId>();
  /** Logs whose next unread entry needs a key that this device does not have yet. */
  readonly #unknownEpochs = new Map<ReplicaId, EpochId>();

  /** @param before the instance that this one replaces. Its known branches are kept. */
  constructor(options: LogDecryptorOptions, before: LogDecryptor | undefined) {
    this.#options = options;
    this.delivery = options.delivery;
    this.#exchange = options.exchange;
    this.#effects = new Effects(options.onBug);
    this.#branches = new Map(before === undefined ? [] : before.#branches);
  }

  /** Whether nothing is being read or decrypted. */
  get isIdle(): boolean {
    return this.#loading.size === 0;
  }

  get unknownEpochs(): ReadonlyMap<ReplicaId, EpochId> {
    return this.#unknownEpochs;
  }

  hasBranches(signer: ReplicaId): boolean {
    return this.#branches.has(signer);
  }

  /** Whether the log is blocked on a dependency, as opposed to being read. */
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

  /** Caches a batch that was just stored, to avoid reading it back. */
  keep(batch: VerifiedBatch): void {
    if (batch.first >= this.delivery.nextSeq(batch.replica)) this.#undecrypted.add(batch);
  }

  /**
   * Decrypts an unstored batch without side effects, and only once. Resolves with no entries after an
   * error, which recurs when the batch is processed, or if it needs an earlier unstored batch.
   */
  peek(batch: VerifiedBatch): Promise<readonly DecryptedEntry[]> {
    return getOrInsert(this.#peeked, batch, () => this.#peek(batch).catch(() => []));
  }

  async #peek(batch: VerifiedBatch): Promise<readonly DecryptedEntry[]> {
    let lacksSession = false;
    const sessionNonce: Decryption["sessionNonce"] = async (replica, seq) => {
      const nonce = await this.#sessionNonce(replica, seq);
      lacksSession ||= nonce === undefined;
      return nonce;
    };
    // Use a copy, because the batch's writer sessions do not count until it is stored.
    const nonces = new Map(this.#nonces.get(batch.replica));
    const { decrypted } = await decryptEntries(
      { ...this.#decryption, sessionNonce },
      batch,
      nonces,
    );
    return lacksSession ? [] : decrypted;
  }

  /** Records the writer sessions of entries from `peek`, once they are stored, and examines them. */
  adopt(decrypted: readonly DecryptedEntry[]): Promise<void> {
    for (const entry of decrypted) {
      for (const [seq, nonce] of entry.nonces) this.#noncesOf(entry.replica).set(seq, nonce);
    }
    return this.#options.gate.examine(decrypted);
  }

  #noncesOf(replica: ReplicaId): Map<number, Uint8Array> {
    return getOrInsert(this.#nonces, replica, () => new Map<number, Uint8Array>());
  }

  /** Retries all logs after new keys have arrived. */
  reconsider(): void {
    this.#unknownEpochs.clear();
    this.loadAll();
  }

  loadAll(): void {
    for (const replica of [...this.#exchange.holdings.logs.keys()]) this.load(replica);
  }

  /** Registers a log with delivery, and a branch also with the gate. */
  know({ replica, branch }: Pick<LogHead | VerifiedBatch, "replica" | "branch">): void {
    this.delivery.know(replica, branch);
    if (branch === undefined) return;
    const known = this.#branches.get(branch.signer) ?? new Set();
    this.#branches.set(branch.signer, known.add(replica));
    this.#options.gate.know(replica, branch.signer);
  }

  /** Loads the log's next stored entries, within the memory limits. */
  load(replica: ReplicaId): void {
    if (this.#effects.closed || this.#loading.has(replica)) return;
    const first = this.delivery.nextSeq(replica);
    if (this.#unknownEpochs.has(replica) && first > (this.#scannedTo.get(replica) ?? 0)) return;
    const head = this.#exchange.holdings.head(replica);
    if (head === undefined || head.to < first) return;
    if (this.#isAtMemoryLimit(replica)) {
      if (this.delivery.isHeldBack(replica)) this.#scanForMembership(replica);
      else this.#full.add(replica);
      return;
    }
    this.#full.delete(replica);
    if (head.branch !== undefined && !this.#isRooted(head, head.branch)) return;
    const cached = this.#undecrypted.take(replica, first);
    if (cached !== undefined) return this.#open(cached);
    this.#loading.add(replica);
    this.#effects.start(
      this.#read(replica, first),
      (batch) => {
        this.#loading.delete(replica);
        if (batch !== undefined && batch.first === this.delivery.nextSeq(replica))
          this.#open(batch);
        // A joint commit has delivered its first entries meanwhile.
        else if (first < this.delivery.nextSeq(replica)) this.load(replica);
        // The log was split during the read and has been received again. If the head is unchanged,
        // another tab's append has not been announced yet.
        else if (batch === undefined && this.#exchange.holdings.head(replica) !== head) {
          this.load(replica);
        }
      },
      (error) => {
        this.#loading.delete(replica);
        // The exchange already knows of the corruption, and has peers repair it.
        if (!(error instanceof DamagedEntries)) this.#options.onFailed(error);
      },
    );
  }

  /**
   * Scans the rest of a blocked log for membership operations. A removed member may have
   * concurrently removed others, far beyond the queued entries, and membership depends on all
   * removals. The entries are decrypted again if they are ever delivered.
   */
  #scanForMembership(replica: ReplicaId): void {
    const to = this.#exchange.holdings.to(replica);
    const first = Math.max(this.delivery.nextSeq(replica), (this.#scannedTo.get(replica) ?? 0) + 1);
    if (first > to || this.#unknownEpochs.has(replica)) return;
    this.#loading.add(replica);
    const onDone = (batch: DecryptedBatch | undefined): void => {
      this.#loading.delete(replica);
      this.#scannedTo.set(replica, batch === undefined ? to : first - 1 + batch.decrypted.length);
      this.#noteMissingKey(replica, batch?.unknownEpoch);
      this.load(replica);
      this.#options.onOpened();
      this.#options.onExamined();
      this.#options.onChanged();
    };
    const scan = this.#read(replica, first).then((batch) => batch && this.#examine(batch));
    this.#effects.start(scan, onDone, (error) => {
      this.#loading.delete(replica);
      if (!(error instanceof DamagedEntries)) this.#options.onFailed(error);
    });
  }

  /**
   * Scans logs whose dependencies are not coming (invariant 2). It waits until the device is idle
   * and in sync, or catching up would decrypt everything twice.
   */
  scoutAtRest(): void {
    if (this.#full.size === 0 || this.#effects.closed || !this.#options.isAtRest()) return;
    const sessions = [...this.#exchange.sessions];
    if (sessions.length > 0 && !sessions.some(({ equal }) => equal)) return;
    const logs = [...this.#full];
    this.#full.clear();
    for (const replica of logs) this.#scanForMembership(replica);
  }

  /** Records a missing key, unless it has just arrived: nothing would clear the record then. */
  #noteMissingKey(replica: ReplicaId, epoch: EpochId | undefined): void {
    if (epoch === undefined || this.#options.keyring.has(epoch)) return;
    this.#unknownEpochs.set(replica, epoch);
  }

  /** Checks the limits of invariant 1. Entries may wait forever, and in many logs. */
  #isAtMemoryLimit(replica: ReplicaId): boolean {
    const count = this.delivery.waiting(replica);
    if (count === 0) return false;
    return (
      count >= aheadMax ||
      this.delivery.waitingBytes(replica) >= aheadBytesMax ||
      this.delivery.waitingBytes() >= waitingBytesMax
    );
  }

  async #read(replica: ReplicaId, first: number): Promise<HashedBatch | undefined> {
    const batch = await this.#exchange.read(replica, first, limits.batchBytesMax);
    if (batch === undefined) return undefined;
    const before = Math.max(1, first - 1);
    const hashes = await this.#exchange.hashes(replica, before, lastSeq(batch));
    const previous = first === 1 ? zeroHash : hashes[0];
    const own = first === 1 ? hashes : hashes.slice(1);
    if (previous === undefined || own.length < batch.entries.length) return undefined;
    const { branch, entries } = batch;
    return { replica, first, entries, previous, hashes: own, ...ifBranch(branch) };
  }

  /** Whether a branch's shared history has been delivered. Looks up its parent log if needed. */
  #isRooted(head: LogHead, { seq }: Branch): boolean {
    const { replica } = head;
    if (seq === 1 || this.#rooted.has(replica)) return true;
    const parent = this.#parents.get(replica);
    if (parent !== undefined) return this.delivery.appliedTo(parent) >= seq - 1;
    this.#loading.add(replica);
    const held = () =>
      this.#logsOfSigner(head)
        .map(({ to }) => to)
        .join();
    const before = held();
    const onDone = (found: ReplicaId | undefined): void => {
      this.#loading.delete(replica);
      if (found !== undefined) this.#parents.set(replica, found);
      // A snapshot delivered the branch's start, with the writer sessions that it continues.
      else if (this.delivery.appliedTo(replica) >= seq) this.#rooted.add(replica);
      // The parent's arrival triggers a retry. Retry now only if the logs changed meanwhile.
      else if (held() === before) return;
      this.load(replica);
    };
    const hashes = (log: ReplicaId, first: number, last: number) =>
      this.#exchange.hashes(log, first, last);
    this.#effects.start(
      parentOf(replica, seq, this.#logsOfSigner(head), hashes),
      onDone,
      (error) => {
        onDone(undefined);
        if (!(error instanceof DamagedEntries)) this.#options.onFailed(error);
      },
    );
    return false;
  }

  #logsOfSigner(head: LogHead): LogHead[] {
    const signer = signerOf(head);
    const logs = [signer, ...(this.#branches.get(signer) ?? [])];
    return logs.flatMap((each) => this.#exchange.holdings.head(each) ?? []);
  }

  /** Loads the other logs of the same signer, which may have waited for this one. */
  loadKin(replica: ReplicaId): void {
    const head = this.#exchange.holdings.head(replica);
    for (const sibling of head === undefined ? [] : this.#logsOfSigner(head))
      this.load(sibling.replica);
  }

  get #decryption(): Decryption {
    const { keyring } = this.#options;
    return { keyring, sessionNonce: (of, seq) => this.#sessionNonce(of, seq) };
  }

  /** A branch may continue writer sessions that began in its parent. */
  async #sessionNonce(replica: ReplicaId, seq: number): Promise<Uint8Array | undefined> {
    const { store, tag } = this.#options;
    const nonce = await store.sessionNonce(tag, replica, seq);
    const parent = this.#parents.get(replica);
    const branch = this.#exchange.holdings.head(replica)?.branch;
    const isBefore = branch !== undefined && seq < branch.seq;
    if (nonce !== undefined || parent === undefined || !isBefore) return nonce;
    return this.#sessionNonce(parent, seq);
  }

  /** Decrypts a batch, and passes its membership operations to the gate. */
  async #examine(batch: HashedBatch): Promise<DecryptedBatch> {
    const peeked = this.#peeked.get(batch);
    const decrypted = peeked && (await peeked);
    if (decrypted?.length === batch.entries.length) {
      await this.adopt(decrypted);
      return { decrypted, unknownEpoch: undefined };
    }
    const result = await decryptEntries(this.#decryption, batch, this.#noncesOf(batch.replica));
    await this.#options.gate.examine(result.decrypted);
    return result;
  }

  #open(batch: HashedBatch): void {
    const { replica } = batch;
    this.#loading.add(replica);
    this.#effects.start(
      this.#examine(batch),
      (result) => {
        this.#loading.delete(replica);
        this.#decrypted(replica, result);
      },
      (error) => {
        this.#loading.delete(replica);
        this.#options.onFailed(error);
      },
    );
  }

  #decrypted(replica: ReplicaId, { decrypted, unknownEpoch }: DecryptedBatch): void {
    for (const entry of decrypted) {
      if (entry.seq === this.delivery.nextSeq(replica)) this.delivery.add(entry);
    }
    if (unknownEpoch !== undefined) this.#scannedTo.delete(replica);
    this.#noteMissingKey(replica, unknownEpoch);
    this.#options.onOpened();
    // The log's status changes from loading to held back.
    if (this.delivery.isHeldBack(replica)) this.#options.onChanged();
    this.load(replica);
    this.scoutAtRest();
    this.#options.onExamined();
  }
}
