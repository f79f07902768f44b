/** Reads and changes the tasks in a note's Yjs document. */
import * as Y from "yjs";
import { idOf, isElement } from "@skein/shared/note/elements.ts";
import { mentionOf } from "../note/mention-address.ts";
import { stringOf } from "../note/source-syntax.ts";
import { type DueDate, dueDatesIn, dueText } from "./due-date.ts";
import { type Task, type TaskPart, taskText } from "./task.ts";

const depthMax = 60;

/** In document order. */
export function taskElements(parent: Y.XmlFragment, depth = 0): Y.XmlElement[] {
  return (depth > depthMax ? [] : parent.toArray().filter(isElement)).flatMap((child) => [
    ...(child.nodeName === "taskItem" ? [child] : []),
    ...taskElements(child, depth + 1),
  ]);
}

/** Without finished, cancelled (`[-]`) and empty ones. */
export const openTasksIn = (content: Y.XmlFragment): Task[] =>
  taskElements(content).flatMap((element, position) => {
    const { checked, status } = element.getAttributes() as Record<string, unknown>;
    if (checked === true || status === "-") return [];
    const task = { ...readTask(element), position };
    return taskText(task) === "" && task.due === undefined ? [] : task;
  });

/** Undefined if it was deleted or reworded. */
export function findTask(content: Y.XmlFragment, task: Task): Y.XmlElement | undefined {
  const element = taskElements(content).find((each) => idOf(each) === task.id);
  return element && taskText(readTask(element)) === taskText(task) ? element : undefined;
}

/** Text with the same marks, an inline element, or the gap between two paragraphs. */
interface Segment {
  readonly part: TaskPart;
  /** In the task's text. */
  readonly start: number;
  readonly isCode: boolean;
  readonly type: Y.XmlText | Y.XmlElement | undefined;
  /** In `type`. */
  readonly offset: number;
}

interface Delta {
  readonly insert: unknown;
  readonly attributes?: { readonly link?: { readonly href?: unknown } | null };
}

const paragraphsOf = (task: Y.XmlElement): Y.XmlElement[] =>
  task
    .toArray()
    .filter(isElement)
    .filter(({ nodeName }) => nodeName === "paragraph");

function segmentsOf(task: Y.XmlElement): Segment[] {
  const segments: Segment[] = [];
  let start = 0;
  const add = (part: TaskPart, type?: Segment["type"], offset = 0, isCode = false): void => {
    segments.push({ part, start, type, offset, isCode });
    start += part.text.length;
  };
  for (const paragraph of paragraphsOf(task)) {
    if (start > 0) add({ text: " " });
    for (const type of paragraph.toArray()) {
      if (isElement(type)) {
        const { label, title } = type.getAttributes();
        add({ text: stringOf(label) || stringOf(title) || " ", isLiteral: true }, type);
      } else if (type instanceof Y.XmlText) {
        const first = start;
        for (const { insert, attributes = {} } of type.toDelta() as Delta[]) {
          const isCode = "code" in attributes || "source" in attributes;
          const part = partOf(stringOf(insert) || " ", stringOf(attributes.link?.href), isCode);
          add(part, type, start - first, isCode && !part.text.startsWith("[["));
        }
      }
    }
  }
  return segments;
}

function partOf(text: string, href: string, isCode: boolean): TaskPart {
  const member = mentionOf(href, text)?.member;
  if (member !== undefined) return { text, member };
  if (href !== "" && !href.startsWith("member:")) return { text, href, isLiteral: true };
  return isCode ? { text, isLiteral: true } : { text };
}

const proseOf = (segments: readonly Segment[]): string =>
  segments
    .map(({ part: { text }, isCode }) => (isCode ? "\uFFFC".repeat(text.length) : text))
    .join("");

/** The part of a range that is in a segment, counted from the segment's start. */
function overlap({ start, part }: Segment, { from, to }: DueDate): [number, number] {
  const within = (at: number): number => Math.min(Math.max(0, at - start), part.text.length);
  return [within(from), within(to)];
}

export function readTask(element: Y.XmlElement): Omit<Task, "position"> {
  const segments = segmentsOf(element);
  const prose = proseOf(segments);
  const dates = dueDatesIn(prose);
  // Concurrent changes leave two dates.
  const [due] = dates.flatMap(({ day }) => day ?? []).sort();
  // Lists show the date separately, but "Rent is due 2027-01-05" needs it.
  const hidden = dates.filter(({ from, to, day }) => day && !/^\w+\s/u.test(prose.slice(from, to)));
  const parts = segments.flatMap((segment) => {
    const text = hidden.reduceRight((rest, date) => {
      const [from, to] = overlap(segment, date);
      return rest.slice(0, from) + rest.slice(to);
    }, segment.part.text);
    return text === "" ? [] : { ...segment.part, text };
  });
  return {
    id: idOf(element),
    parts,
    ...(due ? { due } : dates.length > 0 && { hasInvalidDate: true }),
  };
}

/** Replaces dates whole. Merging the digits of two concurrent changes would give a day that nobody chose. */
export function setDueDate(
  transaction: Y.Transaction,
  task: Y.XmlElement,
  day: string | undefined,
): void {
  const segments = segmentsOf(task);
  const prose = proseOf(segments);
  let unwritten = day && dueText(day);
  const dates = dueDatesIn(prose);
  for (const date of dates.toReversed()) {
    const replacement = date === dates[0] && unwritten;
    const takesSpace = !replacement && prose[date.from - 1] === " ";
    for (const segment of segments.toReversed()) {
      const [from, to] = overlap(segment, takesSpace ? { ...date, from: date.from - 1 } : date);
      const { type, offset, start, part } = segment;
      if (from === to) continue;
      if (type instanceof Y.XmlText) {
        type.delete(offset + from, to - from);
        if (!replacement || start > date.from) continue;
        type.insert(offset + from, replacement, {});
        unwritten = undefined;
      } else if (to - from === part.text.length) type?._item?.delete(transaction);
    }
  }
  if (unwritten) append(task, unwritten);
}

function append(task: Y.XmlElement, text: string): void {
  const [paragraph] = paragraphsOf(task);
  const last = paragraph?.toArray().at(-1);
  if (last instanceof Y.XmlText) {
    const end = stringOf((last.toDelta() as Delta[]).at(-1)?.insert);
    last.insert(last.length, /\s$/u.test(end) ? text : ` ${text}`, {});
  } else
    paragraph?.insertAfter(isElement(last) ? last : null, [
      new Y.XmlText(last ? ` ${text}` : text),
    ]);
}
