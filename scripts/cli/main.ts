/** The `skein` command: handles the shared options and runs a subcommand from commands.ts. */
import { parseArgs } from "node:util";
import { Command } from "commander";
import manifest from "../../package.json" with { type: "json" };
import { loadEnvFile } from "../../server/src/base/env-file.ts";
import { subcommands } from "./commands.ts";

const usageError = 2;

const program: Command = new Command("skein")
  .description(manifest.description)
  .version(manifest.version)
  .enablePositionalOptions()
  .helpCommand(false)
  .addHelpText("after", "\nRun skein COMMAND --help for the options of a command.")
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : usageError));

const words = process.argv.slice(2);
if (words[0] === "help") words.splice(0, Infinity, ...words.slice(1), "--help");

for (const [name, { summary, readsEnvFile, run }] of Object.entries(subcommands)) {
  program
    .command(name)
    .summary(summary)
    .version(manifest.version, "--version")
    .helpOption(false)
    .allowUnknownOption()
    .allowExcessArguments()
    .action(async () => {
      const args = words.slice(words.indexOf(name) + 1);
      const code = await run(readsEnvFile ? applyEnvFiles(args) : args);
      if (code !== undefined) process.exitCode = code;
    });
}

await program.parseAsync(words, { from: "user" });

/** Returns the arguments without `--env-file`. Of several files, the last takes precedence. */
function applyEnvFiles(args: string[]): string[] {
  const options = { "env-file": { type: "string" } } as const;
  const { tokens } = parseArgs({ args, options, strict: false, tokens: true });
  const rest = [...args];
  const problems: string[] = [];
  for (const token of tokens.toReversed()) {
    if (token.kind !== "option" || token.name !== "env-file") continue;
    if (!token.value) program.error("--env-file needs the path of a file.");
    problems.push(...loadEnvFile(process.env, token.value));
    rest.splice(token.index, token.inlineValue ? 1 : 2);
  }
  if (rest.length === args.length) problems.push(...loadEnvFile(process.env));
  if (problems.length > 0) program.error(problems.join("\n"));
  return rest;
}
