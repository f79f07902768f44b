/** Formats the time by which something ends. */
import { t } from "../language/t.ts";
import { dayMs, sameDay, isYesterday, clockTime, formatDay, formatTimeUntil } from "./time-text.ts";

/** An upper bound for when something happened: "by 14:05", "by Monday, 14:05". */
export function formatByTime(atMs: number, nowMs: number): string {
  const time = clockTime(atMs);
  if (sameDay(atMs, nowMs)) return t("by {time}", { time });
  if (isYesterday(atMs, nowMs)) return t("by yesterday, {time}", { time });
  return t("by {day}, {time}", { day: formatDay(atMs, nowMs), time });
}

/** An invite's expiry: "expires in 6 days", "expires in 3 h", "expired" or "never expires". */
export function formatInviteExpiry(atMs: number | undefined, nowMs: number): string {
  if (atMs === undefined) return t("never expires");
  if (atMs <= nowMs) return t("expired");
  const leftMs = atMs - nowMs;
  if (leftMs >= 2 * dayMs)
    return t("expires in {days, plural, one {# day} other {# days}}", {
      days: Math.round(leftMs / dayMs),
    });
  return t("expires in {duration}", { duration: formatTimeUntil(atMs, nowMs) });
}
