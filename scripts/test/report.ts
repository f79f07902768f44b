/** The results of a test run, and how they are printed. */
import { stripVTControlCharacters } from "node:util";

export interface Result {
  readonly name: string;
  readonly ms: number;
  /** How busy the machine's cores were during the suite, from 0 to 1. */
  readonly busyShare?: number;
  readonly outcome: Outcome;
  readonly note: string;
}

export interface Outcome {
  readonly passed: number;
  readonly failed: number;
  /** One entry per test that does not apply to this system or browser. */
  readonly skipped: readonly string[];
  /** One entry per failure, repeated in the summary. */
  readonly failures: readonly string[];
  /** The elapsed time of each file's tests, without loading the file. */
  readonly files?: readonly { readonly path: string; readonly ms: number }[];
}

export const nothing: Outcome = { passed: 0, failed: 0, skipped: [], failures: [] };

export function failure(line: string): Outcome {
  return { passed: 0, failed: 1, skipped: [], failures: [line] };
}

/** Adds the start of an error and of its stack, because CI services may keep only a log's end. */
export function withCause(title: string, error = ""): string {
  const lines = stripVTControlCharacters(error).match(/\S.*/g) ?? [];
  const message = lines.filter((line) => !line.startsWith("at "));
  const frames = lines.filter((line) => line.startsWith("at ") && !line.includes("node_modules"));
  const shown = [...message.slice(0, 8), ...frames.slice(0, 3)];
  return [title, ...shown.map((line) => `      ${line.slice(0, 240)}`)].join("\n");
}

/** Prints the summary and returns the exit code. */
export function report(results: readonly Result[], totalMs: number): number {
  let passed = 0;
  let failed = 0;
  say(`\n── summary ${"─".repeat(53)}`);
  for (const { name, ms, busyShare, outcome, note } of results) {
    passed += outcome.passed;
    failed += outcome.failed;
    const others = outcome.skipped.length > 0 ? `, ${outcome.skipped.length} skipped` : "";
    const figures = note || `${outcome.passed} passed, ${outcome.failed} failed${others}`;
    const time = ms > 0 ? seconds(ms).padStart(8) : "".padStart(8);
    const busy = busyShare === undefined ? "" : `${Math.round(busyShare * 100)}% CPU`;
    say(
      `${outcome.failed > 0 ? "✗" : " "} ${name.padEnd(20)}${time}${busy.padStart(10)}   ${figures}`,
    );
  }
  const skipped = results.flatMap(({ outcome }) => outcome.skipped);
  if (skipped.length > 0) say(`\nSkipped:\n${skipped.map((line) => `  - ${line}`).join("\n")}`);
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
