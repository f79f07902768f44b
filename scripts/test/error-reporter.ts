/** Records the errors that vitest's JSON report omits, such as a worker's crash. */
import { writeFileSync } from "node:fs";
import type { Reporter, SerializedError } from "vitest/node";

/** @public Loaded by its path. */
export default class ErrorReporter implements Reporter {
  onTestRunEnd(_modules: unknown, errors: readonly SerializedError[]): void {
    const file = process.env["SKEIN_TEST_ERRORS"];
    if (file !== undefined) writeFileSync(file, JSON.stringify(errors.map(describe)));
  }
}

function describe({ stack, message, cause }: SerializedError): string {
  return cause === undefined ? (stack ?? message) : `${message}\n${describe(cause)}`;
}
