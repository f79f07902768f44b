/** Adds the next occurrence of a repeating task when it is ticked, and removes it when it is unticked. */
import * as Y from "yjs";
import { isTask, setAttribute } from "@skein/shared/note/elements.ts";
import { removal, type TextEdit } from "./due-date.ts";
import { dateRowsIn, nextOccurrence } from "./next-occurrence.ts";
import { repeatRuleIn } from "./repeat-rule.ts";
import { copyKey, isBare, isDone, placedTasks } from "./task-elements.ts";
import { editText, lastFirst, paragraphsOf, proseOf, segmentsOf } from "./task-text.ts";

const listOf = (content: Y.XmlFragment, task: Y.XmlElement): Y.XmlFragment | undefined =>
  placedTasks(content).find(({ element }) => element === task)?.list;

const othersIn = (list: Y.XmlFragment, task: Y.XmlElement): Y.XmlElement[] =>
  list.toArray().flatMap((each) => (isTask(each) && each !== task ? [each] : []));

const remove = (list: Y.XmlFragment, task: Y.XmlElement): void =>
  list.delete(list.toArray().indexOf(task), 1);

const edited = (text: string, edits: readonly TextEdit[]): string =>
  lastFirst(edits).reduce(
    (rest, edit) => rest.slice(0, edit.from) + edit.text + rest.slice(edit.to),
    text,
  );

export const textOf = (task: Y.XmlElement): string =>
  segmentsOf(task)
    .map(({ part }) => part.text)
    .join("");

export const undated = (text: string): string =>
  edited(
    text,
    dateRowsIn(text).flatMap((row) => row.map((date) => removal(text, date))),
  );

/** Removes the identical copies of a repeating task, which concurrent ticks of the previous one leave. */
export function removeCopies(content: Y.XmlFragment, task: Y.XmlElement): void {
  const key = copyKey(task);
  const list = key === undefined ? undefined : listOf(content, task);
  if (list === undefined) return;
  for (const other of othersIn(list, task))
    if (isBare(other) && copyKey(other) === key) remove(list, other);
}

/** Call this after the task was ticked or unticked. @param today `YYYY-MM-DD`. */
export function updateOccurrences(
  transaction: Y.Transaction,
  content: Y.XmlFragment,
  task: Y.XmlElement,
  today: string,
): void {
  const prose = proseOf(segmentsOf(task));
  const rule = repeatRuleIn(prose);
  const next = typeof rule === "object" && nextOccurrence(prose, rule, today);
  const list = next && listOf(content, task);
  if (!next || !list) return;
  const text = edited(textOf(task), next.edits);
  // An earlier tick, on another day, may have given it another date.
  const isNext = (other: Y.XmlElement): boolean =>
    next.isRelative
      ? !isDone(other) && undated(textOf(other)) === undated(text)
      : textOf(other) === text;
  if (isDone(task)) removeCopies(content, task);
  const at = list.toArray().indexOf(task) + 1;
  if (!isDone(task)) {
    for (const other of list.toArray().slice(at)) {
      if (!isTask(other) || !isNext(other) || !isBare(other)) break;
      remove(list, other);
    }
  } else if (!othersIn(list, task).some(isNext)) {
    // Insert it below, so that a second click in the same place unticks the original.
    const copy = new Y.XmlElement("taskItem");
    setAttribute(copy, "checked", false);
    copy.insert(0, paragraphsOf(task).map(copyOf));
    list.insert(at, [copy]);
    editText(transaction, copy, next.edits);
  }
}

/** Copies the visible content. `clone` would copy the stored form. */
function copyOf(type: Y.XmlElement | Y.XmlText): Y.XmlElement | Y.XmlText {
  if (type instanceof Y.XmlText) {
    const text = new Y.XmlText();
    text.applyDelta(type.toDelta() as unknown[]);
    return text;
  }
  const element = new Y.XmlElement(type.nodeName);
  for (const [name, value] of Object.entries(type.getAttributes()))
    setAttribute(element, name, value);
  element.insert(0, (type.toArray() as (typeof type)[]).map(copyOf));
  return element;
}
