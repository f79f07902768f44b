/** A due date is part of a task's text, so every app version and every export keeps it. */

export interface DueDate {
  /** The range of the date and its marker. */
  readonly from: number;
  readonly to: number;
  /** `YYYY-MM-DD`. Undefined if the date is ambiguous or does not exist. */
  readonly day: string | undefined;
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
const marker = String.raw`[📅📆🗓]\uFE0F?|(?<!\p{L})(?:due|deadline):{0,2}`;
const marked = new RegExp(String.raw`([\[(]?)(?:${marker})\s{0,4}(<|\[\[)?(${date})(?!\d)`, "giu");
/** Logseq puts a weekday, time and repetition before the `>`. */
const closers: Readonly<Record<string, RegExp>> = {
  "<": /^[^<>]{0,30}>/u,
  "[[": /^\]\]/u,
  "[": /^\]/u,
  "(": /^\)/u,
};

/** Reads Skein's form, and those of Obsidian Tasks, Dataview, Logseq and imported Evernote tasks. */
export function dueDatesIn(text: string): DueDate[] {
  return Array.from(text.matchAll(marked), (match) => {
    const [whole, outer = "", inner = "", written = ""] = match;
    const closing = (opener: string, at: number): number =>
      closers[opener]?.exec(text.slice(at))?.[0].length ?? 0;
    let to = match.index + whole.length;
    to += closing(inner, to);
    const closed = closing(outer, to);
    return { from: match.index + outer.length - closed, to: to + closed, day: dayOf(written) };
  });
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
