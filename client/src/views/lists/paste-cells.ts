/** Writes a block of cells from the clipboard into a table, and offers to undo it. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { cellOf, valueFromText } from "../../model/lists/cells.ts";
import { parseDate } from "../../model/lists/formats.ts";
import {
  type Column,
  type DefinitionChange,
  type Row,
  titleColumn,
} from "../../model/lists/list.ts";
import type { CellEdit, NewRow } from "../../runtime/lists/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { dateOrderOf } from "./date-order.ts";
import type { ListActions } from "./list-actions.ts";

type Block = readonly (readonly string[])[];

/** The rows and columns from the selected cell on. */
export interface PasteTarget {
  readonly list: DocumentId | undefined;
  readonly rows: readonly Row[];
  readonly columns: readonly Column[];
  readonly roster: Roster;
}

interface PastePlan {
  readonly edits: readonly CellEdit[];
  readonly undo: readonly CellEdit[];
  readonly added: readonly NewRow[];
}

/** Undefined if a pasted cell has no place. Lines beyond the last row become new rows. */
export function planPaste(block: Block, target: PasteTarget): PastePlan | undefined {
  const { list, rows, columns, roster } = target;
  const hasPlace = (text: string, at: number): boolean =>
    text === "" || columns[at]?.isComputed === false;
  if (!block.every((texts) => texts.every(hasPlace))) return undefined;
  if (block.length > rows.length && list === undefined) return undefined;
  const cellsOf = (
    texts: readonly string[],
    value: (column: Column, text: string) => CellEdit["cells"][string],
  ) =>
    Object.fromEntries(
      columns
        .slice(0, texts.length)
        .flatMap((column, at) =>
          column.isComputed ? [] : [[column.id, value(column, texts[at] ?? "")]],
        ),
    );
  const orders = columns.map((column, at) =>
    column.type === "date"
      ? dateOrderOf(
          column,
          block.map((texts) => texts[at] ?? ""),
        )
      : undefined,
  );
  const pasted = (column: Column, text: string) => {
    const order = orders[columns.indexOf(column)];
    // A date that fits as it is keeps its spelling.
    const fits = order === undefined || parseDate(text, column.format) !== undefined;
    const date = fits ? undefined : parseDate(text, order);
    return date ?? valueFromText(text, column, roster);
  };
  const covered = rows.slice(0, block.length).map((row, at) => ({ row, texts: block[at] ?? [] }));
  return {
    edits: covered.map(({ row, texts }) => ({ row: row.id, cells: cellsOf(texts, pasted) })),
    undo: covered.map(({ row, texts }) => ({
      row: row.id,
      cells: cellsOf(texts, (column) => cellOf(row, column, roster).value),
    })),
    added: block.slice(rows.length).map((texts) => {
      const { [titleColumn]: title = "", ...cells } = cellsOf(texts, pasted);
      return { title: String(title), cells };
    }),
  };
}

/** Adds the pasted values that columns of choices do not offer yet. */
export function newChoices(block: Block, { columns, roster }: PasteTarget): DefinitionChange[] {
  return columns.flatMap((column, at) => {
    const { id, type, isUntyped } = column;
    if (isUntyped || (type !== "choice" && type !== "choices")) return [];
    const pasted = block.flatMap((texts) => valueFromText(texts[at] ?? "", column, roster));
    const known = new Set(["", ...column.choices.map(({ value }) => value)]);
    const choices = [...new Set(pasted)].filter((value) => !known.has(value));
    return choices.length > 0 ? [{ kind: "retype column", column: id, type, choices }] : [];
  });
}

export async function pasteCells(
  block: Block,
  target: PasteTarget,
  actions: ListActions,
): Promise<void> {
  const plan = planPaste(block, target);
  if (plan === undefined) {
    showNotice(
      t(
        "Nothing was pasted, because the cells do not fit here. Add columns, or select another cell.",
      ),
    );
    return;
  }
  const { list } = target;
  // New rows come first, because the list may be too full for them.
  const added = list && plan.added.length > 0 ? await actions.addRows(list, plan.added) : [];
  if (added === undefined || !(await actions.setCells(plan.edits, added))) return;
  if (list !== undefined)
    for (const change of newChoices(block, target)) await actions.change({ note: list }, change);
  const undo = (): void =>
    attempt(
      Promise.all([actions.setCells(plan.undo), actions.removeRows(added)]),
      t("The note could not be moved. Please try again."),
    );
  showNotice(t("{count, plural, one {# row} other {# rows}} changed.", { count: block.length }), {
    label: t("Undo"),
    run: undo,
  });
}
