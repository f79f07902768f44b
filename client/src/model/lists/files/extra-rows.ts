/** Recognises the rows of a spreadsheet that describe its data: units below the header, and totals. */
import { parseNumber } from "../formats.ts";
import type { Cells } from "./csv.ts";

const unitCharsMax = 12;
/** In Skein's languages. */
const totalLabel =
  /^(?:(?:grand |sub)?total[es]?|totaux|sum(?:me|a)?|gesamt\p{L}*|soma|somm[ae]|(?:genel )?toplam|разом|усього|всього|сума|合計|総計|合计|总计|कुल|योग|المجموع|الإجمالي)(?!\p{L})/iu;

const formats = ["point", "comma"] as const;
const isNumber = (text: string): boolean =>
  formats.some((format) => parseNumber(text, format) !== undefined);

const filledIn = (row: readonly string[]): (readonly [at: number, text: string])[] =>
  row.flatMap((text, at) => (text.trim() === "" ? [] : [[at, text.trim()] as const]));

const columnIn = (rows: Cells, at: number): string[] =>
  rows.flatMap((row) => row[at]?.trim() || []);

/** Whether the first row has nothing but short words or signs above columns of numbers. */
export function startsWithUnits([first = [], ...rows]: Cells): boolean {
  const isUnit = ([at, text]: readonly [number, string]): boolean => {
    const values = columnIn(rows, at);
    return (
      text.length <= unitCharsMax && !isNumber(text) && values.length > 1 && values.every(isNumber)
    );
  };
  const filled = filledIn(first);
  return filled.length > 0 && filled.every(isUnit);
}

/** Whether the last row has a column's sum, and besides numbers only a word such as "Total". */
export function endsWithTotals(cells: Cells): boolean {
  const [rows, filled] = [cells.slice(0, -1), filledIn(cells.at(-1) ?? [])];
  const isSum = ([at, text]: readonly [number, string]): boolean =>
    formats.some((format) => {
      const numbers = columnIn(rows, at).flatMap((each) => parseNumber(each, format) ?? []);
      const difference =
        numbers.reduce((a, b) => a + b, 0) - (parseNumber(text, format) ?? Number.NaN);
      return numbers.filter(Boolean).length > 1 && Math.abs(difference) < 0.005;
    });
  const words = filled.filter(([, text]) => !isNumber(text));
  // Without a label, the row must lack the name that other rows have: 3 may just follow 1 and 2.
  const isLabelled =
    words.length > 0
      ? words.every(([, text]) => totalLabel.test(text))
      : rows.every((row) => filledIn(row).some(([, text]) => !isNumber(text)));
  return isLabelled && filled.some(isSum);
}
