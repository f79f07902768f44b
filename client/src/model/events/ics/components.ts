/**
 * Splits iCalendar text into components and properties. Unlike in ical.js, values stay unparsed, so
 * that a bad line affects at most its own event.
 */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { calendarTooLarge } from "./calendar-file.ts";

export interface Property {
  readonly parameters: string;
  value: string;
}

export interface Component {
  readonly name: string;
  readonly properties: Map<string, Property[]>;
  readonly children: Component[];
  isComplete: boolean;
}

/** One event cannot be imported. The message is for the user. */
export class BadEvent extends Error {}

const componentsMax = 100_000;
const depthMax = 8;
const lineStart = /^([\w-]+) *(;[^":]*(?:"[^"]*"[^":]*){0,50})?:/;
/** These end any component at their depth whose `END` is missing. */
const depths: Readonly<Record<string, number>> = {
  VCALENDAR: 0,
  VEVENT: 1,
  VTIMEZONE: 1,
  VTODO: 1,
};

/** The names that can follow an event's description. */
const propertyName =
  /^(?:X-.*|BEGIN|END|ACTION|ATTACH|ATTENDEE|CATEGORIES|CLASS|COLOR|COMMENT|CONFERENCE|CONTACT|CREATED|DESCRIPTION|DT(?:END|STAMP|START)|DURATION|EXDATE|EXRULE|GEO|IMAGE|LAST-MODIFIED|LOCATION|ORGANIZER|PRIORITY|RDATE|RECURRENCE-ID|RELATED-TO|RESOURCES|RRULE|SEQUENCE|STATUS|SUMMARY|TRANSP|TRIGGER|UID|URL)$/;

const isQuotedPrintable = ({ parameters }: Property): boolean =>
  /;ENCODING=QUOTED-PRINTABLE/i.test(parameters);

/** The text's `VCALENDAR`s. Anything around them is ignored. */
export function calendarsIn(text: string): Component[] {
  const calendars: Component[] = [];
  const open: Component[] = [];
  let count = 0;
  let description: Property | undefined;
  /** A quoted-printable value whose line ended with `=`. */
  let unfinished: Property | undefined;
  for (const [line] of unfolded(text).matchAll(/[^\n]+/g)) {
    if (unfinished && !/^END:V/i.test(line)) {
      unfinished.value += line.replace(/=$/, "");
      if (!line.endsWith("=")) unfinished = undefined;
      continue;
    }
    unfinished = undefined;
    const [start = "", written = "", parameters = ""] = lineStart.exec(line) ?? [];
    const [name, value] = [written.toUpperCase(), line.slice(start.length)];
    const parent = open.at(-1);
    const isSentence = description && /^(?: |$)/.test(value) && !propertyName.test(name);
    if (name === "" || name.startsWith("HTTP") || isSentence) {
      // Simple generators leave line breaks unescaped.
      if (description) description.value += `\n${line}`;
      continue;
    }
    description = undefined;
    if (name === "BEGIN") {
      if (++count > componentsMax) throw calendarTooLarge();
      const kind = value.trim().toUpperCase();
      if (parent === undefined && kind !== "VCALENDAR") continue;
      const component: Component = {
        name: kind,
        properties: new Map(),
        children: [],
        isComplete: false,
      };
      open.splice(depths[kind] ?? depthMax);
      (open.at(-1)?.children ?? calendars).push(component);
      open.push(component);
    } else if (name === "END") {
      const ended = open.findLast((each) => value.trim().toUpperCase().startsWith(each.name));
      if (ended === undefined) continue;
      ended.isComplete = true;
      // Some generators append events after the calendar's end.
      open.splice(Math.max(1, open.indexOf(ended)));
    } else if (parent && value.trim() !== "") {
      const property = { parameters, value };
      getOrInsert(parent.properties, name, () => []).push(property);
      if (name === "DESCRIPTION") description = property;
      if (isQuotedPrintable(property) && value.endsWith("="))
        unfinished = Object.assign(property, { value: value.slice(0, -1) });
    }
  }
  return calendars;
}

function unfolded(text: string): string {
  const lines = text
    .toWellFormed()
    // A terminal's colour codes. Without their escape character, the rest would hide a line's name.
    .replaceAll(/[^\P{Cc}\t\r\n]\[[\d;]{0,32}[mK]/gu, "")
    .replaceAll(/[^\P{Cc}\t\r\n]|\uFEFF/gu, "")
    .replaceAll(/[\r\n]+/g, "\n")
    .trimStart()
    // A misread byte order mark, or concatenated files without a line break between them.
    .replaceAll(/^(\S{1,3}|END:VCALENDAR)(?=BEGIN:VCALENDAR[ \t]*$)/gim, "$1\n");
  // A space before a fold is text, unless copying has padded every line.
  const [, padding = ""] = /^BEGIN:VCALENDAR([ \t]{0,8})\n/i.exec(lines) ?? [];
  return lines.replaceAll(`${padding}\n`, "\n").replaceAll(/\n[ \t]/g, "");
}

export const propertyOf = ({ properties }: Component, name: string): Property | undefined =>
  properties.get(name)?.[0];

/** The items of every property of this name, each with its property's parameters. */
export const itemsOf = ({ properties }: Component, name: string): Property[] =>
  (properties.get(name) ?? []).flatMap(({ parameters, value }) =>
    (value.match(/[^,\s]+/g) ?? []).map((item) => ({ parameters, value: item })),
  );

export const unescaped = (value: string): string =>
  value.replaceAll(/\\([\\;,:"n])/gi, (_, next: string) => (/n/i.test(next) ? "\n" : next)).trim();

function decoded(property: Property): string {
  const charset = /;CHARSET=([^;]*)/i.exec(property.parameters)?.[1] ?? "utf-8";
  if (!isQuotedPrintable(property) || !/^(?:utf-8|iso-8859-1|windows-1252)$/i.test(charset))
    return unescaped(property.value);
  const decoder = new TextDecoder(charset);
  const text = property.value.replaceAll(/(?:=[\da-f]{2}){1,10000}/gi, (run) =>
    decoder.decode(fromHex(run.replaceAll("=", "").toLowerCase())),
  );
  return unescaped(text.replaceAll(/[^\P{Cc}\t\n]/gu, ""));
}

export const textsOf = ({ properties }: Component, name: string): string[] =>
  (properties.get(name) ?? []).map(decoded);

/** Empty if the property is missing. */
export function textOf(component: Component, name: string): string {
  const property = propertyOf(component, name);
  return property ? decoded(property) : "";
}

export const lineOf = (component: Component, name: string): string =>
  textOf(component, name).replaceAll(/\s+/g, " ");
