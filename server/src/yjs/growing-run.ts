/**
 * An appendable run of one client's Yjs structs. Typing produces one struct per character, so
 * consecutive text is merged into the previous struct, as Yjs does in `Item.mergeWith`. Splitting
 * the merged struct gives back the original parts.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import { varintLength } from "@skein/shared/bytes/writer.ts";
import { type Mark, markEveryBytes, type StructRun } from "./update.ts";

/** The layout of a run that is a single text struct. */
interface TextStruct {
  /** The clock of the left neighbour, if the same client wrote it. */
  readonly origin: number | undefined;
  /** The encoded id of the right neighbour, or empty. */
  readonly right: Uint8Array;
  readonly lengthAt: number;
  readonly textAt: number;
}

/** The layout of the last struct, if it is text. */
interface OpenText {
  readonly right: Uint8Array;
  readonly lengthAt: number;
  textAt: number;
}

export class GrowingRun {
  readonly client: number;
  readonly start: number;
  end: number;
  #count = 0;
  #buffer: Uint8Array<ArrayBuffer>;
  #length = 0;
  readonly #marks: Mark[] = [];
  #openText: OpenText | undefined;

  constructor(run: StructRun) {
    this.client = run.client;
    this.start = run.start;
    this.end = run.start;
    this.#buffer = new Uint8Array(Math.max(64, run.bytes.length));
    this.append(run);
  }

  /** The size in bytes. */
  get length(): number {
    return this.#length;
  }

  /** Copies a run that begins where this one ends. */
  append(run: StructRun): void {
    const text = run.count === 1 ? readText(run) : undefined;
    if (text === undefined || !this.#mergeText(run, text)) this.#put(run, text);
    this.end = run.end;
  }

  /** The result is valid until the next append. */
  view(): StructRun {
    return {
      client: this.client,
      start: this.start,
      end: this.end,
      count: this.#count,
      bytes: this.#buffer.subarray(0, this.#length),
      marks: this.#marks,
    };
  }

  #put(run: StructRun, text: TextStruct | undefined): void {
    const at = this.#length;
    this.#grow(run.bytes.length);
    this.#buffer.set(run.bytes, at);
    if (at - (this.#marks.at(-1)?.at ?? 0) >= markEveryBytes) {
      this.#marks.push({ clock: run.start, at, before: this.#count });
    }
    for (const mark of run.marks) {
      this.#marks.push({ ...mark, at: at + mark.at, before: this.#count + mark.before });
    }
    this.#count += run.count;
    this.#openText = text && {
      right: text.right.slice(),
      lengthAt: at + text.lengthAt,
      textAt: at + text.textAt,
    };
  }

  /** Merges the text into the last struct. Returns false if it cannot. */
  #mergeText({ bytes }: StructRun, text: TextStruct): boolean {
    const open = this.#openText;
    if (open === undefined || text.origin !== this.end - 1) return false;
    const held = this.#length - open.textAt;
    const length = held + bytes.length - text.textAt;
    // Limit the size, because a client that has part of a struct is sent all of it.
    if (length > markEveryBytes || !equalBytes(open.right, text.right)) return false;
    const wider = varintLength(length) - (open.textAt - open.lengthAt);
    this.#grow(bytes.length - text.textAt + wider);
    const buffer = this.#buffer;
    if (wider > 0) buffer.copyWithin(open.textAt + wider, open.textAt, open.textAt + held);
    open.textAt += wider;
    writeVarint(buffer, open.lengthAt, length);
    // Usually only a few bytes, for which a loop is cheaper than creating a view.
    let to = open.textAt + held;
    for (let at = text.textAt; at < bytes.length; at++) buffer[to++] = bytes[at] ?? 0;
    return true;
  }

  #grow(count: number): void {
    const needed = this.#length + count;
    if (needed > this.#buffer.length) {
      const larger = new Uint8Array(Math.max(needed, this.#buffer.length * 2));
      larger.set(this.#buffer);
      this.#buffer = larger;
    }
    this.#length = needed;
  }
}

/** @param value below 2^31. */
function writeVarint(into: Uint8Array, position: number, value: number): void {
  let at = position;
  let rest = value;
  for (; rest >= 0x80; rest >>>= 7) into[at++] = (rest & 0x7f) | 0x80;
  into[at] = rest;
}

const none = new Uint8Array(0);

/** Undefined unless the struct is text in a sequence. The run has already been validated. */
function readText({ client, bytes }: StructRun): TextStruct | undefined {
  const info = bytes[0] ?? 0;
  const hasOrigin = (info & 0x80) !== 0;
  const hasRight = (info & 0x40) !== 0;
  if ((info & 0x3f) !== 4) return undefined;
  const from = new Reader(bytes);
  from.u8();
  let origin: number | undefined;
  if (hasOrigin) {
    const named = from.varint();
    const clock = from.varint();
    if (named === client) origin = clock;
  }
  const rightAt = from.position;
  if (hasRight) {
    from.varint();
    from.varint();
  }
  const right = hasRight ? from.since(rightAt) : none;
  if (!hasOrigin && !hasRight) {
    if (from.varint() === 1) from.raw(from.varint());
    else {
      from.varint();
      from.varint();
    }
  }
  const lengthAt = from.position;
  from.varint();
  return { origin, right, lengthAt, textAt: from.position };
}
