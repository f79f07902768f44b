/** Reads and edits a task's due date, which is part of its text so that every export keeps it. */
import { dateKinds, dateText } from "../text/date-text.ts";

export interface TaskDate {
  /** The range of the date with its marker, brackets, time and repeater. */
  readonly from: number;
  readonly to: number;
  /** `YYYY-MM-DD`. Undefined if the date is ambiguous or does not exist. */
  readonly day: string | undefined;
  /** The text of the range before and after the date, without the brackets of a link. */
  readonly before: string;
  readonly after: string;
}

/** Replaces a range of a task's text. */
export interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export const dueText = (day: string): string => `📅 ${day}`;

const months = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");
const monthName = String.raw`(?:${months.join("|")})[a-z]{0,6}\.?`;
const dayNumber = String.raw`\d\d?(?:st|nd|rd|th|\.)?`;
const date = [
  String.raw`\d{1,4}[\p{Pd}/.]\d\d?[\p{Pd}/.]\d{1,4}`,
  String.raw`${dayNumber}[\s\-]${monthName},?[\s\-]\d{4}`,
  String.raw`${monthName}\s${dayNumber},?\s\d{4}`,
].join("|");
const markedBy = (marker: string): RegExp =>
  new RegExp(
    String.raw`([\[(]?)((?:${marker})\s{0,4})(<|\[\[)?(${date})(T\d[\d:+Z\-]*)?(?!\d)`,
    "giu",
  );
const markers = {
  due: markedBy(String.raw`[📅📆🗓]\uFE0F?|(?<!\p{L})(?:due|deadline):{0,2}`),
  scheduled: markedBy(String.raw`[⏳⌛]\uFE0F?|(?<!\p{L})scheduled::?`),
  start: markedBy(String.raw`🛫\uFE0F?|(?<!\p{L})start::`),
} as const;
/** Logseq puts a weekday, time and repeater before the `>`. */
const closers: Readonly<Record<string, RegExp>> = {
  "<": /^[^<>]{0,40}>/u,
  "[[": /^\]\]/u,
  "[": /^(?: \d\d?:\d\d)?\]/u,
  "(": /^\)/u,
};

/** Reads Skein's form, and those of Obsidian Tasks, Dataview, Logseq and imported Evernote tasks. */
function datesIn(text: string, kind: keyof typeof markers): TaskDate[] {
  return Array.from(text.matchAll(markers[kind]), (match) => {
    const [whole, outer = "", marker = "", inner = "", written = "", time = ""] = match;
    const closer = (opener: string, at: number): string =>
      closers[opener]?.exec(text.slice(at))?.[0] ?? "";
    const end = match.index + whole.length;
    const innerEnd = closer(inner, end);
    const outerEnd = closer(outer, end + innerEnd.length);
    const isLink = inner === "[[" && innerEnd !== "";
    return {
      from: match.index + (outerEnd ? 0 : outer.length),
      to: end + innerEnd.length + outerEnd.length,
      day: dayOf(written),
      before: (outerEnd && outer) + marker + (isLink ? "" : inner),
      after: time + (isLink ? "" : innerEnd) + outerEnd,
    };
  });
}

/** Part of a sentence, as in "Rent is due 2027-01-05". Other dates are fields. */
const isInSentence = ({ before }: TaskDate): boolean => /^\w+\s+$/u.test(before);

/** A valid field without a time or repeater, so that its day says everything. */
export const isPlainField = (field: TaskDate): boolean =>
  field.day !== undefined && !isInSentence(field) && !/\d/u.test(field.after);

/** The text to show in place of each date field, such as "due 5 Mar 2027". */
export const readableDates = (text: string, format = dateText): TextEdit[] =>
  dateKinds.flatMap((kind) =>
    datesIn(text, kind)
      .filter(isPlainField)
      .map(({ from, to, day = "" }) => ({ from, to, text: format(kind, day) })),
  );

export const withReadableDates = (text: string, format = dateText): string =>
  readableDates(text, format)
    .sort((a, b) => b.from - a.from)
    .reduce((shown, edit) => shown.slice(0, edit.from) + edit.text + shown.slice(edit.to), text);

/**
 * Returns the effective date: the last field, or else the first date in a sentence. Concurrent
 * changes leave several in a row, so this returns them all, earliest first. Valid dates take
 * precedence.
 */
export function countingDates(text: string, kind: keyof typeof markers = "due"): TaskDate[] {
  const all = datesIn(text, kind);
  const valid = all.filter(({ day }) => day);
  const dates = valid.length > 0 ? valid : all;
  const chosen = dates.findLast((each) => !isInSentence(each)) ?? dates[0];
  const rows: TaskDate[][] = [];
  for (const [at, each] of dates.entries()) {
    const last = dates[at - 1];
    const follows = last?.before === each.before && text.slice(last.to, each.from).trim() === "";
    if (follows) rows.at(-1)?.push(each);
    else rows.push([each]);
  }
  const row = rows.find((each) => chosen && each.includes(chosen)) ?? [];
  return row.sort((a, b) => (a.day ?? "").localeCompare(b.day ?? ""));
}

/** Also removes the space before the range. */
export const removal = (text: string, { from, to }: Omit<TextEdit, "text">): TextEdit => ({
  from: text[from - 1] === " " ? from - 1 : from,
  to,
  text: "",
});

/** Replaces a date whole. Merging the digits of two concurrent changes would give a day that nobody chose. */
export function redated(text: string, row: readonly TaskDate[], day: string): TextEdit[] {
  const [first, ...rest] = row.toSorted((a, b) => a.from - b.from);
  if (first === undefined) return [];
  const weekday = new Date(day).toUTCString().slice(0, 3);
  const after = first.after.replace(/^ \p{L}+\.?/u, ` ${weekday}`);
  return [
    { from: first.from, to: first.to, text: first.before + day + after },
    ...rest.map((each) => removal(text, each)),
  ];
}

/** Obsidian reads fields only at the end of the first line, and a block id only after them. */
export function dueInsertion(text: string, day: string): TextEdit {
  const [line = ""] = text.split("\n", 1);
  const at = /(?<=^| )\^[\w-]+ *$/u.exec(line)?.index ?? line.length;
  const space = /\S/u.test(line[at - 1] ?? "") ? " " : "";
  return { from: at, to: at, text: space + dueText(day) + (at < line.length ? " " : "") };
}

/** Sets or removes the due date. */
export function dueEdits(text: string, day: string | undefined): TextEdit[] {
  const row = countingDates(text);
  if (day !== undefined)
    return row.length > 0 ? redated(text, row, day) : [dueInsertion(text, day)];
  // Another field would become the due date.
  return datesIn(text, "due")
    .filter((each) => !isInSentence(each) || row.some(({ from }) => from === each.from))
    .map((each) => removal(text, each));
}

/** Numbers alone must start with the year: 01/02/2027 is a different day in different countries. */
function dayOf(written: string): string | undefined {
  const numbers = written.match(/\d+/gu) ?? [];
  const named = months.findIndex((name) => written.toLowerCase().includes(name)) + 1;
  const [year = "", month = "", day = ""] =
    named > 0 ? [numbers[1], String(named), numbers[0]] : numbers;
  const iso = `${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`;
  const ms = /^[1-9]\d{3}$/u.test(year) ? Date.parse(iso) : Number.NaN;
  return !Number.isNaN(ms) && new Date(ms).toISOString().startsWith(iso) ? iso : undefined;
}

/** The calendar day in this device's time zone. */
export function localDay(nowMs: number, daysLater = 0): string {
  const now = new Date(nowMs);
  const ms = Date.UTC(now.getFullYear(), now.getMonth(), now.getDate() + daysLater);
  return new Date(ms).toISOString().slice(0, 10);
}
