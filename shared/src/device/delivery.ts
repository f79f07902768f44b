/**
 * Causal delivery: releases the entries of all logs of a space exactly once, each after its
 * dependencies (Birman, Schiper and Stephenson, "Lightweight causal and atomic group multicast",
 * 1991; dependencies are frontiers, as in Hypercore's Autobase). The applied vector records which
 * entries have been delivered.
 *
 * Invariants:
 * 1. An entry is delivered after the previous entry of its log and all its dependencies.
 * 2. The frontier is the set of maximal delivered entries. During a redelivery it also covers the
 *    entries delivered earlier (`stateForRedelivery`).
 * 3. A log forks if its signer writes two entries at one position. The branch that splits off is
 *    delivered from its own first entry. A dependency on a forked log is ambiguous, so any branch
 *    that has reached that sequence number satisfies it.
 * 4. No entry is skipped. An invalid ("void") or erased entry is delivered without operations.
 * 5. An entry that the gate (the membership check) holds back blocks its log, unless an entry that
 *    the gate admits depends on it, directly or indirectly.
 * 6. An entry waits, with its dependents, while its Lamport time is implausibly high for the number
 *    of entries delivered (`lamportLimitAfter`). That bound only grows, so all devices deliver the
 *    same entries in any order of arrival.
 */
import { entriesWithin } from "../clock/version-vector.ts";
import { type EpochId, prefixOf, type ReplicaId, type ReplicaPrefix } from "../id/id.ts";
import { type Branch, ifBranch } from "../log/branch.ts";
import { lamportLimitAfter, type Plain } from "../log/plain.ts";
import type { Gate } from "./gate.ts";
import type { AppliedState, Dependency, ReadyEntry, WriterNonces } from "./store.ts";

/** A decrypted entry that waits for its dependencies. */
export interface DecryptedEntry {
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly hash: Uint8Array;
  /** Identifies the key that it was encrypted with. */
  readonly epoch?: EpochId;
  /** Undefined for void and erased entries. */
  readonly plain: Plain | undefined;
  readonly nonces: WriterNonces;
  readonly openedAt: number;
  readonly branch?: Branch;
}

/** A delivered entry, with its dependencies resolved to full replica ids. */
export interface DeliveredEntry {
  readonly entry: DecryptedEntry;
  readonly deps: readonly Dependency[];
  /** As the entry states them. In `deps`, another branch of a forked log may stand in for one. */
  readonly named: readonly Dependency[];
  readonly lamport: number;
}

type Resolved = Pick<DeliveredEntry, "deps" | "named">;

export class Delivery {
  #version: number;
  readonly #vector: Map<ReplicaId, number>;
  readonly #frontier: Map<ReplicaId, number>;
  #lamport: number;
  /** The sum of the applied vector. */
  #deliveredCount: number;
  readonly #queues = new Map<ReplicaId, DecryptedEntry[]>();
  readonly #bytes = new Map<ReplicaId, number>();
  #totalBytes = 0;
  /** Known replicas by the prefix that dependencies use. */
  readonly #byPrefix = new Map<ReplicaPrefix, ReplicaId[]>();
  /** For each branch, the sequence number before its own first entry. */
  readonly #branchPoints = new Map<ReplicaId, number>();
  readonly #signers = new Map<ReplicaId, ReplicaId>();
  readonly #branches = new Map<ReplicaId, ReplicaId[]>();
  /** For each signer, the highest seq that other entries depend on, across all its branches. */
  readonly #builtOn = new Map<ReplicaId, number>();
  /** Logs to retry because their `#builtOn` has grown. */
  readonly #logsToRetry: ReplicaId[] = [];
  readonly #passageOf: Gate["passes"];
  readonly #needsNamed: boolean;

  /**
   * @param needsNamed delays an entry until each log that it names has a delivered entry, even if
   * another branch satisfies the dependency. A snapshot stores these names, and can refer only to
   * logs that it contains.
   */
  constructor(applied: AppliedState, passes: Gate["passes"], { needsNamed = false } = {}) {
    this.#needsNamed = needsNamed;
    this.#version = applied.version;
    this.#vector = new Map(applied.vector);
    this.#frontier = new Map(applied.frontier.map(({ replica, seq }) => [replica, seq]));
    this.#lamport = applied.lamport;
    this.#deliveredCount = entriesWithin(applied.vector);
    this.#passageOf = passes;
    for (const replica of this.#vector.keys()) this.know(replica);
  }

  /** The delivery state in its stored form. */
  get state(): AppliedState {
    return {
      version: this.#version,
      vector: new Map(this.#vector),
      frontier: [...this.#frontier].map(([replica, seq]) => ({ replica, seq })),
      lamport: this.#lamport,
    };
  }

  appliedTo(replica: ReplicaId): number {
    return this.#vector.get(replica) ?? this.#branchPoints.get(replica) ?? 0;
  }

  /** The sequence number that follows this log's delivered and queued entries. */
  nextSeq(replica: ReplicaId): number {
    return this.appliedTo(replica) + (this.#queues.get(replica)?.length ?? 0) + 1;
  }

  waiting(replica: ReplicaId): number {
    return this.#queues.get(replica)?.length ?? 0;
  }

  /** Whether the gate or the Lamport limit blocks this log, as opposed to a mere dependency. */
  isHeldBack(replica: ReplicaId): boolean {
    const next = this.#queues.get(replica)?.[0];
    if (next === undefined) return false;
    // No authorised writer depends on it, and its own dependencies may be held back forever.
    const mayNeverResolve =
      !this.#releasesDependencies(next) && typeof this.#resolve(next, () => {}) !== "object";
    return mayNeverResolve || !this.#passes(next) || !this.#hasPlausibleLamport(next);
  }

  /** The queued payload bytes of one log, or of all logs. */
  waitingBytes(replica?: ReplicaId): number {
    return replica === undefined ? this.#totalBytes : (this.#bytes.get(replica) ?? 0);
  }

  /** Registers a log so that dependencies can refer to it. Pass `branch` if the log is a branch. */
  know(replica: ReplicaId, branch?: Branch): void {
    if (branch !== undefined && !this.#branchPoints.has(replica)) {
      this.#branchPoints.set(replica, branch.seq - 1);
      this.#signers.set(replica, branch.signer);
      const others = this.#branches.get(branch.signer) ?? [];
      this.#branches.set(branch.signer, [...others, replica].sort());
      this.know(branch.signer);
    }
    const prefix = prefixOf(replica);
    const known = this.#byPrefix.get(prefix);
    if (known === undefined) this.#byPrefix.set(prefix, [replica]);
    else if (!known.includes(replica)) known.push(replica);
  }

  /** Queues an entry, whose sequence number must be the log's `nextSeq`. */
  add(entry: DecryptedEntry): void {
    this.know(entry.replica, entry.branch);
    if (entry.seq !== this.nextSeq(entry.replica)) {
      throw new Error(`expected entry ${this.nextSeq(entry.replica)}, but got ${entry.seq}`);
    }
    const queue = this.#queues.get(entry.replica);
    if (queue === undefined) this.#queues.set(entry.replica, [entry]);
    else queue.push(entry);
    this.#count(entry.replica, bytesOf(entry));
  }

  #count(replica: ReplicaId, bytes: number): void {
    this.#totalBytes += bytes;
    this.#bytes.set(replica, (this.#bytes.get(replica) ?? 0) + bytes);
  }

  /** Delivers up to `countMax` entries that are ready, in causal order. */
  take(countMax: number): DeliveredEntry[] {
    const delivered: DeliveredEntry[] = [];
    /** Blocked logs, keyed by the signer that they wait for. */
    const waiting = new Map<ReplicaId, readonly ReplicaId[]>();
    const toTry = [...this.#queues.keys()];
    // The array grows during iteration, as unblocked logs are appended for a retry.
    for (const replica of toTry) {
      const before = delivered.length;
      const missing = this.#takeFrom(replica, delivered, countMax);
      toTry.push(...this.#logsToRetry.splice(0));
      if (missing !== undefined) waiting.set(missing, [...(waiting.get(missing) ?? []), replica]);
      if (delivered.length === before) continue;
      const signer = this.#signerOf(replica);
      toTry.push(...(waiting.get(signer) ?? []));
      waiting.delete(signer);
    }
    if (delivered.length > 0) this.#version++;
    return delivered;
  }

  /** Appends one log's ready entries to `delivered`. Returns the blocking signer, if known. */
  #takeFrom(
    replica: ReplicaId,
    delivered: DeliveredEntry[],
    countMax: number,
  ): ReplicaId | undefined {
    const queue = this.#queues.get(replica) ?? [];
    while (delivered.length < countMax) {
      const entry = queue[0];
      if (entry === undefined || !this.#passes(entry)) break;
      const resolved = this.#resolve(entry, (log, seq) => {
        if (this.#releasesDependencies(entry)) this.#buildOn(log, seq);
      });
      if (typeof resolved !== "object") return resolved;
      // Checked last, because delivering the dependencies raises the bound.
      if (!this.#hasPlausibleLamport(entry)) break;
      queue.shift();
      this.#count(replica, -bytesOf(entry));
      delivered.push(this.#deliver(entry, resolved));
    }
    if (queue.length === 0) this.#queues.delete(replica);
    return undefined;
  }

  #hasPlausibleLamport({ plain }: DecryptedEntry): boolean {
    return (plain?.lamport ?? 0) <= lamportLimitAfter(this.#deliveredCount);
  }

  #passes(entry: DecryptedEntry): boolean {
    const passage = this.#passageOf(entry);
    return passage === "built on" ? this.#isBuiltOn(entry) : passage !== "held back";
  }

  /** Whether this entry releases its dependencies from the gate (invariant 5). */
  #releasesDependencies(entry: DecryptedEntry): boolean {
    if (this.#passageOf(entry) === "through") return true;
    // After a fork, a dependency does not say which branch's entry it means.
    const branches = this.#branches.get(this.#signerOf(entry.replica)) ?? [];
    const isAmbiguous = branches.some((each) => entry.seq > (this.#branchPoints.get(each) ?? 0));
    return this.#isBuiltOn(entry) && !isAmbiguous;
  }

  #isBuiltOn({ replica, seq }: DecryptedEntry): boolean {
    return (this.#builtOn.get(this.#signerOf(replica)) ?? 0) >= seq;
  }

  #buildOn(replica: ReplicaId, seq: number): void {
    const signer = this.#signerOf(replica);
    if ((this.#builtOn.get(signer) ?? 0) >= seq) return;
    this.#builtOn.set(signer, seq);
    const logs = [signer, ...(this.#branches.get(signer) ?? [])];
    this.#logsToRetry.push(...logs.filter((log) => this.#queues.has(log)));
  }

  /**
   * Predicts which of a log's next entries will be delivered as soon as they are stored. It changes
   * no state.
   *
   * @param shownTo how far a log is displayed. An entry's dependencies must already be displayed.
   */
  foresee(
    entries: readonly DecryptedEntry[],
    shownTo: (replica: ReplicaId) => number,
  ): DeliveredEntry[] {
    const predicted: DeliveredEntry[] = [];
    for (const entry of entries) {
      const { replica, seq, plain } = entry;
      const isNext = seq === shownTo(replica) + 1 + predicted.length;
      if (!isNext || plain === undefined || this.#passageOf(entry) !== "through") break;
      const resolved = this.#resolve(entry, () => {});
      if (typeof resolved !== "object" || !this.#hasPlausibleLamport(entry)) break;
      if (resolved.deps.some((dep) => dep.seq > shownTo(dep.replica))) break;
      predicted.push({ entry, ...resolved, lamport: plain.lamport });
    }
    return predicted;
  }

  /** Delivers entries from `foresee`. Nothing may have been delivered since that call. */
  takeForeseen(entries: readonly DeliveredEntry[]): void {
    for (const each of entries) {
      const { replica } = each.entry;
      // It was also read from the store, if another tab announced a later entry during the commit.
      const queued = this.#queues.get(replica)?.shift();
      if (queued !== undefined) this.#count(replica, -bytesOf(queued));
      this.#deliver(each.entry, each);
    }
    this.#version++;
  }

  /** The state that `takeForeseen` would lead to. */
  stateAfter(entries: readonly DeliveredEntry[]): AppliedState {
    const copy = new Delivery(this.state, this.#passageOf);
    copy.takeForeseen(entries);
    return copy.state;
  }

  /**
   * Resolves the entry's dependencies to full ids. If one is undelivered, returns its signer, or
   * undefined for an unknown log.
   *
   * @param waitsFor is called with the undelivered dependency.
   */
  #resolve(
    entry: DecryptedEntry,
    waitsFor: (replica: ReplicaId, seq: number) => void,
  ): Resolved | ReplicaId | undefined {
    const deps: Dependency[] = [];
    const names: Dependency[] = [];
    for (const { replica: prefix, seq } of entry.plain?.deps ?? []) {
      const named = this.#byPrefix.get(prefix);
      if (named === undefined) return undefined;
      // A prefix collision takes 2^32 replicas or brute force. Waiting for all matches is safe.
      for (const replica of named) {
        const one = this.#findDeliveredLog(replica, seq);
        if (one === undefined || (this.#needsNamed && !this.#vector.has(replica))) {
          waitsFor(replica, seq);
          return this.#signerOf(replica);
        }
        deps.push({ replica: one, seq });
        names.push({ replica, seq });
      }
    }
    return { deps, named: names };
  }

  /**
   * Finds a log whose entry `seq` was delivered. It tries `replica` first, then the other logs of
   * the same signer, because the entry may have moved to a branch.
   */
  #findDeliveredLog(replica: ReplicaId, seq: number): ReplicaId | undefined {
    const isDelivered = (log: ReplicaId): boolean => (this.#vector.get(log) ?? 0) >= seq;
    if (isDelivered(replica)) return replica;
    const signer = this.#signerOf(replica);
    const branches = this.#branches.get(signer);
    return branches && [signer, ...branches].find(isDelivered);
  }

  #signerOf(replica: ReplicaId): ReplicaId {
    return this.#signers.get(replica) ?? replica;
  }

  #deliver(entry: DecryptedEntry, { deps, named }: Resolved): DeliveredEntry {
    const { replica, seq } = entry;
    this.#deliveredCount += seq - (this.#vector.get(replica) ?? 0);
    this.#vector.set(replica, seq);
    for (const dependency of deps) {
      const head = this.#frontier.get(dependency.replica);
      if (head !== undefined && head <= dependency.seq) this.#frontier.delete(dependency.replica);
    }
    if (entry.branch?.seq === seq) {
      const { signer } = entry.branch;
      // The branch's first entry follows the history that it shares with the signer's log.
      if ((this.#frontier.get(signer) ?? seq) < seq) this.#frontier.delete(signer);
    }
    if ((this.#frontier.get(replica) ?? 0) < seq) this.#frontier.set(replica, seq);
    const lamport = entry.plain?.lamport ?? this.#lamport;
    this.#lamport = Math.max(this.#lamport, lamport);
    return { entry, deps, named, lamport };
  }
}

function bytesOf({ plain }: DecryptedEntry): number {
  let bytes = 0;
  for (const { payload } of plain?.operations ?? []) bytes += payload.length;
  return bytes;
}

/** Converts a delivered entry to the form that the store applies. */
export function readyOf(
  { entry, deps, named, lamport }: DeliveredEntry,
  appliedAtMs: number,
): ReadyEntry {
  const { replica, seq, hash, plain, nonces, openedAt } = entry;
  const [document, operations] = [plain?.document, plain?.operations ?? []];
  return {
    replica,
    seq,
    hash,
    lamport,
    deps,
    document,
    operations,
    nonces,
    openedAt,
    appliedAtMs,
    ...(deps.some(({ replica: one }, at) => one !== named[at]?.replica) && { named }),
    ...ifBranch(entry.branch),
  };
}
