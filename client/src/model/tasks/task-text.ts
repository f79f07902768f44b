/** Reads and edits the paragraphs of a task's Yjs element as one string. */
import * as Y from "yjs";
import { isElement } from "@skein/shared/note/elements.ts";
import { mentionOf } from "../note/mention-address.ts";
import { stringOf } from "../note/source-syntax.ts";
import type { TextEdit } from "./due-date.ts";
import type { TaskPart } from "./task.ts";

/** Text with the same marks, an inline element, or the gap between two paragraphs. */
interface Segment {
  readonly part: TaskPart;
  /** The offset in the task's text. */
  readonly start: number;
  /** The text as dates and rules are read from it: code and struck-out text are masked. */
  readonly prose: string;
  readonly marks: Marks;
  readonly type: Y.XmlText | Y.XmlElement | undefined;
  /** The offset in `type`. */
  readonly offset: number;
}

interface Marks {
  readonly link?: { readonly href?: unknown } | null;
}

interface Delta {
  readonly insert: unknown;
  readonly attributes?: Marks;
}

export const paragraphsOf = (task: Y.XmlElement): Y.XmlElement[] =>
  task
    .toArray()
    .filter(isElement)
    .filter(({ nodeName }) => nodeName === "paragraph");

export function segmentsOf(task: Y.XmlElement): Segment[] {
  const segments: Segment[] = [];
  let start = 0;
  const add = (
    part: TaskPart,
    prose: string,
    type?: Segment["type"],
    offset = 0,
    marks = {},
  ): void => {
    segments.push({ part, start, prose, marks, type, offset });
    start += part.text.length;
  };
  for (const paragraph of paragraphsOf(task)) {
    if (start > 0) add({ text: " " }, "\n");
    for (const type of paragraph.toArray()) {
      if (isElement(type)) {
        const { label, title } = type.getAttributes();
        const text = stringOf(label) || stringOf(title);
        const gap = type.nodeName === "hardBreak" ? "\n" : "\uFFFC";
        add({ text: text || " ", isLiteral: true }, text || gap, type);
      } else if (type instanceof Y.XmlText) {
        const first = start;
        for (const { insert, attributes = {} } of type.toDelta() as Delta[]) {
          const isCode = "code" in attributes || "source" in attributes;
          const part = partOf(stringOf(insert) || " ", stringOf(attributes.link?.href), isCode);
          const isStruck = "strike" in attributes;
          const isMasked = isStruck || (isCode && !part.text.startsWith("[["));
          const prose = isMasked ? "\uFFFC".repeat(part.text.length) : part.text;
          add(isStruck ? { ...part, isStruck } : part, prose, type, start - first, attributes);
        }
      }
    }
  }
  return segments;
}

export function partOf(text: string, href: string, isCode: boolean): TaskPart {
  const member = mentionOf(href, text)?.member;
  if (member !== undefined) return { text, member };
  if (href !== "" && !href.startsWith("member:")) return { text, href, isLiteral: true };
  return isCode ? { text, isLiteral: true } : { text };
}

export const proseOf = (segments: readonly Segment[]): string =>
  segments.map(({ prose }) => prose).join("");

/** The part of a range that is in a segment, counted from the segment's start. */
export function overlap(
  { start, part }: Segment,
  { from, to }: Omit<TextEdit, "text">,
): [number, number] {
  const within = (at: number): number => Math.min(Math.max(0, at - start), part.text.length);
  return [within(from), within(to)];
}

export const lastFirst = (edits: readonly TextEdit[]): TextEdit[] =>
  edits.toSorted((a, b) => b.from - a.from);

/** The ranges must not overlap. A replacement keeps the marks of its first character. */
export function editText(
  transaction: Y.Transaction,
  task: Y.XmlElement,
  edits: readonly TextEdit[],
): void {
  const segments = segmentsOf(task);
  for (const edit of lastFirst(edits)) {
    const covered = segments.filter((each) => new Set(overlap(each, edit)).size > 1);
    for (const segment of covered.toReversed()) {
      const [from, to] = overlap(segment, edit);
      const { type, offset, part } = segment;
      if (type instanceof Y.XmlText) type.delete(offset + from, to - from);
      else if (to - from === part.text.length) type?._item?.delete(transaction);
    }
    if (edit.text === "") continue;
    const touches = ({ start, part }: Segment): boolean =>
      start <= edit.from && edit.from <= start + part.text.length;
    const within = [...covered, ...segments.filter(touches)].find(
      ({ type }) => type instanceof Y.XmlText,
    );
    if (within?.type instanceof Y.XmlText) {
      const marks = covered.includes(within) ? { ...within.marks } : {};
      within.type.insert(within.offset + overlap(within, edit)[0], edit.text, marks);
    } else insertBesideElements(task, segments, edit);
  }
}

function insertBesideElements(
  task: Y.XmlElement,
  segments: readonly Segment[],
  { from, text }: TextEdit,
): void {
  const before = segments.findLast(({ start, part }) => start + part.text.length <= from)?.type;
  const paragraphs = paragraphsOf(task);
  const paragraph = paragraphs.find((each) => before && each.toArray().includes(before));
  const at = before && paragraph ? paragraph.toArray().indexOf(before) + 1 : 0;
  (paragraph ?? paragraphs[0])?.insert(at, [new Y.XmlText(text)]);
}
