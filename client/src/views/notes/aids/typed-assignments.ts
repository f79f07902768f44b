/** Detects the tasks that the user assigns in the editor, as opposed to editing or moving them. */
import type { Editor, EditorEvents } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { Roster } from "../../../model/chat/roster.ts";
import { stringOf } from "../../../model/note/source-syntax.ts";
import { taskSummary } from "../../../model/tasks/task-summary.ts";
import { partOf } from "../../../model/tasks/task-text.ts";
import { assigneesOf, taskText } from "../../../model/tasks/task.ts";

/** A task is reported once it has not changed for this long, so that its text is complete. */
const reportAfterMs = 5_000;
/** An edit that assigns more tasks than this is a pasted document, and is not reported. */
const tasksPerEditMax = 5;

interface Assignment {
  readonly task: Node;
  readonly text: string;
  readonly member: string;
}

function assignmentsOf(task: Node, roster: Roster): Assignment[] {
  const lines = task.children.filter(({ type }) => type.name === "paragraph");
  const parts = lines.flatMap((line) => [
    ...line.children.map(({ text, attrs, marks }) => {
      const href = stringOf(marks.find(({ type }) => type.name === "link")?.attrs["href"]);
      const isCode = !text || marks.some(({ type }) => /^(?:code|source)$/u.test(type.name));
      return partOf(text ?? (stringOf(attrs["title"]) || " "), href, isCode);
    }),
    { text: " " },
  ]);
  const text = taskText({ parts });
  return [...new Set(assigneesOf({ parts }, roster))].map((member) => ({ task, text, member }));
}

/** Returns a function that reports the remaining assignments and stops. */
export function watchAssignments(
  editor: Editor,
  roster: Roster,
  onAssigned: (text: string, members: readonly string[]) => void,
): () => void {
  // Nodes are immutable, so an unchanged task keeps its assignment objects.
  const cache = new WeakMap<Node, readonly Assignment[]>();
  const allIn = (node: Node): readonly Assignment[] =>
    node.isTextblock
      ? []
      : getOrInsert(cache, node, () => [
          ...(node.type.name === "taskItem" ? assignmentsOf(node, roster) : []),
          ...node.children.flatMap(allIn),
        ]);
  const pending = new Set<Assignment>();
  /** A task that is cut and then pasted is not new. */
  const removed = new Set<string>();
  let known = new Set(allIn(editor.state.doc));
  let timer: ReturnType<typeof setTimeout> | undefined;

  const report = (): void => {
    clearTimeout(timer);
    const ready = [...pending].filter(({ text }) => taskSummary(text, roster) !== "");
    for (const each of ready) pending.delete(each);
    const open = ready.filter(({ task }) => task.attrs["checked"] !== true);
    for (const [text, same] of Map.groupBy(open, (each) => each.text))
      onAssigned(
        text,
        same.map(({ member }) => member),
      );
  };
  const postpone = (assignment: Assignment): void => {
    pending.add(assignment);
    clearTimeout(timer);
    timer = setTimeout(report, reportAfterMs);
  };
  const follow = ({ transaction }: EditorEvents["transaction"]): void => {
    if (!transaction.docChanged) return;
    const now = new Set(allIn(editor.state.doc));
    const gone = [...known].filter((each) => !now.has(each));
    const added = [...now].filter((each) => !known.has(each));
    known = now;
    // Pair each changed task with its new version: first by text, then by assignee alone.
    const pair = (old: Assignment, text?: string): boolean => {
      const next = added.find(
        (each) => each.member === old.member && each.text === (text ?? each.text),
      );
      if (next === undefined) return false;
      added.splice(added.indexOf(next), 1);
      if (pending.delete(old)) postpone(next);
      return true;
    };
    for (const old of gone.filter((each) => !pair(each, each.text))) {
      if (pair(old) || pending.delete(old) || old.task.attrs["checked"] === true) continue;
      if (taskSummary(old.text, roster) !== "") removed.add(old.member + old.text);
    }
    const isLocal = transaction.getMeta(ySyncPluginKey) === undefined;
    if (!isLocal || new Set(added.map(({ task }) => task)).size > tasksPerEditMax) return;
    for (const each of added) if (!removed.has(each.member + each.text)) postpone(each);
  };
  editor.on("transaction", follow);
  // A hidden page can be frozen before the timer fires.
  document.addEventListener("visibilitychange", report);
  return () => {
    editor.off("transaction", follow);
    document.removeEventListener("visibilitychange", report);
    report();
  };
}
