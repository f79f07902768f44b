/** Parses the command-line options of `skein peer`. */
import { resolve } from "node:path";
import { Command, InvalidArgumentError, Option } from "commander";
import { type RelayOrigin, relayOrigin } from "../transport/address.ts";

export interface PeerOptions {
  /** The peer's data folder. */
  readonly data: string;
  /** The name that members see. Undefined keeps the current one, at first the machine's. */
  readonly name: string | undefined;
  /** Hides the IP address from members. Undefined keeps the current setting, at first false. */
  readonly relayOnly: boolean | undefined;
  readonly task: PeerTask;
}

export type PeerTask =
  | { readonly kind: "stay"; readonly link: string | undefined }
  | { readonly kind: "move"; readonly to: RelayOrigin; readonly from: RelayOrigin | undefined }
  | { readonly kind: "export"; readonly folder: string; readonly withPrivate: boolean }
  | {
      readonly kind: "import";
      readonly folder: string;
      readonly relay: RelayOrigin | undefined;
      readonly namesAuthors: boolean;
    };

interface Flags {
  readonly link?: string;
  readonly export?: string;
  readonly import?: string;
  readonly moveTo?: RelayOrigin;
  readonly data: string;
  readonly name?: string;
  readonly relayOnly?: boolean;
  readonly private?: true;
  readonly relay?: RelayOrigin;
  readonly authors?: true;
  readonly moveFrom?: RelayOrigin;
}

/** Prints the help, or what is wrong with the arguments, and then throws a `CommanderError`. */
export function readOptions(args: readonly string[]): PeerOptions {
  const command: Command = peerCommand().parse(args, { from: "user" });
  const flags = command.opts<Flags>();
  if (flags.import === undefined && (flags.relay !== undefined || flags.authors))
    command.error("error: --relay and --authors require --import");
  if (flags.export === undefined && flags.private)
    command.error("error: --private requires --export");
  if (flags.moveTo === undefined && flags.moveFrom !== undefined)
    command.error("error: --move-from requires --move-to");
  const { data, name, relayOnly } = flags;
  return { data: resolve(data), name, relayOnly, task: taskOf(flags) };
}

function peerCommand(): Command {
  const tasks = [
    new Option("--link <link>", "join a space by an invite link, and run until stopped"),
    new Option("--export <folder>", "write its spaces as Markdown and JSON, even while it runs"),
    new Option("--import <folder>", "make new spaces from an export, and print links to them"),
  ].map((option) => option.argParser(requireValue));
  const move = new Option("--move-to <address>", "switch its spaces to a relay's new address");
  const command = new Command("skein peer")
    .exitOverride()
    .description(
      "A device without a screen, which keeps a whole copy of your spaces. " +
        "Without a task, it syncs the spaces that it has joined until it is stopped.",
    )
    .optionsGroup("Tasks (at most one):");
  for (const task of [...tasks, move.argParser(parseRelay)]) {
    task.conflicts(command.options.map((earlier) => earlier.attributeName()));
    command.addOption(task);
  }
  return command
    .optionsGroup("Options:")
    .option("--data <folder>", "where it stores everything, with its keys", requireValue, "peer")
    .option("--name <name>", "the name that others see; the host name by default", requireValue)
    .option("--relay-only", "hide its address from members, by connecting only through relays")
    .option("--no-relay-only", "undo --relay-only, which the folder remembers")
    .option("--private", "with --export: include its private channels and direct conversations")
    .option("--relay <address>", "with --import: the relay, if this peer knows none", parseRelay)
    .option("--authors", "with --import: write each message's author before it")
    .option("--move-from <address>", "with --move-to: the old one of several relays", parseRelay)
    .addHelpText(
      "after",
      "\nSet SKEIN_SPACE_TOKEN to import into a private relay, move to one, or upload spaces again to one that lost its data.",
    );
}

function taskOf(flags: Flags): PeerTask {
  if (flags.moveTo !== undefined) return { kind: "move", to: flags.moveTo, from: flags.moveFrom };
  if (flags.export !== undefined)
    return { kind: "export", folder: resolve(flags.export), withPrivate: flags.private === true };
  if (flags.import === undefined) return { kind: "stay", link: flags.link };
  const { relay, authors = false } = flags;
  return { kind: "import", folder: resolve(flags.import), relay, namesAuthors: authors };
}

/** Commander accepts an empty value, and takes the next option for a value that was left out. */
function requireValue(text: string): string {
  if (text === "" || text.startsWith("--")) throw new InvalidArgumentError("It needs a value.");
  return text;
}

function parseRelay(text: string): RelayOrigin {
  const origin = relayOrigin(text);
  if (origin !== undefined) return origin;
  throw new InvalidArgumentError("It is not a relay address. For example https://skein.example");
}
