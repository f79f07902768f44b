/** What the operator's commands share: commander's output, exit codes and common options. */
import { Command, CommanderError, InvalidArgumentError } from "commander";
import { InvalidSetting } from "../base/setting-values.ts";
import type { Setting } from "../base/settings.ts";
import type { Terminal } from "./terminal.ts";

export const exitCodes = { ok: 0, failed: 1, usage: 2 } as const;

/** A command that writes to `terminal`, and throws instead of ending the process. */
export function newCommand(name: string, { stdout, stderr }: Terminal): Command {
  return new Command(name)
    .exitOverride()
    .configureHelp({ showGlobalOptions: true })
    .configureOutput({
      writeOut: (text) => stdout.write(text),
      writeErr: (text) => stderr.write(text),
    });
}

/**
 * Returns the exit code: 2 for wrong arguments and for `command.error`, and 1 if the action throws
 * anything else. With `--json`, standard output is JSON on failure too.
 */
export async function runCommand(
  command: Command,
  args: readonly string[],
  terminal: Terminal,
): Promise<number> {
  try {
    await command.parseAsync(args, { from: "user" });
    return exitCodes.ok;
  } catch (error) {
    const isPrinted = error instanceof CommanderError;
    if (isPrinted && error.exitCode === 0) return exitCodes.ok;
    // There was no subcommand, and commander has listed them.
    if (isPrinted && error.code === "commander.help") return exitCodes.usage;
    const message = messageOf(error);
    if (!isPrinted) terminal.stderr.write(`${message}\n`);
    if (args.includes("--json")) terminal.stdout.write(`${JSON.stringify({ error: message })}\n`);
    return isPrinted ? exitCodes.usage : exitCodes.failed;
  }
}

export const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** Commander accepts an empty value, and takes the next option for a value that was left out. */
export function requireValue(text: string): string {
  if (text === "" || text.startsWith("--")) throw new InvalidArgumentError("It needs a value.");
  return text;
}

/** Parses the value of an option that stands for a relay setting. */
export function parseSetting<Value>({ parse, example }: Setting<Value>, text: string): Value {
  const value = parse(requireValue(text));
  if (!(value instanceof InvalidSetting)) return value;
  throw new InvalidArgumentError(`It ${value.because}. For example ${example}`);
}

/** `skein` loads these files before it starts a subcommand, which only has to accept the options. */
export function addEnvFileOptions(command: Command): Command {
  return command
    .option("--env-file <file>", "the settings file to read instead of ./.env", requireValue)
    .option(
      "--systemd-env-file <file>",
      "a copy of the unit's EnvironmentFile, to apply the lines that systemd misreads",
      requireValue,
    );
}
