/** Finds the surplus next occurrences of a repeating task that members ticked while they were apart. */
import type * as Y from "yjs";
import { isTask } from "@skein/shared/note/elements.ts";
import { neighboursOf } from "../content/neighbours.ts";
import { textOf, undated } from "./occurrences.ts";
import { repeatRuleIn } from "./repeat-rule.ts";
import { isBare, isDone, placedTasks } from "./task-elements.ts";

function isCopy(task: Y.XmlElement, of: Y.XmlElement): boolean {
  if (neighboursOf(task) !== neighboursOf(of) || !isBare(task)) return false;
  const [text, other] = [textOf(task), textOf(of)];
  const rule = repeatRuleIn(text);
  if (typeof rule !== "object") return false;
  return text === other || (rule.from !== "date" && undated(text) === undated(other));
}

/** Every device finds the same ones, so each can delete them. */
export function concurrentCopies(content: Y.XmlFragment): Y.XmlElement[] {
  return [...new Set(placedTasks(content).map(({ list }) => list))].flatMap((list) => {
    const tasks = list.toArray().filter((each) => isTask(each));
    let [first, isAfterTick] = [tasks[0], false];
    return tasks.filter((task, at) => {
      if (isAfterTick && first && isCopy(task, first)) return true;
      [first, isAfterTick] = [task, at > 0 && isDone(tasks[at - 1]!)];
      return false;
    });
  });
}

export function removeConcurrentCopies(content: Y.XmlFragment): void {
  const copies = new Set(concurrentCopies(content));
  if (copies.size === 0) return;
  content.doc?.transact(() => {
    for (const { element, list } of placedTasks(content))
      if (copies.has(element)) list.delete(list.toArray().indexOf(element), 1);
  }, "repeated task");
}
