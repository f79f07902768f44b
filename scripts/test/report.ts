/** The results of a test run, and how they are printed. */

export interface Result {
  readonly name: string;
  readonly ms: number;
  readonly outcome: Outcome;
  readonly note: string;
}

export interface Outcome {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
  /** One line per failure, repeated in the summary. */
  readonly failures: readonly string[];
}

export const nothing: Outcome = { passed: 0, failed: 0, skipped: 0, failures: [] };

export function failure(line: string): Outcome {
  return { passed: 0, failed: 1, skipped: 0, failures: [line] };
}

/** Prints the summary and returns the exit code. */
export function report(results: readonly Result[], totalMs: number): number {
  let passed = 0;
  let failed = 0;
  say(`\n── summary ${"─".repeat(53)}`);
  for (const { name, ms, outcome, note } of results) {
    passed += outcome.passed;
    failed += outcome.failed;
    const skipped = outcome.skipped > 0 ? `, ${outcome.skipped} skipped` : "";
    const figures = note || `${outcome.passed} passed, ${outcome.failed} failed${skipped}`;
    const time = ms > 0 ? seconds(ms).padStart(8) : "".padStart(8);
    say(`${outcome.failed > 0 ? "✗" : " "} ${name.padEnd(12)}${time}   ${figures}`);
  }
  const failures = results.flatMap(({ outcome }) => outcome.failures);
  if (failures.length > 0) say(`\nFailed:\n${failures.map((line) => `  ✗ ${line}`).join("\n")}`);
  say(`\n${seconds(totalMs)} in all`);
  say(`${passed} passed, ${failed} failed`);
  return failed === 0 && passed > 0 ? 0 : 1;
}

export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

export function sayName(suite: string): void {
  say(`\n── ${suite} ${"─".repeat(Math.max(0, 60 - suite.length))}`);
}

export function say(text: string): void {
  process.stdout.write(`${text}\n`);
}
