/** The parts of `process` that the operator's commands use. */
import { createInterface } from "node:readline";
import { AdminError } from "./admin-store.ts";

export interface Terminal {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdin: NodeJS.ReadableStream & { readonly isTTY?: boolean };
  readonly stdout: { write(text: string): unknown; readonly isTTY?: boolean };
  readonly stderr: { write(text: string): unknown; readonly isTTY?: boolean };
}

/** Rejects unless the operator agrees. */
export async function confirm({ stdin, stderr }: Terminal, warning: string): Promise<void> {
  if (stdin.isTTY !== true) {
    throw new AdminError(`${warning}\nNothing was changed. Add --yes to go ahead.`);
  }
  stderr.write(`${warning}\nContinue? [y/N] `);
  const lines = createInterface({ input: stdin });
  const answer = await lines[Symbol.asyncIterator]().next();
  lines.close();
  if (answer.done || !/^y(es)?$/i.test(answer.value.trim())) {
    throw new AdminError("Cancelled. Nothing was changed.");
  }
}
