/**
 * Parses a `base` block. Concurrent changes can repeat a key or a view (yaml-editor.ts), and this
 * merges the repetitions.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { type Document, isMap, isScalar, isSeq, type Pair, parseDocument, visit } from "yaml";
import { t } from "../../language/t.ts";

export const definitionLengthMax = 200_000;
const depthMax = 40;

/** With the failsafe schema every scalar is text. */
export type Tree = string | readonly Tree[] | ReadonlyMap<string, Tree>;

export const mapOf = (tree: Tree | undefined): ReadonlyMap<string, Tree> =>
  tree instanceof Map ? tree : new Map();
export const listOf = (tree: Tree | undefined): readonly Tree[] =>
  Array.isArray(tree) ? (tree as readonly Tree[]) : [];
export const textIn = (tree: Tree | undefined): string => (typeof tree === "string" ? tree : "");

/** Undefined unless it is a mapping. Aliases are refused, because they can expand without bound. */
export function parseBase(yaml: string): Document.Parsed | undefined {
  if (yaml.length > definitionLengthMax) return undefined;
  const document = parseDocument(yaml, {
    schema: "failsafe",
    logLevel: "silent",
    uniqueKeys: false,
    keepSourceTokens: true,
  });
  let isValid = document.errors.length === 0;
  visit(document, {
    Alias: () => void (isValid = false),
    Collection(_key, _node, path) {
      if (path.length > depthMax) isValid = false;
      return isValid ? undefined : visit.BREAK;
    },
  });
  return isValid && (document.contents === null || isMap(document.contents)) ? document : undefined;
}

export function treeOf(node: unknown): Tree {
  if (isMap(node)) return new Map(node.items.map(({ key, value }) => [String(key), treeOf(value)]));
  if (isSeq(node)) return node.items.map(treeOf);
  if (!isScalar(node)) return "";
  // YAML takes an unquoted `!done` for a tag. Dropping it would drop a filter.
  const tag = node.tag?.startsWith("!") ? node.tag : "";
  return tag === "" ? String(node.value) : `${tag} ${String(node.value)}`.trim();
}

export const treeKey = (tree: Tree): string =>
  JSON.stringify(tree, (_, value: unknown) => (value instanceof Map ? { map: [...value] } : value));

/** The sequences that are changed item by item. Any other is replaced as a whole. */
const sets = new Set(["order", "choices", "and"]);

/** A view's `id`, or else its name, which is numbered if another view has it. */
export function viewIdsOf(views: readonly Tree[]): string[] {
  const given = views.map((view) => textIn(mapOf(view).get("id")));
  const taken = new Set(given);
  return views.map((view, at) => {
    if (given[at]) return given[at];
    const name = textIn(mapOf(view).get("name")) || "view";
    let id = name;
    for (let number = 2; taken.has(id); number++) id = `${name} ${number}`;
    taken.add(id);
    return id;
  });
}

/** Merges repetitions in place. Of two values that cannot be combined, the last applies. */
function mergeRepetitions(node: unknown, key = ""): void {
  if (isMap(node)) {
    const pairs = new Map<string, Pair>();
    for (const pair of node.items) {
      const first = getOrInsert(pairs, String(pair.key), () => pair);
      if (first !== pair) first.value = combined(String(pair.key), first.value, pair.value);
    }
    node.items = [...pairs.values()];
    for (const [name, { value }] of pairs) mergeRepetitions(value, name);
  } else if (isSeq(node)) {
    if (key === "views") {
      const ids = viewIdsOf(node.items.map(treeOf));
      const views = Map.groupBy(node.items, (_, at) => ids[at]);
      node.items = Array.from(views.values(), (all) => all.reduce((a, b) => combined("", a, b)));
    } else if (sets.has(key)) {
      node.items = [...new Map(node.items.map((item) => [treeKey(treeOf(item)), item])).values()];
    }
    for (const item of node.items) mergeRepetitions(item);
  }
}

function combined(key: string, first: unknown, last: unknown): unknown {
  if (isMap(first) && isMap(last)) first.items.push(...last.items);
  else if (isSeq(first) && isSeq(last) && (key === "views" || sets.has(key)))
    first.items.push(...last.items);
  else return !isScalar(first) && treeOf(last) === "" ? first : last;
  return first;
}

export const isRemoved = (tree: Tree | undefined): boolean => mapOf(tree).get("removed") === "true";
export const positionOf = (tree: Tree | undefined): number =>
  Number(textIn(mapOf(tree).get("position"))) || 0;

/** Undefined if the text is not a valid mapping. */
export function readBase(yaml: string): ReadonlyMap<string, Tree> | undefined {
  const document = parseBase(yaml);
  mergeRepetitions(document?.contents);
  return document && mapOf(treeOf(document.contents));
}

/** The text for other apps: each key once, and only the current views, in order. */
export function baseText(stored: string): string {
  const document = parseBase(stored);
  if (document === undefined) return stored;
  const print = (): string => document.toString({ lineWidth: 0 }).trim();
  const before = print();
  mergeRepetitions(document.contents);
  const views: unknown = document.get("views");
  if (isSeq(views))
    views.items = views.items
      .filter((view) => !isRemoved(treeOf(view)))
      .toSorted((a, b) => positionOf(treeOf(a)) - positionOf(treeOf(b)));
  for (const view of isSeq(views) ? views.items : []) {
    if (!isMap(view) || !view.has("id")) continue;
    if (!view.has("type")) view.set("type", "table");
    if (!view.has("name")) view.set("name", t("Table"));
  }
  return print() === before ? stored : print();
}
