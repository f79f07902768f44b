/** The `skein` command: handles the shared options and runs a subcommand from commands.ts. */
import { Command } from "commander";
import manifest from "../../package.json" with { type: "json" };
import { addEnvFileOptions, exitCodes } from "../../server/src/admin/command-line.ts";
import { loadEnvFile } from "../../server/src/base/env-file.ts";
import { setUpDeviceTls, setUpRelayTls } from "./certificates.ts";
import { subcommands } from "./commands.ts";

interface EnvFile {
  readonly path: string;
  readonly isLoadedBySystemd: boolean;
}

const program: Command = new Command("skein")
  .description(manifest.description)
  .version(manifest.version)
  .enablePositionalOptions()
  .helpCommand(false)
  .addHelpText("after", "\nRun skein COMMAND --help for the options of a command.")
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : exitCodes.usage));

const cliArgs = process.argv.slice(2);
if (cliArgs[0] === "help") cliArgs.splice(0, Infinity, ...cliArgs.slice(1), "--help");

const envFiles: EnvFile[] = [];
for (const [name, { summary, readsEnvFile, run }] of Object.entries(subcommands)) {
  const command = program
    .command(name)
    .summary(summary)
    .version(manifest.version, "--version")
    .helpOption(false)
    .allowUnknownOption()
    .allowExcessArguments()
    .action(async () => {
      if (readsEnvFile) {
        loadEnvFiles(envFiles);
        setUpRelayTls();
      } else setUpDeviceTls();
      const code = await run(cliArgs.slice(cliArgs.indexOf(name) + 1));
      if (code !== undefined) process.exitCode = code;
    });
  if (!readsEnvFile) continue;
  addEnvFileOptions(command)
    .on("option:env-file", (path: string) => envFiles.push({ path, isLoadedBySystemd: false }))
    .on("option:systemd-env-file", (path: string) =>
      envFiles.push({ path, isLoadedBySystemd: true }),
    );
}

await program.parseAsync(cliArgs, { from: "user" });

/** The last file takes precedence. Without an `--env-file`, `.env` supplies what is still unset. */
function loadEnvFiles(files: readonly EnvFile[]): void {
  const warn = (text: string): void => void process.stderr.write(`${text}\n`);
  const problems = files
    .toReversed()
    .flatMap(({ path, isLoadedBySystemd }) =>
      loadEnvFile(process.env, path, { warn, isLoadedBySystemd }),
    );
  if (files.every(({ isLoadedBySystemd }) => isLoadedBySystemd))
    problems.push(...loadEnvFile(process.env, undefined, { warn }));
  if (problems.length > 0) program.error(problems.join("\n"));
}
