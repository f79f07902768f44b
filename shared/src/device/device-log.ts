/**
 * Implements `LogStore` on a `Kv`: a device's logs, and the registers (signed values) published
 * beside them. All writes use strict durability, so a resolved write survives a power failure.
 *
 * A log consists of segments and a head row that points to the last segment (the tail). The
 * `sessions` store duplicates the key-derivation nonce of each writing tab. An entry can thus be
 * decrypted without reading its log from the start, even after pruning.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { RecentMap } from "../bytes/recent-map.ts";
import type { RegisterName, ReplicaId, SpaceTag } from "../id/id.ts";
import { beginsAfter, type Branch, ifBranch } from "../log/branch.ts";
import { zeroHash } from "../log/chain.ts";
import { DamagedEntries, type RepairableStore, type Repaired } from "../log/damage.ts";
import { bodyBytes, type Entry, lastSeq, type Batch, batchEntriesMax } from "../log/entry.ts";
import { newerRegister } from "../log/register.ts";
import type {
  Appended,
  Begun,
  LogBase,
  LogHead,
  LogStore,
  Split,
  SplitOff,
  StoredRegister,
  VerifiedBatch,
} from "../log/store.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Kv, Reading, Writing } from "./kv.ts";
import { beginLog } from "./log-beginning.ts";
import { repairLog } from "./log-repair.ts";
import { bundlesOf } from "./register-bundles.ts";
import {
  hasRoom,
  isFull,
  isSameSegment,
  isWhole,
  joined,
  newSegment,
  packBatch,
  type Segment,
  segmentLimits,
  segmentHashes,
  type StoredBatch,
} from "./log-segments.ts";
import { splitLog } from "./log-split.ts";
import {
  baseOf,
  hashAt,
  hashRepeated,
  headOf,
  type HeadRow,
  headRow,
  segmentRow,
  segmentsFrom,
  signerOfRow,
} from "./segment-rows.ts";
import { stores } from "./stores.ts";

/** A row of `registers`. Its key holds replica and name. */
type RegisterRow = Omit<StoredRegister, "replica" | "name">;

/** The tails that were written last, by log. */
type WrittenTails = RecentMap<ReplicaId, Segment>;

const writtenTailsMax = 16;
/** In Chromium, one long read delays every other transaction, including the user's writes. */
const registersPerRead = 256;

/** The stores that an append transaction needs. */
export const appendingStores = [stores.heads, stores.segments, stores.sessions] as const;

/** Reading, repeating or pruning up to corrupted entries rejects with `DamagedEntries`. No log changes. */
export class DeviceLog implements LogStore, RepairableStore {
  readonly #kv: Kv;
  readonly #suite: VerifyingSuite;
  protected readonly tails: WrittenTails = new RecentMap(writtenTailsMax);

  constructor(kv: Kv, suite: VerifyingSuite) {
    this.#kv = kv;
    this.#suite = suite;
  }

  async heads(space: SpaceTag): Promise<readonly LogHead[]> {
    return this.#kv.read([stores.heads], async (tx) => {
      const rows = await tx.range(stores.heads, beginningWith(space));
      return rows.map(({ key, value }) => headOf(partOf<ReplicaId>(key, 1), value as HeadRow));
    });
  }

  async append(space: SpaceTag, batches: readonly VerifiedBatch[]): Promise<readonly Appended[]> {
    if (batches.length === 0) return [];
    return this.#kv.write(appendingStores, "strict", (tx) =>
      appendBatches(tx, this.#suite, space, batches, this.tails),
    );
  }

  async begin(space: SpaceTag, bases: readonly LogBase[]): Promise<readonly Begun[]> {
    if (bases.length === 0) return [];
    return this.#kv.write([stores.heads, stores.segments], "strict", async (tx) => {
      const outcomes: Begun[] = [];
      for (const base of bases) outcomes.push(await beginLog(tx, this.#suite, space, base));
      return outcomes;
    });
  }

  split(space: SpaceTag, split: Split): Promise<SplitOff> {
    return this.#kv.write(appendingStores, "strict", async (tx) => {
      const off = await splitLog(tx, this.#suite, space, split);
      return off.kind === "moved" ? off : putForkProof(tx, this.#suite, space, split, off);
    });
  }

  async read(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    bytesMax: number,
  ): Promise<Batch | undefined> {
    return this.#kv.read([stores.heads, stores.segments], async (tx) => {
      const head = await headRow(tx, space, replica);
      if (head === undefined || first < head.from || first > head.to) return undefined;
      const collector = new BatchCollector(first, bytesMax);
      const log = { tx, suite: this.#suite, space, replica, head };
      try {
        for await (const { batches } of segmentsFrom(log, first, head.to)) {
          for (const batch of batches)
            if (!collector.take(batch)) return collector.run(replica, head.branch);
        }
      } catch (error) {
        // Entries before the corruption are still valid.
        if (!(error instanceof DamagedEntries) || collector.isEmpty) throw error;
      }
      return collector.run(replica, head.branch);
    });
  }

  async hashes(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    last: number,
  ): Promise<readonly Uint8Array[]> {
    return this.#kv.read([stores.heads, stores.segments], async (tx) => {
      const head = await headRow(tx, space, replica);
      const hashes: Uint8Array[] = [];
      if (head === undefined || first < Math.max(1, head.from - 1)) return hashes;
      if (first > head.to || last < first) return hashes;
      const end = Math.min(last, head.to);
      const log = { tx, suite: this.#suite, space, replica, head };
      const collect = async (from: number): Promise<void> => {
        for await (const read of segmentsFrom(log, from, end)) {
          const all = segmentHashes(this.#suite, space, signerOfRow(log), read);
          hashes.push(...all.slice(read.seq - read.begin, end - read.begin + 1));
        }
      };
      if (first < head.from) hashes.push(baseOf(head));
      try {
        await collect(Math.max(first, head.from));
      } catch (error) {
        // Continuing after a corrupted range needs only its last hash, which is stored twice.
        const isFirst = error instanceof DamagedEntries && hashes.length === 0;
        const repeated = isFirst ? await hashRepeated(log, first) : undefined;
        if (repeated === undefined) throw error;
        hashes.push(repeated);
        await collect(first + 1);
      }
      return hashes;
    });
  }

  async repair(space: SpaceTag, batch: VerifiedBatch): Promise<Repaired> {
    return this.#kv.write([stores.heads, stores.segments], "strict", (tx) =>
      repairLog(tx, this.#suite, space, batch),
    );
  }

  /** The nonce of the writer session that this entry starts, or undefined if it starts none. */
  async sessionNonce(
    space: SpaceTag,
    replica: ReplicaId,
    seq: number,
  ): Promise<Uint8Array | undefined> {
    return this.#kv.read([stores.sessions], (tx) => readSessionNonce(tx, space, replica, seq));
  }

  /** The registers of all replicas, or only those of the replica `of`. */
  async registers(space: SpaceTag, of?: ReplicaId): Promise<readonly StoredRegister[]> {
    const all: StoredRegister[] = [];
    const range = {
      ...(of ? beginningWith(space, of) : beginningWith(space)),
      limit: registersPerRead,
    };
    for (;;) {
      const rows = await this.#kv.read([stores.registers], (tx) =>
        tx.range(stores.registers, range),
      );
      for (const { key, value } of rows) {
        const [replica, name] = [partOf<ReplicaId>(key, 1), partOf<RegisterName>(key, 2)];
        all.push({ ...(value as RegisterRow), replica, name });
        range.from = [space, replica, name, 0];
      }
      if (rows.length < registersPerRead) return all;
    }
  }

  async putRegisters(
    space: SpaceTag,
    registers: readonly StoredRegister[],
  ): Promise<readonly boolean[]> {
    if (registers.length === 0) return [];
    return this.#kv.write([stores.registers], "strict", async (tx) => {
      const kept: boolean[] = [];
      for (const register of registers) kept.push(await putRegister(tx, space, register));
      return kept;
    });
  }

  async close(): Promise<void> {
    this.#kv.close();
  }
}

/** Stores the register if it is the newest. The transaction must include `registers`. */
export async function putRegister(
  tx: Writing,
  space: SpaceTag,
  { replica, name, ...row }: StoredRegister,
): Promise<boolean> {
  const key = [space, replica, name];
  const held = (await tx.get(stores.registers, key)) as RegisterRow | undefined;
  if (!newerRegister(row, held)) return false;
  tx.put(stores.registers, key, row);
  // Invalidate the space's summary, which was computed from the earlier registers.
  tx.delete(stores.registers, space);
  tx.delete(stores.registers, [bundlesOf(space), name]);
  return true;
}

export async function readHead(
  tx: Reading,
  space: SpaceTag,
  replica: ReplicaId,
): Promise<LogHead | undefined> {
  const row = await headRow(tx, space, replica);
  return row && headOf(replica, row);
}

export const readSessionNonce = async (
  tx: Reading,
  space: SpaceTag,
  replica: ReplicaId,
  seq: number,
): Promise<Uint8Array | undefined> =>
  (await tx.get(stores.sessions, [space, replica, seq])) as Uint8Array | undefined;

/** Appends inside a transaction over `appendingStores`, by the rules of `LogStore.append`. */
export async function appendBatches(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  batches: readonly VerifiedBatch[],
  tails?: WrittenTails,
): Promise<Appended[]> {
  const replicas = [...new Set(batches.map(({ replica }) => replica))];
  const appenders = await Promise.all(
    replicas.map(async (replica) => {
      const log = await LogAppender.load(tx, suite, space, replica, tails?.get(replica));
      return [replica, log] as const;
    }),
  );
  const logs = new Map(appenders);
  const outcomes: Appended[] = [];
  for (const batch of batches) {
    const log = logs.get(batch.replica);
    if (log === undefined) throw new Error(`log ${batch.replica} was not loaded`);
    outcomes.push(await log.append(batch));
  }
  for (const [replica, log] of logs) {
    const tail = log.flush();
    if (tail !== undefined) tails?.set(replica, tail);
  }
  return outcomes;
}

/** After a forked log is split in two, stores the conflicting entries that prove the fork. */
export async function putForkProof<Off extends SplitOff>(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  { proof }: Split,
  off: Off,
): Promise<Off> {
  if (proof === undefined) return off;
  const [kept] = await appendBatches(tx, suite, space, [proof]);
  return kept?.kind === "held" ? { ...off, proven: kept.head } : off;
}

/** The fields of a head row that appending never changes. */
function baseAndBranch(
  head: HeadRow | undefined,
  { first, previous, branch }: VerifiedBatch,
): Pick<HeadRow, "base" | "branch"> {
  if (head !== undefined)
    return { ...(head.base && { base: head.base }), ...ifBranch(head.branch) };
  return { ...(first > 1 && { base: previous.slice() }), ...ifBranch(branch) };
}

/** Appends to one log within one transaction. `flush` writes the last segment and the head. */
class LogAppender {
  readonly #tx: Writing;
  readonly #suite: VerifyingSuite;
  readonly #space: SpaceTag;
  readonly #replica: ReplicaId;
  #head: HeadRow | undefined;
  #tail: Segment | undefined;
  #changed = false;

  private constructor(
    tx: Writing,
    suite: VerifyingSuite,
    space: SpaceTag,
    replica: ReplicaId,
    head: HeadRow | undefined,
    tail: Segment | undefined,
  ) {
    this.#tx = tx;
    this.#suite = suite;
    this.#space = space;
    this.#replica = replica;
    this.#head = head;
    this.#tail = tail;
  }

  static async load(
    tx: Writing,
    suite: VerifyingSuite,
    space: SpaceTag,
    replica: ReplicaId,
    written: Segment | undefined,
  ): Promise<LogAppender> {
    const head = await headRow(tx, space, replica);
    // A full tail takes no more entries, so skip the cost of reading and checking it.
    const isOpen = head && !isFull(head.tail, head.to);
    const row = isOpen ? await segmentRow(tx, space, replica, head.tail) : undefined;
    const tail = row && row.ends.length < segmentLimits.redecryptedBatchesMax ? row : undefined;
    // Entries added to a corrupted or partly repaired tail would be unreadable too.
    const known = tail && written && isSameSegment(tail, written) ? written : undefined;
    const isIntact = tail !== undefined && (known !== undefined || isWhole(suite, tail));
    const whole = isIntact && tail.last === head?.to ? (known ?? tail) : undefined;
    return new LogAppender(tx, suite, space, replica, head, whole);
  }

  async append(batch: VerifiedBatch): Promise<Appended> {
    const to = this.#head?.to ?? beginsAfter(batch);
    if (batch.first > to + 1) return { kind: "gap", to };
    if (this.#head === undefined) {
      if (to === 0 && !equalBytes(batch.previous, zeroHash)) {
        throw new Error(`a first batch, from seq ${batch.first}, has a previous hash`);
      }
    } else if (!(await this.#continuedBy(batch, this.#head))) {
      return { kind: "fork", head: headOf(this.#replica, this.#head) };
    }
    const news = lastSeq(batch) > to;
    if (news) this.#add(batch, to);
    if (this.#head === undefined) throw new Error("the batch has no entries");
    return { kind: "held", head: headOf(this.#replica, this.#head), news };
  }

  /** Returns the tail, if it has changed. */
  flush(): Segment | undefined {
    if (!this.#changed || this.#head === undefined || this.#tail === undefined) return undefined;
    this.#putTail(this.#head.tail, this.#tail);
    this.#tx.put(stores.heads, [this.#space, this.#replica], this.#head);
    return this.#tail;
  }

  /** Compares the newest entry that the log and the batch share. Its hash covers earlier ones. */
  async #continuedBy(batch: VerifiedBatch, head: HeadRow): Promise<boolean> {
    const common = Math.min(head.to, lastSeq(batch));
    const theirs = common < batch.first ? batch.previous : batch.hashes[common - batch.first];
    if (theirs === undefined) throw new Error(`the batch lacks the hash of seq ${common}`);
    // Entries below the base cannot be compared, and are not needed.
    if (common < head.from - 1) return true;
    return equalBytes(theirs, await this.#hashAt(common, head));
  }

  async #hashAt(seq: number, head: HeadRow): Promise<Uint8Array> {
    if (seq === head.to) return head.hash;
    // The tail in memory may be newer than its row.
    if (this.#changed && this.#tail !== undefined) this.#putTail(head.tail, this.#tail);
    const log = { tx: this.#tx, suite: this.#suite, space: this.#space, replica: this.#replica };
    return hashAt({ ...log, head }, seq);
  }

  /** Appends the entries of `batch` after `to`. */
  #add(batch: VerifiedBatch, to: number): void {
    const first = to + 1;
    const entries = batch.entries.slice(first - batch.first);
    const last = lastSeq(batch);
    const hash = batch.hashes[batch.hashes.length - 1];
    if (hash === undefined) throw new Error("the batch has no hashes");
    const group = packBatch({ first, entries, signature: batch.signature });
    const head = this.#head;
    const tail = this.#tail;
    const joins = head !== undefined && tail && hasRoom(head.tail, tail, group.length);
    if (head && tail && !joins && this.#changed) this.#putTail(head.tail, tail);
    this.#tail = joins
      ? joined(this.#suite, tail, group, last)
      : newSegment(this.#suite, head?.hash ?? batch.previous, group, last);
    this.#head = {
      publicKey: head?.publicKey ?? batch.publicKey,
      from: head?.from ?? first,
      to: last,
      hash,
      tail: joins ? head.tail : first,
      ...baseAndBranch(head, batch),
    };
    this.#changed = true;
    this.#putSessions(first, entries);
  }

  #putSessions(first: number, entries: readonly Entry[]): void {
    for (const [index, { writer }] of entries.entries()) {
      if (writer.kind !== "opens") continue;
      this.#tx.put(stores.sessions, [this.#space, this.#replica, first + index], writer.nonce);
    }
  }

  #putTail(first: number, tail: Segment): void {
    this.#tx.put(stores.segments, [this.#space, this.#replica, first], tail);
  }
}

/** Collects stored batches into one that ends at a signed head and stays within the limits. */
class BatchCollector {
  readonly #first: number;
  readonly #bytesMax: number;
  readonly #entries: Entry[] = [];
  #bytes = 0;
  #signature: Uint8Array | undefined;

  constructor(first: number, bytesMax: number) {
    this.#first = first;
    this.#bytesMax = bytesMax;
  }

  get isEmpty(): boolean {
    return this.#signature === undefined;
  }

  /** Returns false if `batch` does not fit. The first batch is always accepted. */
  take(batch: StoredBatch): boolean {
    const next = this.#first + this.#entries.length;
    const entries = batch.entries.slice(Math.max(0, next - batch.first));
    if (entries.length === 0) return true;
    const bytes = bodyBytes({ entries });
    const tooMuch =
      this.#bytes + bytes > this.#bytesMax ||
      this.#entries.length + entries.length > batchEntriesMax;
    if (tooMuch && this.#signature !== undefined) return false;
    this.#entries.push(...entries);
    this.#bytes += bytes;
    this.#signature = batch.signature;
    return true;
  }

  run(replica: ReplicaId, branch: Branch | undefined): Batch {
    if (this.#signature === undefined) throw new Error(`no head at or after seq ${this.#first}`);
    const [first, entries, signature] = [this.#first, this.#entries, this.#signature];
    return { replica, first, entries, signature, ...ifBranch(branch) };
  }
}
