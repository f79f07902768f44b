/**
 * Slices, halves and empties runs of encoded Yjs structs. Yjs can skip a struct's known prefix
 * itself, but throws if it has garbage-collected that prefix, so the relay slices first.
 */
import { skipValue } from "@skein/shared/bytes/lib0-value.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import {
  contentKinds,
  hasOrigin,
  hasRightOrigin,
  nestingMax,
  readContent,
  skipPlace,
  type StructRun,
} from "./update.ts";

/** One struct, as views into its run. The run has already been validated. */
interface Struct {
  readonly clock: number;
  readonly length: number;
  readonly info: number;
  /** The encoded neighbours or parent. */
  readonly place: Uint8Array;
  /** Undefined for a garbage-collected struct. */
  readonly content: Uint8Array | undefined;
}

/** The part of a run from `clock` on. `clock` must lie within the run. */
export function batchFrom(run: StructRun, clock: number): StructRun {
  const mark = run.marks.findLast((each) => each.clock <= clock);
  const from = new Reader(run.bytes);
  from.raw(mark?.at ?? 0);
  let before = mark?.before ?? 0;
  let struct = readStruct(from, run.client, mark?.clock ?? run.start);
  while (struct.clock + struct.length <= clock) {
    before++;
    struct = readStruct(from, run.client, struct.clock + struct.length);
  }
  const first = new Writer();
  writeStructFrom(first, run.client, struct, clock - struct.clock);
  const moved = first.length - from.position;
  const behind = struct.clock + struct.length;
  return {
    client: run.client,
    start: clock,
    end: run.end,
    count: run.count - before,
    bytes: first.raw(from.rest()).finish(),
    marks: run.marks
      .filter((each) => each.clock >= behind)
      .map((each) => ({ ...each, at: each.at + moved, before: each.before - before })),
  };
}

/** Splits a run in two, unless it is a single struct. */
export function halves(run: StructRun): readonly StructRun[] {
  const count = run.count >>> 1;
  if (count === 0) return [run];
  const from = new Reader(run.bytes);
  let clock = run.start;
  for (let index = 0; index < count; index++) clock += readStruct(from, run.client, clock).length;
  return [
    { ...run, end: clock, count, bytes: from.since(0), marks: [] },
    { ...run, start: clock, count: run.count - count, bytes: from.rest(), marks: [] },
  ];
}

/** Replaces the content with deleted placeholders, so that references keep their position. */
export function emptied(run: StructRun): StructRun {
  const from = new Reader(run.bytes);
  const to = new Writer(run.bytes.length);
  for (let clock = run.start; clock < run.end;) {
    const { length, info, place, content } = readStruct(from, run.client, clock);
    clock += length;
    if (content === undefined) to.u8(0).varint(length);
    else
      to.u8((info & 0xe0) | contentKinds.deleted)
        .raw(place)
        .varint(length);
  }
  return { ...run, bytes: to.finish(), marks: [] };
}

function readStruct(from: Reader, client: number, clock: number): Struct {
  const info = from.u8();
  const placeAt = from.position;
  if (info === 0) {
    return { clock, info, length: from.varint(), place: from.since(placeAt), content: undefined };
  }
  skipPlace(from, info, client, clock);
  const place = from.since(placeAt);
  const contentAt = from.position;
  const length = readContent(from, info & 0x1f);
  return { clock, info, length, place, content: from.since(contentAt) };
}

/** Writes a struct without its first `offset` clocks, as Yjs does. */
function writeStructFrom(to: Writer, client: number, struct: Struct, offset: number): void {
  const { clock, length, info, place, content } = struct;
  if (content === undefined) return void to.u8(0).varint(length - offset);
  if (offset === 0) return void to.u8(info).raw(place).raw(content);
  to.u8(info | hasOrigin)
    .varint(client)
    .varint(clock + offset - 1);
  if (info & hasRightOrigin) {
    const from = new Reader(place);
    if (info & hasOrigin) skipId(from);
    to.raw(from.rest());
  }
  const from = new Reader(content);
  const count = from.varint();
  switch (info & 0x1f) {
    case contentKinds.deleted:
      return void to.varint(count - offset);
    case contentKinds.text:
      return void to.text(utf8.decode(from.raw(count)).slice(offset));
    case contentKinds.values:
      for (let index = 0; index < offset; index++) skipValue(from, nestingMax);
      return void to.varint(count - offset).raw(from.rest());
    default:
      throw new Error(`content of kind ${info & 0x1f} has one clock`);
  }
}

const utf8 = new TextDecoder("utf-8", { ignoreBOM: true });

function skipId(from: Reader): void {
  from.varint();
  from.varint();
}
