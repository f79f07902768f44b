/**
 * Formats times for display, in English like the rest of the app. Only the 12- or 24-hour clock
 * follows the user's locale. The current time is always a parameter.
 *
 * `Intl` is avoided, because its first call takes 20 ms: longer than rendering a screen of
 * messages.
 */
import { uses12HourClock } from "./hours.ts";

const weekdays = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];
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
const dayMs = 24 * hourMs;

/** Whether two times are on the same local day. */
export function sameDay(aMs: number, bMs: number): boolean {
  return dayOf(aMs) === dayOf(bMs);
}

/** Uses the calendar, because a day may have 23 or 25 hours. */
function isYesterday(atMs: number, nowMs: number): boolean {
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
  return `${hours % 12 || 12}:${minutes} ${hours < 12 ? "AM" : "PM"}`;
}

/** "Today", "Yesterday", "Monday", "Monday 3 March", "3 March 2024". */
export function formatDay(atMs: number, nowMs: number): string {
  if (sameDay(atMs, nowMs)) return "Today";
  if (isYesterday(atMs, nowMs)) return "Yesterday";
  const agoMs = nowMs - atMs;
  const at = new Date(atMs);
  const weekday = weekdays[at.getDay()] ?? "";
  if (agoMs > 0 && agoMs < 6 * dayMs) return weekday;
  const day = `${at.getDate()} ${months[at.getMonth()]}`;
  const year = at.getFullYear();
  return year === new Date(nowMs).getFullYear() ? `${weekday} ${day}` : `${day} ${year}`;
}

/** The day and time, for tooltips and lists: "Today, 14:05". */
export function formatDateTime(atMs: number, nowMs: number): string {
  return `${formatDay(atMs, nowMs)}, ${clockTime(atMs)}`;
}

/** An upper bound for when something happened: "by 14:05", "by Monday, 14:05". */
export function formatByTime(atMs: number, nowMs: number): string {
  return sameDay(atMs, nowMs)
    ? `by ${clockTime(atMs)}`
    : `by ${formatDateTime(atMs, nowMs).replace(/^Y/, "y")}`;
}

/** How long ago: "just now", "2 min ago", "3 h ago", "yesterday", "4 days ago", "3 Mar", "3 Mar 2024". */
export function formatTimeAgo(atMs: number, nowMs: number): string {
  const agoMs = nowMs - atMs;
  // The time came from a clock that is far ahead.
  if (agoMs < -dayMs) return formatShortDate(atMs, nowMs);
  if (agoMs < minuteMs) return "just now";
  if (agoMs < hourMs) return `${Math.floor(agoMs / minuteMs)} min ago`;
  if (agoMs < dayMs) return `${Math.floor(agoMs / hourMs)} h ago`;
  if (isYesterday(atMs, nowMs)) return "yesterday";
  // Count calendar days, some of which have 23 or 25 hours.
  const days = Math.round((midnightMs(nowMs) - midnightMs(atMs)) / dayMs);
  if (days < 7) return `${Math.max(2, days)} days ago`;
  return formatShortDate(atMs, nowMs);
}

const midnightMs = (atMs: number): number => new Date(atMs).setHours(0, 0, 0, 0);

function formatShortDate(atMs: number, nowMs: number): string {
  const at = new Date(atMs);
  const year = at.getFullYear() === new Date(nowMs).getFullYear() ? "" : ` ${at.getFullYear()}`;
  return `${at.getDate()} ${months[at.getMonth()]?.slice(0, 3)}${year}`;
}

/** How long until: "8 s", "3 min", "2 h". Never less than one second. */
export function formatTimeUntil(atMs: number, nowMs: number): string {
  const leftMs = Math.max(secondMs, atMs - nowMs);
  if (leftMs < 90 * secondMs) return `${Math.ceil(leftMs / secondMs)}\u00A0s`;
  if (leftMs < 90 * minuteMs) return `${Math.round(leftMs / minuteMs)}\u00A0min`;
  return `${Math.round(leftMs / hourMs)}\u00A0h`;
}

/** An invite's expiry: "expires in 6 days", "expires in 3 h", "expired" or "never expires". */
export function formatInviteExpiry(atMs: number | undefined, nowMs: number): string {
  if (atMs === undefined) return "never expires";
  if (atMs <= nowMs) return "expired";
  const leftMs = atMs - nowMs;
  if (leftMs >= 2 * dayMs) return `expires in ${Math.round(leftMs / dayMs)} days`;
  return `expires in ${formatTimeUntil(atMs, nowMs)}`;
}

const twoDigits = (value: number): string => String(value).padStart(2, "0");

/** @public Former names, for programs written against earlier releases. */
export {
  formatDay as dayWords,
  formatDateTime as momentWords,
  formatByTime as byWords,
  formatTimeAgo as agoWords,
  formatTimeUntil as untilWords,
  formatInviteExpiry as expiryWords,
};
