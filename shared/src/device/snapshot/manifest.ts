/**
 * A snapshot's manifest describes a space's state at a version vector, as references to encrypted
 * objects (docs/protocol.md section 12.3). A new device can start from it instead of replaying
 * entries. A device that has the entries verifies it by rebuilding it and comparing the canonical
 * digest. Modelled on the manifests of OCI images and Perkeep.
 *
 * Invariants:
 * 1. Equal entries give an equal digest. It covers the documents' content, but not the keys, ids or
 *    sizes of objects, or how a CRDT engine serialises its state.
 * 2. Every entry that a manifest refers to lies within its own logs. It is causally closed, as far
 *    as a decoder can check.
 */
import { Malformed } from "../../bytes/malformed.ts";
import { decode, type Reader } from "../../bytes/reader.ts";
import { Writer } from "../../bytes/writer.ts";
import { type OrderKey, orderKey, stampOfKey } from "../../crdt/order-key.ts";
import { entriesWithin, type VersionVector } from "../../clock/version-vector.ts";
import type { Stamp } from "../../crdt/crdt.ts";
import {
  objectBytesMax,
  type ObjectRef,
  readObjectRef,
  writeObjectRef,
} from "../../crypto/encrypted-object.ts";
import {
  type BlobId,
  bytesOfId,
  documentId,
  type DocumentId,
  idBytes,
  type ReplicaId,
  type SpaceTag,
  spaceTag,
} from "../../id/id.ts";
import { type Branch, branchIdOf, ownFirst, signerOf } from "../../log/branch.ts";
import { hashBytes } from "../../log/entry.ts";
import { lamportLimitAfter, operationsMax } from "../../log/plain.ts";
import { publicKeyBytes, replicaIdOf } from "../../log/replica-key.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import { limits } from "../../protocol/limits.ts";
import type { AppliedState, Dependency } from "../store.ts";
import { type AuthorCounts, newestSeqsMax } from "./channel-format.ts";

/** A log's head at the manifest's vector. */
export interface ManifestLog {
  readonly replica: ReplicaId;
  readonly publicKey: Uint8Array;
  /** At least 1. */
  readonly seq: number;
  /** The hash of entry `seq`. */
  readonly hash: Uint8Array;
  /** The log's last known wall clock. */
  readonly timeMs: number | undefined;
  /** Set if the log split off from another after its signer wrote conflicting entries (a fork). */
  readonly branch?: ManifestBranch;
}

export interface ManifestBranch extends Branch {
  /** The log with the entry before the branch's first. Undefined if the branch starts at seq 1. */
  readonly parent: ReplicaId | undefined;
}

export interface PartRef extends ObjectRef {
  /** Set if the object is compressed. It then exceeds `size`. */
  readonly expandedSize?: number;
}

/** A reference to an object, with the digest of its content (invariant 1). */
export interface Stored {
  readonly digest: Uint8Array;
  readonly object: PartRef;
}

export interface SegmentPart extends Stored {
  /** The order key of its first message. */
  readonly first: OrderKey;
  readonly count: number;
}

export interface ChannelPart {
  readonly kind: "channel";
  readonly document: DocumentId;
  readonly newest: OrderKey;
  readonly authors: ReadonlyMap<ReplicaId, AuthorCounts>;
  /** Sorted and non-empty. Each segment extends to the start of the next. */
  readonly segments: readonly SegmentPart[];
  /**
   * Its segments hold the operations on their messages. Otherwise they are *bare*, and the deferred
   * part has all of them. It is the same for all channels of a manifest.
   */
  readonly carriesOperations?: true;
}

/** A note or the catalog. The digest is of the CRDT's canonical state. */
export interface EnginePart extends Stored {
  readonly kind: "engine";
  readonly document: DocumentId;
  /** For each replica, the last entry whose update is included. */
  readonly vector: VersionVector;
}

/** Raw operations, or deferred ones of kinds that the manifest format does not know. */
export interface OperationsPart extends Stored {
  readonly kind: "operations" | "parked";
  readonly document: DocumentId;
}

export type Part = ChannelPart | EnginePart | OperationsPart;

export interface Manifest {
  readonly space: SpaceTag;
  /** By ascending replica. */
  readonly logs: readonly ManifestLog[];
  /**
   * The entries that no other entry depends on, by ascending replica. It also has the heads of all
   * branches of a forked log, because a dependency does not say which it means.
   */
  readonly frontier: readonly Dependency[];
  readonly lamport: number;
  /** The nonces of all writer sessions. */
  readonly sessions: Stored;
  /** By ascending document, then kind. */
  readonly parts: readonly Part[];
}

/**
 * Format 2 adds branches. Without any, format 1 is mandatory, so the encoding is unique. Formats 3
 * and 4 are the same two for a manifest whose channels carry operations, and need a channel.
 */
const formats = { plain: 1, branched: 2 } as const;
const carryingOffset = 2;
/** Added to the format if any object is compressed. Like the references, it is not in the digest. */
const compressedFlag = 0x10;
const kindNumbers = { channel: 1, engine: 2, operations: 3, parked: 4 } as const;
const labels = { manifest: "skein/manifest/1", part: "skein/manifest-part/1" } as const;

/** A device accepts `branchesMax` branches per signer from peers, plus a few of its own. */
const logsOfKeyMax = 2 * limits.branchesMax;
/** Limits the number of non-empty documents times their kinds of parts. */
const partsMax = 262_144;
/** Enough for a channel of about sixty million messages. */
const segmentsMax = 65_536;

// Queries

export const vectorOf = ({ logs }: Pick<Manifest, "logs">): VersionVector =>
  new Map(logs.map(({ replica, seq }) => [replica, seq]));

/** The state of delivery once everything under the manifest is applied. */
export const appliedStateOf = (
  { logs, frontier, lamport }: Pick<Manifest, "logs" | "frontier" | "lamport">,
  version: number,
): AppliedState => ({ version, vector: vectorOf({ logs }), frontier, lamport });

/** Limits the encoded size, because a manifest is loaded whole before it can be verified. */
export const manifestBytesMax = 16 * 1024 * 1024;

/** The total number of entries covered. Entries that branches share are counted once per branch. */
export const entriesIn = ({ logs }: Pick<Manifest, "logs">): number =>
  entriesWithin(vectorOf({ logs }));

export const messagesIn = ({ segments }: ChannelPart): number =>
  segments.reduce((sum, { count }) => sum + count, 0);

export const isBareChannel = (part: Part): boolean =>
  part.kind === "channel" && !part.carriesOperations;

const objectsOf = ({ sessions, parts }: Manifest): PartRef[] => [
  sessions.object,
  ...parts.flatMap((part) =>
    part.kind === "channel" ? part.segments.map(({ object }) => object) : part.object,
  ),
];

/** Every chunk of the manifest's objects, including duplicates. */
export const blobsOf = (manifest: Manifest): BlobId[] =>
  objectsOf(manifest).flatMap(({ chunks }) => chunks);

/** The bytes of all objects, once they are expanded. */
export const sizeOf = (manifest: Manifest): number =>
  objectsOf(manifest).reduce((sum, { size, expandedSize = size }) => sum + expandedSize, 0);

const hasCompressed = (manifest: Manifest): boolean =>
  objectsOf(manifest).some(({ expandedSize }) => expandedSize !== undefined);

/** The digest of a canonically encoded part, which is every part except CRDT states. */
export const partDigest = (suite: VerifyingSuite, plain: Uint8Array): Uint8Array<ArrayBuffer> =>
  suite.hash(labels.part, plain);

/** 32 bytes, equal on all devices that replayed the same entries (invariant 1). */
export const canonicalDigest = (
  suite: VerifyingSuite,
  manifest: Manifest,
): Uint8Array<ArrayBuffer> => {
  const writer = new Writer(4_096);
  write(writer, manifest, 0, (to, { digest }) => to.fixed(digest, hashBytes));
  return suite.hash(labels.manifest, writer.finish());
};

export const compareParts = (a: Part, b: Part): number =>
  a.document === b.document
    ? kindNumbers[a.kind] - kindNumbers[b.kind]
    : a.document < b.document
      ? -1
      : 1;

// Encoding

export function encodeManifest(manifest: Manifest): Uint8Array<ArrayBuffer> {
  const writer = new Writer(4_096);
  const flag = hasCompressed(manifest) ? compressedFlag : 0;
  write(writer, manifest, flag, (to, { digest, object }) => {
    writeObjectRef(to.fixed(digest, hashBytes), object);
    if (flag !== 0) to.varint(object.expandedSize ?? 0);
  });
  return writer.finish();
}

type WriteStored = (to: Writer, stored: Stored) => unknown;

function write(writer: Writer, manifest: Manifest, flag: number, stored: WriteStored): void {
  const { space, logs, frontier, lamport, sessions, parts } = manifest;
  const logTable = new Map(logs.map(({ replica }, logIndex) => [replica, logIndex]));
  const indexOfLog = (replica: ReplicaId): number => {
    const logIndex = logTable.get(replica);
    if (logIndex === undefined) throw new Error(`the manifest lacks the log of ${replica}`);
    return logIndex;
  };
  const isBranched = logs.some(({ branch }) => branch !== undefined);
  const isCarrying = parts.some((part) => part.kind === "channel" && part.carriesOperations);
  const format = isBranched ? formats.branched : formats.plain;
  writer.u8(format + (isCarrying ? carryingOffset : 0) + flag);
  writer.raw(bytesOfId(space));
  writer.list(logs, (to, { publicKey, seq, hash, timeMs, branch }) => {
    to.fixed(publicKey, publicKeyBytes).varint(seq).fixed(hash, hashBytes);
    writeTime(to, timeMs);
    if (!isBranched) return;
    to.u8(branch === undefined ? 0 : 1);
    if (branch === undefined) return;
    to.varint(branch.seq).fixed(branch.hash, hashBytes);
    if (branch.parent !== undefined) to.varint(indexOfLog(branch.parent));
  });
  writer.list(frontier, (to, { replica, seq }) => to.varint(indexOfLog(replica)).varint(seq));
  writer.varint(lamport);
  stored(writer, sessions);
  const writeKey = (to: Writer, key: OrderKey) => {
    const { id, lamport: time } = stampOfKey(key);
    to.varint(time).varint(indexOfLog(id.replica)).varint(id.seq).u8(id.index);
  };
  writer.list(parts, (to, part) => {
    to.raw(bytesOfId(part.document)).u8(kindNumbers[part.kind]);
    switch (part.kind) {
      case "channel":
        writeKey(to, part.newest);
        to.list(byReplica(part.authors), (at, [replica, { count, seqs }]) =>
          at
            .varint(indexOfLog(replica))
            .varint(count)
            .list(seqs, (each, seq) => each.varint(seq)),
        );
        to.list(part.segments, (at, segment) => {
          writeKey(at, segment.first);
          at.varint(segment.count);
          stored(at, segment);
        });
        break;
      case "engine":
        to.list(byReplica(part.vector), (at, [replica, seq]) =>
          at.varint(indexOfLog(replica)).varint(seq),
        );
        stored(to, part);
        break;
      case "operations":
      case "parked":
        stored(to, part);
        break;
    }
  });
}

/** A wall clock that may not be known: `u8 0`, or `u8 1 ‖ ms varint`. */
export function writeTime(to: Writer, timeMs: number | undefined): void {
  if (timeMs === undefined) to.u8(0);
  else to.u8(1).varint(timeMs);
}

export function readTime(reader: Reader): number | undefined {
  const known = reader.u8();
  if (known > 1) throw new Malformed(`a time's flag is ${known}, not 0 or 1`);
  return known === 0 ? undefined : reader.varint();
}

const byReplica = <Value>(map: ReadonlyMap<ReplicaId, Value>): [ReplicaId, Value][] =>
  [...map].sort(([a], [b]) => (a < b ? -1 : 1));

/** Decodes and validates an untrusted manifest. The result does not refer to `bytes`. */
export const decodeManifest = (
  suite: VerifyingSuite,
  space: SpaceTag,
  bytes: Uint8Array,
): Manifest | Malformed =>
  decode(bytes, (reader) => {
    const flagged = reader.u8();
    const number = flagged & ~compressedFlag;
    const readStored: ReadStored = (from) => ({
      digest: from.raw(hashBytes).slice(),
      object: number === flagged ? readObjectRef(from) : readPartRef(from),
    });
    const isCarrying = number > formats.branched;
    const format = isCarrying ? number - carryingOffset : number;
    if (format !== formats.plain && format !== formats.branched) {
      throw new Malformed(`manifest format ${number} is unknown`, "version");
    }
    if (spaceTag(reader.raw(idBytes.space)) !== space) {
      throw new Malformed("the manifest belongs to another space");
    }
    const logs = readLogs(suite, reader, format);
    assertAscending(logs, ({ replica: a }, { replica: b }) => compareText(a, b), "logs");
    const logTable = new LogTable(logs);
    const frontier = reader.list(limits.logsEverMax, (from) => logTable.entry(from));
    assertAscending(frontier, (a, b) => compareText(a.replica, b.replica), "frontier");
    const lamport = reader.varint();
    if (lamport > lamportLimitAfter(entriesIn({ logs }))) {
      throw new Malformed("the Lamport time is implausibly high");
    }
    const sessions = readStored(reader);
    const parts = reader.list(partsMax, (from): Part => {
      const part = readPart(from, logTable, lamport, readStored);
      return isCarrying && part.kind === "channel" ? { ...part, carriesOperations: true } : part;
    });
    if (isCarrying && parts.every(({ kind }) => kind !== "channel"))
      throw new Malformed(`format ${number} needs a channel`);
    assertAscending(parts, compareParts, "parts");
    const manifest = { space, logs, frontier, lamport, sessions, parts };
    if (number !== flagged && !hasCompressed(manifest))
      throw new Malformed("no object is compressed");
    return manifest;
  });

function readLogs(suite: VerifyingSuite, reader: Reader, format: number): ManifestLog[] {
  const read = reader.list(limits.logsEverMax, (from) => readLog(suite, from, format));
  const logs = read.map(({ log }) => log);
  if (format === formats.plain) return logs;
  if (logs.every(({ branch }) => branch === undefined))
    throw new Malformed("format 2 needs a branch");
  const counts = new Map<ReplicaId, number>();
  for (const log of logs) {
    const count = (counts.get(signerOf(log)) ?? 0) + 1;
    if (count > logsOfKeyMax) throw new Malformed("a signer has too many branches");
    counts.set(signerOf(log), count);
  }
  return read.map(({ log, parentAt }) => {
    if (log.branch === undefined || parentAt === undefined) return log;
    const parent = logs[parentAt];
    if (parent === undefined || !isParent(parent, log.branch)) {
      throw new Malformed("a branch has an invalid parent");
    }
    return { ...log, branch: { ...log.branch, parent: parent.replica } };
  });
}

/** Whether `parent` has the same signer, and has the entry before the branch as one of its own. */
const isParent = (parent: ManifestLog, { signer, seq }: Branch): boolean =>
  signerOf(parent) === signer && ownFirst(parent.branch) < seq && parent.seq >= seq - 1;

interface ReadLog {
  readonly log: ManifestLog;
  readonly parentAt: number | undefined;
}

function readLog(suite: VerifyingSuite, reader: Reader, format: number): ReadLog {
  const publicKey = reader.raw(publicKeyBytes).slice();
  const seq = reader.varint();
  if (seq === 0) throw new Malformed("a log has no entries");
  if (seq === Number.MAX_SAFE_INTEGER) throw new Malformed("a log's seq is too high");
  const hash = reader.raw(hashBytes).slice();
  const signer = replicaIdOf(suite, publicKey);
  const log = { replica: signer, publicKey, seq, hash, timeMs: readTime(reader) };
  const isBranch = format === formats.plain ? 0 : reader.u8();
  if (isBranch > 1) throw new Malformed(`a branch flag is ${isBranch}, not 0 or 1`);
  if (isBranch === 0) return { log, parentAt: undefined };
  const first = reader.varint();
  if (first === 0 || first > seq) throw new Malformed(`branch start ${first} is outside 1..${seq}`);
  const branch = { signer, seq: first, hash: reader.raw(hashBytes).slice() };
  return {
    log: { ...log, replica: branchIdOf(suite, branch), branch: { ...branch, parent: undefined } },
    parentAt: first === 1 ? undefined : reader.varint(),
  };
}

type ReadStored = (reader: Reader) => Stored;

function readPartRef(reader: Reader): PartRef {
  const object = readObjectRef(reader);
  const expandedSize = reader.varint();
  if (expandedSize === 0) return object;
  if (expandedSize <= object.size || expandedSize > objectBytesMax)
    throw new Malformed("an expanded size is invalid");
  return { ...object, expandedSize };
}

/** Reads references to logs by index, and checks their bounds (invariant 2). */
class LogTable {
  readonly #logs: readonly ManifestLog[];
  /** The highest sequence number among each signer's logs. */
  readonly #farthest = new Map<ReplicaId, number>();

  constructor(logs: readonly ManifestLog[]) {
    this.#logs = logs;
    for (const log of logs) {
      const signer = signerOf(log);
      this.#farthest.set(signer, Math.max(log.seq, this.#farthest.get(signer) ?? 0));
    }
  }

  /** CRDT peers are identified by signer, so an update may be from any branch. */
  update(reader: Reader): Dependency {
    const log = this.log(reader);
    return this.#upTo(reader, log.replica, this.#farthest.get(signerOf(log)) ?? 0);
  }

  entry(reader: Reader): Dependency {
    const { replica, seq } = this.log(reader);
    return this.#upTo(reader, replica, seq);
  }

  #upTo(reader: Reader, replica: ReplicaId, last: number): Dependency {
    const seq = reader.varint();
    if (seq === 0 || seq > last) throw new Malformed(`entry ${seq} is outside 1..${last}`);
    return { replica, seq };
  }

  log(reader: Reader): ManifestLog {
    const logIndex = reader.varint();
    const log = this.#logs[logIndex];
    if (log === undefined) throw new Malformed(`log index ${logIndex} is out of range`);
    return log;
  }

  key(reader: Reader, lamportMost: number): OrderKey {
    const lamport = reader.varint();
    if (lamport > lamportMost) throw new Malformed("a time exceeds the manifest's");
    const { replica, seq } = this.entry(reader);
    const stamp: Stamp = { id: { replica, seq, index: reader.u8() }, lamport };
    return orderKey(stamp);
  }
}

function readPart(
  reader: Reader,
  logTable: LogTable,
  lamport: number,
  readStored: ReadStored,
): Part {
  const document = documentId(reader.raw(idBytes.document));
  const kind = reader.u8();
  switch (kind) {
    case kindNumbers.channel:
      return readChannel(reader, document, logTable, lamport, readStored);
    case kindNumbers.engine: {
      const rows = reader.list(limits.logsEverMax, (from) => logTable.update(from));
      assertAscending(rows, (a, b) => compareText(a.replica, b.replica), "authors");
      const vector = new Map(rows.map(({ replica, seq }) => [replica, seq]));
      return { kind: "engine", document, vector, ...readStored(reader) };
    }
    case kindNumbers.operations:
      return { kind: "operations", document, ...readStored(reader) };
    case kindNumbers.parked:
      return { kind: "parked", document, ...readStored(reader) };
    default:
      throw new Malformed(`part kind ${kind} is unknown`);
  }
}

function readChannel(
  reader: Reader,
  document: DocumentId,
  logTable: LogTable,
  lamport: number,
  readStored: ReadStored,
): ChannelPart {
  const newest = logTable.key(reader, lamport);
  const rows = reader.list(limits.logsEverMax, (from) => readAuthor(from, logTable));
  assertAscending(rows, ([a], [b]) => compareText(a, b), "authors");
  const segments = reader.list(segmentsMax, (from) => {
    const first = logTable.key(from, lamport);
    const count = from.varint();
    if (count === 0) throw new Malformed("a segment has no messages");
    return { first, count, ...readStored(from) };
  });
  assertAscending(segments, (a, b) => compareText(a.first, b.first), "segments");
  const last = segments.at(-1);
  if (last === undefined || last.first > newest)
    throw new Malformed("no segment holds the newest message");
  const part: ChannelPart = { kind: "channel", document, newest, authors: new Map(rows), segments };
  const written = rows.reduce((sum, [, { count }]) => sum + count, 0);
  if (written !== messagesIn(part)) throw new Malformed("the message counts do not add up");
  return part;
}

function readAuthor(reader: Reader, logTable: LogTable): readonly [ReplicaId, AuthorCounts] {
  const { replica, seq: last } = logTable.log(reader);
  const count = reader.varint();
  const seqs = reader.list(newestSeqsMax, (from) => from.varint());
  // An entry can hold several messages, so a seq may repeat.
  const isInOrder = seqs.every((seq, at) => seq > 0 && seq <= last && seq >= (seqs[at - 1] ?? 0));
  const isWhole = seqs.length === Math.min(count, newestSeqsMax);
  if (!isInOrder || !isWhole || count === 0 || count > last * operationsMax) {
    throw new Malformed("an author's message counts are invalid");
  }
  return [replica, { count, seqs }];
}

const compareText = (a: string, b: string): number => (a === b ? 0 : a < b ? -1 : 1);

function assertAscending<Item>(
  items: readonly Item[],
  compare: (a: Item, b: Item) => number,
  what: string,
): void {
  items.forEach((item, at) => {
    const before = items[at - 1];
    if (before !== undefined && compare(before, item) >= 0) {
      throw new Malformed(`${what} not in ascending order`);
    }
  });
}

/**
 * The objects required to install. Later entries cannot be decrypted without the session nonces, or
 * delivered without the membership record.
 */
export const essentialsOf = ({ sessions, parts }: Manifest): readonly Stored[] => [
  sessions,
  ...parts.flatMap((part) => {
    // Operation kinds newer than the manifest format are deferred, including membership operations.
    const isOfRecord = (): boolean =>
      parts.some(({ kind, document }) => kind === "operations" && document === part.document);
    return part.kind === "operations" || (part.kind === "parked" && isOfRecord()) ? [part] : [];
  }),
];
