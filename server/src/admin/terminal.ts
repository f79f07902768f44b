/** The parts of `process` that the operator's commands use. */
export interface Terminal {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdin: NodeJS.ReadableStream & { readonly isTTY?: boolean };
  readonly stdout: { write(text: string): unknown };
  readonly stderr: { write(text: string): unknown; readonly isTTY?: boolean };
}

/** With `--json`, standard output is JSON on failure too. */
export function reportFailure(terminal: Terminal, args: readonly string[], error: unknown): void {
  const message = error instanceof Error ? error.message : String(error);
  terminal.stderr.write(`${message}\n`);
  if (args.includes("--json")) terminal.stdout.write(`${JSON.stringify({ error: message })}\n`);
}
