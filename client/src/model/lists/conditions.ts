/** Converts between the conditions that menus show and the expressions that store them. */
import type { Column, ColumnType, Condition, Filter, Operator } from "./list.ts";

const presence = ["is empty", "is not empty"] as const;
const comparisons = ["is", "is not", "<", "<=", ">", ">=", ...presence] as const;
const searches = ["contains", "does not contain", "is", "is not", ...presence] as const;
const memberships = ["contains", "does not contain", ...presence] as const;

const operators: Readonly<Record<ColumnType, readonly Operator[]>> = {
  text: searches,
  link: searches,
  number: comparisons,
  date: comparisons,
  checkbox: ["is"],
  choice: ["is", "is not", ...presence],
  choices: memberships,
  member: memberships,
};

/** The first is the default. */
export const operatorsFor = (type: ColumnType): readonly Operator[] => operators[type];

const quoted = (text: string): string =>
  `"${text.replaceAll(/["\\]/gu, String.raw`\$&`).replaceAll("\n", String.raw`\n`)}"`;

/** The expression for a column's value. */
export function referenceTo(id: string): string {
  const dot = id.indexOf(".");
  const name = id.slice(dot + 1);
  return /^[a-z]\w*$/iu.test(name) ? id : `${id.slice(0, dot)}[${quoted(name)}]`;
}

export function filterOf({ operator, value }: Condition, { id, type }: Column): string {
  const reference = referenceTo(id);
  if (operator === "is empty") return `${reference}.isEmpty()`;
  if (operator === "is not empty") return `!${reference}.isEmpty()`;
  if (operator === "contains" || operator === "does not contain") {
    const searched = type === "link" ? `${reference}.toString()` : reference;
    return `${operator === "contains" ? "" : "!"}${searched}.contains(${quoted(value)})`;
  }
  const sign = operator === "is" ? "==" : operator === "is not" ? "!=" : operator;
  if (type === "checkbox")
    return `${reference} ${(value === "true") === (operator === "is") ? "==" : "!="} true`;
  if (type === "date")
    return `${reference}.date() ${sign} ${value === "today" ? "today()" : `date(${quoted(value)})`}`;
  const isNumber = type === "number" && /^-?\d+(?:\.\d+)?$/u.test(value);
  return `${reference} ${sign} ${isNumber ? value : quoted(value)}`;
}

/** Undefined for a filter that `filterOf` does not write. */
export function conditionOf(filter: Filter, columns: readonly Column[]): Condition | undefined {
  if (typeof filter !== "string") return undefined;
  const text = Array.from(filter.matchAll(/"((?:[^"\\]|\\.)*)"/gsu)).at(-1)?.[1] ?? "";
  const literal = text.replaceAll(/\\(.)/gsu, (_, next: string) => (next === "n" ? "\n" : next));
  for (const column of columns.filter(({ id }) => filter.includes(referenceTo(id)))) {
    const values =
      column.type === "checkbox"
        ? ["true", "false"]
        : ["", "today", literal, filter.slice(filter.lastIndexOf(" ") + 1)];
    for (const operator of new Set([...operatorsFor(column.type), ...comparisons, ...searches])) {
      const candidates = values.map((value) => ({ column: column.id, operator, value }));
      const found = candidates.find((condition) => filterOf(condition, column) === filter);
      if (found !== undefined) return found;
    }
  }
  return undefined;
}
