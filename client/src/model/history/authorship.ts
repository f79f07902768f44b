/**
 * Tracks who wrote each character of a note. A character's Yjs id names the client that inserted
 * it. But editors reinsert text when it is only moved, as by Enter in mid-line, or restored, as by
 * undo. So text keeps its author if one transaction both deletes and reinserts it, or if it
 * reappears after a recent deletion. This only works for changes made while the document is
 * observed.
 */
import * as Y from "yjs";
import type { MovedTextRange } from "@skein/shared/read-models/version-rows.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { isSettlement } from "./bookkeeping.ts";

/** A number of consecutive characters, and the client id of their author. */
export type Written = readonly [count: number, client: number];

interface TextSpan {
  readonly client: number;
  readonly clock: number;
  readonly text: string;
}

/** The shortest insertion that counts as restored text. Nobody types this much at once. */
const restoredCharsMin = 8;
/** How many recently deleted ranges are remembered. */
const goneMax = 200;

const unknownClient = 0;

/** Deeper than any real nesting, and the same as in `live-content.ts`. */
const depthMax = 60;

export class Authorship {
  readonly #moved = new Map<number, MovedTextRange[]>();
  /** Recently deleted text that may be restored, newest first. */
  #gone: readonly (readonly TextSpan[])[] = [];
  readonly #undo: () => void;

  /** Starts observing `doc`. `moved` holds the moves recorded earlier. */
  constructor(doc: Y.Doc, moved: readonly MovedTextRange[]) {
    for (const each of moved) this.#learn(each);
    const follow = (transaction: Y.Transaction) => this.#follow(transaction);
    doc.on("afterTransaction", follow);
    this.#undo = () => doc.off("afterTransaction", follow);
  }

  close(): void {
    this.#undo();
  }

  /** Returns the authors of all characters, in reading order. */
  of(fragment: Y.XmlFragment): readonly Written[] {
    const written: [number, number][] = [];
    for (const { client, clock, text } of spansIn(fragment)) {
      for (const [count, from] of this.#authors(client, clock, text.length)) {
        const last = written.at(-1);
        if (last?.[1] === from) last[0] += count;
        else written.push([count, from]);
      }
    }
    return written;
  }

  /** Returns the move records to store, for the characters that still exist. */
  movedIn(fragment: Y.XmlFragment): readonly MovedTextRange[] {
    return [...spansIn(fragment)].flatMap(({ client, clock, text }) => {
      let at = clock;
      return this.#authors(client, clock, text.length).flatMap(([length, from]) => {
        const moved = { client, clock: at, length, from };
        at += length;
        return from === client ? [] : [moved];
      });
    });
  }

  #learn(moved: MovedTextRange): void {
    getOrInsert(this.#moved, moved.client, () => []).push(moved);
  }

  /** Returns the original authors of a range of character ids. */
  #authors(client: number, clock: number, length: number): Written[] {
    const end = clock + length;
    const moved = (this.#moved.get(client) ?? [])
      .filter((each) => each.clock < end && each.clock + each.length > clock)
      .toSorted((a, b) => a.clock - b.clock);
    const authors: Written[] = [];
    let at = clock;
    for (const each of moved) {
      if (each.clock > at) authors.push([each.clock - at, client]);
      const from = Math.max(at, each.clock);
      at = Math.min(end, each.clock + each.length);
      authors.push([at - from, each.from]);
    }
    if (at < end) authors.push([end - at, client]);
    return authors;
  }

  #follow(transaction: Y.Transaction): void {
    const taken = transaction.deleteSet.clients.size === 0 ? [] : deletedBy(transaction);
    const isCopied = isSettlement(transaction);
    for (const span of insertedBy(transaction)) {
      const before = span.text.length < restoredCharsMin ? [] : this.#gone;
      if (isCopied) this.#creditCopy(transaction, span, [...taken, ...this.#gone]);
      else for (const line of [...taken, ...before]) if (this.#match(span, line)) break;
    }
    const long = taken.filter((line) => textOf(line).length >= restoredCharsMin);
    if (long.length > 0) this.#gone = [...long, ...this.#gone].slice(0, goneMax);
  }

  /** Characters that a settlement copies keep their author, or else join the text beside them. */
  #creditCopy(
    transaction: Y.Transaction,
    span: TextSpan,
    gone: readonly (readonly TextSpan[])[],
  ): void {
    const original = gone.find((line) => textOf(line).includes(span.text));
    if (original !== undefined && this.#match(span, original)) return;
    const beside = characterBeside(transaction, span);
    const [[, from] = [0, unknownClient]] = beside
      ? this.#authors(beside.client, beside.clock, 1)
      : [];
    this.#learn({ client: span.client, clock: span.clock, length: span.text.length, from });
  }

  /** Transfers authorship if one text contains the other, as when part of a line was moved. */
  #match({ client, clock, text }: TextSpan, line: readonly TextSpan[]): boolean {
    const gone = textOf(line);
    const isPart = text.length > 1 || text === gone;
    const at = isPart ? gone.indexOf(text) : -1;
    const within = at < 0 && gone.length > 1 ? text.indexOf(gone) : -1;
    if (at < 0 && within < 0) return false;
    let skip = Math.max(0, at);
    let left = at < 0 ? gone.length : text.length;
    let to = clock + Math.max(0, within);
    for (const each of line) {
      const length = Math.min(left, each.text.length - skip);
      if (length <= 0) {
        skip -= each.text.length;
        continue;
      }
      for (const [count, from] of this.#authors(each.client, each.clock + skip, length)) {
        if (from !== client) this.#learn({ client, clock: to, length: count, from });
        to += count;
      }
      left -= length;
      skip = 0;
    }
    return true;
  }
}

/** A cache, because every insertion is compared with every deleted range. */
const texts = new WeakMap<readonly TextSpan[], string>();

function textOf(line: readonly TextSpan[]): string {
  return getOrInsert(texts, line, () => line.map(({ text }) => text).join(""));
}

function* spansIn(type: Y.XmlFragment, depth = 0): Generator<TextSpan> {
  if (depth > depthMax) return;
  for (const child of type.toArray() as unknown[]) {
    if (child instanceof Y.XmlElement) yield* spansIn(child, depth + 1);
    else if (child instanceof Y.XmlText) yield* lineOf(child);
  }
}

function lineOf(type: Y.XmlText): readonly TextSpan[] {
  const line: TextSpan[] = [];
  for (let item = type._start; item !== null; item = item.right) {
    if (item.deleted || !item.countable) continue;
    // Embeds belong to other kinds of editors.
    if (!(item.content instanceof Y.ContentString)) return [];
    line.push({ client: item.id.client, clock: item.id.clock, text: item.content.str });
  }
  return line;
}

/** Returns the text that a transaction inserted and did not delete again. */
function insertedBy({ beforeState, afterState, doc }: Y.Transaction): readonly TextSpan[] {
  const put: TextSpan[] = [];
  for (const [client, end] of afterState) {
    const begin = beforeState.get(client) ?? 0;
    if (begin === end) continue;
    const structs = doc.store.clients.get(client) ?? [];
    for (let at = Y.findIndexSS(structs, begin); at < structs.length; at++) {
      const item = structs[at];
      if (!(item instanceof Y.Item) || item.deleted) continue;
      if (!(item.content instanceof Y.ContentString)) continue;
      const skip = Math.max(0, begin - item.id.clock);
      put.push({ client, clock: item.id.clock + skip, text: item.content.str.slice(skip) });
    }
  }
  return put;
}

/** The nearest character of the line that is older than the transaction, if possible on the left. */
function characterBeside({ doc, beforeState }: Y.Transaction, span: TextSpan): Y.ID | undefined {
  const start = Y.getItem(doc.store, Y.createID(span.client, span.clock));
  for (const side of ["left", "right"] as const) {
    for (let item = start[side]; item !== null; item = item[side]) {
      const { client, clock } = item.id;
      if (!item.deleted && item.countable && clock < (beforeState.get(client) ?? 0))
        return side === "left" ? item.lastId : item.id;
    }
  }
  return undefined;
}

/** The deleted text, in contiguous groups. Yjs discards its content right after this event. */
function deletedBy(transaction: Y.Transaction): readonly (readonly TextSpan[])[] {
  const gone = new Set<Y.Item>();
  Y.iterateDeletedStructs(transaction, transaction.deleteSet, (struct) => {
    if (!(struct instanceof Y.Item) || !(struct.content instanceof Y.ContentString)) return;
    if (struct.id.clock < (transaction.beforeState.get(struct.id.client) ?? 0)) gone.add(struct);
  });
  return adjoining(gone).map((line) =>
    line.map(({ id: { client, clock }, content }) => {
      return { client, clock, text: (content as Y.ContentString).str };
    }),
  );
}

/** Groups items that are adjacent in a text, or were before they were deleted. */
export function adjoining(items: ReadonlySet<Y.Item>): Y.Item[][] {
  const lines: Y.Item[][] = [];
  const parents = new Set([...items].map(({ parent }) => parent));
  for (const parent of parents) {
    if (!(parent instanceof Y.AbstractType)) continue;
    let line: Y.Item[] = [];
    for (let item = parent._start; item !== null; item = item.right) {
      if (items.has(item)) line.push(item);
      else if (!item.deleted && item.countable) {
        if (line.length > 0) lines.push(line);
        line = [];
      }
    }
    if (line.length > 0) lines.push(line);
  }
  return lines;
}
