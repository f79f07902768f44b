/**
 * Edits a list as a person does, and notifies those to whom the edit assigns a row. Imports, scripts
 * and synced files call `SpaceLists` directly, and notify nobody.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { assignedRowsOf } from "../../model/lists/assigned-rows.ts";
import { CellCache } from "../../model/lists/cell-cache.ts";
import type { AssignedRow } from "../../model/lists/list.ts";
import { dueText } from "../../model/tasks/due-date.ts";
import type { Space } from "../../engine/space.ts";
import type { CellEdit, SpaceLists } from "../lists/api.ts";
import { announceTask } from "./announce-task.ts";
import { formOf, whileWatching } from "./row-forms.ts";

/** An edit of more rows is a bulk edit. */
const announcedRowsMax = 5;

function assignmentOf(lists: SpaceLists, id: DocumentId): AssignedRow | undefined {
  const form = formOf(lists, id);
  if (form === undefined) return undefined;
  const { list, definition, row, roster } = form;
  return assignedRowsOf(list, definition, () => [row], new CellCache(roster))[0];
}

/** @param onAnnouncing gets each notification, for which the edit does not wait. */
export function announcingEdits(
  space: Space,
  lists: SpaceLists,
  onAnnouncing: (sending: Promise<void>) => void,
): Pick<SpaceLists, "setCells" | "addRows"> {
  const announce = (id: DocumentId, before?: AssignedRow): void => {
    const now = assignmentOf(lists, id);
    if (now === undefined || now.isDone) return;
    const added = now.members.filter((member) => !before?.members.includes(member));
    onAnnouncing(announceTask(space, id, `${now.title} ${dueText(now.due)}`, added));
  };
  const setCells = (edits: readonly CellEdit[]): ReturnType<SpaceLists["setCells"]> => {
    const rows = [...new Set(edits.map(({ row }) => row))];
    if (rows[0] === undefined || rows.length > announcedRowsMax) return lists.setCells(edits);
    return whileWatching(lists, rows[0], async () => {
      const before = rows.map((row) => assignmentOf(lists, row));
      const result = await lists.setCells(edits);
      for (const [at, row] of rows.entries()) announce(row, before[at]);
      return result;
    });
  };
  // Edits that overlap would both see the same assignment as new.
  let last: Promise<unknown> = Promise.resolve();
  return {
    setCells(edits) {
      const editing = last.then(() => setCells(edits));
      // The caller gets the error.
      last = Promise.allSettled([editing]);
      return editing;
    },
    addRows: (list, rows, options) =>
      whileWatching(lists, list, async () => {
        const result = await lists.addRows(list, rows, options);
        if (result.kind === "saved" && rows.length <= announcedRowsMax)
          for (const row of result.rows) announce(row);
        return result;
      }),
  };
}
