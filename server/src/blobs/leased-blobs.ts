/**
 * Stores blobs (encrypted file chunks), each with a lease: an expiry time that devices renew.
 * Leases are in a table, and each content ("copy") is stored separately. It is written before its
 * row and deleted after it, so an interruption leaves an orphaned copy, never a dangling row.
 */
import type { Env } from "@skein/shared/env.ts";
import type { BlobId, SpaceTag } from "@skein/shared/id/id.ts";
import { blobIdOf } from "@skein/shared/log/blob.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import type { Job } from "../base/sweeper.ts";
import {
  type PutBlob,
  type BlobBytes,
  blobOfCopy,
  type CopyName,
  newCopyName,
  writtenAtMs,
} from "./blob-bytes.ts";
import { QuotaExceeded, StoreUnavailable } from "../base/store-errors.ts";

/** One space's blobs, or "released": records of deleted blobs, and blobs of deleted spaces. */
export type ReclaimScope = SpaceTag | "released";

export interface ListedBlob {
  readonly id: BlobId;
  /** Grows with the time of its upload. */
  readonly uploaded: number;
}

/** The table of leases, usage counters and quotas. Each method is one transaction. */
export interface BlobTable {
  /** Extends leases, and returns the ids that are not stored. */
  keep(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly BlobId[]>;
  /**
   * Records a copy and counts its size. If the blob has a copy already, renews its lease instead.
   */
  name(space: SpaceTag, id: BlobId, copy: Copy, untilMs: number): Promise<Naming>;
  copyOf(space: SpaceTag, id: BlobId): Promise<CopyName | undefined>;
  copiesOf(space: SpaceTag, countMax: number): Promise<readonly CopyName[]>;
  /** Deletes blobs and bars their upload until `untilMs`. Returns the unreferenced copies. */
  drop(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly CopyName[]>;
  /** Deletes rows whose lease has ended. Also returns the copies that are no longer referenced. */
  sweep(nowMs: number, countMax: number): Promise<SweptBlobs>;
  /** As `sweep`, within a scope. */
  reclaim(scope: ReclaimScope, endedByMs: number, countMax: number): Promise<SweptBlobs>;
  /** Deletes the rows of blobs whose contents are lost, and returns how many there were. */
  lose(copies: readonly CopyName[]): Promise<number>;
  /** Lists names after `after`, ascending. Returns fewer than `countMax` only at the end. */
  copies(countMax: number, after?: CopyName): Promise<readonly CopyName[]>;
}

export type Naming =
  | "named"
  /** Another copy is already recorded. */
  | "kept"
  | "dropped"
  /** The blob would exceed the space's quota. */
  | "full";

export interface Copy {
  readonly name: CopyName;
  readonly size: number;
}

export interface SweptBlobs {
  readonly count: number;
  readonly copies: readonly CopyName[];
}

export interface LeasedBlobsOptions {
  readonly table: BlobTable;
  readonly bytes: BlobBytes;
  readonly env: Env;
  readonly suite: Pick<VerifyingSuite, "hash">;
  /** Called with the number of corrupted or missing blobs, which devices will upload again. */
  readonly onLost?: (count: number) => void;
  /** The limit on bytes waiting to be written. Above it, `put` rejects as "busy". */
  readonly waitingBytesMax?: number;
}

/** Enough to absorb a disk stall of a second or two. */
const waitingBytesMax = 33_554_432;
/** An unreferenced copy younger than this may be about to get its row. */
const orphanAgeMs = 86_400_000;

export class LeasedBlobs {
  readonly #options: LeasedBlobsOptions;
  readonly #pendingPuts = new Set<Promise<unknown>>();
  #waitingBytes = 0;
  #closed = false;
  /** The last name that `takeStock` checked. Undefined starts from the beginning. */
  #checkedUpTo: CopyName | undefined;

  constructor(options: LeasedBlobsOptions) {
    this.#options = options;
  }

  keep(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly BlobId[]> {
    return this.#options.table.keep(space, ids, untilMs);
  }

  put(space: SpaceTag, id: BlobId, bytes: Uint8Array, untilMs: number): Promise<PutBlob> {
    if (this.#closed) return Promise.reject(new StoreUnavailable("closed", "the store is closed"));
    const { waitingBytesMax: bytesMax = waitingBytesMax } = this.#options;
    if (this.#waitingBytes + bytes.length > bytesMax) {
      const message = `${this.#waitingBytes} bytes of blobs are waiting to be written`;
      return Promise.reject(new StoreUnavailable("busy", message));
    }
    this.#waitingBytes += bytes.length;
    const put = this.#put(space, id, bytes, untilMs).finally(() => {
      this.#waitingBytes -= bytes.length;
      this.#pendingPuts.delete(put);
    });
    this.#pendingPuts.add(put);
    return put;
  }

  async get(space: SpaceTag, id: BlobId): Promise<Uint8Array | undefined> {
    const { table, bytes, suite } = this.#options;
    const copy = await table.copyOf(space, id);
    if (copy === undefined) return undefined;
    const found = await bytes.get(copy);
    if (found !== undefined && blobIdOf(suite, found) === id) return found;
    await this.#lose([copy]);
    return undefined;
  }

  async list(space: SpaceTag, countMax: number): Promise<readonly ListedBlob[]> {
    const copies = await this.#options.table.copiesOf(space, countMax);
    return copies.map((copy) => ({ id: blobOfCopy(copy), uploaded: writtenAtMs(copy) }));
  }

  async drop(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<number> {
    const { table, bytes } = this.#options;
    const copies = await table.drop(space, ids, untilMs);
    await bytes.delete(copies);
    return copies.length;
  }

  async sweep(nowMs: number, countMax: number): Promise<number> {
    const { table, bytes } = this.#options;
    const { count, copies } = await table.sweep(nowMs, countMax);
    await bytes.delete(copies);
    return count;
  }

  async reclaim(scope: ReclaimScope, endedByMs: number, countMax: number): Promise<number> {
    const { table, bytes } = this.#options;
    const { count, copies } = await table.reclaim(scope, endedByMs, countMax);
    await bytes.delete(copies);
    return count;
  }

  /**
   * Reconciles the next batch of stored copies with the table. Deletes unreferenced copies older
   * than a day, and rows whose copy is missing. Returns less than `countMax` when the pass is
   * complete.
   */
  async takeStock(countMax: number): Promise<number> {
    const { table, bytes, env } = this.#options;
    const stored = await bytes.list(countMax, this.#checkedUpTo);
    const named = await table.copies(countMax, this.#checkedUpTo);
    // A full page may continue, so compare only up to the earlier end.
    const ends = [stored, named].flatMap((list) => (list.length < countMax ? [] : list.slice(-1)));
    const end = ends.toSorted()[0];
    const isCounted = (name: CopyName): boolean => end === undefined || name <= end;
    const [storedSet, namedSet] = [new Set(stored), new Set(named)];

    const oldMs = env.clock.now() - orphanAgeMs;
    await bytes.delete(
      stored.filter((name) => isCounted(name) && !namedSet.has(name) && writtenAtMs(name) < oldMs),
    );
    const lost: CopyName[] = [];
    for (const name of named) {
      // Check again, since it may have been written between the two listings.
      const isMissing = isCounted(name) && !storedSet.has(name);
      if (isMissing && (await bytes.get(name)) === undefined) lost.push(name);
    }
    await this.#lose(lost);
    this.#checkedUpTo = end;
    return end === undefined ? 0 : countMax;
  }

  /** `takeStock` as a job for the relay's sweeper. */
  get stocktaking(): Job {
    return {
      name: "unreferenced blob data",
      everyMs: orphanAgeMs,
      countMax: 1_000,
      slice: (countMax) => this.takeStock(countMax),
    };
  }

  /** Refuses new writes and waits for the pending ones to settle. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.allSettled(this.#pendingPuts);
  }

  async #put(space: SpaceTag, id: BlobId, content: Uint8Array, untilMs: number): Promise<PutBlob> {
    const { table, bytes, env } = this.#options;
    const lacking = await table.keep(space, [id], untilMs);
    if (lacking.length === 0) return "kept";
    const name = newCopyName(id, env);
    await bytes.put(name, content);
    // If this throws, the row may still have been committed. Leave the copy for `takeStock`.
    const outcome = await table.name(space, id, { name, size: content.length }, untilMs);
    if (outcome === "named") return "kept";
    await bytes.delete([name]);
    if (outcome === "full") throw new QuotaExceeded();
    return outcome;
  }

  /** Copies that were deleted on purpose in the meantime do not count as lost. */
  async #lose(copies: readonly CopyName[]): Promise<void> {
    if (copies.length === 0) return;
    const { table, onLost } = this.#options;
    const count = await table.lose(copies);
    if (count > 0) onLost?.(count);
  }
}
