/**
 * Every override of Yjs, with its reason in docs/design/yjs-patches.md. Importing this module changes
 * nothing. The overrides are installed when the first document opts in, and they call the stock
 * implementation for all other documents.
 */
import * as Y from "yjs";

type Child = Y.XmlElement | Y.XmlText;

/** Presents a document's XML as another tree than the stored one. */
export interface TreeView {
  children(type: Y.XmlFragment): readonly Child[];
  parent(type: unknown): unknown;
  /** Turns the stored attributes into the visible ones, in place. */
  showAttributes(type: Y.XmlElement, attributes: Record<string, unknown>): void;
  /** @param previous A visible child of `parent`, or null for the start. */
  insertAfter(parent: Y.XmlFragment, previous: Child | null, content: Child[]): void;
  /** Returns true if the view handled the deletion and the item must stay. */
  interceptDelete(item: Y.Item, transaction: Y.Transaction): boolean;
  beforeIntegrate(item: Y.Item, transaction: Y.Transaction): void;
  /** The item was added or deleted. */
  changed(item: Y.Item, transaction?: Y.Transaction): void;
}

/** For each registered transaction, the items of length above 1 that it stored under a map key. */
export const runsUnderKeys = new WeakMap<
  Y.Transaction,
  { readonly client: number; readonly clock: number; readonly end: number }[]
>();

const patched = new WeakMap<Y.Doc, TreeView | undefined>();
let isInstalled = false;

/** Applies the overrides to this document. Those of the XML types apply only with a `view`. */
export function patchDocument(doc: Y.Doc, view?: TreeView): void {
  if (!isInstalled) {
    isInstalled = true;
    overrideItems();
    overrideReads();
    overrideWrites();
  }
  patched.set(doc, view);
}

const viewOf = ({ doc }: { readonly doc: Y.Doc | null }): TreeView | undefined =>
  doc === null ? undefined : patched.get(doc);

// oxlint-disable typescript/unbound-method -- each is called with its receiver.
const fragment = Y.XmlFragment.prototype;
const { toArray, insert, insertAfter } = fragment;

/** All stored children, visible or not. */
export const storedChildren = (type: Y.XmlFragment): Child[] => toArray.call(type) as Child[];

/** Inserts after a stored child of `parent`, or at the start. */
export function insertStored(
  parent: Y.XmlFragment,
  previous: Child | null,
  content: Child[],
): void {
  if (previous === null) insert.call(parent, 0, content);
  else insertAfter.call(parent, previous, content);
}

/** Stock Yjs replaces both halves of a split surrogate pair with U+FFFD, on this replica only. */
function spliceExactly(this: Y.ContentString, offset: number): Y.ContentString {
  const right = new Y.ContentString(this.str.slice(offset));
  right.splice = spliceExactly;
  this.str = this.str.slice(0, offset);
  return right;
}

function overrideItems(): void {
  const { integrate, delete: remove } = Y.Item.prototype;

  Y.Item.prototype.integrate = function (transaction, offset) {
    if (!patched.has(transaction.doc)) return integrate.call(this, transaction, offset);
    const view = viewOf(transaction);
    // A string does not know its document, so this override is per instance.
    if (this.content instanceof Y.ContentString) this.content.splice = spliceExactly;
    view?.beforeIntegrate(this, transaction);
    integrate.call(this, transaction, offset);
    if (!this.deleted) view?.changed(this, transaction);
    if (this.parentSub === null || this.length === 1 || !this.parent) return;
    const { client, clock } = this.id;
    runsUnderKeys.get(transaction)?.push({ client, clock, end: clock + this.length });
  };

  Y.Item.prototype.delete = function (transaction) {
    const view = viewOf(transaction);
    if (view === undefined || this.deleted) return remove.call(this, transaction);
    if (view.interceptDelete(this, transaction)) return;
    remove.call(this, transaction);
    // Yjs caches indexes, and corrects them only when it deletes by index itself.
    if (transaction.local) (this.parent as Child)._searchMarker?.splice(0);
    view.changed(this, transaction);
  };
}

function overrideReads(): void {
  const { get, slice, toString } = fragment;
  const { getAttributes } = Y.XmlElement.prototype;

  fragment.toArray = function () {
    return viewOf(this)?.children(this).slice() ?? toArray.call(this);
  };
  fragment.get = function (index) {
    return viewOf(this) ? (this.toArray()[index] as Child) : get.call(this, index);
  };
  fragment.slice = function (start, end) {
    return viewOf(this)?.children(this).slice(start, end) ?? slice.call(this, start, end);
  };
  fragment.toString = function () {
    const children = viewOf(this)?.children(this);
    return children?.map((child) => child.toJSON()).join("") ?? toString.call(this);
  };
  overrideGetter(fragment, "length", (view, type) => view.children(type).length);
  overrideGetter(Y.AbstractType.prototype, "parent", (view, type) => view.parent(type));
  Y.XmlElement.prototype.getAttributes = function (this: Y.XmlElement, snapshot) {
    const attributes = getAttributes.call(this, snapshot);
    viewOf(this)?.showAttributes(this, attributes);
    return attributes;
  };
}

function overrideGetter(
  prototype: object,
  name: string,
  read: (view: TreeView, type: Y.XmlFragment) => unknown,
): void {
  const stock = Object.getOwnPropertyDescriptor(prototype, name)?.get;
  Object.defineProperty(prototype, name, {
    get(this: Y.XmlFragment): unknown {
      const view = viewOf(this);
      return view ? read(view, this) : stock?.call(this);
    },
  });
}

function overrideWrites(): void {
  const { delete: remove } = fragment;

  fragment.insert = function (index, content) {
    const view = viewOf(this);
    if (view === undefined) return insert.call(this, index, content);
    const previous = index === 0 ? null : view.children(this)[index - 1];
    if (previous === undefined) throw new RangeError(`index ${index} is out of range`);
    view.insertAfter(this, previous, content);
  };
  fragment.insertAfter = function (previous, content) {
    const view = viewOf(this);
    if (!view || previous instanceof Y.Item) insertAfter.call(this, previous, content);
    else view.insertAfter(this, previous, content);
  };
  fragment.delete = function (index, length = 1) {
    if (!viewOf(this)) return remove.call(this, index, length);
    const children = this.slice(index, index + length);
    this.doc?.transact((transaction) => {
      for (const { _item: item } of children) item?.delete(transaction);
    });
  };
}
