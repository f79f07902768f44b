/**
 * Preserves concurrently typed text when blocks are deleted, joined or converted. Yjs cannot move
 * content, and deleting an element also deletes what others are typing in it. A note therefore
 * never deletes an element that can hold text (docs/protocol.md section 4.4):
 *
 * 1. A deleted element loses its characters and remains as an empty "shell", marked `gone`. It is
 *    hidden unless concurrent text arrives in it.
 * 2. Converting a line to another block (a heading, a list item, the end of the previous line)
 *    copies no characters. A `line` element in the new block refers to the old block, whose text is
 *    shown there. The characters stay in place, and so do concurrent insertions between them.
 * 3. A line's position depends only on the document. If several blocks claim one line concurrently,
 *    one wins and the others are hidden.
 * 4. Other blocks move as a whole (moves.ts), and a cell belongs to a row and a column
 *    (table-grid.ts).
 *
 * The Yjs methods for children are patched, so all readers and writers of a note work on the
 * visible tree.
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

/** The origin of transactions that repair concurrent edits to a line, without user input. */
export const lineRepairOrigin = Symbol("mending");

/** Far deeper than real documents nest, and shallow enough for the call stack. */
const depthMax = 1_500;

/** Computes one note's visible tree from its stored tree. */
class Lines implements TreeView {
  readonly moves = new Moves();
  readonly tables = new Tables((type) => this.#hasText(type));
  /** Transactions that did more than type in lines that had text. */
  readonly structural = new WeakSet<Y.Transaction>();
  #arrangement: object | undefined;
  readonly #elements = new Set<Y.XmlElement>();
  /** Maps each relocated block to the `line` element that shows its text. Computed lazily. */
  #relocated: ReadonlyMap<unknown, Y.XmlElement> | undefined;
  /** Whether some `line` refers to a missing block. */
  #isIncomplete = false;
  #visibleChildren: WeakMap<Y.XmlFragment, Child[]> | undefined;
  #depth = 0;

  /** Invalidates caches after `item` was added or deleted. */
  changed(item: Y.Item, transaction?: Y.Transaction): void {
    const { parent, parentSub } = item;
    if (parent === null) return;
    if (parentSub === "checked" && isTask(parent) && this.#isReplaced(parent)) {
      this.#arrangement = undefined;
    }
    if (parentSub !== null && !isStructural(parentSub)) return;
    // A text edit affects the structure only if the text was or becomes empty.
    const isCharacter = parentSub === null && parent instanceof Y.XmlText;
    if (isCharacter && parent.length > (item.deleted ? 0 : item.length)) return;
    this.#visibleChildren = undefined;
    if (transaction) this.structural.add(transaction);
    this.tables.changed(item);
    if (this.moves.changed(item)) this.#arrangement = undefined;
    const type = typeIn(item);
    if (isLine(type)) {
      if (item.deleted) this.#elements.delete(type);
      else this.#elements.add(type);
    }
    const isNamed = isTextBlock(type) && (this.#isIncomplete || this.#relocated?.has(type));
    if (isLine(type) || isNamed || parentSub === ofAttribute) {
      this.#relocated = this.#arrangement = undefined;
    }
  }

  get arrangement(): object {
    return (this.#arrangement ??= {});
  }

  /** Errs towards true while the lines have to be resolved again. */
  #isReplaced(task: Y.XmlElement): boolean {
    return this.#relocated?.has(childrenOf(task)[0]) ?? true;
  }

  /** Maps relocated blocks to their `line` elements. A new map whenever lines may have moved. */
  get elsewhere(): ReadonlyMap<unknown, Y.XmlElement> {
    if (this.#relocated !== undefined) return this.#relocated;
    const elsewhere = new Map<unknown, Y.XmlElement>();
    this.#isIncomplete = false;
    for (const line of [...this.#elements].toSorted(newestFirst)) {
      const block = blockOf(line);
      this.#isIncomplete ||= block === undefined;
      if (block === undefined || elsewhere.has(block)) continue;
      // Skip cycles: two lines concurrently joined to each other would both be hidden.
      let holder: unknown = line._item?.parent;
      while (holder !== block && elsewhere.has(holder)) {
        holder = elsewhere.get(holder)?._item?.parent;
      }
      if (holder !== block) elsewhere.set(block, line);
    }
    this.#relocated = elsewhere;
    return elsewhere;
  }

  /** The block whose text `line` shows. Undefined if another `line` won the claim. */
  blockAt(line: Y.XmlElement): Y.XmlElement | undefined {
    const block = blockOf(line);
    return this.elsewhere.get(block) === line ? block : undefined;
  }

  /** The block that the only child of `block`, a `line`, refers to, unless others claim it too. */
  onlyBlockOf(block: Y.XmlElement): Y.XmlElement | undefined {
    const [only] = childrenOf(block);
    const named = isLine(only) ? this.blockAt(only) : undefined;
    const claims = [...this.#elements].filter((line) => blockOf(line) === named);
    return claims.length === 1 ? named : undefined;
  }

  /** The element one level up. For a relocated block, that is the block that shows its text. */
  above(type: unknown): unknown {
    return this.shownAs(storedParent(this.elsewhere.get(type) ?? this.moves.placeOf(type)) ?? null);
  }

  parent(type: unknown): unknown {
    let parent = this.above(type);
    while (this.elsewhere.has(parent)) parent = this.above(parent);
    return parent;
  }

  /** For a cell, the cell that displays its content. Any other value is returned unchanged. */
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

  readonly beforeIntegrate = insertAfterVisible;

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
    this.#visibleChildren ??= new WeakMap();
    const known = this.#visibleChildren.get(type);
    if (known !== undefined) return known;
    // No editor nests this deep, and reading must not throw.
    if (this.#depth > depthMax) return [];
    this.#depth++;
    const visible: Child[] = [];
    const joined = this.tables.cellsWith(type)?.flatMap((cell) => this.moves.childrenOf(cell));
    for (const child of joined ?? this.moves.childrenOf(type)) {
      if (!isLine(child)) {
        if (this.#isVisible(child)) visible.push(child);
        continue;
      }
      const block = this.blockAt(child);
      if (block !== undefined) for (const each of this.children(block)) visible.push(each);
    }
    this.#depth--;
    this.#visibleChildren.set(type, visible);
    return visible;
  }

  #isVisible(type: Child): boolean {
    if (this.elsewhere.has(type) || this.isShell(type)) return false;
    if (!isElement(type) || markOf(type) !== undefined || type._start === null) return true;
    if (isLeaf(type) || isCell(type)) return true;
    const children = childrenOf(type);
    if (!isTextBlock(type)) {
      return children.length === 0 || this.#depth > depthMax || this.children(type).length > 0;
    }
    if (!children.some(isLine)) return true;
    // Hide a block whose lines have all been claimed elsewhere or deleted.
    return children.some((child) => {
      const part = isLine(child) ? this.blockAt(child) : child;
      return part !== undefined && !this.isShell(part);
    });
  }

  /** Whether `type` is marked as deleted and holds no concurrently written text. */
  isShell(type: Child): boolean {
    return markOf(type) !== undefined && !this.#hasText(type);
  }

  #hasText(type: unknown, depth = 0): boolean {
    // When unsure, keep the text visible.
    if (depth > depthMax) return true;
    if (type instanceof Y.XmlText) return type.length > 0;
    if (!isElement(type)) return false;
    if (isLeaf(type)) return type.nodeName !== "hardBreak";
    for (const child of this.moves.childrenOf(type)) {
      const part = isLine(child) ? this.blockAt(child) : child;
      if ((part !== child || !this.elsewhere.has(part)) && this.#hasText(part, depth + 1))
        return true;
    }
    return false;
  }

  /** Empties and marks `type`, but keeps the element for concurrent edits. */
  layAside(type: Child, transaction: Y.Transaction): void {
    // Undo deletes the user's own characters individually, and must keep those of others.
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
      // Cells are only emptied, so that a restored row has all of them.
      else if (isCell(child)) this.#empty(child, transaction);
      else if (!isLine(child) && !this.elsewhere.has(child) && !this.isShell(child)) {
        child._item?.delete(transaction);
      }
    }
  }
}

const isStructural = (name: string): boolean =>
  name === goneAttribute || name === ofAttribute || isSpan(name) || isIdentityAttribute(name);

/** Whether `item` positions other people's text, and so must survive an undo. */
function isPermanent(item: Y.Item): boolean {
  const name = item.parentSub;
  const type = typeIn(item);
  if (name === null) return isSlot(type) || (isCell(type) && isBaseCell(type));
  // Yjs also deletes a value when a later one replaces it.
  if (item.right !== null) return false;
  if (name === areaAttribute || name === addedAttribute) return true;
  return isSpan(name) || name.startsWith(columnPrefix);
}

/** Before schema 6, a task was moved by copying it. Until it is ticked, a copy follows the original. */
function tickOf(task: Y.XmlElement): unknown {
  let at: unknown = task;
  for (let count = 0; isTask(at) && count < indirectionsMax; count++, at = replacedBy(at)) {
    if (attributeItem(at, "checked")?.origin) return attributeOf(at, "checked");
  }
  return attributeOf(task, "checked");
}

function blockOf(line: Y.XmlElement): Y.XmlElement | undefined {
  const holder = storedParent(line);
  // Ignore blocks nested inside a line, which could form a cycle.
  if (!isTextBlock(holder) || isInTextBlock(holder)) return undefined;
  const type = typeWithId(line, attributeOf(line, ofAttribute));
  return isTextBlock(type) ? type : undefined;
}

const linesByNote = new WeakMap<Y.Doc, Lines>();
const linesOf = ({ doc }: { readonly doc: Y.Doc | null }): Lines | undefined =>
  doc === null ? undefined : linesByNote.get(doc);

/** A token that changes whenever lines or blocks may have moved. Use it to invalidate caches. */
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

/** The element that shows the children of `type`: of several cells at one position, the leading one. */
const holderShown = (type: unknown): unknown => linesOf(type as Child)?.shownAs(type) ?? type;

/** Whether `item` is already a hidden shell, so that deleting it would change nothing visible. */
export function isHiddenShell(item: Y.Item): boolean {
  const type = typeIn(item) as Child | undefined;
  return type !== undefined && linesOf(type)?.isShell(type) === true;
}

/** Shows the text of `from` at the end of `into`. Both must be in the note. */
export function takeOverLine(into: Y.XmlElement, from: Y.XmlElement): void {
  into.doc?.transact((transaction) => {
    const before =
      indirectionsOf(from) < indirectionsMax ? undefined : linesOf(from)?.onlyBlockOf(from);
    if (before !== undefined) {
      for (const { _item: line } of childrenOf(from)) line?.delete(transaction);
      from._item?.delete(transaction);
    }
    const line = new Y.XmlElement(lineElement);
    line.setAttribute(ofAttribute, idOf(before ?? from));
    insertStored(into, childrenOf(into).at(-1) ?? null, [line]);
  });
}

/** Each move adds a level of indirection. From this many on, a move replaces the last level. */
const indirectionsMax = 20;

function indirectionsOf(block: Y.XmlElement): number {
  let count = 0;
  for (let at: Y.XmlElement | undefined = block; at && count < indirectionsMax; count++) {
    const [only, ...others] = childrenOf(at);
    if (!isLine(only) || others.length > 0) break;
    at = blockOf(only);
  }
  return count;
}

/**
 * Clears the deletion marks of a block and its children. Call it before editing, which may empty
 * the block temporarily.
 */
export function restoreBlock(block: Y.XmlElement): void {
  for (const type of [block, ...(block.toArray() as Child[])]) {
    if (markOf(type) !== undefined) unmark(type);
  }
}

/** Installs the behaviour described at the top of this file on `doc`. */
export function preserveConcurrentText(doc: Y.Doc): void {
  if (linesByNote.has(doc)) return;
  const lines = new Lines();
  linesByNote.set(doc, lines);
  patchDocument(doc, lines);
  // A reading view already has content at this point.
  for (const item of [...doc.store.clients.values()].flat()) {
    if (item instanceof Y.Item && !item.deleted) lines.changed(item);
  }
  doc.on("afterTransaction", (transaction) => {
    if (!transaction.local || transaction.origin === lineRepairOrigin) return;
    const used = usedShells(transaction, lines);
    if (used.size === 0) return;
    doc.transact(() => {
      for (const type of used) unmark(type);
    });
  });
}

/**
 * The soft-deleted elements that this transaction wrote in. The caller restores them, so they stay
 * visible when emptied.
 */
function usedShells({ changed, beforeState }: Y.Transaction, lines: Lines): ReadonlySet<Child> {
  const used = new Set<Child>();
  for (const [changedType, keys] of changed) {
    if (!keys.has(null)) continue;
    let type = lines.shownAs(changedType);
    while (type instanceof Y.XmlElement || type instanceof Y.XmlText) {
      const mark = markOf(type as Child);
      // This transaction deleted it.
      if (mark && mark.id.clock >= (beforeState.get(mark.id.client) ?? 0)) break;
      if (mark && !isCell(type)) used.add(type as Child);
      type = lines.above(type);
    }
  }
  return used;
}

/**
 * Inserts typed text directly after the last visible character. Yjs would put it after adjacent
 * deleted characters, where it looks like a concurrent edit inside the deleted range. That position
 * is the only way to detect such edits (client/src/views/notes/aids/stranded-text.ts).
 */
function insertAfterVisible(item: Y.Item, { local, origin }: Y.Transaction): void {
  const { parent, content, left } = item;
  if (!local || !left?.deleted || origin instanceof Y.UndoManager) return;
  if (!(parent instanceof Y.XmlText && content instanceof Y.ContentString)) return;
  let visible: Y.Item | null = left;
  while (visible?.deleted) visible = visible.left;
  item.left = visible;
  item.right = visible === null ? parent._start : visible.right;
  item.origin = visible?.lastId ?? null;
  item.rightOrigin = item.right?.id ?? null;
}
