/**
 * Repairs log entries that are corrupted in the local store. The store detects the corrupted
 * ranges, or holes (log/damage.ts), and the entries after them are kept. A repair tries the store's
 * spare copy first, and then asks peers.
 *
 *   intact ──a read finds a hole──▶ try spares, then peers ──entries fit──▶ intact (or a smaller hole)
 *
 * Invariants:
 * 1. A replacement is verified against the log's hash chain and signature.
 * 2. Only holes that a read has hit are known. Further reads find the others.
 * 3. For each log, one hole is requested from one session at a time. Every session is asked once
 *    before any is asked again, and each gets time to reply.
 * 4. A log's replacement batches are applied in arrival order, because each needs the preceding hash.
 */
import { SparseMap } from "../bytes/sparse.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { chainHashes, verifyHead, zeroHash } from "../log/chain.ts";
import { DamagedEntries, type Repaired } from "../log/damage.ts";
import { lastSeq, type Batch } from "../log/entry.ts";
import type { VerifiedBatch } from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";

/** A peer from which entries can be requested again (`lend`). */
export interface Holder {
  /** Whether the peer is known to have the log up to `seq`, and can take a request now. */
  mayLend(replica: ReplicaId, seq: number): boolean;
  lend(replica: ReplicaId, first: number, last: number): void;
  isLending(replica: ReplicaId): boolean;
  /** Asks where the peer's logs end. Peers do not announce entries that we listed as stored. */
  refresh?(): void;
}

export interface LogRepairOptions {
  readonly suite: VerifyingSuite;
  readonly space: SpaceTag;
  readonly holders: () => Iterable<Holder>;
  readonly hashes: (
    replica: ReplicaId,
    first: number,
    last: number,
  ) => Promise<readonly Uint8Array[]>;
  readonly repair: (batch: VerifiedBatch) => Promise<Repaired>;
  /** Returns the store's intact spare copies from `first` on, if there are any. */
  readonly readSpares: (
    replica: ReplicaId,
    first: number,
    last: number,
  ) => Promise<Batch | undefined>;
  /** A hole is new or has shrunk. The handler must call `look` and, if that succeeds, `ask`. */
  readonly onUnlooked: (replica: ReplicaId, hole: Hole) => void;
  readonly onHole: (replica: ReplicaId) => void;
  /** Called when a hole has shrunk or is gone. */
  readonly onMended: (replica: ReplicaId) => void;
}

/** An inclusive range of unreadable entries. */
export interface Hole {
  readonly first: number;
  readonly last: number;
}

interface KnownHole extends Hole {
  readonly asked: WeakSet<Holder>;
  readonly refreshed: WeakSet<Holder>;
  /** The search for a spare copy. `done`: none exists, or none fits the preceding entry. */
  readonly look: "due" | "underway" | "done";
}

export class LogRepair {
  readonly #options: LogRepairOptions;
  /** The holes of each log, least recently requested first. */
  readonly #holes = new SparseMap<ReplicaId, readonly KnownHole[]>();
  /** The last queued repair of each log. */
  readonly #pendingRepairs = new SparseMap<ReplicaId, Promise<unknown>>();

  constructor(options: LogRepairOptions) {
    this.#options = options;
  }

  /** The known holes by log. No list is empty. */
  get holes(): ReadonlyMap<ReplicaId, readonly Hole[]> {
    return this.#holes.rows;
  }

  /** Awaits a store read and records any corruption that it reports. Errors are rethrown. */
  async watch<T>(reading: Promise<T>): Promise<T> {
    try {
      return await reading;
    } catch (error) {
      if (error instanceof DamagedEntries) this.#found(error.replica, error);
      throw error;
    }
  }

  #found(replica: ReplicaId, { first, last }: Hole): void {
    const known = this.#holes.get(replica) ?? [];
    if (!known.some((hole) => hole.first === first && hole.last === last)) {
      const others = known.filter((hole) => hole.last < first || hole.first > last);
      const [asked, refreshed] = [new WeakSet<Holder>(), new WeakSet<Holder>()];
      this.#holes.set(replica, [...others, { first, last, asked, refreshed, look: "due" }]);
      this.#options.onHole(replica);
    }
    this.ask();
  }

  /** Requests the open holes. Call it when a peer may have more, or a request timed out. */
  ask(): void {
    for (const [replica, holes] of this.#holes.rows) this.#askFor(replica, holes);
  }

  #askFor(replica: ReplicaId, holes: readonly KnownHole[]): void {
    const holders = [...this.#options.holders()];
    if (holders.some((holder) => holder.isLending(replica))) return;
    if (holes.some(({ look }) => look === "underway")) return;
    for (const hole of holes) {
      const { first, last, asked } = hole;
      // A repair needs the preceding hash, so the adjacent earlier hole goes first.
      if (holes.some((before) => before.last === first - 1)) continue;
      if (hole.look === "due") {
        const others = holes.filter((other) => other !== hole);
        this.#holes.set(replica, [...others, { ...hole, look: "underway" }]);
        return this.#options.onUnlooked(replica, hole);
      }
      const candidates = holders.filter((holder) => holder.mayLend(replica, first));
      const next = candidates.find((holder) => !asked.has(holder)) ?? candidates[0];
      // A peer that sent nothing may have pruned the entries, which only its list of logs shows.
      if (next === undefined || asked.has(next)) {
        for (const holder of holders) {
          if (!hole.refreshed.has(holder)) holder.refresh?.();
          hole.refreshed.add(holder);
        }
      }
      if (next === undefined) continue;
      if (asked.has(next)) for (const holder of candidates) asked.delete(holder);
      asked.add(next);
      this.#holes.set(replica, [...holes.filter((other) => other !== hole), hole]);
      return next.lend(replica, first, last);
    }
  }

  /**
   * Tries to repair a hole from the store's spare copy. It first reads the preceding entry, which
   * any repair needs; if that is corrupted, it is repaired first. Rejects only if the store fails,
   * and the next read that hits the hole then retries.
   * @param publicKey undefined for a log that only the store knows so far.
   */
  async look(
    publicKey: Uint8Array | undefined,
    replica: ReplicaId,
    { first, last }: Hole,
  ): Promise<void> {
    try {
      const previous = await this.#hashBefore(replica, first);
      if (previous !== undefined && publicKey !== undefined) {
        const batch = await this.#options.readSpares(replica, first, last);
        if (batch !== undefined) await this.mend(publicKey, batch);
      }
      this.#looked(replica, "done");
    } catch (error) {
      this.#looked(replica, "due");
      throw error;
    }
  }

  #looked(replica: ReplicaId, look: KnownHole["look"]): void {
    const holes = this.#holes.get(replica)?.map((hole) => ({
      ...hole,
      look: hole.look === "underway" ? look : hole.look,
    }));
    if (holes !== undefined) this.#holes.set(replica, holes);
  }

  /** Whether `batch` could repair a hole. @param heldTo the local log's last entry. */
  wants(batch: Batch, heldTo: number): boolean {
    const last = lastSeq(batch);
    const holes = this.#holes.get(batch.replica) ?? [];
    return last <= heldTo && holes.some((hole) => batch.first <= hole.last && last >= hole.first);
  }

  /**
   * Verifies `batch` and writes it over the corrupted entries. Resolves to whether all its entries
   * are now readable. Rejects only if the store fails.
   */
  mend(publicKey: Uint8Array, batch: Batch): Promise<boolean> {
    const { replica } = batch;
    const repairing = (this.#pendingRepairs.get(replica) ?? Promise.resolve()).then(() =>
      this.#repair(publicKey, batch),
    );
    const turn: Promise<void> = repairing.then(
      () => this.#endRepair(replica, turn),
      () => this.#endRepair(replica, turn),
    );
    this.#pendingRepairs.set(replica, turn);
    return repairing;
  }

  #endRepair(replica: ReplicaId, turn: Promise<void>): void {
    if (this.#pendingRepairs.get(replica) === turn) this.#pendingRepairs.delete(replica);
  }

  async #repair(publicKey: Uint8Array, batch: Batch): Promise<boolean> {
    const { suite, space, repair } = this.#options;
    const previous = await this.#hashBefore(batch.replica, batch.first);
    if (previous === undefined) return false;
    const hashes = chainHashes(suite, space, batch, previous);
    if (!(await verifyHead(suite, space, batch, hashes, publicKey))) return false;
    const outcome = await repair({ ...batch, publicKey, previous, hashes });
    if (outcome === "unfit") return false;
    this.#onRepaired(batch);
    return true;
  }

  /** Returns undefined if that entry is corrupted too, which schedules its repair first. */
  async #hashBefore(replica: ReplicaId, first: number): Promise<Uint8Array | undefined> {
    if (first === 1) return zeroHash;
    try {
      const [hash] = await this.watch(this.#options.hashes(replica, first - 1, first - 1));
      return hash;
    } catch (error) {
      if (error instanceof DamagedEntries) return undefined;
      throw error;
    }
  }

  #onRepaired(batch: Batch): void {
    const { replica } = batch;
    const last = lastSeq(batch);
    const holes = (this.#holes.get(replica) ?? []).flatMap((hole): KnownHole[] => {
      if (hole.last < batch.first || hole.first > last + 1) return [hole];
      // A spare copy that lacked the preceding hash may fit now.
      const look = "due";
      const before = { ...hole, last: Math.min(hole.last, batch.first - 1), look } as const;
      const behind = { ...hole, first: Math.max(hole.first, last + 1), look } as const;
      return [before, behind].filter((each) => each.first <= each.last);
    });
    if (holes.length === 0) this.#holes.delete(replica);
    else this.#holes.set(replica, holes);
    this.#options.onMended(replica);
  }
}
