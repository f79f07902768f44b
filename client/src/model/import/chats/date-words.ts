/** The digits, day periods ("PM"), eras and calendars of all languages, to parse chat exports. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

let digits: ReadonlyMap<string, string> | undefined;

export const withLatinDigits = (text: string): string =>
  text.replaceAll(/[^\P{Nd}0-9]/gu, (digit) => {
    digits ??= new Map(
      Intl.supportedValuesOf("numberingSystem").flatMap((numberingSystem) => {
        const format = new Intl.NumberFormat("en", { numberingSystem });
        return Array.from(
          { length: 10 },
          (_, value) => [format.format(value), `${value}`] as const,
        );
      }),
    );
    return digits.get(digit) ?? digit;
  });

/** Keeps only the letters, because phones differ in the dots and spaces of "p. m.". */
export const lettersOf = (text: string): string =>
  text.replaceAll(/[^\p{L}\p{M}]+/gu, "").normalize();

/** The meaning of the words in a timestamp. */
export interface Meaning {
  /** The hours of its day period, from 0 to 23. */
  readonly hours?: readonly number[] | undefined;
  /** Added to a year of its era, it gives the Gregorian year. */
  readonly eraYears?: number | undefined;
  /** The language writes the year first. */
  readonly isYearFirst?: boolean;
}

type Vocabulary = (letters: string) => Meaning | undefined;

/**
 * Reads the words in the one language that explains most of them: an abbreviation can mean opposite things in two.
 * @param counts how often each result of `lettersOf` occurs.
 */
export function meaningsOf(counts: ReadonlyMap<string, number>): Map<string, Meaning> {
  const common = [...counts]
    .filter(([letters]) => letters !== "")
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, phrasesMax);
  let best = { score: 0, known: new Map<string, Meaning>() };
  for (const locale of locales()) {
    if (best.known.size === common.length) break;
    const read = getOrInsert(vocabularies, locale, () => vocabularyOf(locale));
    const next = { score: 0, known: new Map<string, Meaning>() };
    for (const [letters, count] of common) {
      const meaning = read(letters);
      if (meaning === undefined) continue;
      next.score += count;
      next.known.set(letters, meaning);
    }
    if (next.score > best.score) best = next;
  }
  return best.known.set("", {});
}

const phrasesMax = 200;
const vocabularies = new Map<string, Vocabulary>();
let languages: readonly string[] | undefined;

/** `Intl` cannot list its locales, so it is asked for every two-letter language, and then for variants of each. */
function* locales(): Generator<string> {
  yield* ["en", new Intl.DateTimeFormat().resolvedOptions().locale];
  const alphabet = Array.from("abcdefghijklmnopqrstuvwxyz");
  languages ??= Intl.DateTimeFormat.supportedLocalesOf(
    alphabet.flatMap((first) => alphabet.map((second) => first + second)),
  );
  yield* languages;
  yield* ["zh-Hant", "fr-CA", "pt-PT", "sr-Latn", "uz-Cyrl"];
}

const dayMs = 86_400_000;
const calendars = ["gregory", "buddhist", "japanese", "roc", "persian", "islamic-umalqura"];

function vocabularyOf(locale: string): Vocabulary {
  const format = (options: Intl.DateTimeFormatOptions, language = locale): Intl.DateTimeFormat =>
    new Intl.DateTimeFormat(language, { ...options, timeZone: "UTC", numberingSystem: "latn" });
  const periods = new Map<string, number[]>();
  const clock = { hour: "numeric", hour12: true } as const;
  // Many phones write AM, PM and eras in Latin letters, whatever their language.
  for (const each of [
    format(clock),
    format(clock, "en"),
    format({ ...clock, dayPeriod: "short" }),
    ...(locale.startsWith("en") ? [] : [format({ ...clock, dayPeriod: "narrow" })]),
  ]) {
    for (let hour = 0; hour < 24; hour++) {
      const word = partOf(each.formatToParts(Date.UTC(2024, 0, 1, hour, 30)), "dayPeriod");
      getOrInsert(periods, lettersOf(word).toLowerCase(), () => []).push(hour);
    }
  }
  const eras = new Map([...erasOf("en"), ...erasOf(locale)]);
  const samples = [
    format({ dateStyle: "short", timeStyle: "short" }),
    format({ dateStyle: "short", timeStyle: "medium", hour12: true }),
    format({ dateStyle: "long", timeStyle: "short" }),
  ].map((each) => each.formatToParts(0));
  const fillers = samples
    .flat()
    .flatMap(({ type, value }) => (type === "literal" ? value.split(/\s/u).map(lettersOf) : []));
  const isYearFirst = samples[0]?.find(({ type }) => /^(?:year|day)$/u.test(type))?.type === "year";
  const anyOf = (words: Iterable<string>): string => [...new Set(words)].filter(Boolean).join("|");
  const others = `((?:${anyOf([...fillers, ...eras.keys()])}){0,3}?)`;
  // A day period wins over an era with the same letter.
  const form = new RegExp(`^(?:${others}(${anyOf(periods.keys())}))?${others}$`, "u");
  const period = new RegExp(
    anyOf([...periods.keys()].toSorted((a, b) => b.length - a.length)),
    "iu",
  );
  return (letters) => {
    // Case tells an era from a word, as in "R" and "r.", but phones differ in that of a day period.
    const match =
      form.exec(letters.replace(period, (word) => word.toLowerCase())) ?? form.exec(letters);
    if (match === null) return undefined;
    const [, before = "", word, after = ""] = match;
    const hours = word === undefined ? undefined : periods.get(word);
    return { hours, eraYears: eras.get(before) ?? eras.get(after), isYearFirst };
  };
}

const partOf = (parts: readonly Intl.DateTimeFormatPart[], wanted: string): string =>
  parts.find(({ type }) => type === wanted)?.value ?? "";

const erasByLocale = new Map<string, readonly (readonly [string, number])[]>();

const erasOf = (locale: string): readonly (readonly [name: string, years: number])[] =>
  getOrInsert(erasByLocale, locale, () =>
    calendars.flatMap((calendar) => {
      const options = { calendar, numberingSystem: "latn", year: "numeric" } as const;
      const widths = locale === "en" ? (["short", "narrow"] as const) : (["short"] as const);
      return widths.flatMap((era) => {
        const format = new Intl.DateTimeFormat(locale, { ...options, era });
        // Japan's era changed between these years.
        return [2015, 2024].map((year) => {
          const parts = format.formatToParts(Date.UTC(year, 5));
          return [lettersOf(partOf(parts, "era")), year - Number(partOf(parts, "year"))] as const;
        });
      });
    }),
  );

/** Converts an hour on a 12-hour clock to the hour of the day. */
export function hourIn(period: readonly number[] | undefined, hour: number): number {
  if (period === undefined || hour > 12) return hour;
  const [early, late] = [hour % 12, (hour % 12) + 12];
  if (period.every((each) => each < 12)) return early;
  if (period.every((each) => each >= 12)) return late;
  // "At night" spans midnight.
  const distance = (from: number): number =>
    Math.min(...period.map((each) => 12 - Math.abs(12 - Math.abs(each - from))));
  return distance(early) <= distance(late) ? early : late;
}

/**
 * Midnight UTC of a date, or undefined if it does not exist. The years since chats began do not overlap between
 * calendars, so the year tells the calendar. Only Japanese years need their era.
 */
export function dayOf(year: number, month: number, day: number, eraYears = 0): number | undefined {
  if (year >= 1380 && year < 1500) return hijriDays(year).get(`${month}/${day}`);
  const date = new Date(Date.UTC(gregorianYear(year, eraYears), month - 1, day));
  return date.getUTCMonth() === month - 1 && date.getUTCDate() === day ? date.getTime() : undefined;
}

function gregorianYear(year: number, eraYears: number): number {
  const [buddhist, taiwanese] = [-543, 1911];
  if (year > 2400) return year + buddhist;
  if (year >= 200) return year;
  if (eraYears >= taiwanese) return year + eraYears;
  if (year >= 98) return year + taiwanese;
  return year >= 52 ? 2500 + year + buddhist : 2000 + year;
}

const hijriYears = new Map<number, ReadonlyMap<string, number>>();

/** The days of a Persian or Islamic year. `Intl` converts only from the Gregorian calendar. */
const hijriDays = (year: number): ReadonlyMap<string, number> =>
  getOrInsert(hijriYears, year, () => {
    const [calendar, near] =
      year < 1430 ? ["persian", year + 621] : ["islamic-umalqura", Math.floor(year * 0.9702 + 621)];
    const format = new Intl.DateTimeFormat("en", { calendar, timeZone: "UTC" });
    const days = new Map<string, number>();
    for (let ms = Date.UTC(near); ms < Date.UTC(near + 3); ms += dayMs) {
      const parts = format.formatToParts(ms);
      if (Number(partOf(parts, "year")) === year)
        days.set(`${partOf(parts, "month")}/${partOf(parts, "day")}`, ms);
    }
    return days;
  });
