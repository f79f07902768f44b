/** Turns the text of a repeating task into that of its next occurrence. */
import { countingDates, dueInsertion, redated, removal, type TextEdit } from "./due-date.ts";
import { nextDay, type RepeatRule, repeatRuleIn, writtenRule } from "./repeat-rule.ts";
import { type Move, usualDayEdits, usualDayOf } from "./usual-day.ts";

/** Obsidian's block id, task id, dependencies, and created, done and cancelled dates. */
const ofOneOccurrence =
  /(?<= )\^[\w-]+|[🆔⛔]\uFE0F? *[\w-]+(?:, *[\w-]+)*|[➕✅❌]\uFE0F? *\d{4}-\d\d-\d\d|\[(?:id|dependsOn|created|completion|cancelled)::[^\]]{0,200}\]/u;
/** Dates, rules, priorities, tags and Dataview fields, which the next occurrence keeps. */
const ofEveryOccurrence =
  /[📅📆🗓⏳⌛🛫]\uFE0F? *\S+|[🔁🏁]\uFE0F?[a-zA-Z\d, !]+|[🔺⏫🔼🔽⏬]\uFE0F?|(?<= )#\S+|[[(]\w+::[^\])]{0,200}[\])],?/u;
const lastField = new RegExp(`(?:(${ofOneOccurrence.source})|${ofEveryOccurrence.source})$`, "u");
const fieldsMax = 20;
const fieldUnitsMax = 500;

/** Obsidian reads fields backwards from the end of a line, and stops at other text. */
function fieldRemovals(text: string): TextEdit[] {
  const removals: TextEdit[] = [];
  for (const { 0: line, index: start } of text.matchAll(/.+/gu)) {
    let rest = line.trimEnd();
    for (let count = 0; count < fieldsMax; count++) {
      const [field, removed] = lastField.exec(rest.slice(-fieldUnitsMax)) ?? [];
      if (field === undefined) break;
      const to = start + rest.length;
      if (removed !== undefined) removals.push(removal(text, { from: to - field.length, to }));
      rest = rest.slice(0, -field.length).trimEnd();
    }
  }
  return removals;
}

export interface NextOccurrence {
  readonly edits: readonly TextEdit[];
  /** True if its dates depend on the day on which the task was ticked. */
  readonly isRelative: boolean;
}

/** The due, scheduled and start dates that the task has, in order of precedence. */
export const dateRowsIn = (text: string): ReturnType<typeof countingDates>[] =>
  (["due", "scheduled", "start"] as const)
    .map((kind) => countingDates(text, kind))
    .filter((row) => row.length > 0);

const startOf = (rows: ReturnType<typeof dateRowsIn>): number =>
  Math.min(...rows.flat().map(({ from }) => from));

/** In Org and Logseq, each date moves by its own repeater, and a date without one stays. */
function byRepeaters(text: string, today: string): NextOccurrence | undefined {
  const edits = fieldRemovals(text);
  const rows = dateRowsIn(text);
  const moves: Move[] = [];
  let isRelative = false;
  for (const row of rows) {
    const [date] = row;
    const rule = date && repeatRuleIn(text.slice(date.from, date.to));
    if (rule === undefined) continue;
    if (rule === "unknown" || date?.day === undefined) return undefined;
    const usualDay = usualDayOf(text, rule, date.day);
    const next = nextDay(rule, date.day, today, usualDay);
    if (next === undefined) return undefined;
    moves.push({ usualDay, next });
    edits.push(...redated(text, row, next));
    isRelative ||= rule.from !== "date";
  }
  return { edits: [...edits, ...usualDayEdits(text, moves, startOf(rows))], isRelative };
}

/**
 * With a written rule, all dates move by the same number of days. Undefined if one is invalid, or
 * the rule has no further day.
 */
export function nextOccurrence(
  text: string,
  rule: RepeatRule,
  today: string,
): NextOccurrence | undefined {
  const rows = dateRowsIn(text);
  const hasRepeater = rows.some(([date]) => date && repeatRuleIn(text.slice(date.from, date.to)));
  if (hasRepeater && !writtenRule.test(text)) return byRepeaters(text, today);
  const day = rows[0]?.[0]?.day ?? today;
  const usualDay = usualDayOf(text, rule, day);
  const next = nextDay(rule, day, today, usualDay);
  if (next === undefined || rows.some(([date]) => date?.day === undefined)) return undefined;
  const shiftMs = Date.parse(next) - Date.parse(day);
  const moved = rows.flatMap((row) => {
    const date = new Date(Date.parse(row[0]?.day ?? day) + shiftMs);
    return redated(text, row, date.toISOString().slice(0, 10));
  });
  const removed = fieldRemovals(text);
  if (rows.length > 0) {
    const usual = usualDayEdits(text, [{ usualDay, next }], startOf(rows));
    return { edits: [...moved, ...removed, ...usual], isRelative: rule.from !== "date" };
  }
  // At the end of the line, because the block id is removed.
  const [line = ""] = text.split("\n", 1);
  const added = dueInsertion(line.replaceAll("^", "_"), next);
  return { edits: [...removed, added], isRelative: true };
}
