/** Computes the total of a column's cells. */
import { rounded } from "./expressions/values.ts";
import { wallMsOf } from "./formats.ts";
import type { Cell, Total, TotalKind } from "./list.ts";

/** Carries the rounding error along, so that thousands of prices add up to the cent. */
function sum(numbers: readonly number[]): number {
  let [total, error] = [0, 0];
  for (const number of numbers) {
    const next = total + number;
    error += Math.abs(total) >= Math.abs(number) ? total - next + number : number - next + total;
    total = next;
  }
  return total + error;
}

const mean = (numbers: readonly number[]): number => sum(numbers) / numbers.length;
const least = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.min(a, b));
const most = (numbers: readonly number[]): number => numbers.reduce((a, b) => Math.max(a, b));

function median(numbers: readonly number[]): number {
  const sorted = Float64Array.from(numbers).sort();
  return mean([...sorted.subarray((sorted.length - 1) >> 1, (sorted.length >> 1) + 1)]);
}

function deviation(numbers: readonly number[]): number {
  const average = mean(numbers);
  return Math.sqrt(mean(numbers.map((number) => (number - average) ** 2)));
}

export function totalOf(kind: TotalKind, cells: readonly Cell[]): Total {
  const filled = cells.filter(({ items }) => items.length > 0);
  const counted = (value: number, skipped = 0): Total => ({ kind, value, skipped });
  const ofNumbers = (compute: (numbers: number[]) => number): Total => {
    const numbers = filled.map(({ number }) => number).filter((number) => number !== undefined);
    const value = numbers.length > 0 ? rounded(compute(numbers)) : undefined;
    return { kind, value, skipped: filled.length - numbers.length };
  };
  const dates = filled.filter(({ date }) => date !== undefined).map(({ date = "" }) => date);
  const skipped = filled.length - dates.length;
  switch (kind) {
    case "Sum":
      return ofNumbers(sum);
    case "Average":
      return ofNumbers(mean);
    case "Median":
      return ofNumbers(median);
    case "Min":
      return ofNumbers(least);
    case "Max":
      return ofNumbers(most);
    case "Stddev":
      return ofNumbers(deviation);
    case "Range": {
      const days = dates.map((date) => wallMsOf(date) / 86_400_000);
      if (days.length > 0) return counted(rounded(most(days) - least(days)), skipped);
      return ofNumbers((numbers) => most(numbers) - least(numbers));
    }
    case "Earliest":
    case "Latest":
      return { kind, value: dates.toSorted().at(kind === "Earliest" ? 0 : -1), skipped };
    case "Checked":
    case "Unchecked":
      return counted(
        cells.filter(({ isChecked }) => isChecked === (kind === "Checked")).length,
        filled.filter(({ isChecked }) => isChecked === undefined).length,
      );
    case "Filled":
      return counted(filled.length);
    case "Empty":
      return counted(cells.length - filled.length);
    case "Unique":
      return counted(new Set(filled.map(({ number, date, text }) => number ?? date ?? text)).size);
  }
}
