/** Creates the next occurrence when the user ticks a repeating task in the editor. */
import type { Editor, EditorEvents } from "@tiptap/core";
import type { Transaction } from "@tiptap/pm/state";
import { AttrStep, ReplaceAroundStep } from "@tiptap/pm/transform";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import type * as Y from "yjs";
import { removeConcurrentCopies } from "../../../model/tasks/concurrent-copies.ts";
import { localDay } from "../../../model/tasks/due-date.ts";
import { updateOccurrences } from "../../../model/tasks/occurrences.ts";
import { isDone, readTask, taskElements } from "../../../model/tasks/task-elements.ts";
import { unknownRuleWarning } from "../../../model/tasks/task.ts";
import { clock } from "../../../platform/clock.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { taskPositions } from "../source/anchors.ts";

/** The position of the task whose tick is the only change. Remote changes and undo use other steps. */
function tickedAt({ steps, before, doc }: Transaction): number | undefined {
  const [step, another] = steps;
  const at = step instanceof AttrStep ? step.pos : step instanceof ReplaceAroundStep && step.from;
  if (at === false || another !== undefined) return undefined;
  const [old, now] = [before.nodeAt(at), doc.nodeAt(at)];
  const isTask = old?.type.name === "taskItem" && now?.type === old.type;
  return isTask && old.attrs["checked"] !== now.attrs["checked"] ? at : undefined;
}

const isTaskList = (type: Y.XmlFragment): boolean =>
  "nodeName" in type && type.nodeName === "taskList";

/** Returns a function that stops it. */
export function repeatTasks(editor: Editor, content: Y.XmlFragment): () => void {
  const follow = ({ transaction }: EditorEvents["update"]): void => {
    const at = tickedAt(transaction);
    if (at === undefined) return;
    const task = taskElements(content)[taskPositions(transaction.doc).indexOf(at)];
    if (task === undefined) return;
    if (isDone(task) && readTask(task).hasUnknownRule) showNotice(unknownRuleWarning);
    // Using the editor's transaction origin puts the change in the same undo step as the tick.
    content.doc?.transact(
      (change) => updateOccurrences(change, content, task, localDay(clock.now())),
      ySyncPluginKey,
    );
  };
  editor.on("update", follow);
  const settle = (): void => {
    if (editor.isEditable) removeConcurrentCopies(content);
  };
  const watch = (events: readonly Y.YEvent<Y.XmlFragment>[], { local }: Y.Transaction): void => {
    // After the editor has shown the arrival.
    if (!local && events.some(({ target }) => isTaskList(target))) queueMicrotask(settle);
  };
  content.observeDeep(watch);
  settle();
  return () => {
    editor.off("update", follow);
    content.unobserveDeep(watch);
  };
}
