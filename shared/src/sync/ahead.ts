/**
 * Entries of one log that a relay has passed on and not taken yet: their chain holds, and their author has
 * proven the key in the session they came by. One signature vouches for all before it, so the head of
 * what has come meanwhile is checked for all of them at once.
 *
 * They wait as bytes. As objects an entry is a kilobyte in fifteen pieces, which the collector copies twice
 * in the second that it may wait: a busy relay stood still for 40 ms at a time. A run is packed as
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
  type Run,
  runEntriesMax,
  signatureBytes,
} from "../log/entry.ts";
import type { VerifiedRun } from "../log/store.ts";
import { entriesOfItems, readItems, writeEntries } from "../protocol/items.ts";
import { limits } from "../protocol/limits.ts";
import type { Arrival, RunSource } from "./run-source.ts";

/** To begin with: what somebody types in a second. */
const packedBytes = 2_048;

/** Runs that were taken together. */
interface Taken {
  readonly run: VerifiedRun;
  readonly arrivals: readonly Arrival[];
}

export class Ahead {
  readonly source: RunSource;
  /** Where the next run goes on. */
  to: number;
  hash: Uint8Array;
  /** The signature's turn was asked for, or has come. */
  turn: "none" | "awaited" | "come" = "none";
  readonly #replica: ReplicaId;
  readonly #publicKey: Uint8Array;
  /** Goes without saying in what is packed. */
  readonly #epoch: EpochId | undefined;
  /** Of the entry before those that wait: the very array that the log has, or that was taken last. */
  #previous: Uint8Array;
  #packed: Writer | undefined;
  #bytes = 0;
  #entries = 0;

  /** @param first the run that will be added first: it goes on after `hash`, and is of no branch. */
  constructor({ source, run, publicKey }: Arrival, to: number, hash: Uint8Array) {
    this.source = source;
    this.to = to;
    this.hash = hash;
    this.#replica = run.replica;
    this.#publicKey = publicKey;
    this.#epoch = run.entries[0]?.epoch;
    this.#previous = hash;
  }

  get isEmpty(): boolean {
    return this.#entries === 0;
  }

  /** One signature cannot vouch for more: a run of that size is all a frame or a row holds. */
  get isFull(): boolean {
    return this.#entries >= runEntriesMax || this.#bytes >= limits.runBytesMax / 2;
  }

  /** @param hashes of its entries. */
  add({ run, listings }: Arrival, hashes: readonly Uint8Array[]): void {
    const bytes = bodyBytes(run);
    const packed = (this.#packed ??= new Writer(packedBytes));
    packed.varint(run.entries.length).varint(bytes).varint(listings);
    writeEntries(packed, run.first, run.entries, this.#epoch);
    for (const hash of hashes) packed.fixed(hash, hashBytes);
    packed.fixed(run.signature, signatureBytes);
    this.#bytes += bytes;
    this.#entries += run.entries.length;
    this.to += run.entries.length;
    this.hash = hashes[hashes.length - 1] ?? this.hash;
  }

  /** The first of them as one run, as many as fit, and how they came. */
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
      if (entries.length + count > runEntriesMax || bytes + more > limits.runBytesMax) break;
      const listings = reader.varint();
      const run = this.#read(reader, first + entries.length, hashes);
      arrivals.push({ source: this.source, run, publicKey, listings });
      entries.push(...run.entries);
      bytes += more;
      restAt = reader.position;
    }
    const [last, head] = [arrivals.at(-1)?.run, hashes.at(-1)];
    if (last === undefined || head === undefined) throw new Error("nothing has gone ahead");
    this.#packed = restAt < packed.length ? new Writer().raw(packed.subarray(restAt)) : undefined;
    this.#previous = head;
    this.#bytes -= bytes;
    this.#entries -= entries.length;
    this.turn = "none";
    const { signature } = last;
    return { run: { replica, first, entries, signature, publicKey, previous, hashes }, arrivals };
  }

  /** How the rest came. */
  giveUp(): readonly Arrival[] {
    const arrivals: Arrival[] = [];
    while (!this.isEmpty) arrivals.push(...this.take().arrivals);
    return arrivals;
  }

  /** @param hashes is given those of its entries. */
  #read(reader: Reader, first: number, hashes: Uint8Array[]): Run {
    const entries = entriesOfItems(readItems(reader, first), this.#epoch);
    if (isMalformed(entries)) throw entries;
    for (let left = entries.length; left > 0; left--) hashes.push(reader.raw(hashBytes));
    return { replica: this.#replica, first, entries, signature: reader.raw(signatureBytes) };
  }
}
