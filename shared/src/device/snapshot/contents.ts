/**
 * Encodes the parts of a snapshot (docs/protocol.md section 12.4): messages, raw operations, and
 * the nonces from which each writing tab (a session) derives its key. The encoding is canonical, so
 * equal content has equal hashes. No part records when a device applied something.
 */
import { Malformed } from "../../bytes/malformed.ts";
import { decode, type Reader } from "../../bytes/reader.ts";
import { Writer } from "../../bytes/writer.ts";
import { compareStamps, type OpId, type Stamp } from "../../crdt/crdt.ts";
import {
  bytesOfId,
  idBytes,
  prefixOf,
  replicaId,
  type ReplicaId,
  replicaPrefix,
  type ReplicaPrefix,
} from "../../id/id.ts";
import { hashBytes, sessionNonceBytes } from "../../log/entry.ts";
import { dependenciesMax, lamportMax, plainBytesMax } from "../../log/plain.ts";
import { limits } from "../../protocol/limits.ts";
import type { KeptOperation } from "../operation-rows.ts";
import type { Dependency } from "../store.ts";
import {
  concernsMessages,
  cutLimits,
  messageKind,
  type SnapshotMessage,
} from "./channel-format.ts";
import { type ManifestLog, readTime, writeTime } from "./manifest.ts";

/** A raw operation without device-local fields. */
export type SnapshotOperation = Omit<KeptOperation, "appliedAtMs">;

/** Session nonces by log, then by the seq of the entry that opened the session. */
export type Sessions = ReadonlyMap<ReplicaId, ReadonlyMap<number, Uint8Array>>;

const operationsMax = 4_194_304;
const sessionsMax = 4_194_304;

// Segments

/** A batch of a channel's messages, and the operations on them, such as edits and reactions. */
export interface SegmentContent {
  readonly messages: readonly SnapshotMessage[];
  readonly operations: readonly SnapshotOperation[];
}

/**
 * `list(author 16) ‖ list(author index, … ‖ wall clock varint ‖ text)`, both ascending, and then
 * the operations if there are any.
 */
export function encodeSegment({ messages, operations }: SegmentContent): Uint8Array<ArrayBuffer> {
  const writer = new Writer(4_096);
  const stamps = new StampWriter(writer, messages);
  writer.list(messages, (to, message) => {
    stamps.write(message);
    to.varint(message.timeMs).text(message.text);
  });
  if (operations.length > 0) writer.raw(encodeOperations(operations));
  return writer.finish();
}

/** Returns views of `bytes`. @param replicas the snapshot's logs, for resolving id prefixes. */
export const decodeSegment = (
  bytes: Uint8Array,
  replicas: readonly ReplicaId[],
): SegmentContent | Malformed =>
  decode(bytes, (reader) => {
    const stamps = new StampReader(reader);
    const messages = reader.list(cutLimits.messagesMax, (from) => ({
      ...stamps.read(),
      timeMs: from.varint(),
      text: from.text(limits.postBytesMax),
    }));
    stamps.end();
    if (reader.remaining === 0) return { messages, operations: [] };
    const operations = readOperations(reader, replicas);
    // Any other kind would bypass the checks of the part that it belongs in.
    const isForeign = operations.some(
      ({ kind }) => kind === messageKind || !concernsMessages(kind),
    );
    if (isForeign || operations.length === 0)
      throw new Malformed("a segment's operations are invalid");
    return { messages, operations };
  });

// Operations

/** Each operation once, in the total order. After a fork, two segments can hold the same one. */
export const distinctOperations = (all: readonly SnapshotOperation[]): SnapshotOperation[] =>
  all
    .toSorted(compareStamps)
    .filter((each, at, sorted) => at === 0 || compareStamps(sorted[at - 1] ?? each, each) !== 0);

/** Compares by identity, which is enough to tell that a step has left a list unchanged. */
export const isSameOperations = (
  a: readonly SnapshotOperation[],
  b: readonly SnapshotOperation[],
): boolean => a.length === b.length && a.every((each, at) => each === b[at]);

export function encodeOperations(
  operations: readonly SnapshotOperation[],
): Uint8Array<ArrayBuffer> {
  const writer = new Writer(4_096);
  const stamps = new StampWriter(writer, operations);
  writer.list(operations, (to, operation) => {
    stamps.write(operation);
    to.varint(operation.kind).bytes(operation.payload).fixed(operation.hash, hashBytes);
    to.list(namedBy(operation.deps), (at, { prefix, seq }) =>
      at.raw(bytesOfId(prefix)).varint(seq),
    );
    writeTime(to, operation.timeMs);
  });
  return writer.finish();
}

interface NamedDependency {
  readonly prefix: ReplicaPrefix;
  readonly seq: number;
}

/**
 * Converts dependencies back to the prefixes that entries use. A prefix may resolve to several
 * replicas on one device, but is written once.
 */
function namedBy(deps: readonly Dependency[]): NamedDependency[] {
  const named = new Map<string, NamedDependency>();
  for (const { replica, seq } of deps) {
    const prefix = prefixOf(replica);
    named.set(`${prefix}:${seq}`, { prefix, seq });
  }
  return [...named.values()];
}

/** Returns views of `bytes`. @param replicas the snapshot's logs, for resolving id prefixes. */
export const decodeOperations = (
  bytes: Uint8Array,
  replicas: readonly ReplicaId[],
): SnapshotOperation[] | Malformed => decode(bytes, (reader) => readOperations(reader, replicas));

function readOperations(reader: Reader, replicas: readonly ReplicaId[]): SnapshotOperation[] {
  const byPrefix = Map.groupBy(replicas, prefixOf);
  const stamps = new StampReader(reader);
  const operations = reader.list(operationsMax, (from) => {
    const stamp = stamps.read();
    const kind = from.varint();
    if (kind === 0) throw new Malformed("an operation has kind 0");
    const payload = from.bytes(plainBytesMax);
    const hash = from.raw(hashBytes);
    const named = from.list(dependenciesMax, readNamed);
    if (new Set(named.map(({ prefix, seq }) => `${prefix}:${seq}`)).size < named.length) {
      throw new Malformed("a dependency is listed twice");
    }
    const deps = named.flatMap((each) => namedIn(byPrefix, each));
    return { ...stamp, kind, payload, hash, deps, timeMs: readTime(from) };
  });
  stamps.end();
  return operations;
}

function readNamed(reader: Reader): NamedDependency {
  const prefix = replicaPrefix(reader.raw(idBytes.prefix));
  const seq = reader.varint();
  if (seq === 0) throw new Malformed("a dependency has seq 0");
  return { prefix, seq };
}

function namedIn(
  byPrefix: ReadonlyMap<ReplicaPrefix, readonly ReplicaId[]>,
  { prefix, seq }: NamedDependency,
): Dependency[] {
  const named = byPrefix.get(prefix);
  if (named === undefined) throw new Malformed("a dependency refers to an unknown log");
  return named.map((replica) => ({ replica, seq }));
}

// Sessions

/** `list(replica 16 ‖ list(seq delta varint ‖ nonce 16))`, both ascending. */
export function encodeSessions(sessions: Sessions): Uint8Array<ArrayBuffer> {
  const logs = [...sessions].filter(([, nonces]) => nonces.size > 0);
  return new Writer(4_096)
    .list(logs.sort(byText), (to, [replica, nonces]) => {
      let before = 0;
      to.raw(bytesOfId(replica));
      to.list(
        [...nonces].sort(([a], [b]) => a - b),
        (at, [seq, nonce]) => {
          at.varint(seq - before).fixed(nonce, sessionNonceBytes);
          before = seq;
        },
      );
    })
    .finish();
}

export const decodeSessions = (
  bytes: Uint8Array,
): Map<ReplicaId, Map<number, Uint8Array>> | Malformed =>
  decode(bytes, (reader) => {
    const sessions = new Map<ReplicaId, Map<number, Uint8Array>>();
    let last = "";
    const logs = reader.listLength(limits.logsEverMax);
    for (let log = 0; log < logs; log++) {
      const replica = replicaId(reader.raw(idBytes.replica));
      if (replica <= last) throw new Malformed("logs not in ascending order");
      last = replica;
      const nonces = new Map<number, Uint8Array>();
      const count = reader.listLength(sessionsMax);
      if (count === 0) throw new Malformed("a log has no sessions");
      for (let at = 0, seq = 0; at < count; at++) {
        const distance = reader.varint();
        seq += distance;
        if (distance === 0 || seq > Number.MAX_SAFE_INTEGER)
          throw new Malformed("a session's seq is invalid");
        nonces.set(seq, reader.raw(sessionNonceBytes).slice());
      }
      sessions.set(replica, nonces);
    }
    return sessions;
  });

/** For each branch of a forked log, the nonces of sessions that began before it split off. */
export function inheritedNonces(
  logs: readonly Pick<ManifestLog, "replica" | "branch">[],
  sessions: Sessions,
): Map<ReplicaId, Map<number, Uint8Array>> {
  const branches = new Map(logs.map(({ replica, branch }) => [replica, branch]));
  const found = new Map<ReplicaId, Map<number, Uint8Array>>();
  for (const { replica, branch } of logs) {
    const nonces = new Map<number, Uint8Array>();
    let below = branch;
    // This terminates, because a parent starts before its branch.
    for (let seq = branch?.seq ?? 0; below?.parent !== undefined;) {
      for (const [opened, nonce] of sessions.get(below.parent) ?? []) {
        if (opened < seq) nonces.set(opened, nonce);
      }
      below = branches.get(below.parent);
      seq = below?.seq ?? 0;
    }
    if (nonces.size > 0) found.set(replica, nonces);
  }
  return found;
}

const byText = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a < b ? -1 : 1;

// Stamps

/** Writes the authors, then each stamp as `author index ‖ seq ‖ index u8 ‖ Lamport delta`. */
class StampWriter {
  readonly #writer: Writer;
  readonly #authorIndexes: ReadonlyMap<ReplicaId, number>;
  #lamport = 0;

  constructor(writer: Writer, stamped: readonly Stamp[]) {
    const authors = [...new Set(stamped.map(({ id }) => id.replica))].sort();
    writer.list(authors, (to, author) => to.raw(bytesOfId(author)));
    this.#writer = writer;
    this.#authorIndexes = new Map(authors.map((author, authorIndex) => [author, authorIndex]));
  }

  write({ id, lamport }: Stamp): void {
    const authorIndex = this.#authorIndexes.get(id.replica);
    if (authorIndex === undefined) throw new Error(`${id.replica} is not a listed author`);
    this.#writer.varint(authorIndex).varint(id.seq).u8(id.index);
    this.#writer.varint(lamport - this.#lamport);
    this.#lamport = lamport;
  }
}

class StampReader {
  readonly #reader: Reader;
  readonly #authors: readonly ReplicaId[];
  readonly #used = new Set<number>();
  #before: Stamp | undefined;

  constructor(reader: Reader) {
    this.#reader = reader;
    this.#authors = reader.list(limits.logsEverMax, (from) => replicaId(from.raw(idBytes.replica)));
    this.#authors.forEach((author, at) => {
      if (at > 0 && author <= (this.#authors[at - 1] ?? "")) {
        throw new Malformed("authors not in ascending order");
      }
    });
  }

  /** Throws `Malformed` unless the stamp sorts after the previous one. */
  read(): Stamp {
    const authorIndex = this.#reader.varint();
    const replica = this.#authors[authorIndex];
    if (replica === undefined) throw new Malformed(`author index ${authorIndex} is out of range`);
    this.#used.add(authorIndex);
    const seq = this.#reader.varint();
    const index = this.#reader.u8();
    const lamport = (this.#before?.lamport ?? 0) + this.#reader.varint();
    const id: OpId = { replica, seq, index };
    if (seq === 0 || lamport > lamportMax) throw new Malformed("a stamp is out of range");
    const stamp: Stamp = { id, lamport };
    if (this.#before !== undefined && compareStamps(this.#before, stamp) >= 0) {
      throw new Malformed("the stamps are out of order");
    }
    this.#before = stamp;
    return stamp;
  }

  end(): void {
    if (this.#used.size < this.#authors.length) throw new Malformed("a listed author is unused");
  }
}
