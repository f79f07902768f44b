/** Reads the time and the rule of one `VEVENT`. */
import { t } from "../../../language/t.ts";
import { type EventTime, isAllDay, type Schedule } from "../event.ts";
import { addDays, dayOf } from "../event-time.ts";
import { ruleProblem } from "../recurrence.ts";
import { ruleParts, ruleText } from "../recurrence-rule.ts";
import { BadEvent, type Component, type Property, propertyOf, textOf } from "./components.ts";
import {
  badTime,
  clockOf,
  localized,
  type Moment,
  parseMoment,
  timeBetween,
  timeLasting,
  wallTimeIn,
} from "./times.ts";
import type { CalendarZones } from "./zones.ts";

export const unsupportedRule = (): BadEvent =>
  new BadEvent(t("The rule for repeating this event is not supported."));

/** `series` supplies the length and zone that an override leaves out. */
export function readTime(source: Component, zones: CalendarZones, series?: EventTime): EventTime {
  const start = propertyOf(source, "DTSTART") ?? propertyOf(source, "RECURRENCE-ID");
  if (start === undefined) throw badTime();
  const rule = source.properties.has("RECURRENCE-ID") ? "" : textOf(source, "RRULE");
  const isMarkedAllDay = /^true$/i.test(textOf(source, "X-MICROSOFT-CDO-ALLDAYEVENT"));
  const read = (property: Property): Moment => {
    const moment = zones.read(property, rule !== "");
    const isDay = isMarkedAllDay || /VALUE=DATE(;|$)/i.test(property.parameters);
    return isDay && clockOf(moment) === "T00:00" ? { start: dayOf(moment.start) } : moment;
  };
  const from = { zone: zoneOf(series) ?? zones.main, ...read(start) };
  const end = propertyOf(source, "DTEND");
  const time = end
    ? timeBetween(from, read(end))
    : timeLasting(from, textOf(source, "DURATION") || durationOf(series));
  if (rule === "") return localized(time, zoneOf(series) ?? zones.main ?? zones.user);
  // The days that a rule names would be wrong in a zone where the date differs.
  const local = localized(time, zones.main);
  const isSameDay = dayOf(local.start) === dayOf(time.start);
  return zones.hasLocalRules || isSameDay || !/BY/i.test(rule) ? local : time;
}

const zoneOf = (time: Moment | undefined): string | undefined => time?.zone;

function durationOf(time: EventTime | undefined): string {
  if (time === undefined) return "PT0M";
  return isAllDay(time) ? `P${time.days}D` : `PT${time.minutes}M`;
}

/** Reads an `RDATE`, which is a day, a time or a period. */
export function readAddedTime(item: Property, zones: CalendarZones, series: EventTime): EventTime {
  const [value = "", end = durationOf(series)] = item.value.split("/");
  const from = localized(
    { zone: zoneOf(series), ...zones.read({ ...item, value }) },
    zoneOf(series),
  );
  if (isAllDay(series) || clockOf(from) === "")
    return { ...series, start: startIn(series, from, zones) };
  return /P/i.test(end)
    ? timeLasting(from, end)
    : timeBetween(from, zones.read({ ...item, value: end }));
}

/** The start that a moment names, in the form and zone of the series. */
export function startIn(series: EventTime, moment: Moment, zones: CalendarZones): string {
  if (clockOf(moment) === "") return moment.start + clockOf(series);
  if (!isAllDay(series)) return wallTimeIn(series.zone, moment);
  if (moment.zone !== "UTC") return dayOf(moment.start);
  // Exchange names a day by its local midnight, converted to UTC.
  const local = wallTimeIn(zones.main ?? zones.user, moment);
  if (local.endsWith("T00:00")) return dayOf(local);
  return addDays(dayOf(moment.start), /T(1[3-9]|2\d):[03]0$/.test(moment.start) ? 1 : 0);
}

/** An `UNTIL` can be any time of day, so a calendar's declared zone decides if it is a midnight. */
function untilIn(series: EventTime, until: Moment, zones: CalendarZones): string {
  const mayBeMidnight =
    zones.main === undefined || wallTimeIn(zones.main, until).endsWith("T00:00");
  return isAllDay(series) && !mayBeMidnight ? dayOf(until.start) : startIn(series, until, zones);
}

export function readSchedule(source: Component, zones: CalendarZones): Schedule {
  const when = readTime(source, zones);
  const rules = new Set(source.properties.get("RRULE")?.map(({ value }) => value));
  if (rules.size === 0 || source.properties.has("RECURRENCE-ID")) return { when };
  if (rules.size > 1 || source.properties.has("EXRULE")) throw unsupportedRule();
  const parts = ruleParts(textOf(source, "RRULE"));
  // macOS Calendar leaves `COUNT=0` in an edited rule.
  for (const [name, value] of parts)
    if (value === "" || (value === "0" && /^(COUNT|INTERVAL)$/.test(name))) parts.delete(name);
  const until = parts.get("UNTIL");
  if (until) {
    // In Google's exports, a timed series that ends on a bare date has its successor on that date.
    const endsAtMidnight = !until.includes("T") && textOf(source, "UID").endsWith("@google.com");
    const last = untilIn(when, parseMoment(endsAtMidnight ? `${until}T0000` : until), zones);
    const isTooEarly = last < dayOf(last) + clockOf(when);
    parts.set("UNTIL", addDays(dayOf(last), isTooEarly ? -1 : 0).replaceAll("-", ""));
  }
  const problem = ruleProblem(ruleText(parts), dayOf(when.start));
  if (problem !== undefined) throw new BadEvent(problem);
  const clock = clockOf(when).slice(1).split(":");
  for (const [at, name] of ["BYHOUR", "BYMINUTE", "BYSECOND"].entries()) {
    const differs = parts.has(name) && Number(parts.get(name)) !== Number(clock[at] ?? 0);
    if (differs && !isAllDay(when)) throw unsupportedRule();
    parts.delete(name);
  }
  return { when, repeat: ruleText(parts) };
}
