/** What main.ts passes to a workload that runs its own threads: the command line, and how to report. */

export interface Failure {
  readonly options: { readonly seed: number };
  readonly violations: readonly string[];
  /** The last events. */
  readonly lines: readonly string[];
}

export interface Command {
  readonly first: number;
  readonly count: number;
  readonly minutes: number;
  readonly threads: number;
  readonly mutants: boolean;
  readonly shrinks: boolean;
  /** JSON, as a failure printed it. */
  readonly options: string | undefined;
  readonly elapsedS: () => number;
  readonly say: (line: string) => void;
  readonly report: (failure: Failure) => void;
  readonly reportShrunk: (shrunk: { outcome: Failure; runs: number }, seed: number) => void;
  readonly summarize: (summary: object) => void;
}
