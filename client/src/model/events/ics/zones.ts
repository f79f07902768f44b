/** Maps a calendar's time zones to IANA zones: by IANA name, by another name that fits, then by definition. */
import { fromAbsolute } from "@internationalized/date";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { WINDOWS_TO_IANA_MAP } from "windows-iana";
import { t } from "../../../language/t.ts";
import { dayMs, dayOf, instantOf, isZone, minuteMs, utcDay, wallTimeOf } from "../event-time.ts";
import { repeatDays } from "../recurrence.ts";
import {
  BadEvent,
  type Component,
  itemsOf,
  type Property,
  textOf,
  unescaped,
} from "./components.ts";
import { clockOf, type Moment, offsetMsOf, parseMoment } from "./times.ts";

interface Transition {
  readonly atMs: number;
  readonly beforeMs: number;
  readonly afterMs: number;
}

/** Bound the work that one calendar's own definitions cause. */
const transitionsMax = 10_000;
const searchesMax = 500;

const windowsZones: ReadonlyMap<string, string> = new Map(
  WINDOWS_TO_IANA_MAP.filter(({ territory }) => territory === "001").map(
    ({ windowsName, iana }) => [windowsName.toLowerCase(), iana[0]],
  ),
);

/** Abbreviations are left out: V8 takes `BST` for Bangladesh. */
function ianaZoneNamed(name: string): string | undefined {
  if (/^Etc\/(UTC|GMT)$/i.test(name)) return "UTC";
  // Thunderbird and Evolution put a prefix before the name.
  const endings = [-3, -2].map((count) => name.split("/").slice(count).join("/"));
  return endings.find((each) => each.length > 3 && isZone(each));
}

/** For names that a calendar can define differently, as Exchange does. */
function zoneSuggested(name: string): string | undefined {
  if (/^(tzone:\/\/Microsoft\/)?(UTC|GMT|Z)$/i.test(name)) return "UTC";
  const region = /(\w+) Time \(US (?:&|and) Canada\)$/i.exec(name)?.[1];
  return windowsZones.get((region ? `${region} Standard Time` : name).toLowerCase());
}

const zoneNamed = (name: string): string | undefined => zoneSuggested(name) ?? ianaZoneNamed(name);

/** For names that say enough only if the calendar does not define them. */
function zoneImplied(name: string): string | undefined {
  if (/^[CEW]ET$/.test(name)) return name;
  if (name.startsWith("US-")) return ianaZoneNamed(name.replace("-", "/"));
  const [, sign, hours] = /^(?:GMT|UTC)([+-])0?(\d\d??)(?::?00)?$/.exec(name) ?? [];
  return hours && ianaZoneNamed(`Etc/GMT${sign === "+" ? "-" : "+"}${hours}`);
}

export class CalendarZones {
  /** The zone that the calendar declares for its floating and UTC times. */
  readonly main: string | undefined;
  readonly user: string;
  /** Whether the days in rules are those of `main`, even for a start in UTC. */
  readonly hasLocalRules: boolean;
  readonly #thisYear: string;
  readonly #definitions: ReadonlyMap<string, Component>;
  readonly #named = new Map<string, string | undefined>();
  readonly #fitting = new Map<string, boolean>();
  readonly #matches = new Map<string, readonly string[]>();
  readonly #transitions = new Map<string, readonly Transition[]>();
  #transitionCount = 0;

  constructor(calendar: Component, userZone: string, nowMs: number) {
    const definitions = calendar.children.filter(({ name }) => name === "VTIMEZONE");
    this.#definitions = new Map(definitions.map((each) => [textOf(each, "TZID"), each]));
    this.#thisYear = utcDay(nowMs).slice(0, 4);
    // These two apps write local days beside starts in UTC, and name no zone.
    this.hasLocalRules = /^-\/\/(Fossify|Simple Mobile Tools)\/\//.test(textOf(calendar, "PRODID"));
    this.main = this.hasLocalRules ? userZone : zoneNamed(textOf(calendar, "X-WR-TIMEZONE"));
    this.user = userZone;
  }

  /** A time in a zone that matches no IANA zone is converted to UTC, so it cannot repeat. */
  read({ parameters, value }: Property, repeats = false): Moment {
    // Outlook can leave a name such as `(UTC+01:00) Berlin` unquoted.
    const cut = /^\d\d\D/.test(value) ? value.lastIndexOf(":") : -1;
    const moment = parseMoment(value.slice(cut + 1));
    const head = cut < 0 ? parameters : `${parameters}:${value.slice(0, cut)}`;
    const [, quoted, bare = ""] = /;\s*TZID=(?:"([^"]*)"|([^;]*))/i.exec(head) ?? [];
    const name = unescaped(quoted ?? bare);
    if (name === "" || moment.zone !== undefined || clockOf(moment) === "") return moment;
    const zone = this.#zoneOf(name, moment.start.slice(0, 4));
    if (zone !== undefined) return { ...moment, zone };

    const wallMs = instantOf(moment.start, "UTC");
    const all = this.#transitionsOf(name);
    const last = all.findLast(
      (each) => each.atMs + Math.max(each.beforeMs, each.afterMs) <= wallMs,
    );
    const offsetMs = last?.afterMs ?? all[0]?.beforeMs;
    if (offsetMs === undefined || repeats)
      throw new BadEvent(t("The time zone {zone} is unknown.", { zone: name.slice(0, 100) }));
    return { start: wallTimeOf(wallMs - offsetMs, "UTC"), zone: "UTC" };
  }

  #zoneOf(name: string, year: string): string | undefined {
    const named = this.#byName(name);
    if (named === undefined) return this.#byOffsets(name, year);
    if (zoneSuggested(name) === undefined || this.#transitionsOf(name).length === 0) return named;
    // Outlook defines only a zone's current rules, also for older events.
    const fits = getOrInsert(this.#fitting, year + name, () =>
      [year, this.#thisYear].some((each) => this.#testOf(name, each)(named)),
    );
    return fits ? named : (this.#byOffsets(name, year) ?? named);
  }

  #byName(name: string): string | undefined {
    if (!this.#named.has(name)) {
      const implied = this.#definitions.has(name) ? undefined : zoneImplied(name);
      this.#named.set(name, zoneNamed(name) ?? implied);
    }
    return this.#named.get(name);
  }

  /** Prefers a zone that still matches today, because a series may still be running. */
  #byOffsets(name: string, year: string): string | undefined {
    const [then, now] = [this.#matching(name, year), this.#matching(name, this.#thisYear)];
    const both = then.filter((zone) => now.includes(zone));
    return both.find((zone) => name.includes(zone.replace(/.*\//, ""))) ?? both[0] ?? then[0];
  }

  /** The IANA zones that have the defined offsets throughout a year. */
  #matching(name: string, year: string): readonly string[] {
    if (this.#transitionsOf(name).length === 0) return [];
    return getOrInsert(this.#matches, year + name, () =>
      this.#matches.size >= searchesMax
        ? []
        : [this.main ?? this.user, ...windowsZones.values()].filter(this.#testOf(name, year)),
    );
  }

  /** Returns a test of whether a zone has the defined offsets throughout a year. */
  #testOf(name: string, year: string): (zone: string) => boolean {
    const all = this.#transitionsOf(name);
    const fromMs = Date.parse(year);
    const probes = all
      .filter(({ atMs }) => atMs >= fromMs && atMs < fromMs + 366 * dayMs)
      .slice(0, 4)
      // Definitions often misplace a change by an hour or two of the night.
      .flatMap(({ atMs }) => [atMs - 180 * minuteMs, atMs + 180 * minuteMs])
      .concat([15, 105, 195, 285].map((days) => fromMs + days * dayMs));
    const offsets = probes.map(
      (ms) => all.findLast(({ atMs }) => atMs <= ms)?.afterMs ?? all[0]?.beforeMs,
    );
    return (zone) =>
      isZone(zone) && probes.every((ms, at) => fromAbsolute(ms, zone).offset === offsets[at]);
  }

  #transitionsOf(name: string): readonly Transition[] {
    return getOrInsert(this.#transitions, name, () => {
      const offset = /^(?:GMT|UTC)([+-]\d\d:?\d\d)$/.exec(name)?.[1];
      if (offset !== undefined && !this.#definitions.has(name))
        return [{ atMs: 0, beforeMs: offsetMsOf(offset), afterMs: offsetMsOf(offset) }];
      const found: Transition[][] = [];
      for (const observance of this.#definitions.get(name)?.children ?? []) {
        if (this.#transitionCount > transitionsMax) return [];
        const transitions = transitionsOf(observance);
        this.#transitionCount += transitions.length;
        found.push(transitions);
      }
      return found.flat().sort((a, b) => a.atMs - b.atMs);
    });
  }
}

function transitionsOf(observance: Component): Transition[] {
  const beforeMs = offsetMsOf(textOf(observance, "TZOFFSETFROM"));
  const afterMs = offsetMsOf(textOf(observance, "TZOFFSETTO"));
  // Some definitions start in the year 1, or have no start.
  const first = parseMoment(textOf(observance, "DTSTART").replace(/^0\d{3}/, "1601") || "16010101");
  const days = repeatDays(
    textOf(observance, "RRULE"),
    dayOf(first.start),
    "1970-01-01",
    "2100-12-31",
  );
  return [
    first.start,
    ...days.map((day) => day + clockOf(first)),
    ...itemsOf(observance, "RDATE").map(({ value }) => parseMoment(value).start),
  ].map((start) => ({ atMs: instantOf(start, "UTC") - beforeMs, beforeMs, afterMs }));
}
