/**
 * Caches batches of log entries until they are decrypted. They arrive faster than they are
 * applied, and reading them back costs more than writing did. Those that do not fit are read later.
 */
import type { ReplicaId } from "../id/id.ts";
import { bodyBytes, type Entry } from "../log/entry.ts";
import type { HashedBatch } from "./decryption.ts";
import { getOrInsert } from "../bytes/maps.ts";

/** The approximate memory of an entry without its body: objects and a hash. */
const entryBytes = 256;

export class EncryptedBatchCache {
  readonly #bytesMax: number;
  readonly #batches = new Map<ReplicaId, HashedBatch[]>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** A log's batches must be added in order. Gaps between them are allowed. */
  add(batch: HashedBatch): void {
    const bytes = bytesOf(batch.entries);
    if (this.#bytes + bytes > this.#bytesMax) return;
    this.#bytes += bytes;
    getOrInsert(this.#batches, batch.replica, () => []).push(batch);
  }

  /** Removes and returns the cached batch that starts at `seq`. Earlier batches are discarded. */
  take(replica: ReplicaId, seq: number): HashedBatch | undefined {
    const queue = this.#batches.get(replica);
    for (let batch = queue?.[0]; queue !== undefined && batch !== undefined; batch = queue[0]) {
      if (batch.first > seq) return undefined;
      queue.shift();
      if (queue.length === 0) this.#batches.delete(replica);
      this.#bytes -= bytesOf(batch.entries);
      if (batch.first === seq) return batch;
    }
    return undefined;
  }
}

const bytesOf = (entries: readonly Entry[]): number =>
  bodyBytes({ entries }) + entryBytes * entries.length;
