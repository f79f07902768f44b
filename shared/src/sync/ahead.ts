/**
 * Buffers entries of one log that a relay has forwarded but not yet verified. They continue the
 * hash chain, and their sender has proven the log's key. A signature covers all earlier entries, so
 * one check of the last batch verifies the whole buffer.
 *
 * The entries are stored as bytes. As objects, each takes a kilobyte in fifteen allocations, and
 * copying them paused a busy relay for 40 ms per garbage collection. A batch is packed as
 *
 *   varint entries ‖ varint bytes of bodies ‖ varint listings ‖ list(item) ‖ hash of each ‖ signature
 */
import { isMalformed } from "../bytes/malformed.ts";
import { Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { EpochId, ReplicaId } from "../id/id.ts";
import {
  bodyBytes,
  type Entry,
  hashBytes,
  type Batch,
  batchEntriesMax,
  signatureBytes,
} from "../log/entry.ts";
import type { VerifiedBatch } from "../log/store.ts";
import { entriesOfItems, readItems, writeEntries } from "../protocol/items.ts";
import { limits } from "../protocol/limits.ts";
import type { Arrival, BatchSource } from "./batch-source.ts";

/** The initial buffer size, enough for a second of typing. */
const packedBytes = 2_048;

/** Several received batches, merged into one. */
interface Taken {
  readonly batch: VerifiedBatch;
  readonly arrivals: readonly Arrival[];
}

export class Ahead {
  readonly source: BatchSource;
  /** The sequence number and hash of the last buffered entry. */
  to: number;
  hash: Uint8Array;
  /** Whether the time for the signature check is being awaited or has come. */
  turn: "none" | "awaited" | "come" = "none";
  readonly #replica: ReplicaId;
  readonly #publicKey: Uint8Array;
  /** The default epoch, which packed entries omit. */
  readonly #epoch: EpochId | undefined;
  /** The hash before the buffered entries. It is compared by identity, so keep the same array. */
  #previous: Uint8Array;
  #packed: Writer | undefined;
  #bytes = 0;
  #entries = 0;

  /** The first batch to be added must follow `hash`, and must not be from a fork's branch. */
  constructor({ source, batch, publicKey }: Arrival, to: number, hash: Uint8Array) {
    this.source = source;
    this.to = to;
    this.hash = hash;
    this.#replica = batch.replica;
    this.#publicKey = publicKey;
    this.#epoch = batch.entries[0]?.epoch;
    this.#previous = hash;
  }

  get isEmpty(): boolean {
    return this.#entries === 0;
  }

  /** Whether the buffer has reached the size of one batch, all that a frame or database row holds. */
  get isFull(): boolean {
    return this.#entries >= batchEntriesMax || this.#bytes >= limits.batchBytesMax / 2;
  }

  /** @param hashes the hashes of the batch's entries. */
  add({ batch, listings }: Arrival, hashes: readonly Uint8Array[]): void {
    const bytes = bodyBytes(batch);
    const packed = (this.#packed ??= new Writer(packedBytes));
    packed.varint(batch.entries.length).varint(bytes).varint(listings);
    writeEntries(packed, batch.first, batch.entries, this.#epoch);
    for (const hash of hashes) packed.fixed(hash, hashBytes);
    packed.fixed(batch.signature, signatureBytes);
    this.#bytes += bytes;
    this.#entries += batch.entries.length;
    this.to += batch.entries.length;
    this.hash = hashes[hashes.length - 1] ?? this.hash;
  }

  /** Removes as many of the oldest batches as fit in one. Returns them merged and as received. */
  take(): Taken {
    const packed = this.#packed?.finish() ?? new Uint8Array(0);
    const reader = new Reader(packed);
    const first = this.to - this.#entries + 1;
    const [replica, publicKey, previous] = [this.#replica, this.#publicKey, this.#previous];
    const arrivals: Arrival[] = [];
    const entries: Entry[] = [];
    const hashes: Uint8Array[] = [];
    let bytes = 0;
    let restAt = 0;
    while (reader.remaining > 0) {
      const count = reader.varint();
      const more = reader.varint();
      if (entries.length + count > batchEntriesMax || bytes + more > limits.batchBytesMax) break;
      const listings = reader.varint();
      const batch = this.#read(reader, first + entries.length, hashes);
      arrivals.push({ source: this.source, batch, publicKey, listings });
      entries.push(...batch.entries);
      bytes += more;
      restAt = reader.position;
    }
    const [last, head] = [arrivals.at(-1)?.batch, hashes.at(-1)];
    if (last === undefined || head === undefined) throw new Error("No forwarded run is buffered.");
    this.#packed = restAt < packed.length ? new Writer().raw(packed.subarray(restAt)) : undefined;
    this.#previous = head;
    this.#bytes -= bytes;
    this.#entries -= entries.length;
    this.turn = "none";
    const { signature } = last;
    return { batch: { replica, first, entries, signature, publicKey, previous, hashes }, arrivals };
  }

  /** Removes and returns the remaining batches as they were received. */
  giveUp(): readonly Arrival[] {
    const arrivals: Arrival[] = [];
    while (!this.isEmpty) arrivals.push(...this.take().arrivals);
    return arrivals;
  }

  #read(reader: Reader, first: number, hashes: Uint8Array[]): Batch {
    const entries = entriesOfItems(readItems(reader, first), this.#epoch);
    if (isMalformed(entries)) throw entries;
    for (let left = entries.length; left > 0; left--) hashes.push(reader.raw(hashBytes));
    return { replica: this.#replica, first, entries, signature: reader.raw(signatureBytes) };
  }
}
