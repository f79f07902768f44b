/** The operators of expressions, with dates and durations. An impossible operation gives null. */
import {
  areEqual,
  dateAt,
  dateOf,
  dayMs,
  type Duration,
  isList,
  isTyped,
  numberOf,
  order,
  type Scope,
  textOf,
  typeOf,
  type Value,
} from "./values.ts";

export const unitsMs = new Map([
  ["second", 1_000],
  ["minute", 60_000],
  ["hour", 3_600_000],
  ["day", dayMs],
  ["week", 7 * dayMs],
]);
const unitsMonths = new Map([
  ["month", 1],
  ["year", 12],
]);

/** Reads `1d`, `-2 weeks` or `1M`. A lone `m` is minutes. */
export function durationOf(value: Value): Duration | null {
  if (isTyped(value) && value.type === "duration") return value;
  if (typeof value !== "string" || value.length > 32) return null;
  const [, count, name = ""] = /^([+-]?\d+(?:\.\d+)?) ?([a-z]+?)s?$/iu.exec(value.trim()) ?? [];
  const isNamed = (unit: string): boolean =>
    name === "M" ? unit === "month" : unit === name.toLowerCase() || unit[0] === name;
  const unit = [...unitsMs.keys(), ...unitsMonths.keys()].find(isNamed);
  if (unit === undefined) return null;
  const [months = 0, ms = 0] = [unitsMonths.get(unit), unitsMs.get(unit)];
  return { type: "duration", months: months * Number(count), ms: ms * Number(count) };
}

const scaled = ({ months, ms }: Duration, factor: number): Duration => ({
  type: "duration",
  months: months * factor,
  ms: ms * factor,
});

/** A month after 31 January is the last day of February. */
function shifted(wallMs: number, { months, ms }: Duration): Value {
  const date = new Date(wallMs);
  const day = date.getUTCDate();
  date.setUTCMonth(date.getUTCMonth() + months);
  if (date.getUTCDate() !== day) date.setUTCDate(0);
  return dateAt(date.getTime() + ms);
}

function numeric(a: Value, b: Value, compute: (a: number, b: number) => number): Value {
  const result = compute(numberOf(a) ?? Number.NaN, numberOf(b) ?? Number.NaN);
  return Number.isFinite(result) ? result : null;
}

function add(a: Value, b: Value, sign: 1 | -1): Value | undefined {
  const duration = durationOf(b);
  if (!isTyped(a) || duration === null) return undefined;
  const { months, ms } = scaled(duration, sign);
  if (a.type === "duration") return { ...a, months: a.months + months, ms: a.ms + ms };
  return a.type === "date" ? shifted(a.wallMs, { ...duration, months, ms }) : undefined;
}

function plus(a: Value, b: Value, scope: Scope): Value {
  const sum = add(a, b, 1);
  if (sum !== undefined) return sum;
  if (isList(a) && isList(b)) return [...a, ...b];
  if (typeof a === "string" || typeof b === "string") return textOf(a, scope) + textOf(b, scope);
  return numeric(a, b, (x, y) => x + y);
}

function minus(a: Value, b: Value): Value {
  const [from, to] = typeOf(a) === "date" ? [dateOf(b), dateOf(a)] : [];
  if (from && to) return { type: "duration", months: 0, ms: to.wallMs - from.wallMs };
  return add(a, b, -1) ?? numeric(a, b, (x, y) => x - y);
}

const times = (a: Value, b: Value): Value =>
  isTyped(a) && a.type === "duration" && typeof b === "number"
    ? scaled(a, b)
    : numeric(a, b, (x, y) => x * y);

export const operators = new Map<string, (a: Value, b: Value, scope: Scope) => Value>([
  ["==", areEqual],
  ["!=", (a, b, scope) => !areEqual(a, b, scope)],
  ["<", (a, b) => order(a, b) < 0],
  ["<=", (a, b) => order(a, b) <= 0],
  [">", (a, b) => order(a, b) > 0],
  [">=", (a, b) => order(a, b) >= 0],
  ["+", plus],
  ["-", minus],
  ["*", times],
  ["/", (a, b) => numeric(a, b, (x, y) => x / y)],
  ["%", (a, b) => numeric(a, b, (x, y) => x % y)],
]);
