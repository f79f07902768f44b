/** Guesses the type of a column from its values. */
import type { Roster } from "../../chat/roster.ts";
import { readCell, splitItems, valueFromText } from "../cells.ts";
import { parseDate, parseNumber } from "../formats.ts";
import type { Column, ColumnFormat, ColumnType } from "../list.ts";

export interface ColumnPlan {
  readonly type: ColumnType;
  readonly format?: ColumnFormat | undefined;
  /** A value that has two readings, such as `03/04/2027`. The user has to choose the format. */
  readonly ambiguous?: string | undefined;
}

/** A few values such as "n/a" do not make a column text. They are kept and marked. */
const fittingShareMin = 0.8;
const choicesMax = 20;
const choiceCharsMax = 40;

/** Codes and phone numbers, which nobody adds up. */
const code = /^(?:0\d|\+\d[\d -]{6}|\d{16})/u;

export const columnOf = ({
  type,
  format,
}: ColumnPlan): Pick<Column, "type" | "format" | "choices"> => ({
  type,
  format,
  choices: [],
});

export function guessColumn(texts: readonly string[], roster: Roster): ColumnPlan {
  const values = texts.filter((text) => text.trim() !== "");
  if (values.length === 0) return { type: "text" };
  const quantity = guessQuantity(values);
  if (quantity !== undefined) return quantity;
  const distinct = [...new Set(values)];
  if (distinct.every((value) => /^\s*(?:true|false|yes|no)\s*$/iu.test(value)))
    return { type: "checkbox" };
  if (
    distinct.every((value) =>
      /^\s*(?:https?:\/\/\S+|\[\[[^\]]+\]\](?:, \[\[[^\]]+\]\])*)\s*$/u.test(value),
    )
  )
    return { type: "link" };
  const members = distinct.filter((value) => namesMembers(value, roster));
  if (members.length * 2 >= distinct.length) return { type: "member" };
  const items = new Set(distinct.flatMap(splitItems));
  const isList = distinct.every((value) => splitItems(value).join(", ") === value);
  const repeats = (choices: readonly string[]): boolean =>
    choices.length <= choicesMax &&
    choices.length * 2 <= values.length &&
    choices.every((choice) => choice.length <= choiceCharsMax && !choice.includes("\n"));
  const combines = items.size < distinct.length && isList;
  if (combines && repeats([...items])) return { type: "choices" };
  return { type: repeats(distinct) ? "choice" : "text" };
}

function namesMembers(text: string, roster: Roster): boolean {
  const column = columnOf({ type: "member" });
  const cell = readCell(valueFromText(text, column, roster), column, roster);
  return cell.fits && cell.text === text;
}

/** A column of dates or numbers. @param values None is empty. */
export function guessQuantity(values: readonly string[]): ColumnPlan | undefined {
  const date = guessFormat(values, parseDate, ["dmy", "mdy"]);
  if (date !== undefined) return { type: "date", ...date };
  if (values.some((value) => code.test(value.trim()))) return undefined;
  const number = guessFormat(values, parseNumber, ["point", "comma"]);
  return number && { type: "number", ...number };
}

/** The format in which more values can be read. Undefined if too few fit either. */
function guessFormat<Format extends ColumnFormat>(
  values: readonly string[],
  parse: (text: string, format?: Format) => unknown,
  [first, second]: readonly [Format, Format],
): Omit<ColumnPlan, "type"> | undefined {
  const readings = values.map((value) => [parse(value, first), parse(value, second)]);
  const [firsts = 0, seconds = 0] = [0, 1].map(
    (side) => readings.filter((both) => both[side] !== undefined).length,
  );
  if (Math.max(firsts, seconds) < values.length * fittingShareMin) return undefined;
  const doubtful = readings.findIndex(([one, other]) => one !== other);
  // `03/03/2027` has one reading, but cannot be read without a format.
  if (doubtful < 0)
    return values.some((value) => parse(value) !== parse(value, first)) ? { format: first } : {};
  // Values that fit only one format each are evidence for both.
  const isMixed = [0, 1].every((side) =>
    readings.some((both) => both[side] !== undefined && both[1 - side] === undefined),
  );
  if (firsts === seconds || isMixed) return { ambiguous: values[doubtful] };
  return { format: firsts > seconds ? first : second };
}
