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
 * 4. Other blocks move as a whole (moves.ts), and a cell belongs to a row and a column (table-grid.ts).
 *
 * Yjs' own methods for children answer and change what is seen, for all who read or write a note.
 */
import * as Y from "yjs";
import { omissionOrigin } from "../crdt/engine/omission.ts";
import {
  insertStored,
  patchDocument,
  storedChildren as childrenOf,
  type TreeView,
} from "../crdt/engine/yjs-patches.ts";
import {
  addedAttribute,
  areaAttribute,
  attributeItem,
  attributeOf,
  type Child,
  columnPrefix,
  goneAttribute,
  idOf,
  isCell,
  isElement,
  isIdentityAttribute,
  isInTextBlock,
  isLeaf,
  isLine,
  isRow,
  isSlot,
  isTable,
  isTask,
  isTextBlock,
  lineElement,
  markOf,
  newestFirst,
  ofAttribute,
  removedAttribute,
  replacedBy,
  setAttribute,
  storedParent,
  typeIn,
  typeWithId,
  unmark,
} from "./elements.ts";
import { Moves } from "./moves.ts";
import { isSpan } from "./table-areas.ts";
import { isBaseCell, leadingCell } from "./table-grid.ts";
import { MissingCell, type TableLayout } from "./table-layout.ts";
import { Tables } from "./tables.ts";

export { goneAttribute, lineElement };
/** Of transactions that put right what two did to a line at once: nobody writes in them. */
export const mendingOrigin = Symbol("mending");

/** Far beyond what people nest and join, below what recursion bears. */
const depthMax = 1_500;

/** What is seen of one note, and where. */
class Lines implements TreeView {
  readonly moves = new Moves();
  readonly tables = new Tables((type) => this.#hasWords(type));
  /** Transactions that did more than type in lines that had text. */
  readonly structural = new WeakSet<Y.Transaction>();
  #arrangement: object | undefined;
  readonly #elements = new Set<Y.XmlElement>();
  /** By block the `line` that shows its line elsewhere; undefined until somebody asks. */
  #elsewhere: ReadonlyMap<unknown, Y.XmlElement> | undefined;
  /** A `line` names a block that is not there. */
  #isIncomplete = false;
  #seen: WeakMap<Y.XmlFragment, Child[]> | undefined;
  #depth = 0;

  /** `item` has come or gone. */
  changed(item: Y.Item, transaction?: Y.Transaction): void {
    const { parent, parentSub } = item;
    if (parent === null) return;
    if (parentSub === "checked" && isTask(parent) && this.#isReplaced(parent)) {
      this.#arrangement = undefined;
    }
    if (parentSub !== null && !isStructural(parentSub)) return;
    // A letter more or less changes nothing but that there are any.
    const isLetter = parentSub === null && parent instanceof Y.XmlText;
    if (isLetter && parent.length > (item.deleted ? 0 : item.length)) return;
    this.#seen = undefined;
    if (transaction) this.structural.add(transaction);
    this.tables.changed(item);
    if (this.moves.changed(item)) this.#arrangement = undefined;
    const type = typeIn(item);
    if (isLine(type)) {
      if (item.deleted) this.#elements.delete(type);
      else this.#elements.add(type);
    }
    const isNamed = isTextBlock(type) && (this.#isIncomplete || this.#elsewhere?.has(type));
    if (isLine(type) || isNamed || parentSub === ofAttribute) {
      this.#elsewhere = this.#arrangement = undefined;
    }
  }

  get arrangement(): object {
    return (this.#arrangement ??= {});
  }

  /** Errs towards true while the lines have to be resolved again. */
  #isReplaced(task: Y.XmlElement): boolean {
    return this.#elsewhere?.has(childrenOf(task)[0]) ?? true;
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
    return this.shownAs(storedParent(this.elsewhere.get(type) ?? this.moves.placeOf(type)) ?? null);
  }

  parent(type: unknown): unknown {
    let parent = this.above(type);
    while (this.elsewhere.has(parent)) parent = this.above(parent);
    return parent;
  }

  /** The cell that shows what is in this one, or else what was given. */
  shownAs(type: unknown): unknown {
    return (isCell(type) && leadingCell(this.tables.cellsWith(type))) || type;
  }

  showAttributes(type: Y.XmlElement, attributes: Record<string, unknown>): void {
    for (const name in attributes) {
      if (name === goneAttribute || isIdentityAttribute(name)) delete attributes[name];
    }
    if (isCell(type)) this.tables.showSpans(type, attributes);
    else if (isTask(type) && "checked" in attributes) attributes["checked"] = tickOf(type);
  }

  insertAfter(parent: Y.XmlFragment, previous: Child | null, content: Child[]): void {
    if (previous instanceof MissingCell) previous = previous.stored();
    if (parent instanceof MissingCell) parent = parent.stored();
    // A child may be stored in another element than the one that shows it.
    const place = previous && this.moves.placeOf(previous);
    // A new element inserts its initial content before it has its attributes.
    const first = place || parent._prelimContent ? undefined : this.tables.cellsWith(parent)?.[0];
    insertStored((storedParent(place) ?? first ?? parent) as Y.XmlFragment, place, content);
  }

  readonly beforeIntegrate = putBehindSeen;

  interceptDelete(item: Y.Item, transaction: Y.Transaction): boolean {
    const { local, origin } = transaction as { readonly local: boolean; readonly origin: unknown };
    if (!local || origin === omissionOrigin || (item.parent as Child)._item?.deleted) return false;
    const type = typeIn(item);
    if (origin instanceof Y.UndoManager && isPermanent(item)) return true;
    const isHolder = type instanceof Y.XmlText || (isElement(type) && !isLeaf(type));
    if (isHolder) this.layAside(type, transaction);
    return isHolder;
  }

  children(type: Y.XmlFragment): readonly Child[] {
    const inTable = isRow(type)
      ? this.tables.layoutOf(storedParent(type))?.cells.get(type)
      : this.tables.layoutOf(type)?.rows;
    if (inTable !== undefined) return inTable;
    this.#seen ??= new WeakMap();
    const known = this.#seen.get(type);
    if (known !== undefined) return known;
    // No editor holds so much, and it must not throw.
    if (this.#depth > depthMax) return [];
    this.#depth++;
    const seen: Child[] = [];
    const joined = this.tables.cellsWith(type)?.flatMap((cell) => this.moves.childrenOf(cell));
    for (const child of joined ?? this.moves.childrenOf(type)) {
      if (!isLine(child)) {
        if (this.#isSeen(child)) seen.push(child);
        continue;
      }
      const block = this.blockAt(child);
      if (block !== undefined) for (const each of this.children(block)) seen.push(each);
    }
    this.#depth--;
    this.#seen.set(type, seen);
    return seen;
  }

  #isSeen(type: Child): boolean {
    if (this.elsewhere.has(type) || this.isShell(type)) return false;
    if (!isElement(type) || markOf(type) !== undefined || type._start === null) return true;
    if (isLeaf(type) || isCell(type)) return true;
    const children = childrenOf(type);
    if (!isTextBlock(type)) {
      return children.length === 0 || this.#depth > depthMax || this.children(type).length > 0;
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
    if (isLeaf(type)) return type.nodeName !== "hardBreak";
    for (const child of this.moves.childrenOf(type)) {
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
      for (const each of this.tables.cellsWith(type) ?? [type]) this.#empty(each, transaction);
    }
    setAttribute(type, isRow(type) ? removedAttribute : goneAttribute, true);
  }

  #empty(type: Child, transaction: Y.Transaction): void {
    if (type instanceof Y.XmlText) {
      for (let item = type._start; item !== null; item = item.right) item.delete(transaction);
      return;
    }
    for (const child of this.moves.childrenOf(type)) {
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

const isStructural = (name: string): boolean =>
  name === goneAttribute || name === ofAttribute || isSpan(name) || isIdentityAttribute(name);

/** What gives others' text its place, and so must survive an undo. */
function isPermanent(item: Y.Item): boolean {
  const { parent, parentSub: name } = item;
  const type = typeIn(item);
  if (name === null) return isSlot(type) || (isCell(type) && isBaseCell(type));
  // Yjs also deletes a value when a later one replaces it.
  if (item.right !== null) return false;
  if (name === areaAttribute || name === addedAttribute) return true;
  return isSlot(parent) || isSpan(name) || name.startsWith(columnPrefix);
}

/** Older versions move a task by copying it. Until the copy is ticked itself, it follows the original. */
function tickOf(task: Y.XmlElement): unknown {
  let at: unknown = task;
  for (let count = 0; isTask(at) && count < standInsMax; count++, at = replacedBy(at)) {
    if (attributeItem(at, "checked")?.origin) return attributeOf(at, "checked");
  }
  return attributeOf(task, "checked");
}

function blockOf(line: Y.XmlElement): Y.XmlElement | undefined {
  const holder = storedParent(line);
  // A block within a line could be what it stands in.
  if (!isTextBlock(holder) || isInTextBlock(holder)) return undefined;
  const type = typeWithId(line, attributeOf(line, ofAttribute));
  return isTextBlock(type) ? type : undefined;
}

const linesByNote = new WeakMap<Y.Doc, Lines>();
const linesOf = ({ doc }: { readonly doc: Y.Doc | null }): Lines | undefined =>
  doc === null ? undefined : linesByNote.get(doc);

/** Another value whenever lines or blocks may have moved: what was read before is then stale. */
export const arrangementOf = (type: Y.XmlFragment): unknown => linesOf(type)?.arrangement;

/** Undefined outside a note, and for a table that is malformed or has too many gaps. */
export const tableLayoutOf = (table: Y.XmlFragment): TableLayout | undefined =>
  linesOf(table)?.tables.layoutOf(table);

/** Shows `block` after `previous` in `parent`, which must not be inside it. Call in a transaction. */
export function moveBlock(
  block: Y.XmlElement,
  parent: Y.XmlFragment,
  previous: Child | null,
): void {
  linesOf(block)?.moves.move(block, parent, previous);
}

/** All types that may read differently after a transaction that kept the arrangement. */
export function affectedBy(transaction: Y.Transaction): ReadonlySet<object> {
  const affected = new Set<object>();
  for (const type of transaction.changed.keys()) {
    let at = holderShown(type);
    for (; at instanceof Y.AbstractType && !affected.has(at); at = at.parent) affected.add(at);
  }
  if (!linesOf(transaction)?.structural.has(transaction)) return affected;
  // The first character in one cell can bring back a column or split a merged cell.
  for (const table of [...affected].filter(isTable)) {
    const { rows = [], areas } = tableLayoutOf(table) ?? {};
    for (const part of [...rows, ...(areas?.keys() ?? [])]) affected.add(part);
  }
  return affected;
}

/** What shows the children of `type`: of several cells at one position, the leading one. @public */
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
    const line = new Y.XmlElement(lineElement);
    line.setAttribute(ofAttribute, idOf(before ?? from));
    insertStored(into, childrenOf(into).at(-1) ?? null, [line]);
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
    if (markOf(type) !== undefined) unmark(type);
  }
}

/** Has `doc` keep its words. */
export function keepWords(doc: Y.Doc): void {
  if (linesByNote.has(doc)) return;
  const lines = new Lines();
  linesByNote.set(doc, lines);
  patchDocument(doc, lines);
  // A view for readers is filled before it is a note.
  for (const item of [...doc.store.clients.values()].flat()) {
    if (item instanceof Y.Item && !item.deleted) lines.changed(item);
  }
  doc.on("afterTransaction", (transaction) => {
    if (!transaction.local || transaction.origin === mendingOrigin) return;
    const used = usedShells(transaction, lines);
    if (used.size === 0) return;
    doc.transact(() => {
      for (const type of used) unmark(type);
    });
  });
}

/** Where somebody writes on in what was taken away, it is there again, also once it is empty. */
function usedShells({ changed, beforeState }: Y.Transaction, lines: Lines): ReadonlySet<Child> {
  const used = new Set<Child>();
  for (const [changedType, keys] of changed) {
    if (!keys.has(null)) continue;
    let type = lines.shownAs(changedType);
    while (type instanceof Y.XmlElement || type instanceof Y.XmlText) {
      const mark = markOf(type as Child);
      // It has just been taken away.
      if (mark && mark.id.clock >= (beforeState.get(mark.id.client) ?? 0)) break;
      if (mark && !isCell(type)) used.add(type as Child);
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
