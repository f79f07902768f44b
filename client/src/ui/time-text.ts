/**
 * Formats times in the interface language. The 12- or 24-hour clock and the order of English dates
 * follow the browser's locale. The current time is always a parameter.
 *
 * English avoids `Intl.DateTimeFormat`, because its first call takes 20 ms: longer than rendering
 * a screen of messages.
 */
import { isMonthFirst } from "../language/date-order.ts";
import { locale, t, language } from "../language/t.ts";
import { uses12HourClock } from "./hours.ts";

// Untranslated: other languages use `Intl`.
const weekdays = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];
// Untranslated: other languages use `Intl`.
const months = [
  "January",
  "February",
  "March",
  "April",
  "May",
  "June",
  "July",
  "August",
  "September",
  "October",
  "November",
  "December",
];

const secondMs = 1_000;
const minuteMs = 60 * secondMs;
const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

const formatters = new Map<string, Intl.DateTimeFormat>();

/** Undefined in English, and for an invalid time, which a member can send and `Intl` rejects. */
function localised(at: Date, options: Intl.DateTimeFormatOptions): string | undefined {
  if (language === "en" || Number.isNaN(at.getTime())) return undefined;
  // A formatter keeps the time zone that it was created in.
  const key = JSON.stringify([options, at.getTimezoneOffset()]);
  const formatter = formatters.get(key) ?? new Intl.DateTimeFormat(locale, options);
  formatters.set(key, formatter);
  return formatter.format(at);
}

/** "3 March" or "March 3", with the year or weekday if one is given. */
function englishDate(at: Date, month = "", year = "", weekday = ""): string {
  const isAmerican = isMonthFirst();
  const day = isAmerican ? `${month} ${at.getDate()}` : `${at.getDate()} ${month}`;
  return [weekday, day, year].filter(Boolean).join(isAmerican ? ", " : " ");
}

/** Whether two times are on the same local day. */
export function sameDay(aMs: number, bMs: number): boolean {
  return dayOf(aMs) === dayOf(bMs);
}

/** Uses the calendar, because a day may have 23 or 25 hours. */
export function isYesterday(atMs: number, nowMs: number): boolean {
  const now = new Date(nowMs);
  return sameDay(atMs, now.setDate(now.getDate() - 1));
}

/** A cheap day number. A message list computes it for all messages whenever one arrives. */
function dayOf(atMs: number): number {
  const at = new Date(atMs);
  return (at.getFullYear() * 12 + at.getMonth()) * 31 + at.getDate();
}

/** The local day as "2026-12-23", the format of date inputs. */
export function isoDay(atMs: number): string {
  const at = new Date(atMs);
  return `${at.getFullYear()}-${twoDigits(at.getMonth() + 1)}-${twoDigits(at.getDate())}`;
}

/** Local midnight of an ISO date. Undefined if the date is invalid. */
export function beginningOfDay(isoDate: string): number | undefined {
  // A date without a time would be parsed as UTC.
  const atMs = Date.parse(`${isoDate}T00:00`);
  return Number.isNaN(atMs) ? undefined : atMs;
}

/** "14:05", or "2:05 PM" with a 12-hour clock. */
export function clockTime(atMs: number): string {
  const at = new Date(atMs);
  const [hours, minutes] = [at.getHours(), twoDigits(at.getMinutes())];
  if (!uses12HourClock()) return `${twoDigits(hours)}:${minutes}`;
  return (
    localised(at, { timeStyle: "short", hour12: true }) ??
    `${hours % 12 || 12}:${minutes} ${hours < 12 ? "AM" : "PM"}`
  );
}

/** "Today", "Yesterday", "Monday", "Monday 3 March", "3 March 2024". */
export function formatDay(atMs: number, nowMs: number): string {
  if (sameDay(atMs, nowMs)) return t("Today");
  if (isYesterday(atMs, nowMs)) return t("Yesterday");
  const agoMs = nowMs - atMs;
  const at = new Date(atMs);
  const weekday = weekdays[at.getDay()] ?? "";
  if (agoMs > 0 && agoMs < 6 * dayMs) return localised(at, { weekday: "long" }) ?? weekday;
  const month = months[at.getMonth()];
  const year = at.getFullYear();
  return year === new Date(nowMs).getFullYear()
    ? (localised(at, { weekday: "long", day: "numeric", month: "long" }) ??
        englishDate(at, month, "", weekday))
    : (localised(at, { dateStyle: "long" }) ?? englishDate(at, month, `${year}`));
}

/** The day and time, for tooltips and lists: "Today, 14:05". */
export function formatDateTime(atMs: number, nowMs: number): string {
  return t("{day}, {time}", { day: formatDay(atMs, nowMs), time: clockTime(atMs) });
}

/** How long ago: "just now", "2 min ago", "3 h ago", "yesterday", "4 days ago", "3 Mar", "3 Mar 2024". */
export function formatTimeAgo(atMs: number, nowMs: number): string {
  const agoMs = nowMs - atMs;
  // The time came from a clock that is far ahead.
  if (agoMs < -dayMs) return formatShortDate(atMs, nowMs);
  if (agoMs < minuteMs) return t("just now");
  if (agoMs < hourMs) return t("{minutes} min ago", { minutes: Math.floor(agoMs / minuteMs) });
  if (agoMs < dayMs) return t("{hours} h ago", { hours: Math.floor(agoMs / hourMs) });
  if (isYesterday(atMs, nowMs)) return t("yesterday");
  // Count calendar days, some of which have 23 or 25 hours.
  const days = Math.round((midnightMs(nowMs) - midnightMs(atMs)) / dayMs);
  if (days < 7)
    return t("{days, plural, one {# day} other {# days}} ago", { days: Math.max(2, days) });
  return formatShortDate(atMs, nowMs);
}

const midnightMs = (atMs: number): number => new Date(atMs).setHours(0, 0, 0, 0);

function formatShortDate(atMs: number, nowMs: number): string {
  const at = new Date(atMs);
  const year = at.getFullYear() === new Date(nowMs).getFullYear() ? "" : `${at.getFullYear()}`;
  return (
    localised(at, { day: "numeric", month: "short", year: year ? "numeric" : undefined }) ??
    englishDate(at, months[at.getMonth()]?.slice(0, 3), year)
  );
}

/** How long until: "8 s", "3 min", "2 h". Never less than one second. */
export function formatTimeUntil(atMs: number, nowMs: number): string {
  const leftMs = Math.max(secondMs, atMs - nowMs);
  if (leftMs < 90 * secondMs)
    return t("{seconds}\u00A0s", { seconds: Math.ceil(leftMs / secondMs) });
  if (leftMs < 90 * minuteMs)
    return t("{minutes}\u00A0min", { minutes: Math.round(leftMs / minuteMs) });
  return t("{hours}\u00A0h", { hours: Math.round(leftMs / hourMs) });
}

const twoDigits = (value: number): string => String(value).padStart(2, "0");
