/** Reads a row's cells from its note's properties, and writes them back one property at a time. */
import { isMap, isNode, isScalar, isSeq, parseDocument } from "yaml";
import { entriesIn, yamlOf } from "../note/properties.ts";
import type { CellValue, ColumnId } from "./list.ts";

/** Any editor can write properties, so these bound the work that one note causes. */
export const propertiesLengthMax = 100_000;
const alternativesMax = 8;

const prefix = "note.";
export const columnOfKey = (key: string): ColumnId => prefix + key;
export const keyOfColumn = (column: ColumnId): string | undefined =>
  column.startsWith(prefix) ? column.slice(prefix.length) : undefined;

/** The first value applies. The others were written concurrently. */
export type StoredCell = readonly [column: ColumnId, value: CellValue, ...others: CellValue[]];

type Pair = readonly [key: string, value: CellValue];

const plainEntry = /^([\p{L}\p{N}][\p{L}\p{N} _-]*(?<! )): ("?)([\p{L}\p{N}][^\n"\\#:]*)\2$/u;

function pairsIn(entry: string): Pair[] {
  // Parsing YAML would dominate the time to index thousands of rows.
  const [, name, quote, plain] = plainEntry.exec(entry) ?? [];
  if (name && plain && plain !== "null" && (quote || plain === plain.trim()))
    return [[name, plain]];
  const { contents, errors } = parseDocument(entry, {
    schema: "failsafe",
    logLevel: "silent",
    uniqueKeys: false,
  });
  if (errors.length > 0) {
    // Show what is written, such as `owner: @Ana`.
    const [, key, text = ""] = /^([^\s#:][^\n:]*): +(.*)/su.exec(entry) ?? [];
    return key === undefined ? [] : [[key, text.trim()]];
  }
  const textOf = (node: unknown): string => {
    if (isScalar(node))
      return node.type === "PLAIN" && /^(?:null|~)$/u.test(String(node.value))
        ? ""
        : String(node.value);
    return isNode(node) && node.range ? entry.slice(node.range[0], node.range[1]).trim() : "";
  };
  if (!isMap(contents)) return [];
  return contents.items.map(({ key, value }) => {
    const isUnquotedLink = /^\[\[[^[\]]+\]\]$/u.test(textOf(value));
    return [String(key), isSeq(value) && !isUnquotedLink ? value.items.map(textOf) : textOf(value)];
  });
}

/** The columns that one of `entriesIn` sets. */
export const columnsIn = (entry: string): ColumnId[] =>
  pairsIn(entry).map(([key]) => columnOfKey(key));

/** `frontMatterText` keeps a concurrent value as a comment below the one that applies. */
function commentedPairs(entry: string, key: string): Pair[] {
  const comments = entry.split("\n").filter((line) => line.startsWith("# "));
  return comments.flatMap((line) => pairsIn(line.slice(2))).filter(([name]) => name === key);
}

/** Of repeated keys the last applies, as in `frontMatterText`. */
export function cellsIn(yaml: string): StoredCell[] {
  const values = new Map<string, CellValue[]>();
  for (const entry of entriesIn(yaml.slice(0, propertiesLengthMax))) {
    for (const [key, value] of pairsIn(entry)) {
      const commented = commentedPairs(entry, key).map((pair) => pair[1]);
      const all = [value, ...commented, ...(values.get(key) ?? [])];
      const distinct = new Map(all.map((each) => [JSON.stringify([each].flat()), each]));
      values.set(key, [...distinct.values()].slice(0, alternativesMax));
    }
  }
  return Array.from(values, ([key, [value = "", ...others]]) => [
    columnOfKey(key),
    value,
    ...others,
  ]);
}

/** One line, or one for each item, that starts with a character at which `entriesIn` splits. */
function entryOf(key: string, value: CellValue): string {
  const isPlainKey = /^[\p{L}\p{N}_][\p{L}\p{M}\p{N} _-]*$/u.test(key) && key === key.trim();
  const name = isPlainKey ? key : JSON.stringify(key);
  const scalar = (text: string): string =>
    /[\p{Cc}\u2028\u2029]|\s$/u.test(text) ? JSON.stringify(text) : yamlOf([["k", text]]).slice(3);
  if (value.length === 0) return `${name}:`;
  if (typeof value === "string") return `${name}: ${scalar(value.toWellFormed())}`;
  return [`${name}:`, ...value.map((item) => `  - ${scalar(item.toWellFormed())}`)].join("\n");
}

export type Cells = Readonly<Record<ColumnId, CellValue>>;

const pairsOf = (cells: Cells): Pair[] =>
  Object.entries(cells).flatMap(([column, value]) => {
    const key = keyOfColumn(column);
    return key === undefined ? [] : [[key, value]];
  });

/** The properties of a new row. */
export const rowYaml = (cells: Cells): string =>
  pairsOf(cells)
    .flatMap(([key, value]) => (value.length > 0 ? entryOf(key, value) : []))
    .join("\n");

/**
 * Sets cells in a note's properties, of which concurrent edits can leave several blocks. A cleared
 * cell keeps its key, so that a concurrent value is offered as a choice. Undefined if a block is not
 * one property after another.
 */
export function withCells(blocks: readonly string[], cells: Cells): string[] | undefined {
  if (blocks.some((yaml) => /^\n*[ \t{[-]/u.test(yaml))) return undefined;
  let entries = blocks.map((yaml) =>
    entriesIn(yaml).map((text) => ({ text, key: pairsIn(text)[0]?.[0] })),
  );
  const stored = new Map(cellsIn(blocks.join("\n")).map(([column, ...all]) => [column, all]));
  for (const [key, value] of pairsOf(cells)) {
    const before = stored.get(columnOfKey(key)) ?? [""];
    if (JSON.stringify(before) === JSON.stringify([value.length > 0 ? value : ""])) continue;
    const old = entries.flat().filter((entry) => entry.key === key);
    // Write again even if a value is only chosen. Otherwise two members who choose differently
    // would each delete the value that the other keeps.
    const remarks = old.map((entry) => remarksIn(entry.text, key)).join("");
    let text = entryOf(key, value);
    while (old.some((entry) => entry.text === text + remarks)) text += " ";
    const written = { text: text + remarks, key };
    if (old.length === 0) entries[0]?.push(written);
    entries = entries.map((block) =>
      block.flatMap((entry) => (entry === old.at(-1) ? written : old.includes(entry) ? [] : entry)),
    );
  }
  return entries.map((block) => block.map(({ text }) => text).join("\n"));
}

/** The comments below a property that are not its other values. */
const remarksIn = (entry: string, key: string): string =>
  entry
    .split("\n")
    .filter((line) => line.startsWith("#") && commentedPairs(line, key).length === 0)
    .map((line) => `\n${line}`)
    .join("");
