/** The `skein service` command, which manages one relay under systemd. */
import { existsSync } from "node:fs";
import { findPackageJSON } from "node:module";
import { dirname, join } from "node:path";
import { AdminError } from "../admin/admin-store.ts";
import { newCommand, parseSetting, requireValue, runCommand } from "../admin/command-line.ts";
import { confirm, type Terminal } from "../admin/terminal.ts";
import { type Setting, settings } from "../base/settings.ts";
import { install } from "./install.ts";
import { type Machine, pathsBelow, runner, type ServiceContext } from "./machine.ts";
import { rollback, upgrade } from "./upgrade.ts";

interface Flags {
  readonly dryRun?: true;
  readonly yes?: true;
}

/** Returns the exit code: 0 on success, 1 on failure, 2 for wrong arguments. */
export function serviceMain(
  args: readonly string[],
  terminal: Terminal = process,
  machine?: Machine,
): Promise<number> {
  const program = newCommand("skein service", terminal)
    .description(
      "Install or upgrade the relay as a systemd service. Run it as root. Other settings go in /etc/skein/skein.env.",
    )
    .option("--dry-run", "show what would change, and stop")
    .option("-y, --yes", "do not ask first")
    .helpCommand(false);
  const context = (): ServiceContext => contextOf(program.opts<Flags>(), terminal, machine);

  // The settings that options change, by variable name.
  const changes: Record<string, string> = {};
  const change = (setting: Setting<unknown>) => (text: string) =>
    (changes[setting.name] = String(parseSetting(setting, text)));
  program
    .command("install")
    .description("run the relay as an unprivileged systemd service, or change its options")
    .option("--domain <name>", "the domain name to get a certificate for", change(settings.domain))
    .option(
      "--backups <folder>",
      "the folder for daily backups, best on another disk, or off",
      change(settings.backups),
    )
    .action(() => install(context(), changes, terminal.stdout.isTTY === true));
  program
    .command("upgrade")
    .description("switch to another package, and back if it does not start")
    .argument("<file>", "the package, as `npm pack` makes it", requireValue)
    .action((file: string) => upgrade(context(), file));
  program
    .command("rollback")
    .description("undo the last upgrade")
    .action(() => rollback(context()));
  return runCommand(program, args, terminal);
}

function contextOf({ dryRun, yes }: Flags, terminal: Terminal, machine?: Machine): ServiceContext {
  const { root, packageFolder } = machine ?? thisMachine(dryRun === true);
  const print = (text: string): void => void terminal.stdout.write(`${text}\n`);
  return {
    root,
    packageFolder,
    paths: pathsBelow(root),
    run: runner(terminal.env),
    print,
    async approve(plan) {
      print(plan);
      if (!dryRun && !yes) await confirm(terminal, "");
      return !dryRun;
    },
  };
}

function thisMachine(isDryRun: boolean): Machine {
  const packageFolder = dirname(findPackageJSON(import.meta.url) ?? "");
  if (!existsSync(join(packageFolder, "dist/cli.js"))) {
    throw new AdminError("Run this from the installed package, which `npm pack` makes.");
  }
  if (!isDryRun && !existsSync("/run/systemd/system")) {
    throw new AdminError("systemd is not running here. Use `skein serve --domain NAME` instead.");
  }
  if (!isDryRun && process.getuid?.() !== 0) throw new AdminError("Run this as root, with sudo.");
  // The service's user must be able to read the program.
  process.umask(0o022);
  return { root: "/", packageFolder };
}
