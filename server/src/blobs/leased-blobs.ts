/**
 * The blobs of a store whose tables say what is leased, and whose bytes lie somewhere else. Bytes are
 * on the disk before the tables name them and stay until the tables no longer do, so whatever is cut
 * short leaves bytes that nobody names, never a name without bytes. What is left over, and what was
 * lost all the same, is found by taking stock.
 */
import type { Env } from "@skein/shared/env.ts";
import type { BlobId, SpaceTag } from "@skein/shared/id/id.ts";
import { blobIdOf } from "@skein/shared/log/blob.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import type { Job } from "../base/sweeper.ts";
import {
  type PutBlob,
  type BlobBytes,
  type CopyName,
  newCopyName,
  writtenAtMs,
} from "./blob-bytes.ts";
import { QuotaExceeded, StoreUnavailable } from "../base/store-errors.ts";

/**
 * The blobs of one space, or those that owners have "released": records of dropped blobs, and the
 * blobs of spaces whose final order, which has a snapshot digest of zeros, was carried out.
 */
export type ReclaimScope = SpaceTag | "released";

/** What the tables are asked; leases, counters and quotas are theirs, each verb one transaction. */
export interface BlobTable {
  /** As `RelayStore.keepBlobs`. */
  keep(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly BlobId[]>;
  /**
   * Counts a blob of `size` bytes and names its copy, unless one is named already; then the lease of
   * that is renewed.
   */
  name(space: SpaceTag, id: BlobId, copy: Copy, untilMs: number): Promise<Naming>;
  copyOf(space: SpaceTag, id: BlobId): Promise<CopyName | undefined>;
  /** As `RelayStore.dropBlobs`; the copies that have no name any more. */
  drop(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly CopyName[]>;
  /** As `RelayStore.sweepBlobs`, with the copies that have no name any more. */
  sweep(nowMs: number, countMax: number): Promise<SweptBlobs>;
  /** As `sweep`, within a scope. */
  reclaim?(scope: ReclaimScope, endedByMs: number, countMax: number): Promise<SweptBlobs>;
  /** Forgets blobs of which nothing is left; how many were still named. */
  lose(copies: readonly CopyName[]): Promise<number>;
  /** Ascending, as `BlobBytes.list`. */
  copies(countMax: number, after?: CopyName): Promise<readonly CopyName[]>;
}

export type Naming =
  | "named"
  /** Another copy is. */
  | "kept"
  | "dropped"
  /** The space would have grown beyond its bounds. */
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
  /** So many were spoilt or gone: whoever holds them is told that they are lacking. */
  readonly onLost?: (count: number) => void;
  /** Bytes on their way to the disk; beyond, `put` rejects as "busy". */
  readonly waitingBytesMax?: number;
}

/** What a disk takes that stalls for a second or two. */
const waitingBytesMax = 33_554_432;
/** Younger bytes that no table names may be on their way into one. */
const nameWithinMs = 86_400_000;

export class LeasedBlobs {
  readonly #options: LeasedBlobsOptions;
  readonly #underway = new Set<Promise<unknown>>();
  #waitingBytes = 0;
  #closed = false;
  /** Up to where stock was taken; undefined: from the beginning. */
  #counted: CopyName | undefined;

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
      const words = `${this.#waitingBytes} bytes of blobs wait for the disk`;
      return Promise.reject(new StoreUnavailable("busy", words));
    }
    this.#waitingBytes += bytes.length;
    const put = this.#put(space, id, bytes, untilMs).finally(() => {
      this.#waitingBytes -= bytes.length;
      this.#underway.delete(put);
    });
    this.#underway.add(put);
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
    const { count = 0, copies = [] } = (await table.reclaim?.(scope, endedByMs, countMax)) ?? {};
    await bytes.delete(copies);
    return count;
  }

  /**
   * Compares the next so many copies with those that are named: deletes what nobody has named for a
   * day, and has the tables forget what is not there. Less than `countMax`: that was all.
   */
  async takeStock(countMax: number): Promise<number> {
    const { table, bytes, env } = this.#options;
    const lying = await bytes.list(countMax, this.#counted);
    const named = await table.copies(countMax, this.#counted);
    // Of a list that goes on, nothing is known behind its end.
    const ends = [lying, named].flatMap((list) => (list.length < countMax ? [] : list.slice(-1)));
    const end = ends.toSorted()[0];
    const isCounted = (name: CopyName): boolean => end === undefined || name <= end;
    const [isLying, isNamed] = [new Set(lying), new Set(named)];

    const oldMs = env.clock.now() - nameWithinMs;
    await bytes.delete(
      lying.filter((name) => isCounted(name) && !isNamed.has(name) && writtenAtMs(name) < oldMs),
    );
    const lost: CopyName[] = [];
    for (const name of named) {
      // Perhaps it was written while stock was taken.
      const isMissing = isCounted(name) && !isLying.has(name);
      if (isMissing && (await bytes.get(name)) === undefined) lost.push(name);
    }
    await this.#lose(lost);
    this.#counted = end;
    return end === undefined ? 0 : countMax;
  }

  /** For the relay's sweeper. */
  get stocktaking(): Job {
    return {
      name: "unreferenced blob data",
      everyMs: nameWithinMs,
      countMax: 1_000,
      slice: (countMax) => this.takeStock(countMax),
    };
  }

  /** Takes nothing any more; resolves when what was taken has reached the disk, or has failed to. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.allSettled(this.#underway);
  }

  async #put(space: SpaceTag, id: BlobId, content: Uint8Array, untilMs: number): Promise<PutBlob> {
    const { table, bytes, env } = this.#options;
    const lacking = await table.keep(space, [id], untilMs);
    if (lacking.length === 0) return "kept";
    const name = newCopyName(id, env);
    await bytes.put(name, content);
    // Where this fails it may have been named all the same: taking stock tells.
    const outcome = await table.name(space, id, { name, size: content.length }, untilMs);
    if (outcome === "named") return "kept";
    await bytes.delete([name]);
    if (outcome === "full") throw new QuotaExceeded();
    return outcome;
  }

  /** Some may have been let go of meanwhile, and are no loss. */
  async #lose(copies: readonly CopyName[]): Promise<void> {
    if (copies.length === 0) return;
    const { table, onLost } = this.#options;
    const count = await table.lose(copies);
    if (count > 0) onLost?.(count);
  }
}
