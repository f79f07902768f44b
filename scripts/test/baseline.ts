/** The times of an earlier full run, by which the slowest files start first. */
import recorded from "./baseline.json" with { type: "json" };

export interface RunTimes {
  readonly seconds: number;
  /** Elapsed seconds by path, slowest first. */
  readonly files: Readonly<Record<string, number>>;
}

/**
 * Measured on two cores of an AMD EPYC. It omits the files that took under five seconds. The
 * simulation's times include waiting for idle time.
 */
export const baseline: RunTimes = recorded;
