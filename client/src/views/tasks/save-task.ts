/** Ticks and reschedules a to-do item or a list's row, and tells the user if that fails. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { type Task, unknownRuleWarning } from "../../model/tasks/task.ts";
import type { NoteAudience } from "../../runtime/audiences/api.ts";
import type { TaskChange } from "../../runtime/tasks/api.ts";
import { showNotice } from "../../ui/notices.tsx";
import { changeRowTask } from "../../runtime/api/change-row-task.ts";

export interface PlacedTask {
  readonly audience: NoteAudience;
  readonly note: DocumentId;
  readonly task: Task;
}

const failed = t("The task could not be changed. Please try again.");
const refusals = {
  gone: t("This task was just edited or deleted, so nothing was changed."),
  refused: t("This note is locked, or read-only on this device."),
  failed,
} as const;

/** Resolves with false if the change was not saved. Never rejects. */
export async function saveTask(placed: PlacedTask, change: TaskChange): Promise<boolean> {
  const result = await apply(placed, change).catch(() => "failed" as const);
  if (result !== "saved") showNotice(refusals[result]);
  else if ("isDone" in change && change.isDone && placed.task.hasUnknownRule)
    showNotice(unknownRuleWarning);
  return result === "saved";
}

async function apply({ audience: { space }, note, task }: PlacedTask, change: TaskChange) {
  if (task.list === undefined) return (await space.tasks()).change(note, task, change);
  return changeRowTask(space, note, task, change);
}
