/** Task dates as text: in the user's language for display, and in English where they are stored. */
import { isMonthFirst } from "../../language/date-order.ts";
import { language, locale, t } from "../../language/t.ts";

export const dateKinds = ["due", "scheduled", "start"] as const;
type DateKind = (typeof dateKinds)[number];

const englishDay = (day: string): string =>
  new Date(day).toUTCString().slice(5, 16).replace(/^0/u, "");

let dayFormat: Intl.DateTimeFormat | undefined;

/** "5 Mar 2027", or "Mar 5, 2027" where the month comes first. */
export function readableDay(day: string): string {
  if (language === "en")
    return isMonthFirst() ? englishDay(day).replace(/(\d+) (\w+)/u, "$2 $1,") : englishDay(day);
  dayFormat ??= new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeZone: "UTC" });
  return dayFormat.format(new Date(day));
}

/** "due 5 Mar 2027". */
export function dateText(kind: DateKind, day: string): string {
  const date = readableDay(day);
  if (kind === "due") return t("due {date}", { date });
  return kind === "start" ? t("starts {date}", { date }) : t("scheduled {date}", { date });
}

export const storedDateText = (kind: DateKind, day: string): string =>
  `${kind === "start" ? "starts" : kind} ${englishDay(day)}`;

/** Translates the English that `taskSummary` stores in an assignment. */
export function shownSummary(summary: string): string {
  if (summary === "Untitled task") return t("Untitled task");
  return summary.replaceAll(
    /\b(due|scheduled|start)s? (\d\d? [A-Z][a-z]{2} \d{4})\b/gu,
    (stored, kind: DateKind, date: string) => {
      const day = `${date} 00:00 GMT`;
      return storedDateText(kind, day) === stored ? dateText(kind, day) : stored;
    },
  );
}
