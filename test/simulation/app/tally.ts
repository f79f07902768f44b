/** Counts how often each action took effect or was refused, and how often each excuse applied. */
type Counts = Record<string, number>;

export interface Tally {
  readonly tookEffect: Counts;
  readonly refused: Counts;
  /** Cases in which a check accepted either outcome, or was left out. */
  readonly excused: Counts;
}

export const emptyTally = (): Tally => ({ tookEffect: {}, refused: {}, excused: {} });

export function increment(counts: Counts, name: string, by = 1): void {
  counts[name] = (counts[name] ?? 0) + by;
}

/** Each list is sorted by name. */
export function sumOf(tallies: readonly Tally[]): Tally {
  const sum = emptyTally();
  for (const kind of ["tookEffect", "refused", "excused"] as const) {
    const rows = tallies.flatMap((tally) => Object.entries(tally[kind]));
    for (const [name, count] of rows.sort(([a], [b]) => a.localeCompare(b)))
      increment(sum[kind], name, count);
  }
  return sum;
}

export const neverEffective = ({ tookEffect }: Tally): string[] =>
  Object.keys(tookEffect).filter((name) => tookEffect[name] === 0);
