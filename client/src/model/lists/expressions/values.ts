/** The values of filters and formulas, and what an evaluation may see and spend. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { compareText } from "../../../language/format.ts";
import { dateTextOf, parseDate, parseNumber, wallMsOf } from "../formats.ts";

export interface DateValue {
  readonly type: "date";
  readonly wallMs: number;
}

export interface Duration {
  readonly type: "duration";
  readonly months: number;
  readonly ms: number;
}

export interface Link {
  readonly type: "link";
  readonly name: string;
  readonly note?: DocumentId | undefined;
}

/** A note as a file, or as the object of its properties. */
export interface NoteValue {
  readonly type: "file" | "object";
  readonly note: DocumentId;
}

type Typed = DateValue | Duration | Link | NoteValue;
export type Value = null | boolean | number | string | Typed | readonly Value[];

/** The notes that the reader can read. An expression sees nothing else. */
export interface Scope {
  /** The note that `this` refers to. */
  readonly host: DocumentId;
  property(note: DocumentId, key: string): Value;
  hasProperty(note: DocumentId, key: string): boolean;
  fileField(note: DocumentId, field: string): Value;
  /** The note with this title or path. */
  find(name: string): DocumentId | undefined;
  nowWallMs(): number;
  /** Throws a `TooCostly` once the budget is used up. */
  spend(steps: number): void;
}

export class TooCostly extends Error {}

const nestingMax = 20;
export const textLengthMax = 100_000;

export const isList = (value: Value | undefined): value is readonly Value[] => Array.isArray(value);
export const listOf = (value: Value): readonly Value[] =>
  isList(value) ? value : value === null ? [] : [value];

export const isTyped = (value: Value | undefined): value is Typed =>
  typeof value === "object" && value !== null && !isList(value);

export const typeOf = (value: Value): string =>
  value === null ? "null" : isList(value) ? "list" : isTyped(value) ? value.type : typeof value;

/** Spends steps in proportion to a value's size, and returns their number. */
export function charge(value: Value, scope: Scope, depth = 0): number {
  if (depth > nestingMax) throw new TooCostly();
  const text = isTyped(value) && value.type === "link" ? value.name : value;
  const steps = typeof text === "string" ? 1 + (text.length >> 5) : 1;
  scope.spend(steps);
  return isList(value)
    ? value.reduce((sum: number, item) => sum + charge(item, scope, depth + 1), steps)
    : steps;
}

export const isEmpty = (value: Value): boolean =>
  value === null || value === "" || (isList(value) && value.length === 0);

export const isTruthy = (value: Value): boolean => !isEmpty(value) && Boolean(value);

export const dayMs = 86_400_000;
export const lengthMsOf = ({ months, ms }: Duration): number => ms + months * 30.436875 * dayMs;

export const dateAt = (wallMs: number): DateValue | null =>
  Math.abs(wallMs) < 8e15 ? { type: "date", wallMs } : null;

export function dateOf(value: Value): DateValue | null {
  if (isTyped(value) && value.type === "date") return value;
  const text = isTyped(value) && value.type === "link" ? value.name : value;
  const date = typeof text === "string" ? parseDate(text) : undefined;
  return date === undefined ? null : dateAt(wallMsOf(date));
}

export function numberOf(value: Value): number | null {
  if (typeof value === "number" || typeof value === "boolean") return Number(value);
  if (typeof value === "string") return parseNumber(value) ?? null;
  if (!isTyped(value)) return null;
  return value.type === "date"
    ? value.wallMs
    : value.type === "duration"
      ? lengthMsOf(value)
      : null;
}

/** Hides the rounding errors of binary fractions. */
export const rounded = (number: number): number => Number(number.toPrecision(15));

export function textOf(value: Value, scope: Scope): string {
  if (isList(value)) return value.map((item) => textOf(item, scope)).join(", ");
  if (typeof value === "number") return String(rounded(value));
  if (!isTyped(value)) return String(value ?? "");
  if (value.type === "date") return dateTextOf(value.wallMs);
  if (value.type === "duration") return `${rounded(lengthMsOf(value) / dayMs)}d`;
  return value.type === "link" ? value.name : textOf(scope.fileField(value.note, "name"), scope);
}

export function noteOf(value: Value, scope: Scope): DocumentId | undefined {
  if (typeof value === "string") return scope.find(value);
  if (!isTyped(value) || value.type === "date" || value.type === "duration") return undefined;
  return value.type === "link" ? (value.note ?? scope.find(value.name)) : value.note;
}

const refersToNote = (value: Value): boolean => isTyped(value) && "note" in value;
const isResolved = (value: Value): boolean =>
  isTyped(value) && "note" in value && value.note !== undefined;

export function areEqual(a: Value, b: Value, scope: Scope): boolean {
  if (a === b) return true;
  if (isEmpty(a) || isEmpty(b)) return isEmpty(a) && isEmpty(b);
  if (isList(a) || isList(b)) {
    const [left, right] = [listOf(a), listOf(b)];
    return (
      left.length === right.length &&
      left.every((item, at) => areEqual(item, right[at] ?? null, scope))
    );
  }
  if (refersToNote(a) || refersToNote(b)) {
    const nameOf = (value: Value): string =>
      textOf(value, scope)
        .replace(/^\[\[(.*)\]\]$/u, "$1")
        .toLowerCase();
    // A bare name matches each of its namesakes, such as the notes from Books.md and Books.base.
    if (!(isResolved(a) && isResolved(b)) && nameOf(a) === nameOf(b)) return true;
    const left = noteOf(a, scope);
    return left !== undefined && left === noteOf(b, scope);
  }
  return isTyped(a) || isTyped(b) ? order(a, b) === 0 : textOf(a, scope) === textOf(b, scope);
}

/** NaN if the values cannot be compared, so that every comparison is false. */
export function order(a: Value, b: Value): number {
  if (isEmpty(a) || isEmpty(b)) return Number.NaN;
  if (typeof a === "string" && typeof b === "string") return compareText(a, b);
  if (typeOf(a) === "date" || typeOf(b) === "date")
    return (dateOf(a)?.wallMs ?? Number.NaN) - (dateOf(b)?.wallMs ?? Number.NaN);
  // Text stays text here, because a cell that does not fit its column's format must not match.
  if (typeof a === "string") return Number.NaN;
  return (numberOf(a) ?? Number.NaN) - (numberOf(b) ?? Number.NaN);
}
