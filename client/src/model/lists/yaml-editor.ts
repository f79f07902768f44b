/**
 * Changes a `base` block by text edits that merge with concurrent ones (docs/design/lists.md):
 *
 * - An entry is inserted and deleted whole, with the line break before it.
 * - A mapping or sequence that takes entries is never deleted, so no entry loses its parent.
 * - An entry is added first in its mapping. At the end, entries of different depths would compete
 *   for one position.
 */
import { isMap, isNode, isScalar, isSeq, stringify } from "yaml";
import { hunksOf } from "../content/hunks.ts";
import { listOf, mapOf, parseBase, type Tree, treeKey, treeOf, viewIdsOf } from "./base-yaml.ts";

/** Applies to the text as the previous edits have left it. */
export type TextEdit =
  | { readonly at: number; readonly insert: string }
  | { readonly at: number; readonly deleteCount: number };

/** Keys from the top. The step after `views` is a view's id. */
export type Path = readonly string[];

/** The YAML has a layout that cannot be changed safely. */
export class UneditableYaml extends Error {}

/** A key with its value, an item, or the whole document. */
interface Entry {
  readonly key: string;
  readonly node: unknown;
  /** The offset of the key or the dash. */
  readonly start: number;
  readonly column: number;
  readonly isItem: boolean;
}

/** Once emptied, these no longer show how their entries were indented. */
const shrinking = new Set(["order", "choices", "and", "summaries", "columnSize"]);

export const yamlText = (tree: Tree): string =>
  stringify(tree, {
    schema: "failsafe",
    lineWidth: 0,
    blockQuote: false,
    aliasDuplicateObjects: false,
  }).trimEnd();

const indented = (text: string, column: number): string =>
  `\n${text}`.replaceAll("\n", `\n${" ".repeat(column)}`);

const isEmpty = (tree: Tree): boolean =>
  (tree instanceof Map ? tree.size : listOf(tree).length) === 0;

export class YamlEditor {
  readonly edits: TextEdit[] = [];
  #text: string;
  #parsed: Entry | undefined;

  constructor(text: string) {
    this.#text = text;
  }

  get text(): string {
    return this.#text;
  }

  /** Replaces a value as a whole. Undefined deletes it. */
  set(path: Path, value: Tree | undefined): void {
    const [parent, key = ""] = [path.slice(0, -1), path.at(-1)];
    const found = this.#find(path).map(({ node }) => treeKey(treeOf(node)));
    const wanted = value === undefined ? undefined : treeKey(value);
    if (found.length > 0 ? found.every((each) => each === wanted) : wanted === undefined) return;
    this.#open(parent, "map");
    const text = value === undefined ? "" : yamlText(new Map([[key, value]]));
    if (found.length === 0) return this.#prepend(parent, text);
    for (let at = found.length - 1; at >= 0; at--)
      this.#replace(() => this.#find(path)[at], at === found.length - 1 ? text : "");
  }

  /** Makes a sequence hold `wanted`, and leaves the items that it already has in place. */
  setItems(path: Path, wanted: readonly Tree[], keyOf: (item: Tree) => string = treeKey): void {
    this.#open(path, "sequence");
    const items = (): Entry[] => this.#find(path).flatMap((entry) => this.#children(entry));
    const comparable = (tree: Tree) => ({ key: keyOf(tree), isBlank: false });
    const before = items().map(({ node }) => comparable(treeOf(node)));
    for (const { from, to, at, until } of hunksOf(before, wanted.map(comparable)).toReversed()) {
      for (let index = to - 1; index >= from; index--) this.#replace(() => items()[index], "");
      if (at === until) continue;
      const [text, previous] = [yamlText(wanted.slice(at, until)), items()[from - 1]];
      if (previous === undefined) this.#prepend(path, text);
      else this.#insert(this.#end(previous), indented(text, previous.column));
    }
  }

  addView(view: Tree): void {
    this.#open(["views"], "sequence");
    this.#prepend(["views"], yamlText([view]));
  }

  /** Creates the collection at `path`, or rewrites it with one entry on each line. */
  #open(path: Path, kind: "map" | "sequence"): void {
    const key = path.at(-1);
    if (key === undefined) return;
    const parent = path.slice(0, -1);
    const isView = parent.length === 1 && parent[0] === "views";
    this.#open(parent, isView ? "sequence" : "map");
    const count = this.#find(path).length;
    if (count === 0 && isView) throw new UneditableYaml();
    const header = yamlText(new Map([[key, "x"]])).slice(0, -2);
    if (count === 0) return this.#prepend(parent, header);
    for (let at = count - 1; at >= 0; at--) {
      const entry = this.#find(path)[at];
      if (entry === undefined || this.#isOpen(entry, kind)) continue;
      const tree = treeOf(entry.node);
      const kept = kind === "map" ? mapOf(tree) : listOf(tree);
      const text = yamlText(isView ? [kept] : new Map([[key, kept]]));
      this.#replace(() => this.#find(path)[at], isEmpty(kept) && !isView ? header : text);
    }
  }

  #isOpen(entry: Entry, kind: "map" | "sequence"): boolean {
    const { node } = entry;
    if (isScalar(node)) return node.range?.[0] === node.range?.[1] && node.tag === undefined;
    if (!(isMap(node) || isSeq(node)) || node.flow || isMap(node) !== (kind === "map"))
      return false;
    return !shrinking.has(entry.key) || this.#children(entry)[0]?.column === entry.column + 2;
  }

  #prepend(path: Path, text: string): void {
    const firstIn = (entry: Entry | undefined) => entry && this.#children(entry)[0];
    const hasId = this.#find(path)[0]?.isItem && firstIn(this.#find(path)[0])?.key === "id";
    const lineStart = hasId ? undefined : this.#lineStart(() => firstIn(this.#find(path)[0]));
    const [parent] = this.#find(path);
    if (parent === undefined) throw new UneditableYaml();
    const first = firstIn(parent);
    const lines = indented(text, first?.column ?? parent.column + 2);
    // An id never changes, so it can stay on the line of the dash.
    if (hasId && first) this.#insert(this.#end(first), lines);
    else if (path.length === 0) this.#insert(lineStart ?? this.#text.length, lines);
    else this.#insert(this.#lineEnd(parent.start), lines);
  }

  /** Empty text deletes the entry. */
  #replace(find: () => Entry | undefined, text: string): void {
    const from = this.#lineStart(find);
    const entry = find();
    if (from === undefined || entry === undefined) throw new UneditableYaml();
    const length = this.#end(entry) - from;
    const lines = text === "" ? "" : indented(text, entry.column);
    // The new text goes inside the old, so that concurrent text before it keeps its side.
    if (lines !== "") this.#insert(from + 1, lines);
    this.#delete(from + 1 + lines.length, length - 1);
    this.#delete(from, 1);
  }

  /** The offset of the line break before an entry, which is inserted if there is none. */
  #lineStart(find: () => Entry | undefined): number | undefined {
    const entry = find();
    if (entry === undefined) return undefined;
    const line = entry.start - entry.column;
    const before = this.#text.slice(line, entry.start);
    if (line > 0 && before.trim() === "") return line - 1;
    if (!/^ *(?:- +)?$/u.test(before)) throw new UneditableYaml();
    const column = before.indexOf("-") + 1;
    this.#insert(line + column, indented("", column));
    return line + column;
  }

  #lineEnd(offset: number): number {
    const end = this.#text.indexOf("\n", offset);
    return end < 0 ? this.#text.length : end;
  }

  #end(entry: Entry): number {
    const last = this.#children(entry).at(-1);
    const { node } = entry;
    const isBlock = (isMap(node) || isSeq(node)) && !node.flow;
    if (isBlock && last) return this.#end(last);
    const [from = 0, to = 0] = (isNode(node) && node.range) || [];
    const length = this.#text.slice(from, to).trimEnd().length;
    return this.#lineEnd(length > 0 ? from + length : entry.start);
  }

  /** Several entries if concurrent changes have repeated a key. */
  #find(path: Path): Entry[] {
    let entries = [this.#root()];
    for (const [depth, key] of path.entries()) {
      const children = entries.flatMap((entry) => this.#children(entry));
      const isView = depth === 1 && path[0] === "views";
      const keys = isView
        ? viewIdsOf(children.map(({ node }) => treeOf(node)))
        : children.map((child) => (child.isItem ? undefined : child.key));
      entries = children.filter((_, at) => keys[at] === key);
    }
    return entries;
  }

  #root(): Entry {
    if (this.#parsed !== undefined) return this.#parsed;
    const node = parseBase(this.#text)?.contents;
    if (node === undefined || (isMap(node) && node.flow)) throw new UneditableYaml();
    return (this.#parsed = { key: "", node, start: 0, column: -2, isItem: false });
  }

  #children({ node }: Entry): Entry[] {
    const entryAt = (start: number, key: string | undefined, value: unknown): Entry => {
      const column = start - (this.#text.lastIndexOf("\n", start) + 1);
      return { key: key ?? "", node: value, start, column, isItem: key === undefined };
    };
    const startOf = (child: unknown): number => (isNode(child) && child.range?.[0]) || 0;
    if (isMap(node))
      return node.items.map(({ key, value }) => entryAt(startOf(key), String(key), value));
    if (!isSeq(node)) return [];
    const tokens = node.srcToken?.type === "block-seq" ? node.srcToken.items : [];
    const dashes = tokens.flatMap(({ start }) =>
      start.filter(({ type }) => type === "seq-item-ind"),
    );
    return node.items.map((item, at) =>
      entryAt(dashes[at]?.offset ?? startOf(item), undefined, item),
    );
  }

  #insert(at: number, insert: string): void {
    this.#text = this.#text.slice(0, at) + insert + this.#text.slice(at);
    this.#parsed = undefined;
    this.edits.push({ at, insert });
  }

  #delete(at: number, deleteCount: number): void {
    this.#text = this.#text.slice(0, at) + this.#text.slice(at + deleteCount);
    this.#parsed = undefined;
    this.edits.push({ at, deleteCount });
  }
}
