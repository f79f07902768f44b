import { namesAfterAt } from "../chat/inlines.ts";
import type { Roster } from "../chat/roster.ts";
import { readableDates, withReadableDates } from "./due-date.ts";
import { storedDateText } from "../text/date-text.ts";

const unitsMax = 300;

/** A task as one line that mentions nobody. Names before or after the sentence are left out. */
export function taskSummary(text: string, roster: Roster): string {
  const withoutNames = namesAfterAt(text, roster.names).reduceRight((line, { from, to }) => {
    const [before, after] = [line.slice(0, from).trim(), line.slice(to).trim()];
    if (before === "" || after === "") return before + after;
    const isBeforeDate = readableDates(after).some((date) => date.from === 0);
    return isBeforeDate ? `${before} ${after}` : line;
  }, text);
  return withReadableDates(withoutNames, storedDateText)
    .replaceAll(/(?<![a-z\d])@/giu, "")
    .replaceAll(/\s+/gu, " ")
    .trim()
    .slice(0, unitsMax)
    .toWellFormed();
}
