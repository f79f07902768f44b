/**
 * The Yjs elements that a note stores, and their bookkeeping attributes. To keep concurrent typing,
 * deleted blocks are only marked `gone`, and a `line` element shows another block's text in its
 * place.
 */
import * as Y from "yjs";

export type Child = Y.XmlElement | Y.XmlText;

export const goneAttribute = "gone";
export const lineElement = "line";
/** On a `line`: the id of the block whose text it shows. */
export const ofAttribute = "of";
/** The element that marks where a moved block is, and the block's attribute with its id. */
export const slotName = "slot";
/** On a row. It overrides `gone`, which keeps meaning that an older version deleted the row. */
export const removedAttribute = "removed";
/** On a row that was added later, and so is not identified by its position. */
export const addedAttribute = "added";
/** On a cell: `[column id]`, or `[column id, last column id, last row id]` if it is merged. */
export const areaAttribute = "area";
/** On a table, followed by a column id: `[id of the column to the left or null, rank]`. */
export const columnPrefix = "column ";
/** On a table, followed by a column id: false if the column is deleted. */
export const shownPrefix = "shown ";

/** Whether this is one of the attributes above that schema 6 added. */
export const isIdentityAttribute = (name: string): boolean =>
  /^(?:(?:slot|removed|added|area)$|column |shown )/u.test(name);

export const isElement = (type: unknown): type is Y.XmlElement => type instanceof Y.XmlElement;

/** The brand keeps a failed check from narrowing an element to `never`. */
type Named<Name> = Y.XmlElement & { readonly nodeName: Name };

function named<const Name extends string>(
  ...names: readonly Name[]
): (type: unknown) => type is Named<Name> {
  const all = new Set<unknown>(names);
  // Check the name first, because it is faster and rules out most values.
  return (type): type is Named<Name> =>
    all.has((type as Y.XmlElement | undefined)?.nodeName) && isElement(type);
}

export const isLine = named(lineElement);
export const isSlot = named(slotName);
export const isTextBlock = named("paragraph", "heading", "codeBlock", "detailsSummary");
/** Elements without editable text. They are really deleted instead of being marked `gone`. */
export const isLeaf = named("hardBreak", "horizontalRule", "noteLink", "file", lineElement);
export const isTask = named("taskItem");
export const isTable = named("table");
export const isRow = named("tableRow");
export const isCell = named("tableCell", "tableHeader");

export const typeIn = ({ content }: Y.Item): unknown =>
  content instanceof Y.ContentType ? content.type : undefined;

export const storedParent = (type: unknown): unknown =>
  (type as Child | undefined)?._item?.parent ?? undefined;

/** A stored attribute. Any member may have written it, so it can be anything. */
export const attributeOf = (type: Child, name: string): unknown => type.getAttribute(name);

export const setAttribute = (type: Child, name: string, value: unknown): void =>
  type.setAttribute(name, value as never);

/** The item that holds an attribute, if it is set. */
export function attributeItem(type: Child, name: string): Y.Item | undefined {
  const item = type._map.get(name);
  return item?.deleted === false ? item : undefined;
}

/** The item that marks `type` as deleted. */
export function markOf(type: Child): Y.Item | undefined {
  if (type._map.size === 0) return undefined;
  const removed = attributeItem(type, removedAttribute);
  if (removed === undefined) return attributeItem(type, goneAttribute);
  return attributeOf(type, removedAttribute) === true ? removed : undefined;
}

export function unmark(type: Child): void {
  if (isRow(type)) setAttribute(type, removedAttribute, false);
  else if (!isCell(type)) type.removeAttribute(goneAttribute);
}

/** `<client>:<clock>` */
export function idOf(type: Child): string {
  const { client, clock } = (type._item as Y.Item).id;
  return `${client}:${clock}`;
}

/** The type with this id in the document of `sibling`, unless it is missing or deleted. */
export function typeWithId(sibling: Child, id: unknown): unknown {
  const [, client, clock] = (typeof id === "string" && /^(\d+):(\d+)$/u.exec(id)) || [];
  const store = sibling.doc?.store;
  if (client === undefined || store === undefined) return undefined;
  if (Y.getState(store, Number(client)) <= Number(clock)) return undefined;
  const item: unknown = Y.getItem(store, Y.createID(Number(client), Number(clock)));
  return item instanceof Y.Item && !item.deleted ? typeIn(item) : undefined;
}

/** Any order would do, as long as every replica uses the same one. */
export function newestFirst(a: Y.XmlElement, b: Y.XmlElement): number {
  const [one, other] = [a._item?.id, b._item?.id];
  if (one === undefined || other === undefined) return 0;
  return other.clock - one.clock || other.client - one.client;
}

export function isInTextBlock(type: unknown): boolean {
  let holder = storedParent(type);
  while (isElement(holder) && !isTextBlock(holder)) holder = storedParent(holder);
  return isTextBlock(holder);
}

const firstIn = (type: unknown): unknown => isElement(type) && type._first && typeIn(type._first);

/**
 * Before schema 6 a task was moved, and a cell became a header, by making a new element whose first
 * block takes over the first line of the old one. Returns that old element.
 */
export function replacedBy(type: Y.XmlElement): Y.XmlElement | undefined {
  const line = firstIn(firstIn(type));
  const block = isLine(line) ? typeWithId(line, attributeOf(line, ofAttribute)) : undefined;
  const old = storedParent(block);
  return isElement(old) && (isCell(old) || firstIn(old) === block) ? old : undefined;
}
