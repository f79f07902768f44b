/** Sorts the cells of a plain table's column. */
import { compareText } from "../../../language/format.ts";
import { parseDate, parseNumber } from "../formats.ts";
import type { DateFormat, NumberFormat } from "../list.ts";
import { guessQuantity } from "./guess-column.ts";

export type SortedOrder =
  | { readonly kind: "sorted"; readonly indexes: readonly number[] }
  | { readonly kind: "ambiguous"; readonly value: string };

/**
 * Numbers and dates are sorted by value, and other text follows them. Empty cells are last, and
 * equal ones keep their order.
 */
export function sortedOrder(texts: readonly string[], isDescending: boolean): SortedOrder {
  const { type, format, ambiguous } = guessQuantity(texts.filter((text) => text.trim())) ?? {};
  const orderBy = (valueOf: (text: string) => number | string | undefined): number[] => {
    const cells = texts.map((text, index) => {
      const value = valueOf(text);
      return { index, text, value, rank: value !== undefined ? 0 : text.trim() ? 1 : 2 };
    });
    return cells
      .sort((a, b) => a.rank - b.rank || compare(a, b) * (isDescending ? -1 : 1))
      .map(({ index }) => index);
  };
  const asDates = (order?: DateFormat): number[] => orderBy((text) => parseDate(text, order));
  const asNumbers = (sign?: NumberFormat): number[] => orderBy((text) => parseNumber(text, sign));
  if (type === undefined) return { kind: "sorted", indexes: orderBy(() => undefined) };
  if (ambiguous === undefined) {
    const indexes =
      type === "date" ? asDates(format as DateFormat) : asNumbers(format as NumberFormat);
    return { kind: "sorted", indexes };
  }
  const [indexes, other] =
    type === "date" ? [asDates("dmy"), asDates("mdy")] : [asNumbers("point"), asNumbers("comma")];
  return indexes.join() === other.join()
    ? { kind: "sorted", indexes }
    : { kind: "ambiguous", value: ambiguous };
}

interface Sortable {
  readonly text: string;
  readonly value: number | string | undefined;
}

function compare(a: Sortable, b: Sortable): number {
  if (a.value === undefined || b.value === undefined) return compareText(a.text, b.text);
  return Number(a.value > b.value) - Number(a.value < b.value);
}
