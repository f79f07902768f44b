import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { assignmentText } from "../../model/chat/assignment.ts";
import { taskSummary } from "../../model/tasks/task-summary.ts";
import { rosterOf } from "./roster.ts";
import type { Space } from "../../engine/space.ts";

export const notAnnounced = t("The person you assigned the task to could not be notified.");

/** Notifies the assignees who can read the note, except the user. Rejects if the comment is refused. */
export async function announceTask(
  space: Space,
  note: DocumentId,
  text: string,
  assignees: readonly string[],
): Promise<void> {
  const roster = rosterOf(space);
  const labels = [...new Set(assignees)].flatMap((id) => {
    const member = roster.get(id);
    return member === undefined || member.isMe || member.hasLeft ? [] : member.label;
  });
  if (labels.length === 0 || space.catalog.tree.get().get(note)?.template !== false) return;
  // Untranslated: stored, and translated by `shownSummary`.
  const comment = assignmentText(labels, taskSummary(text, roster) || "Untitled task");
  await space.comments.postAssignment(note, comment);
}
