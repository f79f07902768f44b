/** Reads numbers and dates as people spell them. Nothing here depends on the reader's language. */
import type { ColumnFormat } from "./list.ts";

const textLengthMax = 64;

/** A leading zero rules out groups, so that `0,125` is never 125. Indian groups have two digits. */
const digits = {
  point: /^(\d*|[1-9]\d{0,2}(?:[, '’]\d{2,3})*[, '’]\d{3})(?:\.(\d+))?(e[+-]?\d+)?$/iu,
  comma: /^(\d*|[1-9]\d{0,2}(?:[. '’]\d{3})+)(?:,(\d+))?(e[+-]?\d+)?$/iu,
};

/** Allows a currency or percent sign, which does not change the number. */
export function parseNumber(text: string, format?: ColumnFormat): number | undefined {
  if (text.length > textLengthMax) return undefined;
  const bare = text
    .replaceAll(/\s/gu, " ")
    .replace("−", "-")
    .trim()
    .replaceAll(/[！-～]/gu, (wide) => wide.normalize("NFKC"))
    // Accountants write a negative amount as `(5)` or `5-`.
    .replace(/^\((.+)\)$|^(.+)-$/u, "-$1$2")
    .replace(/^([+-]?)\p{Sc} ?| ?[\p{Sc}%]$/u, "$1");
  const [, whole = "", fraction = "", exponent = ""] =
    digits[format === "comma" ? "comma" : "point"].exec(bare.replace(/^[+-]/u, "")) ?? [];
  if (whole + fraction === "") return undefined;
  const number = Number(`${whole.replaceAll(/\D/gu, "")}.${fraction}${exponent}`);
  if (!Number.isFinite(number)) return undefined;
  return bare.startsWith("-") ? -number : number;
}

const months =
  "january february march april may june july august september october november december".split(
    " ",
  );

const timeAtEnd =
  /(?:T|,? +)(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)? ?([ap]m)?(?: ?(?:Z|[+-]\d\d:?\d\d|\((?:GMT|UTC)[\d:+-]*\)))?$/iu;

const padded = (number: number, length = 2): string => String(number).padStart(length, "0");

/**
 * Returns `YYYY-MM-DD`, followed by `THH:mm:ss` if there is a time. The time is the one that is
 * written, in whatever zone.
 */
export function parseDate(text: string, format?: ColumnFormat): string | undefined {
  if (text.length > textLengthMax) return undefined;
  const time = timeAtEnd.exec(text.trim());
  const [year = 0, month = 0, day = 0] = dayParts(text.trim().slice(0, time?.index), format) ?? [];
  const date = `${padded(year, 4)}-${padded(month)}-${padded(day)}`;
  const [, hours = "0", minutes = "00", seconds = "00", half] = time ?? [];
  if (half !== undefined && Number(hours) > 12) return undefined;
  const hour =
    half === undefined ? Number(hours) : (Number(hours) % 12) + (/p/iu.test(half) ? 12 : 0);
  const whole = `${date}T${padded(hour)}:${minutes}:${seconds}`;
  // Parsing alone would turn 30 February into a day in March.
  if (new Date(`${whole}Z`).toJSON()?.startsWith(whole) !== true) return undefined;
  return time === null ? date : whole;
}

function dayParts(text: string, format: ColumnFormat | undefined): number[] | undefined {
  const [a = "", b = "", c = "", ...rest] = text.split(/[-/.,] ?| /u);
  if (rest.length > 0) return undefined;
  const isShort = (part: string): boolean => /^\d\d?$/u.test(part);
  const isYear = (part: string): boolean => /^\d{4}$/u.test(part);
  const monthOf = (name: string): number =>
    name.length < 3 ? 0 : months.findIndex((month) => month.startsWith(name.toLowerCase())) + 1;
  if (isYear(a) && isShort(b) && isShort(c)) return [a, b, c].map(Number);
  if (!isYear(c)) return undefined;
  if (isShort(a) && isShort(b)) {
    if (format === "dmy") return [c, b, a].map(Number);
    return format === "mdy" ? [c, a, b].map(Number) : undefined;
  }
  if (isShort(a)) return [Number(c), monthOf(b), Number(a)];
  return isShort(b) ? [Number(c), monthOf(a), Number(b)] : undefined;
}

/** A result of `parseDate` in epoch milliseconds, as if its time were UTC. */
export const wallMsOf = (date: string): number =>
  Date.parse(date.includes("T") ? `${date}Z` : date);

/** The inverse of `wallMsOf`. Midnight has no time. */
export const dateTextOf = (wallMs: number): string =>
  (new Date(wallMs).toJSON() ?? "").replace(/(?:T00:00:00)?\.\d+Z$/u, "");

/** Spreadsheets count days from 30 December 1899. Only 1954 to 2050 is likely to be meant as a date. */
export function parseSerialDate(text: string): string | undefined {
  const days = /^\s*\d{5}(?:\.\d+)?\s*$/u.test(text) ? Number(text) : 0;
  if (days < 20_000 || days > 55_000) return undefined;
  return dateTextOf(Date.UTC(1899, 11, 30) + Math.round(days * 86_400) * 1_000);
}

/** The local time at an instant, as `wallMsOf` counts it. */
export const localWallMs = (epochMs: number): number =>
  epochMs - new Date(epochMs).getTimezoneOffset() * 60_000;

export function parseCheckbox(text: string): boolean | undefined {
  if (/^(?:true|yes|x|1|✓|✔)$/iu.test(text.trim())) return true;
  return /^(?:false|no|0|)$/iu.test(text.trim()) ? false : undefined;
}
