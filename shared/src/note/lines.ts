/**
 * Words outlive the blocks they stand in. In Yjs nothing can be moved, and whoever deletes an element takes along what
 * somebody else is writing in it, unheard. So in a note no element that can hold words is ever deleted (docs/protocol.md
 * section 4.4):
 *
 * 1. What is taken away loses its letters and stays behind as an empty shell, marked `gone`. Nobody sees it unless
 *    words are in it that came later.
 * 2. Who makes another block of a line (a heading, an item of a list, the end of the line before) copies no letters:
 *    an element `line` in the new block names the block whose line now stands there. The letters stay where they are,
 *    and with them what others write in between.
 * 3. Where a line stands follows from the document alone. Of several blocks that claim one line at once one has it, and
 *    the others are not seen.
 * 4. What somebody writes in a column of a table that somebody else takes away is seen in the cell before it, so that
 *    all other cells stay in their columns.
 *
 * Yjs' own methods for children answer and change what is seen, for all who read or write a note.
 */
import * as Y from "yjs";
import { omissionOrigin } from "../crdt/engine/omission.ts";

type Child = Y.XmlElement | Y.XmlText;

export const goneAttribute = "gone";
export const lineElement = "line";
/** Of transactions that put right what two did to a line at once: nobody writes in them. */
export const mendingOrigin = Symbol("mending");
/** The id of the block, `<client>:<clock>`. */
const ofAttribute = "of";

const textBlocks: ReadonlySet<string> = new Set([
  ...["paragraph", "heading", "codeBlock", "detailsSummary"],
]);
/** Nobody can write in these, so they are deleted like anything in Yjs. */
const leaves: ReadonlySet<string> = new Set([
  ...["hardBreak", "horizontalRule", "noteLink", "file", lineElement],
]);
/** A table keeps its form, whatever is in its cells. */
const cells: ReadonlySet<string> = new Set(["tableCell", "tableHeader"]);

/** Far beyond what people nest and join, below what recursion bears. */
const depthMax = 1_500;

const isElement = (type: unknown): type is Y.XmlElement => type instanceof Y.XmlElement;
const isLine = (type: unknown): type is Y.XmlElement =>
  isElement(type) && type.nodeName === lineElement;
const isTextBlock = (type: unknown): type is Y.XmlElement =>
  isElement(type) && textBlocks.has(type.nodeName);
const isCell = (type: unknown): type is Y.XmlElement => isElement(type) && cells.has(type.nodeName);
const typeIn = ({ content }: Y.Item): unknown =>
  content instanceof Y.ContentType ? content.type : undefined;

const markOf = (type: Child): Y.Item | undefined => {
  const mark = type._map.get(goneAttribute);
  return mark?.deleted === false ? mark : undefined;
};

// oxlint-disable typescript/unbound-method -- called on what they belong to.
const { toArray, insert, insertAfter, delete: remove } = Y.XmlFragment.prototype;
const { toString: textOf } = Y.XmlFragment.prototype;
const { getAttributes } = Y.XmlElement.prototype;
const { delete: deleteItem, integrate } = Y.Item.prototype;
// oxlint-enable typescript/unbound-method

/** All that Yjs has, seen or not. */
const childrenOf = (type: Y.XmlFragment): Child[] => toArray.call(type) as Child[];

/** Of a row that stays: where words are seen that came too late into a cell that was taken away. */
interface LostCells {
  /** By the cell that was taken away the one that shows what is in it, and the other way round. */
  readonly showing: ReadonlyMap<unknown, Y.XmlElement>;
  readonly shown: ReadonlyMap<unknown, readonly Y.XmlElement[]>;
}

function lostCells(row: Y.XmlElement): LostCells {
  const cellsInRow = childrenOf(row).filter(isCell);
  let shows = cellsInRow.find((cell) => markOf(cell) === undefined);
  const showing = new Map<unknown, Y.XmlElement>();
  const shown = new Map<unknown, Y.XmlElement[]>();
  for (const cell of cellsInRow) {
    if (markOf(cell) === undefined) shows = cell;
    else if (shows !== undefined) {
      showing.set(cell, shows);
      const others = shown.get(shows);
      if (others === undefined) shown.set(shows, [cell]);
      else others.push(cell);
    }
  }
  return { showing, shown };
}

const noneLost: LostCells = { showing: new Map(), shown: new Map() };

/** What is seen of one note, and where. */
class Lines {
  readonly #elements = new Set<Y.XmlElement>();
  /** By block the `line` that shows its line elsewhere; undefined until somebody asks. */
  #elsewhere: ReadonlyMap<unknown, Y.XmlElement> | undefined;
  /** A `line` names a block that is not there. */
  #isIncomplete = false;
  #seen: WeakMap<Y.XmlFragment, Child[]> | undefined;
  /** By row, as long as what is seen is the same. */
  readonly #lost = new WeakMap<Y.XmlElement, { readonly of: unknown; readonly cells: LostCells }>();
  #depth = 0;

  /** `item` has come or gone. */
  changed(item: Y.Item): void {
    const { parent, parentSub } = item;
    if (parent === null) return;
    if (parentSub !== null && parentSub !== goneAttribute && parentSub !== ofAttribute) return;
    // A letter more or less changes nothing but that there are any.
    const isLetter = parentSub === null && parent instanceof Y.XmlText;
    if (isLetter && parent.length > (item.deleted ? 0 : item.length)) return;
    this.#seen = undefined;
    const type = typeIn(item);
    if (isLine(type)) {
      if (item.deleted) this.#elements.delete(type);
      else this.#elements.add(type);
    }
    const isNamed = isTextBlock(type) && (this.#isIncomplete || this.#elsewhere?.has(type));
    if (isLine(type) || isNamed || parentSub === ofAttribute) this.#elsewhere = undefined;
  }

  /** Another map whenever lines may stand elsewhere than before. */
  get elsewhere(): ReadonlyMap<unknown, Y.XmlElement> {
    if (this.#elsewhere !== undefined) return this.#elsewhere;
    const elsewhere = new Map<unknown, Y.XmlElement>();
    this.#isIncomplete = false;
    for (const line of [...this.#elements].toSorted(newestFirst)) {
      const block = blockOf(line);
      this.#isIncomplete ||= block === undefined;
      if (block === undefined || elsewhere.has(block)) continue;
      // Of two lines that were joined to each other at once neither would be seen.
      let holder: unknown = line._item?.parent;
      while (holder !== block && elsewhere.has(holder)) {
        holder = elsewhere.get(holder)?._item?.parent;
      }
      if (holder !== block) elsewhere.set(block, line);
    }
    this.#elsewhere = elsewhere;
    return elsewhere;
  }

  /** The block whose line stands where `line` does; undefined if it stands elsewhere. */
  blockAt(line: Y.XmlElement): Y.XmlElement | undefined {
    const block = blockOf(line);
    return this.elsewhere.get(block) === line ? block : undefined;
  }

  /** The block whose line is all that `block` has, unless others claim it as well. */
  onlyBlockOf(block: Y.XmlElement): Y.XmlElement | undefined {
    const [only] = childrenOf(block);
    const named = isLine(only) ? this.blockAt(only) : undefined;
    const claims = [...this.#elements].filter((line) => blockOf(line) === named);
    return claims.length === 1 ? named : undefined;
  }

  /** What holds this: of the block of a line that stands elsewhere the block that it stands in. */
  above(type: unknown): unknown {
    const holder = (this.elsewhere.get(type) ?? (type as Y.XmlElement))._item?.parent ?? null;
    return this.shownAs(holder);
  }

  /** The cell that shows what is in this one, or else what was given. */
  shownAs(type: unknown): unknown {
    return (isCell(type) ? this.#cellFor(type) : undefined) ?? type;
  }

  /** The cell that shows what is in one that was taken away from a row that stays. */
  #cellFor(cell: Child): Y.XmlElement | undefined {
    return markOf(cell) === undefined ? undefined : this.#lostBeside(cell).showing.get(cell);
  }

  /** Those that were taken away, and whose late words this one shows. */
  #cellsIn(cell: Child): readonly Y.XmlElement[] {
    return this.#lostBeside(cell).shown.get(cell) ?? [];
  }

  /** Once for each row: some have lost thousands. */
  #lostBeside(cell: Child): LostCells {
    const row = cell._item?.parent;
    if (!isElement(row) || markOf(row) !== undefined) return noneLost;
    this.#seen ??= new WeakMap();
    const known = this.#lost.get(row);
    if (known?.of === this.#seen) return known.cells;
    const found = lostCells(row);
    this.#lost.set(row, { of: this.#seen, cells: found });
    return found;
  }

  seenIn(type: Y.XmlFragment): Child[] {
    this.#seen ??= new WeakMap();
    const known = this.#seen.get(type);
    if (known !== undefined) return known;
    // No editor holds so much, and it must not throw.
    if (this.#depth > depthMax) return [];
    this.#depth++;
    const seen: Child[] = [];
    for (const child of childrenOf(type)) {
      if (!isLine(child)) {
        if (this.#isSeen(child)) seen.push(child);
        continue;
      }
      const block = this.blockAt(child);
      if (block !== undefined) for (const each of this.seenIn(block)) seen.push(each);
    }
    if (isCell(type)) {
      for (const cell of this.#cellsIn(type)) for (const each of this.seenIn(cell)) seen.push(each);
    }
    this.#depth--;
    this.#seen.set(type, seen);
    return seen;
  }

  #isSeen(type: Child): boolean {
    if (isCell(type)) {
      // A row that is seen for a word in it keeps that in its column.
      if (!isInStayingRow(type)) return true;
      if (this.#cellFor(type) !== undefined) return false;
    }
    if (this.elsewhere.has(type) || this.isShell(type)) return false;
    if (!isElement(type) || markOf(type) !== undefined || type._start === null) return true;
    if (leaves.has(type.nodeName) || isCell(type)) return true;
    const children = childrenOf(type);
    if (!isTextBlock(type)) {
      return children.length === 0 || this.#depth > depthMax || this.seenIn(type).length > 0;
    }
    if (!children.some(isLine)) return true;
    // Nothing is left where a line went elsewhere, or back to where it was.
    return children.some((child) => {
      const part = isLine(child) ? this.blockAt(child) : child;
      return part !== undefined && !this.isShell(part);
    });
  }

  /** Taken away, and nobody wrote in it who had not heard of that. */
  isShell(type: Child): boolean {
    return markOf(type) !== undefined && !this.#hasWords(type);
  }

  #hasWords(type: unknown, depth = 0): boolean {
    // Rather seen than lost.
    if (depth > depthMax) return true;
    if (type instanceof Y.XmlText) return type.length > 0;
    if (!isElement(type)) return false;
    if (leaves.has(type.nodeName)) return type.nodeName !== "hardBreak";
    for (let item = type._start; item !== null; item = item.right) {
      if (item.deleted) continue;
      const child = typeIn(item);
      const part = isLine(child) ? this.blockAt(child) : child;
      if ((part !== child || !this.elsewhere.has(part)) && this.#hasWords(part, depth + 1))
        return true;
    }
    return false;
  }

  /** Takes away what is there, and leaves what holds it to who has not heard of that. */
  layAside(type: Child, transaction: Y.Transaction): void {
    // Who undoes takes back their own letters one by one, and none of others'.
    if (!(transaction.origin instanceof Y.UndoManager)) {
      for (const each of isCell(type) ? this.#cellsIn(type) : []) this.#empty(each, transaction);
      this.#empty(type, transaction);
    }
    type.setAttribute(goneAttribute, true as never);
  }

  #empty(type: Child, transaction: Y.Transaction): void {
    if (type instanceof Y.XmlText) {
      for (let item = type._start; item !== null; item = item.right) item.delete(transaction);
      return;
    }
    for (const child of childrenOf(type)) {
      const block = isLine(child) ? this.blockAt(child) : undefined;
      if (block !== undefined) this.layAside(block, transaction);
      // A row that is there again has all of them.
      else if (isCell(child)) this.#empty(child, transaction);
      else if (!isLine(child) && !this.elsewhere.has(child) && !this.isShell(child)) {
        child._item?.delete(transaction);
      }
    }
  }
}

const isInStayingRow = ({ _item: item }: Child): boolean =>
  !isElement(item?.parent) || markOf(item.parent) === undefined;

/** Any order would do that is everybody's. */
function newestFirst(a: Y.XmlElement, b: Y.XmlElement): number {
  const [one, other] = [a._item?.id, b._item?.id];
  if (one === undefined || other === undefined) return 0;
  return other.clock - one.clock || other.client - one.client;
}

function blockOf(line: Y.XmlElement): Y.XmlElement | undefined {
  let holder: unknown = line._item?.parent;
  if (!isTextBlock(holder)) return undefined;
  // A block within a line could be what it stands in.
  do holder = (holder as Child)._item?.parent;
  while (isElement(holder) && !isTextBlock(holder));
  if (isTextBlock(holder)) return undefined;
  const name: unknown = line.getAttribute(ofAttribute);
  const [, client, clock] = (typeof name === "string" && /^(\d+):(\d+)$/u.exec(name)) || [];
  if (client === undefined || line.doc === null) return undefined;
  const id = Y.createID(Number(client), Number(clock));
  const { store } = line.doc;
  if (Y.getState(store, id.client) <= id.clock) return undefined;
  const item: unknown = Y.getItem(store, id);
  if (!(item instanceof Y.Item) || item.id.clock !== id.clock || item.deleted) return undefined;
  const type = typeIn(item);
  return isTextBlock(type) ? type : undefined;
}

const linesByNote = new WeakMap<Y.Doc, Lines>();
const linesOf = ({ doc }: { readonly doc: Y.Doc | null }): Lines | undefined =>
  doc === null ? undefined : linesByNote.get(doc);

/** Another value whenever lines may stand in other blocks than before. */
export const arrangementOf = (type: Y.XmlFragment): unknown => linesOf(type)?.elsewhere;

/** What shows the children of `type`: of a cell that was taken away it is another one in its row. */
export const holderShown = (type: unknown): unknown =>
  linesOf(type as Child)?.shownAs(type) ?? type;

/** Whether to delete it would change nothing that anybody sees. */
export function isTakenAway(item: Y.Item): boolean {
  const type = typeIn(item) as Child | undefined;
  return type !== undefined && linesOf(type)?.isShell(type) === true;
}

/** Shows the line of `from` at the end of `into`, wherever it stood. Both are in the note. */
export function takeOverLine(into: Y.XmlElement, from: Y.XmlElement): void {
  into.doc?.transact((transaction) => {
    const before = standInsOf(from) < standInsMax ? undefined : linesOf(from)?.onlyBlockOf(from);
    if (before !== undefined) {
      for (const { _item: line } of childrenOf(from)) line?.delete(transaction);
      from._item?.delete(transaction);
    }
    const { client, clock } = ((before ?? from)._item as Y.Item).id;
    const line = new Y.XmlElement(lineElement);
    line.setAttribute(ofAttribute, `${client}:${clock}`);
    insertAfter.call(into, childrenOf(into).at(-1) ?? null, [line]);
  });
}

/** Whoever moves a line puts one more block between it and its letters: from so many on in place of the last. */
const standInsMax = 20;

function standInsOf(block: Y.XmlElement): number {
  let count = 0;
  for (let at: Y.XmlElement | undefined = block; at && count < standInsMax; count++) {
    const [only, ...others] = childrenOf(at);
    if (!isLine(only) || others.length > 0) break;
    at = blockOf(only);
  }
  return count;
}

/** Whoever writes on in a block that was taken away has it there again, and first: it may be empty in between. */
export function bringBack(block: Y.XmlElement): void {
  for (const type of [block, ...(block.toArray() as Child[])]) {
    if (markOf(type) !== undefined) type.removeAttribute(goneAttribute);
  }
}

/** Has `doc` keep its words. */
export function keepWords(doc: Y.Doc): void {
  if (linesByNote.has(doc)) return;
  const lines = new Lines();
  linesByNote.set(doc, lines);
  // A view for readers is filled before it is a note.
  for (const item of [...doc.store.clients.values()].flat()) {
    if (item instanceof Y.Item && !item.deleted) lines.changed(item);
  }
  doc.on("afterTransaction", (transaction) => {
    if (!transaction.local || transaction.origin === mendingOrigin) return;
    const used = usedShells(transaction, lines);
    if (used.size === 0) return;
    doc.transact(() => {
      for (const type of used) type.removeAttribute(goneAttribute);
    });
  });
}

/** Where somebody writes on in what was taken away, it is there again, also once it is empty. */
function usedShells({ changed, beforeState }: Y.Transaction, lines: Lines): ReadonlySet<Child> {
  const used = new Set<Child>();
  for (const [changedType, keys] of changed) {
    if (keys.size === 1 && keys.has(goneAttribute)) continue;
    let type = lines.shownAs(changedType);
    while (type instanceof Y.XmlElement || type instanceof Y.XmlText) {
      const mark = markOf(type as Child);
      // It has just been taken away.
      if (mark && mark.id.clock >= (beforeState.get(mark.id.client) ?? 0)) break;
      if (mark) used.add(type as Child);
      type = lines.above(type);
    }
  }
  return used;
}

/**
 * Yjs puts letters behind those that were taken away before them, as if somebody had written there unheard. Who had not
 * heard of it can only be told by that (client/src/features/notes/aids/left-words.ts).
 */
function putBehindSeen(item: Y.Item, { local, origin }: Y.Transaction): void {
  const { parent, content, left } = item;
  if (!local || !left?.deleted || origin instanceof Y.UndoManager) return;
  if (!(parent instanceof Y.XmlText && content instanceof Y.ContentString)) return;
  let seen: Y.Item | null = left;
  while (seen?.deleted) seen = seen.left;
  item.left = seen;
  item.right = seen === null ? parent._start : seen.right;
  item.origin = seen?.lastId ?? null;
  item.rightOrigin = item.right?.id ?? null;
}

// ── Yjs' own methods ───────────────────────────────────────────────────────────────────────────

Y.XmlFragment.prototype.toArray = function seenChildren() {
  return linesOf(this)?.seenIn(this).slice() ?? toArray.call(this);
};

Y.XmlFragment.prototype.get = function seenChild(index) {
  return this.toArray()[index] as Child;
};

Y.XmlFragment.prototype.slice = function seenPart(start, end) {
  return this.toArray().slice(start, end) as Child[];
};

Y.XmlFragment.prototype.toString = function seenText() {
  if (linesOf(this) === undefined) return textOf.call(this);
  return (this.toArray() as Child[]).map((child) => child.toJSON()).join("");
};

Object.defineProperty(Y.XmlFragment.prototype, "length", {
  get(this: Y.XmlFragment) {
    const { _prelimContent: content } = this as { _prelimContent: readonly unknown[] | null };
    return (content ?? this.toArray()).length;
  },
});

Object.defineProperty(Y.AbstractType.prototype, "parent", {
  get(this: Y.AbstractType<unknown>) {
    const lines = linesOf(this);
    if (lines === undefined) return this._item?.parent ?? null;
    let parent = lines.above(this);
    while (lines.elsewhere.has(parent)) parent = lines.above(parent);
    return parent;
  },
});

Y.XmlElement.prototype.getAttributes = function attributesOfContent(snapshot) {
  const attributes = getAttributes.call(this, snapshot);
  if (linesOf(this) !== undefined) delete attributes[goneAttribute];
  return attributes;
};

Y.XmlFragment.prototype.insert = function insertAmongSeen(index, content) {
  if (index === 0 || linesOf(this) === undefined) return insert.call(this, index, content);
  const before = this.toArray()[index - 1] as Child | undefined;
  if (before === undefined) throw new RangeError(`no place ${index}`);
  // A line's words may be in another element than the one they are seen in.
  insertAfter.call(before._item?.parent as Y.XmlFragment, before, content);
};

Y.XmlFragment.prototype.insertAfter = function insertAfterSeen(before, content) {
  const isSeen = before instanceof Y.AbstractType && linesOf(this) !== undefined;
  insertAfter.call(isSeen ? (before._item?.parent as Y.XmlFragment) : this, before, content);
};

Y.XmlFragment.prototype.delete = function deleteSeen(index, length = 1) {
  if (linesOf(this) === undefined) return remove.call(this, index, length);
  const going = this.toArray().slice(index, index + length) as Child[];
  this.doc?.transact((transaction) => {
    for (const { _item: item } of going) item?.delete(transaction);
  });
};

Y.Item.prototype.delete = function deleteOrLayAside(transaction) {
  const lines = linesByNote.get(transaction.doc);
  if (lines === undefined || this.deleted) return deleteItem.call(this, transaction);
  const type = typeIn(this);
  const isHolder = type instanceof Y.XmlText || (isElement(type) && !leaves.has(type.nodeName));
  const isOwn = transaction.local && transaction.origin !== omissionOrigin;
  const isInNothing = (this.parent as Child)._item?.deleted;
  if (isHolder && isOwn && !isInNothing) return lines.layAside(type as Child, transaction);
  deleteItem.call(this, transaction);
  // Yjs remembers which index some letters have, and corrects that only where it deletes by index itself.
  if (transaction.local) (this.parent as Child)._searchMarker?.splice(0);
  lines.changed(this);
};

Y.Item.prototype.integrate = function integrateAndTell(transaction, offset) {
  if (linesByNote.has(transaction.doc)) putBehindSeen(this, transaction);
  integrate.call(this, transaction, offset);
  if (!this.deleted) linesByNote.get(transaction.doc)?.changed(this);
};
