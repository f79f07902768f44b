/**
 * Who wrote the letters of a note. A letter's id in the document tells under which client id it was put there;
 * but editors put text there anew when somebody only moves it, as by Enter in the middle of a line, or brings it
 * back, as by undo. What one change both takes away and puts elsewhere keeps its author, and so does a stretch that
 * comes back as it was taken away before, for whoever follows the document while that happens.
 */
import * as Y from "yjs";
import type { MovedLetters } from "@skein/shared/device/version-rows.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

/** Letters side by side, and the client id under which they were written. */
export type Written = readonly [count: number, client: number];

interface Letters {
  readonly client: number;
  readonly clock: number;
  readonly text: string;
}

/** Nobody types so many at once, and hardly anybody pastes just what is gone. */
const backMin = 8;
/** Of the last stretches that were taken away. */
const goneMax = 200;

/** Deeper than that nobody nests; `model/content/live-content.ts` reads no further either. */
const depthMax = 60;

export class Authorship {
  readonly #moved = new Map<number, MovedLetters[]>();
  /** What may come back, the last first. */
  #gone: readonly (readonly Letters[])[] = [];
  readonly #undo: () => void;

  /** Follows `doc` from now on; `moved` is what is known until then. */
  constructor(doc: Y.Doc, moved: readonly MovedLetters[]) {
    for (const each of moved) this.#learn(each);
    const follow = (transaction: Y.Transaction) => this.#follow(transaction);
    doc.on("afterTransaction", follow);
    this.#undo = () => doc.off("afterTransaction", follow);
  }

  close(): void {
    this.#undo();
  }

  /** Of all letters, in the order of reading. */
  of(fragment: Y.XmlFragment): readonly Written[] {
    const written: [number, number][] = [];
    for (const { client, clock, text } of lettersIn(fragment)) {
      for (const [count, from] of this.#authors(client, clock, text.length)) {
        const last = written.at(-1);
        if (last?.[1] === from) last[0] += count;
        else written.push([count, from]);
      }
    }
    return written;
  }

  /** What is to be remembered of letters that are still there. */
  movedIn(fragment: Y.XmlFragment): readonly MovedLetters[] {
    return [...lettersIn(fragment)].flatMap(({ client, clock, text }) => {
      let at = clock;
      return this.#authors(client, clock, text.length).flatMap(([length, from]) => {
        const moved = { client, clock: at, length, from };
        at += length;
        return from === client ? [] : [moved];
      });
    });
  }

  #learn(moved: MovedLetters): void {
    getOrInsert(this.#moved, moved.client, () => []).push(moved);
  }

  /** Who wrote the letters that stand under ids from `clock` on. */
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
    const taken = transaction.deleteSet.clients.size === 0 ? [] : takenBy(transaction);
    for (const letters of putBy(transaction)) {
      const before = letters.text.length < backMin ? [] : this.#gone;
      for (const line of [...taken, ...before]) if (this.#match(letters, line)) break;
    }
    const long = taken.filter((line) => textOf(line).length >= backMin);
    if (long.length > 0) this.#gone = [...long, ...this.#gone].slice(0, goneMax);
  }

  /** Whether one text stands in the other: a line may have been moved in part, or written on at once. */
  #match({ client, clock, text }: Letters, line: readonly Letters[]): boolean {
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

/** Each of what is gone is looked through for all that comes. */
const texts = new WeakMap<readonly Letters[], string>();

function textOf(line: readonly Letters[]): string {
  return getOrInsert(texts, line, () => line.map(({ text }) => text).join(""));
}

function* lettersIn(type: Y.XmlFragment, depth = 0): Generator<Letters> {
  if (depth > depthMax) return;
  for (const child of type.toArray() as unknown[]) {
    if (child instanceof Y.XmlElement) yield* lettersIn(child, depth + 1);
    else if (child instanceof Y.XmlText) yield* lineOf(child);
  }
}

function lineOf(type: Y.XmlText): readonly Letters[] {
  const line: Letters[] = [];
  for (let item = type._start; item !== null; item = item.right) {
    if (item.deleted || !item.countable) continue;
    // Other things than characters are for editors of another kind.
    if (!(item.content instanceof Y.ContentString)) return [];
    line.push({ client: item.id.client, clock: item.id.clock, text: item.content.str });
  }
  return line;
}

/** Text that a transaction has brought, and left there. */
function putBy({ beforeState, afterState, doc }: Y.Transaction): readonly Letters[] {
  const put: Letters[] = [];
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

/** Text that a transaction has deleted, as it stood side by side. Its letters go right after this. */
function takenBy(transaction: Y.Transaction): readonly (readonly Letters[])[] {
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

/** Those that stand side by side in a text, or stood there before they were taken away, together. */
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
