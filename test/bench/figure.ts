/** Benchmark results, formatted as a table or as one JSON object per line. */

export interface Figure {
  readonly figure: string;
  readonly value: number;
  readonly unit: string;
  /** A baseline measured in the same run, or the design's theoretical minimum, or null. */
  readonly reference: number | null;
  /**
   * What `value` should be, or null. A speed goal is a ratio to the reference: `<= 1.5 ×`. Only
   * what does not depend on the machine, such as bytes or simulated time, has a bound: `<= 40`.
   */
  readonly goal: string | null;
}

export interface Bench {
  readonly name: string;
  readonly about: string;
  /** Parts of a long benchmark that can be run separately. */
  readonly parts?: readonly string[];
  /** @param say Reports progress. */
  readonly run: (
    say: (words: string) => void,
    /** Runs a small smoke test, whose results are not meaningful. */
    isShort: boolean,
    part?: string,
  ) => Promise<readonly Figure[]>;
}

/** As printed with `--json`. */
export const lineOf = (bench: string, figure: Figure): string =>
  JSON.stringify({
    bench,
    figure: figure.figure,
    value: rounded(figure.value),
    unit: figure.unit,
    reference: figure.reference === null ? null : rounded(figure.reference),
    ratio: figure.reference === null ? null : rounded(figure.value / figure.reference),
    goal: figure.goal,
  });

export function tableOf(bench: string, figures: readonly Figure[]): string {
  const rows = figures.map((each) => [
    each.figure,
    `${rounded(each.value)} ${each.unit}`,
    each.reference === null ? "" : `${rounded(each.reference)}`,
    each.reference === null ? "" : `× ${rounded(each.value / each.reference)}`,
    each.goal ?? "",
    each.goal === null ? "" : isMet(each) ? "met" : "MISSED",
  ]);
  const head = [bench, "value", "reference", "ratio", "goal", ""];
  const widths = head.map((title, column) =>
    Math.max(title.length, ...rows.map((row) => row[column]?.length ?? 0)),
  );
  const lineFrom = (cells: readonly string[]): string =>
    cells
      .map((cell, column) =>
        column === 0 ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0),
      )
      .join("  ")
      .trimEnd();
  return [head, ...rows].map(lineFrom).join("\n");
}

/** Throws if the goal is malformed, which is a bug in the benchmark. */
function isMet({ value, reference, goal }: Figure): boolean {
  const [, direction, bound, times] = /^(<=|>=) ([\d.]+)( ×)?$/.exec(goal ?? "") ?? [];
  if (direction === undefined) throw new Error(`a goal "${goal}"`);
  const compared = times === undefined ? value : value / (reference ?? Number.NaN);
  return direction === "<=" ? compared <= Number(bound) : compared >= Number(bound);
}

/** The fastest time of each task in ms. Tasks alternate, so that noise affects them equally. */
export async function fastest(
  rounds: number,
  works: readonly (() => void | Promise<void>)[],
): Promise<number[]> {
  const best = works.map(() => Number.POSITIVE_INFINITY);
  for (let round = 0; round < rounds; round++) {
    for (const [index, work] of works.entries()) {
      const started = performance.now();
      await work();
      best[index] = Math.min(best[index] ?? 0, performance.now() - started);
    }
  }
  return best;
}

/** Rounds to three significant digits, but keeps all integer digits. */
const rounded = (value: number): number =>
  Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3));
