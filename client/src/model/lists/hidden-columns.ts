/**
 * Takes removed columns out of a copy of a list's definition, with the filters and formulas that
 * use them. Their names and choices can reveal as much as their values.
 */
import { type Content, Element, type Piece, plainText } from "../content/content.ts";
import { merge } from "../content/merge.ts";
import { isListYaml } from "./base-block.ts";
import { isRemoved, listOf, mapOf, readBase, textIn, type Tree } from "./base-yaml.ts";
import { columnsUsedBy } from "./column-references.ts";
import { columnIdOf, propertiesIn } from "./definition.ts";
import { baseLanguage, type ColumnId } from "./list.ts";
import { textOf } from "./list-content.ts";
import { keyOfColumn } from "./row-properties.ts";
import { yamlText } from "./yaml-editor.ts";

type ColumnTest = (column: ColumnId, isRemoved: boolean) => boolean;
type Keep = (tree: Tree, key: string) => Tree | undefined;

export const isDefinition = (piece: Piece): piece is Element =>
  piece instanceof Element &&
  piece.attributes["language"] === baseLanguage &&
  isListYaml(plainText([piece]));

/** Maps the entries of a mapping or sequence. Undefined if none of them remains. */
function kept(tree: Tree, keep: Keep): Tree | undefined {
  const all = tree instanceof Map ? [...mapOf(tree)] : listOf(tree).map((at) => ["", at] as const);
  if (all.length === 0) return tree;
  const left = all.flatMap(([key, value]) => {
    const result = keep(value, key);
    return result === undefined ? [] : [[key, result] as const];
  });
  if (left.length === 0) return undefined;
  return tree instanceof Map ? new Map(left) : left.map(([, value]) => value);
}

function without(base: ReadonlyMap<string, Tree>, hidden: Set<ColumnId>): Tree {
  const isHidden = (name: Tree | undefined): boolean => hidden.has(columnIdOf(textIn(name)));
  const formulas = Array.from(
    mapOf(base.get("formulas")),
    ([name, source]) => [`formula.${name}`, columnsUsedBy(textIn(source))] as const,
  );
  const users = Map.groupBy(
    formulas.flatMap(([formula, used]) => used.map((column) => ({ formula, column }))),
    ({ column }) => column,
  );
  for (const column of hidden)
    for (const { formula } of users.get(column) ?? []) hidden.add(formula);

  const byKey: Keep = (tree, name) => (isHidden(name) ? undefined : tree);
  const byName: Keep = (tree) =>
    isHidden(mapOf(tree).get("property") ?? mapOf(tree).get("column") ?? tree) ? undefined : tree;
  const filter: Keep = (tree) => {
    if (typeof tree !== "string") return kept(tree, filter);
    return columnsUsedBy(tree).some((column) => hidden.has(column)) ? undefined : tree;
  };
  const setting: Keep = (tree, key) => {
    if (key === "filters") return filter(tree, key);
    if (key === "order" || key === "sort") return kept(tree, byName);
    if (key === "summaries" || key === "columnSize") return kept(tree, byKey);
    return key === "groupBy" || key === "dateProperty" ? byName(tree, key) : tree;
  };
  const part: Keep = (tree, key) => {
    if (key === "filters") return filter(tree, key);
    if (key === "properties") return kept(tree, byKey);
    if (key === "formulas") return kept(tree, (source, name) => byKey(source, `formula.${name}`));
    return key === "views" ? kept(tree, (view) => kept(view, setting)) : tree;
  };
  return kept(base, part) ?? base;
}

/** Returns the same block if it has nothing to hide. */
function hiddenIn(block: Element, isHidden: ColumnTest = (_, removed) => removed): Element {
  const base = readBase(plainText([block]));
  if (base === undefined) return block;
  // Other columns are computed, so they have no values to hide.
  const hidden = [...propertiesIn(base)].flatMap(([id, settings]) =>
    keyOfColumn(id) !== undefined && isHidden(id, isRemoved(settings)) ? id : [],
  );
  if (hidden.length === 0) return block;
  return new Element(
    block.name,
    block.attributes,
    textOf(yamlText(without(base, new Set(hidden)))),
  );
}

/** @param isHidden the default hides the removed columns. */
export const hideColumns = (content: Content, isHidden?: ColumnTest): Content =>
  content.some(isDefinition)
    ? content.map((piece) => (isDefinition(piece) ? hiddenIn(piece, isHidden) : piece))
    : content;

/** @param edited a changed version of `hideColumns(original)`. */
export function restoreColumns(edited: Content, original: Content): Content {
  const [source, copy] = [original.find(isDefinition), edited.find(isDefinition)];
  if (source === undefined || copy === undefined) return edited;
  const hidden = hiddenIn(source);
  if (hidden === source) return edited;
  return edited.toSpliced(edited.indexOf(copy), 1, ...merge([hidden], [source], [copy]));
}
