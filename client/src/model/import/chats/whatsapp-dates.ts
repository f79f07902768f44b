/**
 * Parses the timestamps of a WhatsApp export. They follow the phone's locale, and have no time
 * zone, so they are read as local time.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { DateOrder } from "./chat-export.ts";
import {
  dayOf,
  hourIn,
  lettersOf,
  type Meaning,
  meaningsOf,
  withLatinDigits,
} from "./date-words.ts";

export interface Timestamp {
  /** Its length in the line, including the separator after it. */
  readonly length: number;
  /** Its separator, and whether it has seconds. One export has one form. */
  readonly form: string;
  /** Three numbers in their written order, with slashes. */
  readonly date: string;
  /** Whether the date is like `17.05.24`, where no locale puts a two-digit year first. */
  readonly isDotted: boolean;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  /** The letters of its words, such as "PM", an era's name or "at". */
  readonly letters: string;
}

const datePart = String.raw`(?<a>\d{1,4})(?<mark>[./-] ?)(?<b>\d\d?)[./-](?<era>\D{0,12})(?<c>\d{1,4})`;
/** Minutes or seconds. The Yoruba locale omits the leading zero. */
const sixty = String.raw`[0-5]\d|(?<=:)\d`;
const timePart = String.raw`(?<hour>[01]?\d|2[0-4])(?:[:.：]| ?h ?|(?<unit> \p{Lo}[^\d ]{1,11} ))(?<minute>${sixty})(?:(?:[:.：]| min )(?<second>${sixty})(?: s\b)?)?`;
const [dateFirst, timeFirst] = [
  [datePart, timePart],
  [timePart, datePart],
].map(
  ([first, second]) =>
    new RegExp(String.raw`^(?<x>\D{0,20})${first}(?<y>\D{1,24})${second}(?<z>\D{0,24})$`, "u"),
) as [RegExp, RegExp];

/** The separators after a timestamp on iPhones, on Android and on older iPhones. */
const separator = /\]\p{Cf}*:?\s?|\s\p{Cf}*[-–—]\p{Cf}*(?:\s|$)|:\s/gu;
const charsMax = 100;

/** Finds text shaped like a timestamp at a line's start. `Timeline` checks its words. */
export function timestampOf(line: string): Timestamp | undefined {
  for (const { 0: end, index } of line.slice(0, charsMax).matchAll(separator)) {
    const plain = withLatinDigits(line.slice(0, index))
      .replaceAll(/\p{Cf}/gu, "")
      .replaceAll(/\s+/gu, " ");
    const groups = (dateFirst.exec(plain) ?? timeFirst.exec(plain))?.groups;
    if (groups === undefined) continue;
    const { a, b, c, mark, era, hour, minute, second, unit = "", x = "", y, z } = groups;
    // Other characters before the date mean a list item or a quotation within a message.
    if (/[^\p{L}\p{M} .[]/u.test(x)) return undefined;
    return {
      length: index + end.length,
      form: `${/^[\]:]/u.exec(end)?.[0] ?? "-"}${second === undefined ? "" : "s"}`,
      date: `${a}/${b}/${c}`,
      isDotted: mark === ".",
      hour: Number(hour) % 24,
      minute: Number(minute),
      second: Number(second ?? 0),
      letters: lettersOf(`${x}${era}${y}${unit}${z}`),
    };
  }
  return undefined;
}

/** WhatsApp was released in 2009. */
const earliestMs = Date.UTC(2009);
const threeYearsMs = 3 * 365 * 86_400_000;

interface Reading {
  readonly order: DateOrder;
  readonly isLikely: boolean;
}

/** Reads a chat's timestamps together: one alone shows neither language nor day/month order. */
export class Timeline {
  /** The date orders that fit. With several the user has to choose, and with none reading fails. */
  readonly orders: readonly DateOrder[];
  /** A date on which the orders disagree. */
  readonly ambiguousDate: string | undefined;
  /** Set instead of `ambiguousDate` if the only other reading gives an unlikely year. */
  readonly assumedDate: string | undefined;
  readonly #meanings: Map<string, Meaning>;
  readonly #days = new Map<string, number | undefined>();

  constructor(all: readonly Timestamp[]) {
    const byLetters = Map.groupBy(all, ({ letters }) => letters);
    this.#meanings = meaningsOf(
      new Map(Array.from(byLetters, ([key, { length }]) => [key, length])),
    );
    for (const [letters, same] of byLetters) {
      // An hour above 12 proves a 24-hour clock, so these words cannot mean AM or PM. If most
      // timestamps have them, accept them even if this browser does not know them.
      const isFiller = same.length * 2 > all.length && same.some(({ hour }) => hour > 12);
      if (isFiller && !this.#meanings.has(letters)) this.#meanings.set(letters, {});
    }
    const known = all.filter(({ letters }) => this.#meanings.has(letters));
    const days = known.filter(({ date }, at) => date !== known[at - 1]?.date);
    const readings = known.length * 2 < all.length ? [] : this.#readings(days);
    const disputed = (some: readonly Reading[]): string | undefined =>
      days.find((stamp) => new Set(some.map(({ order }) => this.#dayOf(stamp, order))).size > 1)
        ?.date;
    this.orders = readings.map(({ order }) => order);
    this.ambiguousDate = disputed(readings.filter(({ isLikely }) => isLikely));
    this.assumedDate = this.ambiguousDate === undefined ? disputed(readings) : undefined;
  }

  /** Undefined for a day that does not exist, and for a date within a sentence. */
  timeOf(stamp: Timestamp, order: DateOrder): Date | undefined {
    const [meaning, ms] = [this.#meanings.get(stamp.letters), this.#dayOf(stamp, order)];
    if (meaning === undefined || ms === undefined) return undefined;
    const day = new Date(ms);
    const time = [hourIn(meaning.hours, stamp.hour), stamp.minute, stamp.second] as const;
    return new Date(day.getUTCFullYear(), day.getUTCMonth(), day.getUTCDate(), ...time);
  }

  #dayOf({ date, letters, isDotted }: Timestamp, order: DateOrder): number | undefined {
    return getOrInsert(this.#days, `${order}${date}${letters}`, () => {
      const [a = 0, b = 0, c = 0] = date.split("/").map(Number);
      const era = this.#meanings.get(letters)?.eraYears;
      if (a > 31 || (order === "year first" && !isDotted)) return dayOf(a, b, c, era);
      if (order === "year first") return undefined;
      return order === "day first" ? dayOf(c, b, a, era) : dayOf(c, a, b, era);
    });
  }

  #readings(stamps: readonly Timestamp[]): Reading[] {
    const latestMs = Date.UTC(new Date().getFullYear() + 1, 0, 2);
    const readings = (["day first", "month first", "year first"] as const).map((order) => {
      const days = stamps.flatMap((stamp) => this.#dayOf(stamp, order) ?? []);
      // Quoted messages may have another order, so the one that fits most dates wins.
      const score = days.length + days.filter((ms) => ms >= earliestMs && ms < latestMs).length;
      const spanMs = days.reduce((sum, ms, at) => sum + Math.abs(ms - (days[at - 1] ?? ms)), 0);
      const reversals = days.filter((ms, at) => ms < (days[at - 1] ?? ms)).length;
      return { order, score, spanMs, reversals, lastMs: days.at(-1) ?? 0 };
    });
    const most = Math.max(1, ...readings.map(({ score }) => score));
    const best = readings.filter(({ score }) => score === most);
    const isUsual = [...this.#meanings.values()].some(({ isYearFirst }) => isYearFirst);
    return best.flatMap(({ order, spanMs, reversals, lastMs }): Reading[] => {
      const others = best.filter((other) => other.order !== order);
      if (order !== "year first" || isUsual || others.every((other) => spanMs < other.spanMs))
        return [{ order, isLikely: true }];
      if (others.some((other) => other.reversals < reversals)) return [];
      // Nearly every date like 17/5/24 can be read year first, as 2017. That is unlikely if the
      // chat would then end three or more years earlier than in another order.
      return [{ order, isLikely: others.every((other) => other.lastMs - lastMs < threeYearsMs) }];
    });
  }
}
