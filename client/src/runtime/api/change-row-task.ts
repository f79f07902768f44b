/** Finishes, reopens or reschedules a list's row that is shown as a task. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import {
  finishingCells,
  reopeningCells,
  reschedulingCells,
} from "../../model/lists/assigned-rows.ts";
import { CellCache } from "../../model/lists/cell-cache.ts";
import type { CellValue, ColumnId } from "../../model/lists/list.ts";
import type { Task } from "../../model/tasks/task.ts";
import type { Space } from "../../engine/space.ts";
import type { ListRefusal, SpaceLists } from "../lists/api.ts";
import type { TaskChange, TaskResult } from "../tasks/api.ts";
import { formOf, whileWatching } from "./row-forms.ts";

const resultOf = (result: "saved" | ListRefusal): TaskResult =>
  result === "saved" || result === "gone" ? result : "refused";

/** The first tick in a list that cannot mark a row as done adds a checkbox column for that. */
export async function changeRowTask(
  space: Space,
  note: DocumentId,
  task: Task,
  change: TaskChange,
): Promise<TaskResult> {
  const lists = await space.lists();
  const { platform, name } = space.core.device;
  // Two quick ticks must not add two columns.
  return platform.locks.request(`${name}/row tasks`, () =>
    whileWatching(lists, note, () => changeRow(lists, note, task, change)),
  );
}

async function changeRow(
  lists: SpaceLists,
  note: DocumentId,
  task: Task,
  change: TaskChange,
): Promise<TaskResult> {
  const form = formOf(lists, note);
  if (form === undefined) return "gone";
  const {
    list,
    definition: { columns },
    row,
    roster,
  } = form;
  const cache = new CellCache(roster);
  const save = async (cells: Record<ColumnId, CellValue> | undefined): Promise<TaskResult> =>
    cells === undefined ? "gone" : resultOf(await lists.setCells([{ row: note, cells }]));
  if ("due" in change) return save(reschedulingCells(columns, row, cache, change.due));
  if (!change.isDone) return save(reopeningCells(columns, row, cache, task.openValue));
  const cells = finishingCells(columns);
  if (cells !== undefined) return save(cells);
  const column = { label: t("Done", { context: "task state" }), type: "checkbox" } as const;
  const added = await lists.change({ note: list }, { kind: "add column", column });
  return added.kind === "saved"
    ? save(added.id ? { [added.id]: "true" } : undefined)
    : resultOf(added.kind);
}
