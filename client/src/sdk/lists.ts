/** Implements the SDK's methods that create lists, and read and write their rows. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../engine/space.ts";
import { cellOf, valueFromText } from "../model/lists/cells.ts";
import {
  type Cell,
  type CellValue,
  type Column,
  type ColumnId,
  columnsMax,
  rowsMax,
  titleColumn,
} from "../model/lists/list.ts";
import type { ListRefusal, ShownView, ViewOptions } from "../runtime/lists/api.ts";
import { SkeinError } from "./errors.ts";
import type { Lifetime } from "./lifetime.ts";
import type { CellInput, CellOutput, RowInput, SpaceListMethods } from "./list-types.ts";
import { noteRows } from "./note-tree.ts";
import { pick } from "./pick.ts";
import { change } from "./turns.ts";

const allRows: ViewOptions = {
  unsaved: { filters: [], sort: [], groupBy: undefined, limit: undefined },
};

export function listsFacade(space: Space, life: Lifetime): SpaceListMethods {
  const find = async (what: string, note: string): Promise<DocumentId> =>
    pick(what, await noteRows(space, false), note).id;
  const write = <Result>(task: () => Promise<Result>): Promise<Result> =>
    life.write(() => change(space, life, task));

  async function read(note: DocumentId | undefined, options = allRows): Promise<ShownView> {
    const shown = note && (await (await space.lists()).read({ note }, options));
    if (shown?.kind === "shown") return shown;
    if (shown?.kind === "invalid") throw new SkeinError("invalid-input", shown.reason);
    if (shown?.kind === "failed") throw new SkeinError("storage", "The list cannot be read.");
    throw refusal("gone");
  }

  return {
    createList: (title, columns) =>
      write(async () => {
        const added = await (
          await space.lists()
        ).create({
          title,
          columns: columns.map(({ name: label, type }) => ({ label, type })),
        });
        if (added.kind !== "saved") throw refusal(added.kind);
        return { id: added.list };
      }),
    readList: (list, { view } = {}) =>
      life.read(space, async () => {
        const id = await find("list", list);
        const whole = await read(id);
        const { definition, roster } = whole;
        const { rows, problems, isComplete } =
          view === undefined
            ? whole
            : await read(id, { view: pick("view", definition.views, view).id });
        const problem = problems.find(({ part }) => part === "filter");
        if (problem) throw new SkeinError("invalid-input", `${problem.source}: ${problem.reason}`);
        if (!isComplete) throw new SkeinError("unreachable", "Some rows have not arrived yet.");
        const columns = definition.columns.filter((column) => column.id !== titleColumn);
        const byLabel = Map.groupBy(columns, ({ label }) => label);
        const keyOf = ({ id: key, label }: Column): string =>
          label !== "" && byLabel.get(label)?.length === 1 ? label : key;
        return {
          columns: columns.map(({ id: key, label, type }) => ({ id: key, name: label, type })),
          views: definition.views.map(({ name }) => name),
          rows: rows.map((row) => ({
            id: row.id,
            title: row.title,
            cells: Object.fromEntries(
              columns.map((column) => [
                keyOf(column),
                outputOf(cellOf(row, column, roster), column),
              ]),
            ),
          })),
        };
      }),
    addRows: (list, rows) =>
      write(async () => {
        const shown = await read(await find("list", list));
        if (shown.list === undefined) throw refusal("gone");
        const added = await (
          await space.lists()
        ).addRows(
          shown.list,
          rows.map((row) => ({ title: row.title ?? "", cells: cellsOf(row, shown) })),
        );
        if (added.kind !== "saved") throw refusal(added.kind);
        return added.rows;
      }),
    updateRow: (name, { title, ...input }) =>
      write(async () => {
        const row = await find("row", name);
        const shown = await read(space.catalog.tree.get().parentOf(row));
        const cells = {
          ...cellsOf(input, shown),
          ...(title !== undefined && { [titleColumn]: title }),
        };
        const result = await (await space.lists()).setCells([{ row, cells }]);
        if (result !== "saved") throw refusal(result);
      }),
  };
}

function outputOf(cell: Cell, { type }: Column): CellOutput {
  if (!cell.fits) return cell.text;
  if (type === "checkbox") return cell.isChecked === true;
  if (cell.text === "") return null;
  if (type === "choices" || type === "member") return cell.items.map(({ text }) => text);
  if (type === "number") return cell.number ?? cell.text;
  return type === "date" ? (cell.date ?? cell.text) : cell.text;
}

function cellsOf({ cells = {} }: RowInput, shown: ShownView): Record<ColumnId, CellValue> {
  const writable = shown.definition.columns
    .filter(({ id, isComputed }) => !isComputed && id !== titleColumn)
    .map((column) => ({ ...column, name: column.label }));
  return Object.fromEntries(
    Object.entries(cells).map(([name, input]) => {
      const exact = writable.filter(({ label }) => label === name);
      const column = pick("column", exact.length > 0 ? exact : writable, name);
      return [column.id, storedValue(input, column, shown)];
    }),
  );
}

function storedValue(input: CellInput, column: Column, shown: ShownView): CellValue {
  if (input === null) return "";
  if (typeof input === "object") return input.flatMap((item) => storedValue(item, column, shown));
  const isComma = typeof input === "number" && column.format === "comma";
  const text = isComma ? String(input).replace(".", ",") : String(input);
  return valueFromText(text, column, shown.roster);
}

function refusal(kind: ListRefusal): SkeinError {
  switch (kind) {
    case "gone":
      return new SkeinError("not-found", "The note is not a list, or not in one.");
    case "refused":
      return new SkeinError("read-only", "The list or row is locked or read-only.");
    case "invalid":
      return new SkeinError("invalid-input", "The note's properties are not valid YAML.");
    case "too large":
      return new SkeinError(
        "invalid-input",
        `A value is too long, or the list would exceed ${rowsMax} rows or ${columnsMax} columns.`,
      );
  }
}
