/**
 * Encodes and decodes frames (docs/protocol.md section 8), and converts entries between frames,
 * database rows and batches. Decoded values share the input buffer. A caller that
 * retains a part must copy it, or the whole buffer stays in memory.
 */
import { Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { varintLength, Writer } from "../bytes/writer.ts";
import type { EpochId, ReplicaId } from "../id/id.ts";
import { type Entry, type Batch, signatureBytes } from "../log/entry.ts";
import { type FrameByType, type FrameType, layouts } from "./frames.ts";
import {
  assertBodyLength,
  assertDistance,
  entriesLength,
  entriesOfItems,
  readItems,
  writeEntries,
} from "./items.ts";
import { limits } from "./limits.ts";
import type { Frame } from "./messages.ts";

/** Throws `RangeError` for a frame that receivers would reject, which is a bug in the sender. */
export function encodeFrame(frame: Frame): Uint8Array<ArrayBuffer> {
  const writer = new Writer();
  write(writer, frame.type, frame);
  return finish(writer);
}

/** Returns a well-formed frame or the reason why it is not. Its arrays are views of `bytes`. */
export function decodeFrame(bytes: Uint8Array): Frame | Malformed {
  if (bytes.length > limits.frameBytesMax) {
    return new Malformed(`a frame of ${bytes.length} bytes`, "size");
  }
  return decode(bytes, readFrame);
}

/**
 * Encodes `batch` under the sender's log number, as a compact `entry` frame if possible.
 * `epochOfAlias` is the key generation that was announced with that number.
 */
export function frameOfBatch(
  log: number,
  epochOfAlias: EpochId,
  batch: Batch,
): Uint8Array<ArrayBuffer> {
  const only = batch.entries.length === 1 ? batch.entries[0] : undefined;
  if (
    only?.body.kind === "encrypted" &&
    only.writer.kind === "continues" &&
    only.epoch === epochOfAlias
  ) {
    return entryFrame(log, batch, only.writer.distance, only.body.encrypted);
  }
  const numbers = 1 + varintLength(log) + varintLength(batch.first);
  const writer = new Writer(numbers + entriesLength(batch.entries, epochOfAlias) + signatureBytes)
    .u8(layouts.entries.number)
    .varint(log)
    .varint(batch.first);
  writeEntries(writer, batch.first, batch.entries, epochOfAlias);
  return finish(writer.fixed(batch.signature, signatureBytes));
}

/** Extracts the batch from a frame, given the replica and epoch that its log number stands for. */
export function batchOfFrame(
  replica: ReplicaId,
  epochOfAlias: EpochId,
  frame: Extract<Frame, { type: "entry" | "entries" }>,
): Batch | Malformed {
  const { signature } = frame;
  if (frame.type === "entry") {
    const { seq, distance, encrypted } = frame;
    const entry: Entry = {
      epoch: epochOfAlias,
      writer: { kind: "continues", distance },
      body: { kind: "encrypted", encrypted },
    };
    return { replica, first: seq, entries: [entry], signature };
  }
  const entries = entriesOfItems(frame.items, epochOfAlias);
  if (entries instanceof Malformed) return entries;
  return { replica, first: frame.first, entries, signature };
}

/** Encodes entries as one database row: a `list(item)` whose first item states its epoch. */
export function encodeItems(first: number, entries: readonly Entry[]): Uint8Array<ArrayBuffer> {
  const writer = new Writer(entriesLength(entries, undefined));
  writeEntries(writer, first, entries, undefined);
  return writer.finish();
}

/** Decodes the output of `encodeItems`. The arrays are views of `bytes`. */
export function decodeItems(first: number, bytes: Uint8Array): Entry[] | Malformed {
  const items = decode(bytes, (reader) => readItems(reader, first));
  return items instanceof Malformed ? items : entriesOfItems(items, undefined);
}

/** This is the hot path, so it allocates exactly the frame's size. */
function entryFrame(
  log: number,
  batch: Batch,
  distance: number,
  encrypted: Uint8Array,
): Uint8Array<ArrayBuffer> {
  const seq = batch.first;
  assertDistance(seq, distance);
  assertBodyLength(encrypted.length);
  const numbers = varintLength(log) + varintLength(seq) + varintLength(distance);
  return new Writer(1 + numbers + encrypted.length + signatureBytes)
    .u8(layouts.entry.number)
    .varint(log)
    .varint(seq)
    .varint(distance)
    .raw(encrypted)
    .fixed(batch.signature, signatureBytes)
    .finish();
}

function finish(writer: Writer): Uint8Array<ArrayBuffer> {
  if (writer.length > limits.frameBytesMax) {
    throw new RangeError(`A frame of ${writer.length} bytes is too large.`);
  }
  return writer.finish();
}

const readers: readonly ((reader: Reader) => Frame)[] = readersByNumber();

function readersByNumber(): ((reader: Reader) => Frame)[] {
  const found: ((reader: Reader) => Frame)[] = [];
  for (const { number, read } of Object.values(layouts)) found[number] = read;
  return found;
}

function readFrame(reader: Reader): Frame {
  const number = reader.u8();
  const read = readers[number];
  if (read === undefined) throw new Malformed(`frame of unknown type ${number}`, "type");
  return read(reader);
}

/** Generic, so that the compiler sees a type and its layout as a pair. */
function write<T extends FrameType>(writer: Writer, type: T, frame: FrameByType[T]): void {
  const layout = layouts[type];
  layout.write(writer.u8(layout.number), frame);
}
