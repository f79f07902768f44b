/** Sets the due date and repeat rule of the task that has the caret. */
import { type ReactNode, useState } from "react";
import { flushSync } from "react-dom";
import { type Editor, findParentNode } from "@tiptap/core";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import type * as Y from "yjs";
import { t } from "../../../language/t.ts";
import {
  readTask,
  setDueDate,
  setRepeatRule,
  taskElements,
} from "../../../model/tasks/task-elements.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { taskPositions } from "../source/anchors.ts";
import { DueDialog } from "./due-dialog.tsx";

interface DueAtCaretProps {
  readonly editor: Editor;
  readonly content: Y.XmlFragment;
  readonly onClose: () => void;
}

export function DueAtCaret({ editor, content, onClose }: DueAtCaretProps): ReactNode {
  const [task] = useState(() => {
    const { doc, selection } = editor.state;
    const at = findParentNode(({ type }) => type.name === "taskItem")(selection)?.pos ?? -1;
    return taskElements(content)[taskPositions(doc).indexOf(at)];
  });
  const choose = (day: string | undefined, repeat?: string): void => {
    if (task === undefined || !taskElements(content).includes(task))
      return showNotice(t("This task is no longer in the note."));
    // Using the editor's transaction origin makes the change undoable.
    content.doc?.transact((transaction) => {
      setDueDate(transaction, task, day);
      if (repeat !== undefined) setRepeatRule(transaction, task, repeat);
    }, ySyncPluginKey);
  };
  const close = (): void => {
    // The editor is inert until the dialog is gone, and `commands.focus` would wait for a frame.
    flushSync(onClose);
    if (editor.isDestroyed) return;
    const { doc } = editor.state;
    const at = task && taskPositions(doc)[taskElements(content).indexOf(task)];
    // Put the caret after the date, which Enter would otherwise move into the next task.
    if (at !== undefined) editor.commands.setTextSelection(doc.resolve(at + 2).end());
    editor.view.focus();
  };
  const current = task && readTask(task);
  return <DueDialog due={current?.due} task={current} onChoose={choose} onClose={close} />;
}
