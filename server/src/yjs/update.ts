/**
 * Parses a version 1 Yjs update without Yjs, into runs of encoded structs per client. Structs are
 * self-contained in that version, so runs can be merged and served by copying bytes.
 *
 * It also validates the update, because Yjs trusts its input. A false count allocates gigabytes,
 * and a reference to a later struct of the same client throws, in every client that receives it.
 * `compaction.ts` handles the errors that only applying an update reveals.
 *
 * The format: github.com/yjs/yjs, src/utils/encoding.js and src/structs/, at 13.6.
 */
import { checkJson, skipValue, utf16Length } from "@skein/shared/bytes/lib0-value.ts";
import { Malformed } from "@skein/shared/bytes/malformed.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Deletions } from "./deletions.ts";

/** Consecutive structs of one client. */
export interface StructRun {
  readonly client: number;
  readonly start: number;
  /** The clock after the last struct. */
  readonly end: number;
  readonly count: number;
  readonly bytes: Uint8Array;
  /** Index points at which reading can start, in ascending order. */
  readonly marks: readonly Mark[];
}

/** The struct at `clock` is at byte offset `at` in its run, after `before` other structs. */
export interface Mark {
  readonly clock: number;
  readonly at: number;
  readonly before: number;
}

/** One client's deleted clocks, as alternating starts and ends of sorted, disjoint ranges. */
export interface DeletedRanges {
  readonly client: number;
  readonly ranges: readonly number[];
}

export interface Update {
  /** Ascending for each client. A client with gaps has several runs. */
  readonly structs: readonly StructRun[];
  readonly deletions: readonly DeletedRanges[];
}

/** The distance between marks, and so the most that is resent to a client with part of a run. */
export const markEveryBytes = 8_192;

/** The nesting limit within one value, which Yjs reads and writes recursively. */
export const nestingMax = 256;

export const hasOrigin = 0x80;
export const hasRightOrigin = 0x40;
const hasParentSub = 0x20;
const noMarks: readonly Mark[] = [];

/** The content kinds that can span several clocks. */
export const contentKinds = { deleted: 1, text: 4, values: 8 } as const;

/** Yjs's Skip struct, which stands for missing clocks. */
export const gapStruct = 10;

/** Limits on the parts of an update, each of which takes memory however short it is. */
export interface PartLimits {
  /** Also limits the number of clients with deletions. */
  readonly runsMax: number;
  readonly rangesMax: number;
}

/** For stored updates, which were validated on receipt. */
const noLimits: PartLimits = {
  runsMax: Number.POSITIVE_INFINITY,
  rangesMax: Number.POSITIVE_INFINITY,
};

/** Parses an update into views of `bytes`. Never throws on hostile input. */
export function readUpdate(bytes: Uint8Array, limits = noLimits): Update | Malformed {
  const from = new Reader(bytes);
  try {
    const underKeys = limits === noLimits ? undefined : new UnderKeys(limits.rangesMax);
    const structs = readRunes(from, limits.runsMax, underKeys);
    const deletions = readDeletions(from, limits);
    from.end();
    underKeys?.refuseLiving(deletions);
    return { structs, deletions };
  } catch (error) {
    if (error instanceof Malformed) return error;
    throw error;
  }
}

/**
 * Checks items that hold several values under one map key. Editors delete all but the last in the
 * same update. Otherwise Yjs throws when the parent is deleted.
 */
class UnderKeys {
  readonly #countMax: number;
  /** Allocated lazily, since such items are rare. */
  #spans: { readonly client: number; readonly start: number; readonly end: number }[] | undefined;

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  add(client: number, start: number, end: number): void {
    const { length } = (this.#spans ??= []);
    if (length >= this.#countMax)
      throw new Malformed(`more than ${length} runs under keys`, "size");
    this.#spans.push({ client, start, end });
  }

  refuseLiving(deletions: readonly DeletedRanges[]): void {
    if (this.#spans === undefined) return;
    const deleted = new Deletions();
    for (const each of deletions) deleted.add(each);
    for (const { client, start, end } of this.#spans) {
      const deletedTo = deleted.endAround(client, start) ?? 0;
      if (deletedTo < end - 1) throw new Malformed("several values under one key");
    }
  }
}

function readRunes(from: Reader, countMax: number, underKeys?: UnderKeys): StructRun[] {
  const runs: StructRun[] = [];
  const count = from.listLength(countMax);
  if (count === 1) readClient(from, runs, countMax, underKeys);
  if (count <= 1) return runs;
  const clients = new Set<number>();
  for (let index = 0; index < count; index++) {
    clients.add(readClient(from, runs, countMax, underKeys));
  }
  if (clients.size < count) throw new Malformed(clientTwice);
  return runs;
}

/** Appends one client's runs to `runs`, and returns the client id. */
function readClient(
  from: Reader,
  runs: StructRun[],
  countMax: number,
  underKeys: UnderKeys | undefined,
): number {
  const count = from.varint();
  if (count === 0) throw new Malformed("a client without structs");
  if (count > from.remaining) throw new Malformed("more structs than bytes");
  const client = from.varint();
  let clock = from.varint();
  let left = count;
  while (left > 0) {
    if (runs.length >= countMax) throw new Malformed(`more than ${countMax} runs`, "size");
    const run = readRun(from, client, clock, left, underKeys);
    if (run.count > 0) runs.push(run);
    left -= run.count;
    clock = run.end;
    if (left > 0) {
      from.u8();
      clock = ahead(clock, from.varint());
      left--;
    }
  }
  return client;
}

/** Reads up to `countMax` structs, stopping at a gap. */
function readRun(
  from: Reader,
  client: number,
  start: number,
  countMax: number,
  underKeys: UnderKeys | undefined,
): StructRun {
  const begun = from.position;
  let marked = begun;
  let marks: Mark[] | undefined;
  let clock = start;
  let count = 0;
  for (; count < countMax && from.peek() !== gapStruct; count++) {
    const { position } = from;
    if (position - marked >= markEveryBytes) {
      (marks ??= []).push({ clock, at: position - begun, before: count });
      marked = position;
    }
    const info = from.u8();
    const end = ahead(clock, info === 0 ? from.varint() : readItem(from, info, client, clock));
    if (info & hasParentSub && end - clock > 1 && (info & 0x1f) !== contentKinds.deleted) {
      underKeys?.add(client, clock, end);
    }
    clock = end;
  }
  return { client, start, end: clock, count, bytes: from.since(begun), marks: marks ?? noMarks };
}

function ahead(clock: number, length: number): number {
  // An empty struct would share its id with the next one.
  if (length === 0) throw new Malformed("empty struct");
  if (clock + length > Number.MAX_SAFE_INTEGER) throw new Malformed("clock above 2^53 − 1");
  return clock + length;
}

/** Reads the item that begins at `clock`, and returns its length in clocks. */
function readItem(from: Reader, info: number, client: number, clock: number): number {
  skipPlace(from, info, client, clock);
  return readContent(from, info & 0x1f);
}

/** Skips an item's neighbours, or its parent and key. */
export function skipPlace(from: Reader, info: number, client: number, clock: number): void {
  if (info & hasOrigin) skipReference(from, client, clock);
  if (info & hasRightOrigin) skipReference(from, client, clock);
  if ((info & (hasOrigin | hasRightOrigin)) === 0) {
    const named = from.varint();
    if (named > 1) throw new Malformed("unknown form of parent");
    if (named === 1) skipText(from);
    else skipReference(from, client, clock);
    if (info & hasParentSub) skipText(from);
  }
}

/** Yjs looks up a client's own earlier structs without checking that they exist. */
function skipReference(from: Reader, client: number, clock: number): void {
  const named = from.varint();
  const at = from.varint();
  if (named === client && at >= clock) throw new Malformed("a struct refers to a later one");
}

/** Skips an item's content, and returns its length in clocks. */
export function readContent(from: Reader, kind: number): number {
  switch (kind) {
    case contentKinds.deleted:
      return from.varint();
    case 3: // binary
      from.raw(from.varint());
      return 1;
    case contentKinds.text: // counted in UTF-16 units
      return skipText(from);
    case 5: // embed
      checkJson(from.raw(from.varint()), nestingMax);
      return 1;
    case 6: // formatting mark
      skipText(from);
      checkJson(from.raw(from.varint()), nestingMax);
      return 1;
    case 7: {
      // shared type
      const type = from.varint();
      if (type > 6) throw new Malformed(`shared type ${type}`);
      if (type === 3 || type === 5) skipText(from);
      return 1;
    }
    case contentKinds.values: {
      const values = from.varint();
      if (values > from.remaining) throw new Malformed("more values than bytes");
      for (let index = 0; index < values; index++) skipValue(from, nestingMax);
      return values;
    }
    case 9: // subdocument
      skipText(from);
      skipDocumentOptions(from);
      return 1;
    default:
      throw new Malformed(`content of kind ${kind}`);
  }
}

const skipText = (from: Reader): number => utf16Length(from.raw(from.varint()));

/** Accepts only the options that Yjs writes. Others would overwrite the subdocument's fields. */
function skipDocumentOptions(from: Reader): void {
  if (from.u8() !== 118) throw new Malformed("options that are no object");
  const count = from.varint();
  if (count > 3) throw new Malformed("options that no document has");
  for (let index = 0; index < count; index++) {
    const name = String.fromCharCode(...from.bytes(8));
    if (name === "meta") skipValue(from, nestingMax);
    else if (name === "gc" || name === "autoLoad") {
      const value = from.u8();
      if (value !== 120 && value !== 121) throw new Malformed(`${name} is neither true nor false`);
    } else throw new Malformed("an option that no document has");
  }
}

/** Ranges must be sorted and disjoint, so that applying them takes linear time. */
export function readDeletions(from: Reader, { runsMax, rangesMax } = noLimits): DeletedRanges[] {
  // Fast path: most updates only insert text.
  if (from.peek() === 0) {
    from.u8();
    return [];
  }
  let total = 0;
  const deletions = from.list(runsMax, (each): DeletedRanges => {
    const client = each.varint();
    const count = each.varint();
    if (count > each.remaining) throw new Malformed("more deletions than bytes");
    total += count;
    if (total > rangesMax) throw new Malformed(`more than ${rangesMax} deletions`, "size");
    const ranges: number[] = [];
    let reached = 0;
    for (let range = 0; range < count; range++) {
      const clock = each.varint();
      const end = clock + each.varint();
      if (clock < reached) throw new Malformed("deletions out of order");
      if (end === clock) throw new Malformed("empty deletion");
      if (end > Number.MAX_SAFE_INTEGER) throw new Malformed("clock above 2^53 − 1");
      // Some Yjs versions write adjacent ranges separately.
      if (clock === reached && range > 0) ranges[ranges.length - 1] = end;
      else ranges.push(clock, end);
      reached = end;
    }
    return { client, ranges };
  });
  const clients = new Set(deletions.map(({ client }) => client));
  if (clients.size < deletions.length) throw new Malformed(clientTwice);
  return deletions;
}

/** Yjs would silently drop the first of the two parts. */
const clientTwice = "a client twice in one update";
