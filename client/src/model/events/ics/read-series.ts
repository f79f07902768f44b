/** Combines a `VEVENT` with its added dates, excluded dates and overrides. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { t } from "../../../language/t.ts";
import type { CalendarEvent, EventTime, Schedule } from "../event.ts";
import { eventPropertiesMax } from "../event-properties.ts";
import { addDays, dayOf, daysBetween, onDay, timeText } from "../event-time.ts";
import { daysOf } from "../occurrences.ts";
import { ruleParts } from "../recurrence-rule.ts";
import {
  BadEvent,
  type Component,
  itemsOf,
  lineOf,
  type Property,
  propertyOf,
} from "./components.ts";
import {
  readAddedTime,
  readSchedule,
  readTime,
  startIn,
  unsupportedRule,
} from "./read-schedule.ts";
import { lastDay, ruleBefore, shiftedRule, untilOf } from "./rule-edits.ts";
import { clockOf } from "./times.ts";
import type { CalendarZones } from "./zones.ts";

export interface Series {
  readonly uid: string;
  readonly main: Component;
  /** Later revisions come last. */
  readonly overrides: readonly Component[];
  readonly zones: CalendarZones;
  readonly describe: (source: Component) => string;
  /** It came in a message that cancels it, whatever its `STATUS`. */
  readonly isWithdrawn: boolean;
}

export interface ReadEvent {
  readonly title: string;
  readonly description: string;
  readonly event: CalendarEvent & { readonly uid: string };
}

interface Change {
  /** The occurrence's original start, in the zone of the series. */
  readonly start: string;
  readonly time: EventTime | "cancelled";
  readonly source?: Component;
}

const lineUnitsMax = 4_000;
const eventUnitsMax = 500_000;
const descriptionLinesMax = 5_000;
const splitsMax = 100;

const tooLarge = (): BadEvent => new BadEvent(t("This event is too large."));
const isCancelled = (source: Component): boolean => /^cancell?ed$/i.test(lineOf(source, "STATUS"));

/**
 * Each `THISANDFUTURE` override starts another event, which can have its own title and description.
 * Throws a `BadEvent`.
 */
export function readSeries(series: Series): ReadEvent[] {
  const { main, overrides, zones, uid } = series;
  const [added, excluded] = [itemsOf(main, "RDATE"), itemsOf(main, "EXDATE")];
  if (added.length + excluded.length + overrides.length > eventPropertiesMax) throw tooLarge();
  const schedule = readSchedule(main, zones);
  const { when } = schedule;
  const startOf = (item: Property): string => startIn(when, zones.read(item), zones);
  const changes: Change[] = [
    ...added
      .map((item) => readAddedTime(item, zones, when))
      .map((time) => ({ start: startIn(when, time, zones), time })),
    ...excluded.map((item): Change => ({ start: startOf(item), time: "cancelled" })),
  ];
  // Google Calendar deletes a series by ending it before its start.
  if ((untilOf(ruleParts(schedule.repeat ?? "")) ?? lastDay) < dayOf(when.start)) {
    if (added.length + overrides.length === 0) return [];
    changes.unshift({ start: when.start, time: "cancelled" });
  }
  const splits = new Map([[dayOf(when.start), main]]);
  for (const source of overrides) {
    const id = propertyOf(source, "RECURRENCE-ID")!;
    const start = startOf(id);
    const time = isCancelled(source) ? "cancelled" : readTime(source, zones, when);
    if (schedule.repeat && /THISANDFUTURE/i.test(id.parameters)) splits.set(dayOf(start), source);
    else changes.push({ start, time, source });
  }
  if (splits.size > splitsMax) throw tooLarge();

  const days = [...splits.keys()].sort();
  return days.map((from, at) => {
    const [source, before] = [splits.get(from) ?? main, days[at + 1]];
    if (source === main && days.length === 1) return eventOf(series, main, schedule, changes);
    const moved = source === main ? when : readTime(source, zones, when);
    const shift = daysBetween(from, dayOf(moved.start));
    const repeat = shiftedRule(ruleBefore(schedule, before), shift);
    if (repeat === undefined) throw unsupportedRule();
    const own = changes
      .filter(
        ({ start }) => (at === 0 || start >= from) && (before === undefined || start < before),
      )
      .map((change) => {
        const clock = clockOf(clockOf(change) === clockOf(when) ? moved : change);
        return { ...change, start: addDays(dayOf(change.start), shift) + clock };
      });
    const stretch = { ...series, uid: at === 0 ? uid : `${uid}#${from}` };
    return eventOf(stretch, source, { when: moved, repeat }, own);
  });
}

/** The last change of each occurrence, by the occurrence's key. */
function byKey(schedule: Schedule, changes: readonly Change[]): Map<string, Change> {
  const keyed = new Map<string, Change>();
  const named = new Set(changes.map(({ start }) => start));
  for (const change of changes) {
    const { start, time, source } = change;
    const day = dayOf(start);
    const usual = onDay(schedule.when, day).start;
    const isScheduled = daysOf(schedule, day, day).length > 0;
    const isAdded = keyed.has(start) || (source === undefined && time !== "cancelled");
    // A series has one occurrence a day, so a reference with a wrong clock time still finds it.
    const key = start === usual || (isScheduled && !isAdded && !named.has(usual)) ? day : start;
    if (time === "cancelled" && !(isScheduled && key === day)) keyed.delete(key);
    else keyed.set(key, change);
  }
  return keyed;
}

function eventOf(
  series: Series,
  head: Component,
  schedule: Schedule,
  changes: readonly Change[],
): ReadEvent {
  const { main, uid, describe } = series;
  const title = lineOf(head, "SUMMARY") || lineOf(main, "SUMMARY");
  const place = lineOf(head, "LOCATION") || lineOf(main, "LOCATION");
  const common = describe(head) || describe(main);
  const descriptions = new Map<string, string[]>();
  const exceptions: Record<string, EventTime | "cancelled"> = {};
  const titles: Record<string, string> = {};
  const places: Record<string, string> = {};
  for (const [key, { time, source }] of byKey(schedule, changes)) {
    const isUsual =
      time !== "cancelled" &&
      timeText(time) === timeText(onDay(schedule.when, key)) &&
      daysOf(schedule, key, key).length > 0;
    if (!isUsual) exceptions[key] = time;
    if (source === undefined || time === "cancelled") continue;
    const [ownTitle, ownPlace, text] = [
      lineOf(source, "SUMMARY"),
      lineOf(source, "LOCATION"),
      describe(source),
    ];
    if (ownTitle !== "" && ownTitle !== title) titles[key] = ownTitle;
    // Outlook's overrides omit all that is unchanged, including the title.
    if (ownPlace !== place && ownTitle + ownPlace !== "") places[key] = ownPlace;
    if (text !== "" && text !== common)
      getOrInsert(descriptions, text, () => []).push(dayOf(time.start));
  }
  const event = {
    ...schedule,
    uid,
    ...(place && { place }),
    ...((series.isWithdrawn || isCancelled(main) || isCancelled(head)) && { isCancelled: true }),
    ...(Object.keys(exceptions).length > 0 && { exceptions }),
    ...(Object.keys(titles).length > 0 && { titles }),
    ...(Object.keys(places).length > 0 && { places }),
  };
  const dated = Array.from(descriptions, ([text, days]) => `${days.sort().join(", ")}\n${text}`);
  const description = [common, ...dated.sort()].join("\n\n").trim();
  return checked({ title, event, description });
}

/** Refuses an event that a note would not hold completely. */
function checked(read: ReadEvent): ReadEvent {
  const { event, description } = read;
  const { place = "", titles = {}, places = {}, exceptions = {} } = event;
  const lines = [
    place,
    ...Object.values(titles),
    ...Object.values(places),
    ...Object.keys(exceptions),
  ];
  const fits =
    lines.length + Object.keys(event).length < eventPropertiesMax &&
    lines.every((line) => line.length <= lineUnitsMax) &&
    JSON.stringify(read).length <= eventUnitsMax &&
    description.split("\n").length <= descriptionLinesMax;
  if (!fits) throw tooLarge();
  return read;
}
