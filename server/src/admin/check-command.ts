/** What `skein doctor` and `skein check-turn` share: two options, the report and the exit code. */
import { readFileSync } from "node:fs";
import type { Command } from "commander";
import { exitCodes, messageOf, requireValue, runCommand } from "./command-line.ts";
import type { Terminal } from "./terminal.ts";

interface Checks<Finding> {
  /** Gets the PEM text of `--ca`, if given. Throws if wrong input keeps the checks from starting. */
  readonly run: (extraCa: readonly string[]) => Promise<readonly Finding[]>;
  readonly format: (finding: Finding) => string;
}

/** Returns the exit code: 0 if no check failed, 1 if one did, 2 for wrong arguments or settings. */
export async function runChecks<Finding extends { readonly status: string }>(
  command: Command,
  args: readonly string[],
  terminal: Terminal,
  { run, format }: Checks<Finding>,
): Promise<number> {
  let ok = true;
  command
    .option("--ca <file>", "also trust this PEM certificate", requireValue)
    .option("--json", "print the result as JSON")
    .action(async () => {
      const { ca, json } = command.opts<{ ca?: string; json?: true }>();
      try {
        const checks = await run(ca === undefined ? [] : [readFileSync(ca, "utf8")]);
        ok = checks.every(({ status }) => status !== "failed");
        const text = json ? JSON.stringify({ ok, checks }) : checks.map(format).join("\n");
        terminal.stdout.write(`${text}\n`);
      } catch (error) {
        command.error(messageOf(error));
      }
    });
  const code = await runCommand(command, args, terminal);
  return ok ? code : exitCodes.failed;
}
