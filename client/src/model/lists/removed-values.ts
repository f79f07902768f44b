/** Writes what a copy of a list lacks as a note for people: a table of rows and removed values. */
import { t } from "../../language/t.ts";
import type { Roster } from "../chat/roster.ts";
import { type Content, Element, plainText } from "../content/content.ts";
import { isProperties } from "../content/merge-properties.ts";
import { itemsOf, readCell } from "./cells.ts";
import { readDefinition } from "./definition.ts";
import { isDefinition } from "./hidden-columns.ts";
import type { Column, ColumnId, Definition } from "./list.ts";
import { textOf } from "./list-content.ts";
import { cellsIn, keyOfColumn, type StoredCell } from "./row-properties.ts";

export interface RedactedNote {
  readonly title: string;
  readonly whole: Content;
  /** What its copy gets. */
  readonly shown: Content;
  /** An earlier version, whose removed values are already saved. */
  readonly saved?: Content;
}

export const cellsOfContent = (content: Content): StoredCell[] =>
  content.filter(isProperties).flatMap((block) => cellsIn(plainText([block])));

function definitionOf(content: Content): Definition | undefined {
  const block = content.find(isDefinition);
  return block && readDefinition(plainText([block]));
}

function missingCells({ whole, shown, saved = [] }: RedactedNote): StoredCell[] {
  const copied = new Set(cellsOfContent(shown).map(([column]) => column));
  const known = new Set(cellsOfContent(saved).map((cell) => JSON.stringify(cell)));
  return cellsOfContent(whole)
    .filter(([column, ...values]) => !copied.has(column) && values.flatMap(itemsOf).length > 0)
    .filter((cell) => !known.has(JSON.stringify(cell)));
}

/** A line for the choices of each hidden column, and for each hidden formula. */
function missingSettings({ whole, shown, saved }: RedactedNote): string[] {
  const [all, left] = saved ? [] : [definitionOf(whole), definitionOf(shown)];
  if (all === undefined || left === undefined) return [];
  const choices = all.removed
    .filter(({ id, choices }) => choices.length > 0 && !left.removed.some((its) => its.id === id))
    .map(({ label, choices }) => `${label}: ${choices.map((choice) => choice.label).join(", ")}`);
  const formulas = [...all.formulas].filter(([name]) => !left.formulas.has(name));
  return [...choices, ...formulas.map(([name, source]) => `${name} = ${source}`)];
}

const paragraphs = (lines: readonly string[]): Content =>
  lines
    .flatMap((line) => line.split("\n"))
    .map((line) => new Element("paragraph", {}, textOf(line)));

const tableRow = (kind: string, cells: readonly (readonly string[])[]): Element =>
  new Element(
    "tableRow",
    {},
    cells.map(
      (lines) =>
        new Element(kind, { colspan: 1, rowspan: 1 }, paragraphs(lines.length > 0 ? lines : [""])),
    ),
  );

/**
 * Empty if the copies lack nothing. Concurrent values share a cell.
 * @param known give the labels of columns and choices.
 */
export function removedValuesContent(
  notes: readonly RedactedNote[],
  known: readonly Column[],
  roster: Roster,
): Content {
  const rows = notes
    .map((note) => ({ title: note.title, cells: missingCells(note) }))
    .filter(({ cells }) => cells.length > 0);
  const settings = paragraphs(notes.flatMap(missingSettings));
  if (rows.length === 0) return settings;
  const columnOf = (id: ColumnId): Pick<Column, "id" | "label" | "type" | "choices"> =>
    known.find((column) => column.id === id) ?? {
      id,
      label: keyOfColumn(id) ?? id,
      type: "text",
      choices: [],
    };
  const columns = [...new Set(rows.flatMap(({ cells }) => cells.map(([id]) => id)))].map(columnOf);
  const lines = rows.map(({ title, cells }) => [
    [title],
    ...columns.map((column) =>
      cells
        .flatMap(([id, ...values]) => (id === column.id ? values : []))
        .map((value) => readCell(value, { ...column, format: undefined }, roster).text),
    ),
  ]);
  const table = new Element("table", {}, [
    tableRow("tableHeader", [[t("Name")], ...columns.map(({ label }) => [label])]),
    ...lines.map((cells) => tableRow("tableCell", cells)),
  ]);
  return [table, ...(settings.length > 0 ? settings : paragraphs([""]))];
}
