/** Reads and changes the tasks in a note's Yjs document. */
import type * as Y from "yjs";
import { attributeOf, idOf, isElement, isTask } from "@skein/shared/note/elements.ts";
import { countingDates, dueEdits, isPlainField } from "./due-date.ts";
import { nextOccurrence } from "./next-occurrence.ts";
import { ruleInsertion, ruleRemovals } from "./repeat-field.ts";
import { repeatRuleIn } from "./repeat-rule.ts";
import { editText, overlap, paragraphsOf, proseOf, segmentsOf } from "./task-text.ts";
import { type Task, taskText } from "./task.ts";
import { isTutorialItem } from "./tutorial.ts";

const depthMax = 60;
const anyDay = "2000-01-01";

interface PlacedTask {
  readonly element: Y.XmlElement;
  readonly list: Y.XmlFragment;
  /** It, or a task that contains it, is marked `[-]`. */
  readonly isCancelled: boolean;
}

/** In document order. */
export function placedTasks(list: Y.XmlFragment, depth = 0, isInCancelled = false): PlacedTask[] {
  return (depth > depthMax ? [] : list.toArray().filter(isElement)).flatMap((element) => {
    const isCancelled = isInCancelled || attributeOf(element, "status") === "-";
    return [
      ...(isTask(element) ? [{ element, list, isCancelled }] : []),
      ...placedTasks(element, depth + 1, isCancelled),
    ];
  });
}

export const taskElements = (content: Y.XmlFragment): Y.XmlElement[] =>
  placedTasks(content).map(({ element }) => element);

export const isDone = (task: Y.XmlElement): boolean => attributeOf(task, "checked") === true;

/** Open, and without a status or subtasks: like a next occurrence when it is created. */
export const isBare = (task: Y.XmlElement): boolean =>
  !isDone(task) &&
  !attributeOf(task, "status") &&
  task.toArray().length === paragraphsOf(task).length;

/** Equal for the copies of a next occurrence that concurrent ticks create. Undefined for other tasks. */
export function copyKey(task: Y.XmlElement): string | undefined {
  const segments = segmentsOf(task);
  return repeatRuleIn(proseOf(segments)) && JSON.stringify(segments.map(({ part }) => part));
}

/** Lists the open tasks, skipping empty ones, tutorial items and duplicate copies. */
export function openTasksIn(content: Y.XmlFragment): Task[] {
  const listed = new Map<Y.XmlFragment, Set<string>>();
  return placedTasks(content).flatMap(({ element, list, isCancelled }, position) => {
    if (isCancelled || isDone(element)) return [];
    const key = copyKey(element);
    if (key !== undefined) {
      const keys = listed.get(list) ?? new Set();
      if (keys.has(key) && isBare(element)) return [];
      listed.set(list, keys.add(key));
    }
    return listedTask(element, position);
  });
}

export const finishedTasksIn = (content: Y.XmlFragment): Task[] =>
  placedTasks(content).flatMap(({ element, isCancelled }, position) =>
    isDone(element) && !isCancelled ? listedTask(element, position) : [],
  );

function listedTask(element: Y.XmlElement, position: number): Task | [] {
  const task = { ...readTask(element), position };
  const text = taskText(task);
  return task.due === undefined && (text === "" || isTutorialItem(text)) ? [] : task;
}

/** Finds a listed task's element. Returns undefined if it was deleted or reworded. */
export function findTask(content: Y.XmlFragment, task: Task): Y.XmlElement | undefined {
  const element = taskElements(content).find((each) => idOf(each) === task.id);
  return element && taskText(readTask(element)) === taskText(task) ? element : undefined;
}

export function readTask(element: Y.XmlElement): Omit<Task, "position"> {
  const segments = segmentsOf(element);
  const prose = proseOf(segments);
  const dates = countingDates(prose);
  const due = dates[0]?.day;
  // Lists show the day separately, but a sentence needs it, and so does a time or a repeater.
  const hidden = dates.filter(isPlainField).sort((a, b) => a.from - b.from);
  const parts = segments.flatMap((segment) => {
    const text = hidden.reduceRight((rest, date) => {
      const [from, to] = overlap(segment, date);
      return rest.slice(0, from) + rest.slice(to);
    }, segment.part.text);
    return text === "" ? [] : { ...segment.part, text };
  });
  const rule = repeatRuleIn(prose);
  // Whether a rule can be followed does not depend on the day of the tick.
  const isUnknown = rule === "unknown" || (rule && !nextOccurrence(prose, rule, due ?? anyDay));
  return {
    id: idOf(element),
    parts,
    ...(due ? { due } : dates.length > 0 && { hasInvalidDate: true }),
    ...(isUnknown && { hasUnknownRule: true }),
  };
}

export function setDueDate(
  transaction: Y.Transaction,
  task: Y.XmlElement,
  day: string | undefined,
): void {
  editText(transaction, task, dueEdits(proseOf(segmentsOf(task)), day));
}

/** Replaces the task's repeat rule. An empty rule stops it from repeating. */
export function setRepeatRule(transaction: Y.Transaction, task: Y.XmlElement, rule: string): void {
  const prose = (): string => proseOf(segmentsOf(task));
  editText(transaction, task, ruleRemovals(prose()));
  if (rule !== "") editText(transaction, task, [ruleInsertion(prose(), rule)]);
}
