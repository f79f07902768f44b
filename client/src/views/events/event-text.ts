/** An event's times and repetition, in the user's language and zone. */
import { dateLocale } from "../../language/date-locale.ts";
import { t } from "../../language/t.ts";
import { type EventTime, isAllDay, type Schedule } from "../../model/events/event.ts";
import { addDays, dayOf, ownZone, spanOf } from "../../model/events/event-time.ts";
import { ordinalOf, type Rhythm, rhythmOf } from "../../model/events/rhythms.ts";
import { lastDayFrom } from "../../model/events/series-facts.ts";
import { readableDay } from "../../model/text/date-text.ts";
import { clockTime, isoDay } from "../../ui/time-text.ts";

/** Returns a function that formats ISO days. `Intl` is slow to start, so it waits for the first. */
export function dayFormat(options: Intl.DateTimeFormatOptions): (day: string) => string {
  let format: Intl.DateTimeFormat | undefined;
  return (day) => {
    format ??= new Intl.DateTimeFormat(dateLocale(), {
      ...options,
      timeZone: "UTC",
      calendar: "gregory",
    });
    return format.format(new Date(day));
  };
}

export const fullDay = dayFormat({ dateStyle: "full" });
const shortDay = dayFormat({ weekday: "short", day: "numeric", month: "short", year: "numeric" });
const weekday = dayFormat({ weekday: "long" });

const localDay = (atMs: number): string => isoDay(atMs).slice(-10).padStart(10, "0");
const moment = (atMs: number): string =>
  t("{day}, {time}", { day: shortDay(localDay(atMs)), time: clockTime(atMs) });

const rangeText = (start: string, end: string): string =>
  start === end ? start : t("{start} – {end}", { start, end });

export function whenText(time: EventTime, zone = ownZone()): string {
  if (isAllDay(time))
    return rangeText(shortDay(time.start), shortDay(addDays(time.start, time.days - 1)));
  const { startMs, endMs } = spanOf(time, zone);
  if (startMs === endMs) return moment(startMs);
  const isOneDay = isoDay(startMs) === isoDay(endMs - 1);
  return rangeText(moment(startMs), isOneDay ? clockTime(endMs) : moment(endMs));
}

export const zoneName = (zone: string): string => zone.replaceAll("_", " ");

/** The start on the organiser's clock, if the user's shows another time. */
export function otherZoneText(time: EventTime): string | undefined {
  if (isAllDay(time) || time.zone === undefined || time.zone === "UTC") return undefined;
  if (spanOf(time, time.zone).startMs === Date.parse(time.start)) return undefined;
  // No zone changed its clocks on this day.
  const clock = clockTime(Date.parse(`2001-01-10${time.start.slice(10)}`));
  return t("{time} in {zone}", { time: clock, zone: zoneName(time.zone) });
}

export function rhythmLabel(rhythm: Rhythm, day: string): string {
  switch (rhythm) {
    case "never":
      return t("Does not repeat");
    case "daily":
      return t("Every day");
    case "weekdays":
      return t("Every weekday");
    case "weekly":
      return t("Every week");
    case "fortnightly":
      return t("Every 2 weeks");
    case "monthly":
      return t("Every month on day {number}", { number: Number(day.slice(8)) });
    case "nth weekday":
      return t(
        "Every month on the {number, plural, =1 {first} =2 {second} =3 {third} =4 {fourth} other {fifth}} {weekday}",
        { number: ordinalOf(day), weekday: weekday(day) },
      );
    case "last weekday":
      return t("Every month on the last {weekday}", { weekday: weekday(day) });
    case "yearly":
      return t("Every year");
    case "other":
      return t("Custom repetition");
  }
}

/** @param until the last day of the series, or empty if it has none. */
export function repeatText(schedule: Schedule, until = lastDayFrom(schedule, "")): string {
  const repetition = rhythmLabel(rhythmOf(schedule), dayOf(schedule.when.start));
  return until
    ? t("{repetition}, until {date}", { repetition, date: readableDay(until) })
    : repetition;
}
