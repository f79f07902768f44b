/**
 * Rows keep the values of removed columns, so that a removal can be undone. This file takes them out
 * of a copy for other readers, and puts them back into what those readers return.
 */
import { type Content, Element, plainText } from "../content/content.ts";
import { isProperties } from "../content/merge-properties.ts";
import { entriesIn } from "../note/properties.ts";
import { targetsOf } from "../note/source-syntax.ts";
import { hideColumns, restoreColumns } from "./hidden-columns.ts";
import type { ColumnId } from "./list.ts";
import { rowContent, textOf } from "./list-content.ts";
import { columnsIn } from "./row-properties.ts";

/** `unknown` hides every property: the list's definition cannot be read. */
export type RemovedColumns = readonly ColumnId[] | "unknown";

const isHidden = (entry: string, removed: RemovedColumns): boolean =>
  removed === "unknown" || columnsIn(entry).some((column) => removed.includes(column));

const entriesOf = (block: Element): readonly string[] =>
  entriesIn(plainText([block])).filter((entry) => entry !== "");

/** The block names only the link targets that `entries` mention. */
function withEntries(
  { name, attributes: all }: Element,
  entries: readonly string[],
  sources: readonly Element[],
): Element {
  const attributes = Object.fromEntries(Object.entries(all).filter(([key]) => key !== "targets"));
  const yaml = entries.join("\n");
  const known = new Map(sources.flatMap((block) => [...targetsOf(block.attributes["targets"])]));
  const targets = [...known]
    .filter(([title]) => yaml.includes(`[[${title}`))
    .map(([title, note]) => `${note} ${title}`)
    .join("\n");
  return new Element(name, { ...attributes, ...(targets && { targets }) }, textOf(yaml));
}

/** Hides a row's removed values, and a list's removed columns. */
export const hideCells = (content: Content, removed: RemovedColumns): Content =>
  hideValues(hideColumns(content), removed);

export function hideValues(content: Content, removed: RemovedColumns): Content {
  if (removed.length === 0) return content;
  return content.map((piece) => {
    if (!isProperties(piece)) return piece;
    const entries = entriesOf(piece);
    const shown = entries.filter((entry) => !isHidden(entry, removed));
    return shown.length === entries.length ? piece : withEntries(piece, shown, [piece]);
  });
}

/**
 * If `edited` has a value for a removed column, the key is repeated, so both values are offered.
 * @param edited a changed version of `hideCells(original, removed)`.
 */
export function restoreCells(edited: Content, original: Content, removed: RemovedColumns): Content {
  let content = restoreColumns(edited, original);
  if (removed.length === 0) return content;
  for (const [index, source] of original.filter(isProperties).entries()) {
    const stored = entriesOf(source);
    if (!stored.some((entry) => isHidden(entry, removed))) continue;
    if (!content.some(isProperties)) content = rowContent({}, content);
    const blocks = content.filter(isProperties);
    const block = blocks[Math.min(index, blocks.length - 1)] as Element;
    const entries = [...entriesOf(block)];
    // A leading comment or indented line would become part of an entry above it.
    let next = /^[\s#\]}-]/u.test(entries[0] ?? "") ? 1 : 0;
    // An entry stays in its place. Moving it would repeat it beside a member's concurrent edit.
    for (const entry of stored) {
      const column = columnsIn(entry)[0];
      if (isHidden(entry, removed) && !entries.includes(entry)) entries.splice(next++, 0, entry);
      else next = entries.findIndex((each) => columnsIn(each)[0] === column) + 1 || next;
    }
    content = content.with(content.indexOf(block), withEntries(block, entries, [source, block]));
  }
  return content;
}
