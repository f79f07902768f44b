/** Finds the events in an iCalendar file, and gives each an id that is the same on every import. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import { t } from "../../../language/t.ts";
import type { EventTime } from "../event.ts";
import { digestOf } from "../import-record.ts";
import { calendarBytesMax, CalendarError, calendarTooLarge } from "./calendar-file.ts";
import { BadEvent, calendarsIn, type Component, lineOf, propertyOf } from "./components.ts";
import { descriptionOf } from "./description.ts";
import { startIn } from "./read-schedule.ts";
import { type ReadEvent, readSeries, type Series } from "./read-series.ts";
import { CalendarZones } from "./zones.ts";

export interface FailedEvent {
  readonly title: string;
  readonly reason: string;
}

/** What the file says about an event's identity and revision. */
interface EventSource {
  /** The `UID`, which the event's id starts with. */
  readonly uid: string;
  readonly sequence: number;
  /** Other events have the same `UID`, or may have it in other files. */
  readonly isAmbiguous: boolean;
  readonly isPrivate: boolean;
  /** Of the note that Skein exported it from. */
  readonly lineage: string | undefined;
  /** For an override that came without its series: its original start, given the series' time. */
  readonly startIn: ((series: EventTime) => string) | undefined;
}

export interface FileEvent extends ReadEvent {
  readonly source: EventSource;
}

export interface ReadCalendar {
  /** Empty if it has none. */
  readonly name: string;
  /** Set if the file is complete, and has a name and several events. */
  readonly id: string | undefined;
  /** False for an invitation, an excerpt and a damaged file, which can omit any event. */
  readonly isComplete: boolean;
  /** The latest time at which one of its events was stamped or modified, or 0. */
  readonly stampMs: number;
  /** Of all events, including those that cannot be read. */
  readonly uids: ReadonlySet<string>;
  readonly fingerprints: ReadonlySet<string>;
  /** Each is read on demand, so that the caller can pause. */
  readonly events: Iterable<FileEvent | FailedEvent>;
  /** The `SEQUENCE` of each series that the file ends without describing it. `events` fills it. */
  readonly ended: ReadonlyMap<string, number>;
}

/** One `VEVENT`, with what it needs from its calendar. */
interface Entry extends Omit<Series, "overrides"> {
  readonly sourceUid: string;
  readonly isAmbiguous: boolean;
}

type EntrySeries = Entry & Series;

const uidUnitsMax = 1_000;
/** Some generators number the events of every file from the start. */
const rowNumber = /^\d{1,4}(?:@default)?$/;

/** `zone` is the user's. Throws a `CalendarError` if the text as a whole is refused. */
export function readCalendar(text: string, zone: string, nowMs: number): ReadCalendar {
  if (text.length > calendarBytesMax) throw calendarTooLarge();
  if (text.startsWith("PK\u0003\u0004"))
    throw new CalendarError(t("This is a zip archive. Unpack it and choose an .ics file."));
  const calendars = calendarsIn(text);
  const [first] = calendars;
  // vCalendar 1.0 looks alike, but has other rules, zones and encodings.
  if (first === undefined || calendars.some((each) => lineOf(each, "VERSION") === "1.0"))
    throw new CalendarError(
      t("This is not an iCalendar file. Export the calendar as an .ics file."),
    );
  const { entries, broken } = entriesIn(calendars, zone, nowMs);
  const ended = new Map<string, number>();
  const name = nameOf(first);
  const isComplete = calendars.length === 1 && broken.length === 0 && !isExcerpt(first);
  const byUid = [...Map.groupBy(entries, ({ uid }) => uid).values()];
  const all = byUid.flatMap(seriesOf);
  return {
    name,
    id: isComplete && name !== "" && byUid.length > 1 ? digestOf("calendar", name) : undefined,
    isComplete,
    stampMs: entries.reduce((latest, { main }) => Math.max(latest, stampOf(main)), 0),
    uids: new Set(entries.map(({ uid }) => uid)),
    fingerprints: new Set(
      all.flatMap(({ uid, isAmbiguous }) => (isAmbiguous ? uid.slice(-24) : [])),
    ),
    events: eventsIn(all, broken, ended),
    ended,
  };
}

const nameOf = (calendar: Component): string =>
  lineOf(calendar, "X-WR-CALNAME") || lineOf(calendar, "NAME");

const methodOf = (calendar: Component): string =>
  lineOf(calendar, "METHOD").toUpperCase() || "PUBLISH";

/** Outlook marks the export of a period. */
const isExcerpt = (calendar: Component): boolean =>
  calendar.properties.has("X-CLIPSTART") || methodOf(calendar) !== "PUBLISH";

function stampOf(source: Component): number {
  const times = ["DTSTAMP", "LAST-MODIFIED"]
    .map((name) => lineOf(source, name).slice(0, 15))
    // Simple generators repeat the start there.
    .filter((time) => time !== lineOf(source, "DTSTART").slice(0, 15))
    .map((time) =>
      time.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)$|.*/u, "$1-$2-$3T$4:$5:$6Z"),
    );
  return Math.max(0, ...times.map((time) => Date.parse(time) || 0));
}

function entriesIn(
  calendars: readonly Component[],
  zone: string,
  nowMs: number,
): { readonly entries: Entry[]; readonly broken: FailedEvent[] } {
  const incomplete = t("Part of the file is missing. Export the calendar again.");
  const entries: Entry[] = [];
  const broken: FailedEvent[] = [];
  for (const calendar of calendars) {
    const zones = new CalendarZones(calendar, zone, nowMs);
    const describe = (source: Component): string => descriptionOf(source, calendar);
    const common = { zones, describe, isWithdrawn: methodOf(calendar) === "CANCEL" };
    const sources = calendar.children.filter(({ name }) => name === "VEVENT");
    for (const main of sources) {
      const [uid, isAmbiguous] = [uidOf(main, calendar), rowNumber.test(lineOf(main, "UID"))];
      if (main.isComplete) entries.push({ ...common, uid, sourceUid: uid, isAmbiguous, main });
      else broken.push(failure(main, incomplete));
    }
    if (!calendar.isComplete && sources.at(-1)?.isComplete !== false)
      broken.push(failure(calendar, incomplete));
  }
  return { entries, broken };
}

function* eventsIn(
  all: readonly EntrySeries[],
  broken: readonly FailedEvent[],
  ended: Map<string, number>,
): Generator<FileEvent | FailedEvent> {
  yield* broken;
  for (const series of all) {
    try {
      // A cancellation needs only the `UID`.
      const isBare = series.isWithdrawn && !series.main.properties.has("DTSTART");
      const events = isBare && occurrenceIdOf(series) === "" ? [] : readSeries(series);
      if (events.length === 0) ended.set(series.sourceUid, sequenceOf(series));
      const source = sourceOf(series);
      yield* events.map((read) => ({ ...read, source }));
    } catch (error) {
      if (!(error instanceof BadEvent)) throw error;
      yield failure(series.main, error.message);
    }
  }
}

function sourceOf(series: EntrySeries): EventSource {
  const { main, overrides, zones, sourceUid, isAmbiguous } = series;
  const id = propertyOf(main, "RECURRENCE-ID");
  const original = id && zones.read(id);
  return {
    uid: sourceUid,
    sequence: sequenceOf(series),
    isAmbiguous,
    // RFC 5545 asks to treat an unknown class as private.
    isPrivate: [main, ...overrides].some((each) => !/^(public)?$/i.test(lineOf(each, "CLASS"))),
    lineage: lineOf(main, "X-SKEIN-NOTE") || undefined,
    startIn: original && ((time) => startIn(time, original, zones)),
  };
}

function failure(source: Component, reason: string): FailedEvent {
  const title = lineOf(source, "SUMMARY") || nameOf(source) || t("Untitled");
  return { title: title.slice(0, 200).toWellFormed(), reason };
}

function hashOf(source: Component, names: readonly string[]): string {
  const text = names.map((name) => lineOf(source, name)).join("\n");
  return toHex(sha256(new TextEncoder().encode(text))).slice(0, 24);
}

const fingerprintOf = (source: Component): string =>
  hashOf(source, ["SUMMARY", "DTSTART", "RRULE", "LOCATION"]);

function uidOf(source: Component, calendar: Component): string {
  const uid = lineOf(source, "UID");
  if (uid.length > uidUnitsMax) return hashOf(source, ["UID"]);
  // A row number is unique only within its calendar.
  if (/^\d{1,4}$/.test(uid)) return `${uid}@${hashOf(calendar, ["PRODID", "X-WR-CALNAME"])}`;
  return uid || fingerprintOf(source);
}

const sequenceOf = ({ main }: Entry): number =>
  Number(/^\d{1,15}$/.exec(lineOf(main, "SEQUENCE"))?.[0] ?? 0);
const occurrenceIdOf = ({ main }: Entry): string => lineOf(main, "RECURRENCE-ID");

/** Sorts out the entries that share a `UID`. */
function seriesOf(entries: readonly Entry[]): EntrySeries[] {
  const revisions = entries.toSorted((a, b) => sequenceOf(a) - sequenceOf(b));
  const overrides = revisions.filter((entry) => occurrenceIdOf(entry) !== "");
  const mains = revisions.filter((entry) => occurrenceIdOf(entry) === "");
  const latest = mains.at(-1);
  // Someone who was invited to single occurrences gets them without their series.
  if (latest === undefined) return separated(overrides, occurrenceIdOf, false);
  const whole = { ...latest, isAmbiguous: false, overrides: overrides.map(({ main }) => main) };
  if (overrides.length > 0 || (mains.length === 1 && !latest.isAmbiguous)) return [whole];
  // Simple generators give different events the same `UID`.
  const rivals = mains.filter((entry) => sequenceOf(entry) === sequenceOf(latest));
  const distinct = separated(rivals, ({ main }) => fingerprintOf(main), true);
  return distinct.length > 1 || latest.isAmbiguous ? distinct : [whole];
}

function separated(
  entries: readonly Entry[],
  suffixOf: (entry: Entry) => string,
  isAmbiguous: boolean,
): EntrySeries[] {
  const byUid = new Map(
    entries.map((entry) => [`${entry.uid}#${suffixOf(entry).slice(-32)}`, entry]),
  );
  return Array.from(byUid, ([uid, entry]) => ({ ...entry, uid, isAmbiguous, overrides: [] }));
}
