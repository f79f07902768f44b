/**
 * Keeps a monthly or yearly task on its day. An occurrence that a short month moved to an earlier
 * day names the usual one, as in `[day:: 31]`.
 */
import { removal, type TextEdit } from "./due-date.ts";
import { type RepeatRule, writtenRule } from "./repeat-rule.ts";

const field = /\[day:: (29|30|31)\]/u;

const dayOfMonth = (day: string): number => Number(day.slice(8));

/** Undefined if the rule does not keep a day of the month. */
export function usualDayOf(text: string, rule: RepeatRule, day: string): number | undefined {
  if (rule.isOn || rule.from === "today" || rule.unit === "day" || rule.unit === "week")
    return undefined;
  const isLast = new Date(Date.parse(day) + 86_400_000).getUTCDate() === 1;
  return Math.max(dayOfMonth(day), isLast ? Number(field.exec(text)?.[1] ?? 0) : 0);
}

export interface Move {
  readonly usualDay: number | undefined;
  readonly next: string;
}

/** @param dateAt where the task's first date starts. */
export function usualDayEdits(text: string, moves: readonly Move[], dateAt: number): TextEdit[] {
  if (moves.every(({ usualDay }) => usualDay === undefined)) return [];
  const early = moves.find(({ usualDay = 0, next }) => usualDay > dayOfMonth(next));
  const [old, wanted] = [field.exec(text), early ? `[day:: ${early.usualDay}]` : ""];
  if (old !== null) {
    const range = { from: old.index, to: old.index + old[0].length };
    return [early ? { ...range, text: wanted } : removal(text, range)];
  }
  if (early === undefined) return [];
  // Obsidian needs its fields at the end of the line, and Logseq its dates at the start of one.
  const [line = ""] = text.split("\n", 1);
  const fieldsAt = Math.min(writtenRule.exec(text)?.index ?? dateAt, dateAt);
  const at = fieldsAt > line.length ? line.length : Math.max(0, text.lastIndexOf(" ", fieldsAt));
  return [{ from: at, to: at, text: at === 0 ? `${wanted} ` : ` ${wanted}` }];
}
