/** The functions and fields of expressions. They are looked up in maps, never on objects. */
import { tagOf } from "@skein/shared/catalog/note-view.ts";
import { locale } from "../../../language/t.ts";
import { linkedName } from "../cells.ts";
import { durationOf, unitsMs } from "./arithmetic.ts";
import {
  areEqual,
  dateAt,
  dateOf,
  dayMs,
  isEmpty,
  isList,
  isTruthy,
  isTyped,
  lengthMsOf,
  listOf,
  noteOf,
  numberOf,
  order,
  type Scope,
  textLengthMax,
  textOf,
  TooCostly,
  typeOf,
  type Value,
} from "./values.ts";

/** A method's receiver is the first argument, so `a.contains(b)` is also `contains(a, b)`. */
type Builtin = (scope: Scope, self: Value, ...rest: Value[]) => Value;

const onText =
  (apply: (text: string, ...rest: string[]) => Value): Builtin =>
  (scope, self, ...rest) =>
    self === null ? null : apply(textOf(self, scope), ...rest.map((each) => textOf(each, scope)));

const onNumber =
  (apply: (number: number, digits: number) => Value): Builtin =>
  (_, self, digits = 0) => {
    const number = numberOf(self);
    return number === null ? null : apply(number, Math.max(0, Math.min(20, numberOf(digits) ?? 0)));
  };

const onNumbers =
  (apply: (numbers: number[]) => number): Builtin =>
  (_, ...values) => {
    const numbers = flat(values).filter((value) => typeof value === "number");
    return numbers.length === 0 ? null : apply(numbers);
  };

const onDate =
  (apply: (wallMs: number, text: string) => Value): Builtin =>
  (scope, self, text = "") => {
    const date = dateOf(self);
    return date && apply(date.wallMs, textOf(text, scope));
  };

const fieldOfFile = (scope: Scope, file: Value, field: string): Value => {
  const note = noteOf(file, scope);
  return note === undefined ? null : scope.fileField(note, field);
};

const flat = (value: Value): Value[] => (isList(value) ? value.flatMap(flat) : [value]);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const startOfDay = (wallMs: number): Value => dateAt(Math.floor(wallMs / dayMs) * dayMs);

function joined(parts: readonly string[], separator: string): string {
  if (parts.length * separator.length > textLengthMax) throw new TooCostly();
  return parts.join(separator);
}

/** Text is searched without regard to case. */
const contains = (scope: Scope, self: Value, part: Value = null): boolean =>
  isList(self) || typeOf(self) === "link"
    ? listOf(self).some((item) => areEqual(item, part, scope))
    : self !== null &&
      part !== null &&
      textOf(self, scope).toLowerCase().includes(textOf(part, scope).toLowerCase());

const isWithin = (path: string, top: string): boolean => `${path}/`.startsWith(`${top}/`);

const hasTag: Builtin = (scope, file, ...wanted) =>
  listOf(fieldOfFile(scope, file, "tags")).some((tag) =>
    flat(wanted).some((top) => isWithin(textOf(tag, scope), tagOf(textOf(top, scope)) ?? "")),
  );

const inFolder: Builtin = (scope, file, folder = "") => {
  const top = textOf(folder, scope).split("/").filter(Boolean).join("/").toLowerCase();
  return (
    top === "" || isWithin(textOf(fieldOfFile(scope, file, "folder"), scope).toLowerCase(), top)
  );
};

const hasLink: Builtin = (scope, file, target = null) =>
  contains(scope, listOf(fieldOfFile(scope, file, "links")), target);

const link: Builtin = (scope, target) => {
  const name = textOf(target, scope);
  const note = isTyped(target) && "note" in target ? target.note : undefined;
  return name === "" ? null : { type: "link", name: linkedName(name) ?? name, note };
};

const file: Builtin = (scope, target) => {
  const note = noteOf(target, scope);
  return note === undefined ? null : { type: "file", note };
};

/** A week belongs to the year of its Thursday. */
function isoWeekOf(wallMs: number): number {
  const thursday = new Date(wallMs + (4 - (new Date(wallMs).getUTCDay() || 7)) * dayMs);
  const sinceNewYearMs = thursday.getTime() - Date.UTC(thursday.getUTCFullYear(), 0);
  return Math.floor(sinceNewYearMs / (7 * dayMs)) + 1;
}

/** The common tokens of Moment.js formats. */
function formatDate(wallMs: number, pattern: string): string {
  const date = new Date(wallMs);
  const named = (options: Intl.DateTimeFormatOptions): string =>
    date.toLocaleDateString(locale, { ...options, timeZone: "UTC" });
  const numbers = new Map([
    ["Y", date.getUTCFullYear()],
    ["M", date.getUTCMonth() + 1],
    ["D", date.getUTCDate()],
    ["d", date.getUTCDay()],
    ["W", isoWeekOf(wallMs)],
    ["H", date.getUTCHours()],
    ["h", date.getUTCHours() % 12 || 12],
    ["m", date.getUTCMinutes()],
    ["s", date.getUTCSeconds()],
  ]);
  return pattern
    .slice(0, 64)
    .replaceAll(/\[([^\]]*)\]|([a-z])\2*/giu, (token, literal?: string) => {
      const [letter = ""] = token;
      const style = token.length > 3 ? "long" : "short";
      if (literal !== undefined || letter === "T") return literal ?? token;
      if (letter === "M" && token.length > 2) return named({ month: style });
      if (letter === "d" && token.length > 2) return named({ weekday: style });
      if (token === "A") return date.getUTCHours() < 12 ? "AM" : "PM";
      const digits = numbers.get(letter)?.toString().padStart(token.length, "0") ?? token;
      return token === "YY" ? digits.slice(-2) : digits;
    });
}

/** Whether `formatDate` knows every token. */
export const isKnownDateFormat = (pattern: string): boolean =>
  pattern.length <= 64 && !/[^\P{L}YMDdWHhmsAT]|DDD/u.test(pattern.replaceAll(/\[[^\]]*\]/gu, ""));

const relative: Builtin = (scope, self) => {
  const date = dateOf(self);
  if (date === null) return null;
  const ms = date.wallMs - scope.nowWallMs();
  const units = [...unitsMs, ["month", 30 * dayMs], ["year", 365 * dayMs]] as const;
  const [unit, unitMs] = units.findLast((each) => each[1] <= Math.abs(ms)) ?? ["second", 1_000];
  scope.spend(100);
  return new Intl.RelativeTimeFormat(locale).format(Math.trunc(ms / unitMs), unit as "day");
};

const builtins: Readonly<Record<string, Builtin>> = {
  now: (scope) => dateAt(scope.nowWallMs()),
  today: (scope) => startOfDay(scope.nowWallMs()),
  date: (_, value) => dateOf(value),
  ".date": onDate(startOfDay),
  time: onDate((wallMs) => formatDate(wallMs, "HH:mm:ss")),
  format: onDate(formatDate),
  relative,
  duration: (_, value) => durationOf(value),
  number: (_, value) => numberOf(value),
  list: (_, value) => listOf(value),
  link,
  asLink: link,
  file,
  asFile: file,
  isEmpty: (_, value) => isEmpty(value),
  isTruthy: (_, value) => isTruthy(value),
  isType: (_, value, type) => typeOf(value) === type,
  toString: (scope: Scope, value: Value) => textOf(value, scope),
  contains,
  containsAny: (scope, self, ...parts) => flat(parts).some((part) => contains(scope, self, part)),
  containsAll: (scope, self, ...parts) => flat(parts).every((part) => contains(scope, self, part)),
  startsWith: onText((text, start = "") => text.startsWith(start)),
  endsWith: onText((text, end = "") => text.endsWith(end)),
  lower: onText((text) => text.toLowerCase()),
  title: onText((text) => text.replaceAll(/(?<!\S)\S/gu, (first) => first.toUpperCase())),
  trim: onText((text) => text.trim()),
  replace: onText((text, old = "", now = "") => joined(text.split(old), now)),
  split: onText((text, by = "", count) => text.split(by, count ? Number(count) : undefined)),
  join: (scope, self, by = "") =>
    joined(
      listOf(self).map((item) => textOf(item, scope)),
      textOf(by, scope),
    ),
  slice: (scope, self, from = 0, to = null) =>
    (isList(self) ? self : textOf(self, scope)).slice(
      numberOf(from) ?? 0,
      numberOf(to) ?? undefined,
    ),
  reverse: (scope, self) =>
    isList(self) ? self.toReversed() : Array.from(textOf(self, scope)).toReversed().join(""),
  flat: (_, self) => listOf(self).flatMap(flat),
  sort: (_, self) => listOf(self).toSorted((a, b) => order(a, b) || 0),
  unique: (scope, self) => [
    ...new Map(listOf(self).map((item) => [textOf(item, scope), item])).values(),
  ],
  abs: onNumber(Math.abs),
  ceil: onNumber(Math.ceil),
  floor: onNumber(Math.floor),
  round: onNumber((number, digits) => Math.round(number * 10 ** digits) / 10 ** digits),
  toFixed: onNumber((number, digits) => number.toFixed(digits)),
  min: onNumbers((numbers) => numbers.reduce((a, b) => Math.min(a, b))),
  max: onNumbers((numbers) => numbers.reduce((a, b) => Math.max(a, b))),
  sum: onNumbers(sum),
  mean: onNumbers((numbers) => sum(numbers) / numbers.length),
  hasTag,
  taggedWith: hasTag,
  inFolder,
  hasLink,
  linksTo: hasLink,
  hasProperty: (scope, self, key = "") => {
    const note = noteOf(self, scope);
    return note !== undefined && scope.hasProperty(note, textOf(key, scope));
  },
};

/** A name that starts with a dot is a method that differs from the function. */
export const functions: ReadonlyMap<string, Builtin> = new Map(Object.entries(builtins));

export const fileFields: ReadonlySet<string> = new Set(
  "name basename path folder ext tags links backlinks ctime mtime file properties".split(" "),
);

const dateFields = new Map<string, (date: Date) => number>([
  ["year", (date) => date.getUTCFullYear()],
  ["month", (date) => date.getUTCMonth() + 1],
  ["day", (date) => date.getUTCDate()],
  ["hour", (date) => date.getUTCHours()],
  ["minute", (date) => date.getUTCMinutes()],
  ["second", (date) => date.getUTCSeconds()],
]);

const durationFields = new Map([
  ...Array.from(unitsMs, ([unit, ms]) => [`${unit}s`, ms] as const),
  ["milliseconds", 1],
  ["months", 30.436875 * dayMs],
  ["years", 365.2425 * dayMs],
]);

export function fieldOf(value: Value, field: Value, scope: Scope): Value {
  if (typeof value === "string" || isList(value)) {
    if (field === "length") return value.length;
    return typeof field === "number" ? (value.at(field) ?? null) : null;
  }
  if (!isTyped(value) || typeof field !== "string") return null;
  switch (value.type) {
    case "date":
      return dateFields.get(field)?.(new Date(value.wallMs)) ?? null;
    case "duration": {
      const unitMs = durationFields.get(field);
      return unitMs === undefined ? null : lengthMsOf(value) / unitMs;
    }
    case "object":
      return field === "file"
        ? { type: "file", note: value.note }
        : scope.property(value.note, field);
    case "link":
    case "file":
      return fieldOfFile(scope, value, field);
  }
}
