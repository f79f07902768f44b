/** The repeat rules of Obsidian Tasks (`🔁 every week`) and of Org and Logseq (`<2027-01-05 Tue +1w>`). */

export interface RepeatRule {
  readonly count: number;
  readonly unit: Unit;
  /** What the interval counts from. `future` counts from the date, until the result is after today. */
  readonly from: "date" | "today" | "future";
  /** Selects days within each week or month. */
  readonly isOn?: (date: Date) => boolean;
}

const units = ["day", "week", "month", "year"] as const;
type Unit = (typeof units)[number];

const dayMs = 86_400_000;
const searchedDaysMax = 10 * 366;
const weekdays = "sunday monday tuesday wednesday thursday friday saturday".split(" ");

export const writtenRule = /(?:🔁\uFE0F?|(?<!\p{L})repeat::) *([\p{L}\d][\p{L}\d, ]*)/u;
const repeater = /(?:deadline|scheduled): *<[^<>]{0,40}? (\+|\+\+|\.\+)(\d+)([a-z])[^<>]{0,20}>/iu;
const interval = /^(?:(other|[1-9]\d{0,2}) )?(day|week|month|year)s?(?: on (.+))?$/u;

/** Undefined if the task does not repeat. */
export function repeatRuleIn(text: string): RepeatRule | "unknown" | undefined {
  const words = writtenRule.exec(text)?.[1];
  if (words !== undefined)
    return ruleOf(words.toLowerCase().split(/[ ,]+/u).join(" ").trim()) ?? "unknown";
  const [, sign, digits = "", letter = ""] = repeater.exec(text) ?? [];
  if (sign === undefined) return undefined;
  const unit = units.find((name) => name.startsWith(letter));
  if (unit === undefined || !/^[1-9]\d{0,2}$/u.test(digits)) return "unknown";
  const from = sign === "+" ? "date" : sign === "++" ? "future" : "today";
  return { count: Number(digits), unit, from };
}

function ruleOf(words: string): RepeatRule | undefined {
  const [, rule = "", whenDone] = /^every (.+?)( when done)?$/u.exec(words) ?? [];
  const from = whenDone ? "today" : "date";
  const [, number = "1", name = "week", days] = interval.exec(rule) ?? [rule, "1", "week", rule];
  const [count, unit] = [number === "other" ? 2 : Number(number), name as Unit];
  if (days === undefined) return { count, unit, from };
  const isOn = unit === "week" ? onWeekdays(days) : unit === "month" && onDayOfMonth(days);
  return isOn ? { count, unit, from, isOn } : undefined;
}

function onWeekdays(words: string): RepeatRule["isOn"] {
  const numbers = words.split(/ (?:and )?/u).flatMap((word) => {
    const name = word.replace(/s$/u, "");
    if (name === "weekday") return [1, 2, 3, 4, 5];
    return weekdays.findIndex((each) => name.length >= 3 && each.startsWith(name));
  });
  return numbers.includes(-1) ? undefined : (date) => numbers.includes(date.getUTCDay());
}

/** "the 15th", "the last", "the 2nd Wednesday" or "the last Friday". */
function onDayOfMonth(words: string): RepeatRule["isOn"] {
  const [whole, number, name] =
    /^the (?:(\d\d?)(?:st|nd|rd|th)|last)(?: day| (\w+))?$/u.exec(words) ?? [];
  const isWeekday = name === undefined ? () => true : onWeekdays(name);
  if (whole === undefined || isWeekday === undefined || name?.startsWith("week")) return undefined;
  const step = name === undefined ? 1 : 7;
  return (date) =>
    isWeekday(date) &&
    (number === undefined
      ? new Date(date.getTime() + step * dayMs).getUTCMonth() !== date.getUTCMonth()
      : Math.ceil(date.getUTCDate() / step) === Number(number));
}

/**
 * All days are `YYYY-MM-DD`. Undefined if the rule has no further day.
 * @param usualDay the day of the month, if `day` is earlier because its month is short.
 */
export function nextDay(
  rule: RepeatRule,
  day: string,
  today: string,
  usualDay?: number,
): string | undefined {
  const start = new Date(rule.from === "today" ? today : day);
  let next = rule.isOn
    ? nextSelected(rule, start)
    : shifted(start, rule.count, rule.unit, usualDay);
  const passedMs = rule.from === "future" ? Date.parse(today) : -Infinity;
  for (let times = 2; next && next.getTime() <= passedMs; times++)
    next = shifted(start, times * rule.count, rule.unit, usualDay);
  return next && next.getUTCFullYear() <= 9999 ? next.toISOString().slice(0, 10) : undefined;
}

/** A day that the month lacks becomes its last day. */
function shifted(date: Date, count: number, unit: Unit, day = date.getUTCDate()): Date {
  if (unit === "day" || unit === "week")
    return new Date(date.getTime() + count * (unit === "week" ? 7 : 1) * dayMs);
  const year = date.getUTCFullYear();
  const month = date.getUTCMonth() + count * (unit === "year" ? 12 : 1);
  return new Date(Math.min(Date.UTC(year, month, day), Date.UTC(year, month + 1, 0)));
}

function nextSelected({ count, unit, isOn }: RepeatRule, start: Date): Date | undefined {
  // Weeks begin on Monday, and day 0 was a Thursday.
  const period = (date: Date): number =>
    unit === "week"
      ? Math.floor((date.getTime() / dayMs + 3) / 7)
      : date.getUTCFullYear() * 12 + date.getUTCMonth();
  for (let days = 1; days <= searchedDaysMax; days++) {
    const date = shifted(start, days, "day");
    if ((period(date) - period(start)) % count === 0 && isOn?.(date)) return date;
  }
  return undefined;
}
