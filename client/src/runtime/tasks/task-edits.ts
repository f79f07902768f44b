/** Ticks, reschedules and adds to-do items in a note without an editor. Importing it loads Yjs. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { setAttribute } from "@skein/shared/note/elements.ts";
import { type Content, Element, isEmptyLine } from "../../model/content/content.ts";
import { localDay } from "../../model/tasks/due-date.ts";
import { removeCopies, updateOccurrences } from "../../model/tasks/occurrences.ts";
import { findTask, setDueDate, setRepeatRule } from "../../model/tasks/task-elements.ts";
import type { Task } from "../../model/tasks/task.ts";
import type { TaskChange, TaskResult } from "./api.ts";
import { attributesOf } from "../../model/note/file-attributes.ts";
import { changeNote, type NoteToChange } from "../notes/change-note.ts";
import type { OpenNotes } from "../notes/open-notes.ts";

const origin = "task list";

export async function changeTask(
  notes: OpenNotes,
  note: DocumentId,
  task: Task,
  change: TaskChange,
  nowMs: number,
): Promise<TaskResult> {
  const { doc, fragment, readOnly, close } = await notes.carry(note);
  try {
    if (readOnly.get()) return "refused";
    const content = doc.getXmlFragment(fragment);
    const element = findTask(content, task);
    if (element === undefined) return "gone";
    doc.transact((transaction) => {
      if ("due" in change) {
        removeCopies(content, element);
        setDueDate(transaction, element, change.due);
        if (change.repeat !== undefined) setRepeatRule(transaction, element, change.repeat);
      } else {
        setAttribute(element, "checked", change.isDone);
        updateOccurrences(transaction, content, element, localDay(nowMs));
      }
    }, origin);
    return "saved";
  } finally {
    await close();
  }
}

export async function addTask(
  place: NoteToChange,
  line: Content,
  files: readonly AttachedFile[],
): Promise<TaskResult> {
  const task = new Element("taskItem", { checked: false }, [
    new Element("paragraph", {}, line),
    ...files.map((file) => new Element("file", attributesOf(file), [])),
  ]);
  const { kind } = await changeNote(place, origin, (blocks) => {
    const at = blocks.findLastIndex((block) => !isEmptyLine(block));
    const last = blocks[at];
    return last instanceof Element && last.name === "taskList"
      ? blocks.with(at, new Element(last.name, last.attributes, [...last.children, task]))
      : blocks.toSpliced(at + 1, 0, new Element("taskList", {}, [task]));
  });
  return kind === "refused" ? kind : "saved";
}
