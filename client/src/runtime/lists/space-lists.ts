/** A space's lists, which are read from the note index. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { assignedRowsOf } from "../../model/lists/assigned-rows.ts";
import { CellCache } from "../../model/lists/cell-cache.ts";
import { withInferredType } from "../../model/lists/cells.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import { rosterOf } from "../api/roster.ts";
import { addRows, createList } from "./add-rows.ts";
import type { AssignedRows, RowForm, SpaceLists } from "./api.ts";
import { changeList } from "./change-list.ts";
import { ListReader } from "./list-reader.ts";
import { type ListContext, watchView } from "./watch-view.ts";
import { setCells } from "./write-cells.ts";

export async function openLists(space: Space): Promise<SpaceLists> {
  const tasks = await space.tasks();
  const index = tasks.notes;
  const { catalog } = space;
  const people = derived([space.members], () => space.people.authors(), sameValue);
  const context: ListContext = {
    space,
    index,
    reader: new ListReader(space, index),
    cells: derived([people], () => new CellCache(rosterOf(space))),
    changes: derived([catalog.tree, catalog.isLoading, index.status, people], () => ({})),
  };
  const assigned = watchAssigned(context);
  const catchUp = async (): Promise<void> => {
    await catalog.catchUp();
    await index.read();
  };
  return {
    watch: (source, options) => watchView(context, source, options),
    async read(source, options) {
      await catchUp();
      return watchView(context, source, options).get();
    },
    watchRow: (row) => watchRow(context, row),
    assigned,
    async readAssigned() {
      await catchUp();
      return assigned.get();
    },
    create: (list, options) => tasks.write(() => createList(context, list, options)),
    addRows: (list, rows, options) => tasks.write(() => addRows(context, list, rows, options)),
    setCells: (edits) => tasks.write(() => setCells(context, edits)),
    change: (source, change) => tasks.write(() => changeList(context, source, change)),
  };
}

function watchRow(
  { space, index, reader, cells, changes }: ListContext,
  id: DocumentId,
): Observable<RowForm | "reading" | "none"> {
  const form = derived(
    [cells, changes],
    ({ roster }): RowForm | "reading" | "none" => {
      const tree = space.catalog.tree.get();
      const [note, list] = [tree.get(id), tree.parentOf(id)];
      if (note === undefined || list === undefined || !reader.isList(list)) return "none";
      const [stated, row] = [reader.definitionOf({ note: list }), reader.rowOf(note)];
      if (stated === "reading" || row === undefined) return "reading";
      if (typeof stated === "string") return "none";
      const rows = stated.columns.some(({ isUntyped }) => isUntyped)
        ? reader.rowsOf(list).rows
        : [];
      const columns = stated.columns.map((column) =>
        column.isUntyped ? withInferredType(column, rows) : column,
      );
      return { list, definition: { ...stated, columns }, row, roster };
    },
    (a, b) => sameValue(a, b) && (typeof a === "string" || a.roster === (b as RowForm).roster),
  );
  return index.keptCurrent(form);
}

function watchAssigned({
  space,
  index,
  reader,
  cells,
  changes,
}: ListContext): Observable<AssignedRows> {
  const assigned = derived(
    [cells, changes],
    (cache): AssignedRows => {
      const tree = space.catalog.tree.get();
      const lists = tree.notes.filter(
        ({ id, template }) =>
          tree.childrenOf(id).length > 0 && !template && tree.isListed(id) && reader.isList(id),
      );
      const rows = lists.flatMap(({ id }) => {
        const definition = reader.definitionOf({ note: id });
        if (typeof definition === "string") return [];
        return assignedRowsOf(id, definition, () => reader.rowsOf(id).rows, cache);
      });
      return { rows, state: index.status.get().state };
    },
    sameValue,
  );
  return index.keptCurrent(assigned);
}
