/** The `skein admin` command. Results go to standard output; progress and questions to standard error. */
import { resolve } from "node:path";
import type { Command } from "commander";
import { type Config, readConfig } from "../base/config.ts";
import { unknownVariables } from "../base/ignored-settings.ts";
import { openBucket } from "../blobs/open-bucket.ts";
import { addEnvFileOptions, newCommand, requireValue, runCommand } from "./command-line.ts";
import type { Context, Report } from "./context.ts";
import type { Progress } from "./copy.ts";
import { showLink } from "./link-command.ts";
import { deleteSpace, labelSpace, listSpaces, unblockSpace } from "./spaces.ts";
import { confirm, type Terminal } from "./terminal.ts";
import { backup, migrate, restore } from "./transfers.ts";

type Flag<Name extends string> = Readonly<Partial<Record<Name, boolean>>>;
type Task = (context: Context, config: Config) => Promise<Report>;

/** Returns the exit code: 0 on success, 1 on failure, 2 for wrong arguments or settings. */
export function adminMain(args: readonly string[], terminal: Terminal = process): Promise<number> {
  const program = newCommand("skein admin", terminal)
    .description(
      "Inspect, back up and maintain a relay's data. " +
        "Run it as the relay's user or as root, with the relay's SKEIN_ variables. " +
        "An interrupted restore or migration resumes when you run it again.",
    )
    .option("--data <folder>", "the data folder; overrides SKEIN_DATA", requireValue)
    .option("--json", "print the result as JSON")
    .option("-y, --yes", "do not ask before deleting or replacing data")
    .helpCommand(false);
  addEnvFileOptions(program);
  const run = (task: Task): Promise<void> => runTask(program, terminal, task);

  program.commandsGroup("While the relay runs:");
  program
    .command("link")
    .description("print the link and QR code for creating spaces")
    .option("--replace", "make a new link, and end the previous one")
    .action(({ replace = false }: Flag<"replace">) => {
      const hasColours = terminal.stdout.isTTY === true;
      return run((context, { spaceToken }) =>
        showLink(context, { replace, chosenToken: spaceToken, hasColours }),
      );
    });
  program
    .command("spaces")
    .description("list groups with their size and last activity")
    .option("--all", "list each conversation and personal space too")
    .action(({ all = false }: Flag<"all">) => run((context) => listSpaces(context, all)));
  program
    .command("label")
    .description("name a space in that list")
    .argument("<space>", "its id", requireValue)
    .argument("<text>", 'the label; "" removes it')
    .action((tag: string, text: string) => run((context) => labelSpace(context, tag, text)));
  program
    .command("delete")
    .description("delete a space and block it")
    .argument("<space>", "its id", requireValue)
    .option("--sponsored", "include the spaces that its members created on a private relay")
    .action((tag: string, { sponsored = false }: Flag<"sponsored">) =>
      run((context) => deleteSpace(context, tag, sponsored)),
    );
  program
    .command("unblock")
    .description("let members upload a deleted space again")
    .argument("<space>", "its id", requireValue)
    .action((tag: string) => run((context) => unblockSpace(context, tag)));
  program
    .command("backup")
    .description("write a verified backup")
    .argument("<folder>", "a new folder", requireValue)
    .action((folder: string) => run((context) => backup(context, resolve(folder))));

  program.commandsGroup("With the relay stopped:");
  program
    .command("restore")
    .description("replace the relay's data with a backup")
    .argument("<folder>", "the backup", requireValue)
    .option(
      "--keep-links",
      "keep invite and setup links; safe if no relay has run since the backup",
    )
    .action((folder: string, { keepLinks = false }: Flag<"keepLinks">) =>
      run((context) => restore(context, resolve(folder), keepLinks)),
    );
  program
    .command("migrate")
    .description("copy SQLite in SKEIN_DATA to PostgreSQL at SKEIN_DATABASE_URL")
    .option("--replace", "discard what PostgreSQL already holds")
    .action(({ replace = false }: Flag<"replace">) => run((context) => migrate(context, replace)));

  return runCommand(program, args, terminal);
}

/** Runs a subcommand with the relay's settings, and prints its report. */
async function runTask(program: Command, terminal: Terminal, task: Task): Promise<void> {
  const flags = program.opts<{ data?: string; json?: true; yes?: true }>();
  const verdict = readConfig(terminal.env);
  if (verdict.kind === "refused") program.error(verdict.problems.join("\n"));
  const warn = (text: string): void => void terminal.stderr.write(`${text}\n`);
  // With a misspelt database URL, a backup would copy the wrong database.
  for (const warning of unknownVariables(terminal.env)) warn(warning);
  const { dataFolder, databaseUrl, s3 } = verdict.config;
  const context: Context = {
    dataFolder: resolve(flags.data ?? dataFolder),
    databaseUrl,
    bucket: await openBucket(s3, warn),
    progress: progressOn(terminal),
    confirm: async (warning) => (flags.yes ? undefined : confirm(terminal, warning)),
  };
  const { text, json } = await task(context, verdict.config);
  terminal.stdout.write(`${flags.json ? JSON.stringify(json) : text}\n`);
}

/** One updating line per step on a terminal, and a line every five seconds in a log. */
function progressOn({ stderr }: Terminal): Progress {
  const startMs = performance.now();
  let shown = "0";
  return (step, done, total) => {
    const percent = Math.floor((100 * done) / total);
    const key = stderr.isTTY
      ? `${step} ${percent}`
      : `${Math.floor((performance.now() - startMs) / 5_000)}`;
    if (key === shown && done < total) return;
    shown = key;
    const end = stderr.isTTY && done < total ? "\r" : "\n";
    stderr.write(`${step}: ${percent}% (${done} of ${total})${end}`);
  };
}
