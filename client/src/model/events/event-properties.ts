/** Reads an event from a note's properties, and writes it back one property at a time. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { entriesIn, textYamlOf, valuesIn, yamlOf } from "../note/properties.ts";
import type { CalendarEvent, EventTime, Invitation, Schedule } from "./event.ts";
import { eventPropertyOf, hasEventTime } from "./event-syntax.ts";
import { dayOf, isDay, parseTime, timeText } from "./event-time.ts";
import { recordsOf, recordText, withoutOlderImports } from "./import-record.ts";
import { currentKey, formerSchedulesMax } from "./moved-keys.ts";

/** Any editor can write properties, so these bound the work that one note causes. */
export const eventPropertiesMax = 5_000;
const entryUnitsMax = 10_000;
/** The record of an import has eight characters for each property. */
const recordUnitsMax = 50_000;
const alternativesMax = 8;
const partsMax = 200;
/** Concurrent changes are appended, so only the last keys can belong to a former schedule. */
const lateKeysMax = 64;

/** The values of each property. The first applies, and the others were written concurrently. */
type Values = Map<string, string[]>;

function valueOf(entry: string, name: string): string | undefined {
  const text = entry.slice(name.length + 1).trim();
  // Parsing YAML would dominate the time to index thousands of events.
  if (/^\w(?:[\w /+=;,.@-]|:\w)*$/u.test(text)) return text;
  const [value] = valuesIn(entry).values();
  return typeof value === "string" && value !== "" ? value : undefined;
}

/** As in `frontMatterText`, the last of repeated keys applies, and the others can be comments. */
function writtenValuesOf(yaml: string): Values {
  const values: Values = new Map();
  for (const entry of entriesIn(yaml).slice(0, eventPropertiesMax)) {
    const name = eventPropertyOf(entry);
    const unitsMax = name === "imported" ? recordUnitsMax : entryUnitsMax;
    if (name === undefined || entry.length > unitsMax) continue;
    const comments = entry.split("\n").filter((line) => line.startsWith(`# ${name}: `));
    const found = [entry, ...comments.map((line) => line.slice(2))]
      .flatMap((text) => valueOf(text, name) ?? [])
      .filter((value) => isValid(name, value));
    const all = [...new Set([...found, ...(values.get(name) ?? [])])];
    if (all.length > 0) values.set(name, all.slice(0, alternativesMax));
  }
  return values;
}

function valuesOf(yaml: string): Values {
  const values = writtenValuesOf(yaml);
  for (const [name, rest] of withoutOlderImports(values)) {
    if (rest.length > 0) values.set(name, rest);
    else values.delete(name);
  }
  return values;
}

function isValid(name: string, value: string): boolean {
  if (name === "when") return parseTime(value) !== undefined;
  const [kind, key = ""] = name.split(" ");
  if (kind !== "from" && kind !== "was" && kind !== "except") return true;
  const parse = kind === "except" ? parseTime : parseSchedule;
  return (
    isDay(dayOf(key)) && (value === "cancelled" || parse(replacedIn(value) || value) !== undefined)
  );
}

/** The value that a cancellation replaced, or empty. */
const replacedIn = (value: string): string => /^cancelled, (.+)/u.exec(value)?.[1] ?? "";

/** Reads a time that may be followed by `, ` and a rule. */
export function parseSchedule(text: string): Schedule | undefined {
  const [time = "", repeat] = text.split(", ");
  const when = parseTime(time);
  return when && { when, ...(repeat && { repeat }) };
}

const scheduleText = ({ when, repeat }: Schedule): string =>
  repeat ? `${timeText(when)}, ${repeat}` : timeText(when);

/**
 * The properties that name an occurrence by its original start, or by its day in a former
 * schedule, each with its current name.
 */
function outdatedNames(written: Values, event: CalendarEvent): Map<string, string> {
  const keyed = [...written.keys()].filter((name) => /^(?:except|place|title) \d/u.test(name));
  return new Map(
    keyed.flatMap((name, at) => {
      const [kind, start = ""] = name.split(" ");
      const key = start.slice(10) === event.when.start.slice(10) ? dayOf(start) : start;
      const current = at < keyed.length - lateKeysMax ? key : currentKey(event, key);
      return current === start ? [] : [[name, `${kind} ${current}`]];
    }),
  );
}

export function readEvent(yaml: string): CalendarEvent | undefined {
  if (!hasEventTime(yaml)) return undefined;
  const values = valuesOf(yaml);
  const when = parseTime(values.get("when")?.[0] ?? "");
  if (when === undefined) return undefined;
  const asWritten = eventOf(when, values);
  const outdated = outdatedNames(values, asWritten);
  if (outdated.size === 0 && asWritten.formerSchedules === undefined) return asWritten;
  for (const [name, current] of outdated) {
    values.set(current, [...new Set([name, current].flatMap((each) => values.get(each) ?? []))]);
    values.delete(name);
  }
  const polls = [...values].filter(([name]) => name.startsWith("poll ")).slice(-lateKeysMax);
  for (const [name, [key = "", ...others]] of polls)
    values.set(name, [currentKey(asWritten, key), ...others]);
  return eventOf(when, values);
}

/** False if readers would ignore some of the properties. */
export const isWithinLimits = (yaml: string): boolean =>
  entriesIn(yaml).length <= eventPropertiesMax &&
  (yaml.match(/^from /gmu) ?? []).length <= partsMax;

function eventOf(when: EventTime, written: Values): CalendarEvent {
  const values = [...written];
  const byKey = <T>(
    kind: string,
    parse: (value: string) => T | undefined,
    countMax = eventPropertiesMax,
  ): Record<string, T> | undefined =>
    recordOf(
      values
        .filter(([name]) => name.slice(0, name.lastIndexOf(" ") + 1) === `${kind} `)
        .slice(-countMax)
        .map(([name, [value = ""]]) => [name.slice(kind.length + 1), parse(value)]),
    );
  const invitations = values.flatMap(([name, keys]): Invitation[] => {
    const [kind, channel, message = ""] = name.split(/[ /]/u);
    if (kind !== "poll") return [];
    const told = written.get(`told ${channel}/${message}`);
    return [{ channel: channel as DocumentId, message, keys, ...(told && { told }) }];
  });
  const optional: Omit<CalendarEvent, "when"> = {
    repeat: written.get("repeat")?.[0],
    place: written.get("place")?.[0],
    uid: written.get("uid")?.[0],
    imported: written.get("imported"),
    isCancelled: written.get("cancelled")?.[0] === "true" || undefined,
    following: byKey("from", (value) => parseSchedule(value) ?? "cancelled", partsMax),
    formerSchedules: byKey("was", parseSchedule, formerSchedulesMax),
    followingPlaces: byKey("place from", placeOf),
    exceptions: byKey("except", (value) => parseTime(value) ?? "cancelled"),
    cancelledSchedules: byKey("from", (value) => parseSchedule(replacedIn(value))),
    cancelledTimes: byKey("except", (value) => parseTime(replacedIn(value))),
    places: byKey("place", placeOf),
    titles: byKey("title", String),
    invitations: invitations.length > 0 ? invitations : undefined,
    conflicts: recordOf(
      values.filter(
        ([name, all]) => all.length > 1 && !/^(?:poll|told|uid|imported|cancelled|was)/u.test(name),
      ),
    ),
  };
  return { when, ...recordOf(Object.entries(optional)) };
}

/** Omits what JSON would omit, so that an event equals its copy in the index. */
function recordOf<T>(
  entries: readonly (readonly [string, T | undefined])[],
): Record<string, T> | undefined {
  const defined = entries.flatMap(([key, value]) =>
    value === undefined ? [] : [[key, value] as const],
  );
  return defined.length > 0 ? Object.fromEntries(defined) : undefined;
}

/** Says that an occurrence has no place, although the series has one. */
const noPlace = "none";
const placeOf = (value: string): string => (value === noPlace ? "" : value);

export function propertiesOf(event: CalendarEvent): Map<string, string> {
  const byKey = <T>(
    kind: string,
    record: Readonly<Record<string, T | "cancelled">> | undefined,
    text: (value: T) => string,
    replaced: Readonly<Record<string, T>> = {},
  ): (readonly [string, string])[] =>
    Object.entries(record ?? {}).map(([key, value]) => {
      const cancellation = replaced[key] ? `cancelled, ${text(replaced[key])}` : "cancelled";
      return [`${kind} ${key}`, value === "cancelled" ? cancellation : text(value)];
    });
  const all: (readonly [string, string | undefined])[] = [
    ["when", timeText(event.when)],
    ["repeat", event.repeat],
    ["place", event.place],
    ["cancelled", event.isCancelled ? "true" : undefined],
    ["uid", event.uid],
    ["imported", event.imported?.[0]],
    ...byKey("from", event.following, scheduleText, event.cancelledSchedules),
    ...byKey("was", event.formerSchedules, scheduleText),
    ...byKey("place from", event.followingPlaces, (place) => place || noPlace),
    ...byKey("except", event.exceptions, timeText, event.cancelledTimes),
    ...byKey("place", event.places, (place) => place || noPlace),
    ...byKey("title", event.titles, String),
    ...(event.invitations ?? []).flatMap(({ channel, message, keys, told }) => [
      [`poll ${channel}/${message}`, keys[0]] as const,
      [`told ${channel}/${message}`, told?.[0]] as const,
    ]),
  ];
  return new Map(all.flatMap(([name, value]) => (value ? [[name, value]] : [])));
}

function lineOf(name: string, value: string): string {
  const property = [name, value.replaceAll(/\s+/gu, " ").trim().toWellFormed()] as const;
  return /^(?:place|title|uid)\b/u.test(name) ? textYamlOf(property) : yamlOf([property]);
}

export const eventYaml = (event: CalendarEvent): string =>
  Array.from(propertiesOf(event), ([name, value]) => lineOf(name, value)).join("\n");

/** Rewrites only the properties that differ, so that concurrent changes to the others survive. */
export function withEvent(yaml: string, before: CalendarEvent, after: CalendarEvent): string {
  const [old, wanted] = [propertiesOf(before), propertiesOf(after)];
  const changed = [...old.keys(), ...wanted.keys()].filter(
    (name) => old.get(name) !== wanted.get(name),
  );
  // An outdated name could stop matching its occurrence.
  const outdated = [...outdatedNames(valuesOf(yaml), before).values()];
  const names = [...changed, ...outdated.filter((name) => !before.conflicts?.[name])];
  const listOf = (value: string | undefined): string[] => (value === undefined ? [] : [value]);
  return withValues(yaml, before, new Map(names.map((name) => [name, listOf(wanted.get(name))])));
}

/** Drops what older imports left, which would otherwise hide a new value that equals one of theirs. */
function settledImports(yaml: string): Map<string, string[]> {
  const values = writtenValuesOf(yaml);
  const [newest, ...older] = recordsOf(values.get("imported"));
  if (newest === undefined || older.length === 0) return new Map();
  return withoutOlderImports(values).set("imported", [recordText(newest)]);
}

/** Gives each named property these values, of which the first applies. */
export function withValues(
  yaml: string,
  event: CalendarEvent,
  wanted: ReadonlyMap<string, readonly string[]>,
): string {
  const values = new Map([...settledImports(yaml), ...wanted]);
  const unwritten = new Map(values);
  const outdated = outdatedNames(valuesOf(yaml), event);
  const lines = new Set(yaml.split("\n"));
  const take = (name: string): string[] => {
    const all = unwritten.get(name) ?? [];
    unwritten.delete(name);
    return all.toReversed().map((value) => newLine(name, value));
  };
  const newLine = (name: string, value: string): string => {
    // The line must be stored as new text. Otherwise two members who each keep one of two rival
    // lines would together delete both.
    let line = lineOf(name, value);
    while (lines.has(line)) line = line.replace(": ", ":  ");
    return line;
  };
  const entries = entriesIn(yaml).flatMap((entry) => {
    const written = eventPropertyOf(entry) ?? "";
    const name = outdated.get(written) ?? written;
    if (!values.has(name)) return entry;
    const isRemark = (line: string): boolean =>
      line.startsWith("#") && !line.startsWith(`# ${written}: `);
    return [...take(name), ...entry.split("\n").filter(isRemark)];
  });
  return [...entries, ...[...unwritten.keys()].flatMap(take)].join("\n");
}
