/** Turns the text of a repeating task into that of its next occurrence. */
import { countingDates, dueInsertion, redated, removal, type TextEdit } from "./due-date.ts";
import { nextDay, type RepeatRule } from "./repeat-rule.ts";

/** Obsidian's block id, task id, dependencies, and created, done and cancelled dates. */
const ofOneOccurrence =
  /(?<= )\^[\w-]+(?= *$)|[🆔⛔]\uFE0F? *[\w-]+(?:, *[\w-]+)*|[➕✅❌]\uFE0F? *\d{4}-\d\d-\d\d|\[(?:id|dependsOn|created|completion|cancelled)::[^\]]{0,200}\]/gmu;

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

/** All dates move by the same number of days. Undefined if one is invalid, or the rule has no further day. */
export function nextOccurrence(
  text: string,
  rule: RepeatRule,
  today: string,
): NextOccurrence | undefined {
  const rows = dateRowsIn(text);
  const day = rows[0]?.[0]?.day ?? today;
  const next = nextDay(rule, day, today);
  if (next === undefined || rows.some(([date]) => date?.day === undefined)) return undefined;
  const shiftMs = Date.parse(next) - Date.parse(day);
  const moved = rows.flatMap((row) => {
    const date = new Date(Date.parse(row[0]?.day ?? day) + shiftMs);
    return redated(text, row, date.toISOString().slice(0, 10));
  });
  const removed = Array.from(text.matchAll(ofOneOccurrence), ({ index, 0: field }) =>
    removal(text, { from: index, to: index + field.length }),
  );
  if (rows.length > 0) return { edits: [...moved, ...removed], isRelative: rule.from !== "date" };
  // At the end of the line, because the block id is removed.
  const [line = ""] = text.split("\n", 1);
  const added = dueInsertion(line.replaceAll("^", "_"), next);
  return { edits: [...removed, added], isRelative: true };
}
