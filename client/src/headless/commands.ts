/** `skein send`, `skein tail` and `skein note`, built on the SDK. */
import { createReadStream, openAsBlob } from "node:fs";
import { stat, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import { Command, CommanderError, InvalidArgumentError, Option } from "commander";
import { textOfBytes } from "../model/import/text-of-file.ts";
import {
  type Message,
  openSkein,
  type ReceiptLevel,
  SkeinError,
  type SkeinSpace,
} from "../sdk/index.ts";
import { markdownBytesMax } from "../sdk/notes.ts";

interface Flags {
  readonly data: string;
  readonly timeout: number;
  readonly link?: string;
  readonly name?: string;
  readonly space?: string;
}

type SendFlags = Flags & { channel: string; wait: ReceiptLevel; file?: string[]; replyTo?: string };
type TailFlags = Flags & { channel?: string; lines: number; json?: true };
type GetFlags = Flags & { output?: string };
type PutFlags = Flags & { base?: string; create?: true };

const exitCodes = { failed: 1, usage: 2, unconfirmed: 3 } as const;

/** @param args begin with the subcommand. Failures set `process.exitCode`. */
export async function deviceCommand(args: readonly string[]): Promise<void> {
  const program = new Command("skein").exitOverride();
  command(program, "send [text...]", "Send a message. Without text or files, reads standard input.")
    .option("--channel <channel>", "name or id", "general")
    .option("--file <path>", "attach a file; repeatable", (path: string, paths?: string[]) => [
      ...(paths ?? []),
      path,
    ])
    .option("--reply-to <id>", "the message to reply to")
    .addOption(
      new Option("--wait <level>", "receipt to wait for")
        .choices(["sent", "delivered", "read"])
        .default("sent"),
    )
    .action(send);
  command(program, "tail", "Print recent messages, then new ones until stopped.")
    .option("--channel <channel>", "name or id (default: all)")
    .option("-n, --lines <count>", "recent messages per channel", wholeNumber, 10)
    .option("--json", "print one JSON object per line")
    .action(tail);
  const note = program.command("note").description("Read and write notes as Markdown.");
  command(note, "get <note>", "Print a note, given its title or id.")
    .option("-o, --output <file>", "write it to this file, as UTF-8")
    .action(get);
  command(note, "put <note> [file]", "Update a note from a file or standard input.")
    .option("--base <file>", "the text you started from; edits made since then are kept")
    .option("--create", "create the note if it does not exist")
    .action(put);

  // The reader of a pipe, such as `head`, has had enough.
  process.stdout.on("error", ({ code }: NodeJS.ErrnoException) =>
    process.exit(code === "EPIPE" ? 0 : exitCodes.failed),
  );
  try {
    await program.parseAsync(args, { from: "user" });
  } catch (error) {
    if (error instanceof CommanderError) process.exitCode = error.exitCode && exitCodes.usage;
    else if (isTimeout(error)) warn("The relay did not answer in time.", exitCodes.failed);
    else if (error instanceof Error && "code" in error) warn(error.message, exitCodes.failed);
    else throw error;
  }
}

const command = (parent: Command, usage: string, description: string): Command =>
  parent
    .command(usage)
    .description(description)
    .option("--data <folder>", "the device folder", "peer")
    .option("--link <link>", "an invite link; it is only used the first time")
    .option("--name <name>", "the name that others see")
    .option("--space <space>", "name or id, if the device is in several")
    .option("--timeout <seconds>", "how long to wait for the relay", wholeNumber, 30);

async function send(words: readonly string[], flags: SendFlags): Promise<void> {
  const files = await Promise.all((flags.file ?? []).map(fileAt));
  const given = words.join(" ");
  const text =
    given === "-" || words.length + files.length === 0 ? (await readText("-")).trimEnd() : given;
  await inSpace(flags, async (space) => {
    const post = (): Promise<Message> =>
      space.send(flags.channel, text, { files, replyTo: flags.replyTo });
    const message = await post().catch(async (error: unknown) => {
      if (!isNotFound(error)) throw error;
      // The channel or the parent message may be newer than this folder.
      await refresh(space, flags);
      return post();
    });
    process.stdout.write(`${message.id}\n`);
    await confirm(space.waitFor(message, flags.wait, deadline(flags)), flags.wait);
  });
}

function tail(flags: TailFlags): Promise<void> {
  return inSpace(flags, async (space) => {
    await refresh(space, flags);
    const stop = new AbortController();
    for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => stop.abort());
    const stream = space.subscribe({ channel: flags.channel, signal: stop.signal });
    let channels = await space.channels();
    const print = async (message: Message): Promise<void> => {
      const { channel, sentAt, author, text, files } = message;
      if (!channels.some(({ id }) => id === channel)) channels = await space.channels();
      const channelName = channels.find(({ id }) => id === channel)?.name;
      const body = [text, ...files.map(({ name }) => `[${name}]`)].join(" ");
      const line = flags.json
        ? JSON.stringify({ ...message, channelName })
        : `${sentAt.toISOString()} #${channelName} ${author.name}: ${body}`.replaceAll(
            "\n",
            "\n  ",
          );
      process.stdout.write(`${printable(line)}\n`);
    };
    const printed = new Set<string>();
    for (const channel of flags.channel === undefined
      ? channels.map(({ id }) => id)
      : [flags.channel]) {
      for (const message of await space.messages(channel, { limit: flags.lines })) {
        printed.add(message.id);
        await print(message);
      }
    }
    for await (const message of stream) if (!printed.has(message.id)) await print(message);
  });
}

function get(note: string, flags: GetFlags): Promise<void> {
  return inSpace(flags, async (space) => {
    await refresh(space, flags);
    const markdown = await space.readNote(note);
    if (flags.output !== undefined && flags.output !== "-") await writeFile(flags.output, markdown);
    else process.stdout.write(process.stdout.isTTY ? printable(markdown) : markdown);
  });
}

async function put(note: string, file: string | undefined, flags: PutFlags): Promise<void> {
  const markdown = await readText(file ?? "-");
  // A failed command earlier in a pipe must not erase the note.
  if (markdown === "")
    throw new SkeinError(
      "invalid-input",
      "The input is empty. To clear the note, pass a blank line.",
    );
  const base = flags.base === undefined ? undefined : await readText(flags.base);
  await inSpace(flags, async (space) => {
    await refresh(space, flags);
    await space.updateNote(note, markdown, { base }).catch((error: unknown) => {
      if (!flags.create || !isNotFound(error)) throw error;
      return space.createNote(note, markdown);
    });
    await confirm(space.sync(deadline(flags)), "sent");
  });
}

async function inSpace(flags: Flags, task: (space: SkeinSpace) => Promise<void>): Promise<void> {
  const { data, name, link } = flags;
  const skein = await openSkein({ data, name, catchUpMs: flags.timeout * 1_000 });
  try {
    if (link === undefined && skein.spaces().length === 0) {
      throw new SkeinError(
        "not-found",
        `${data} is not in a space yet. Pass an invite with --link, or another folder with --data.`,
      );
    }
    const joined = link === undefined ? undefined : await skein.join(link, deadline(flags));
    await task(skein.space(flags.space ?? joined?.id));
  } finally {
    await skein.close();
  }
}

const refresh = (space: SkeinSpace, flags: Flags): Promise<void> =>
  space.sync(deadline(flags)).catch((error: unknown) => {
    if (!isTimeout(error)) throw error;
    warn("Not in sync with the relay. Using this device's copy.");
  });

const confirm = (wait: Promise<void>, level: ReceiptLevel): Promise<void> =>
  wait.catch((error: unknown) => {
    if (!isTimeout(error)) throw error;
    warn(
      `Saved, but not ${level} yet. Do not repeat it unless you discard this folder: unsent changes sync the next time it is used.`,
      exitCodes.unconfirmed,
    );
  });

/** @param path `-` for standard input. */
async function readText(path: string): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of (path === "-"
    ? process.stdin
    : createReadStream(path)) as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > markdownBytesMax)
      throw new SkeinError(
        "invalid-input",
        `The input is larger than ${markdownBytesMax / 1e6} MB.`,
      );
    chunks.push(chunk);
  }
  const read = textOfBytes(Buffer.concat(chunks));
  if (read === undefined || read.guessed !== undefined) {
    throw new SkeinError(
      "invalid-input",
      "The input is not UTF-8 or UTF-16 text. Save it as UTF-8.",
    );
  }
  return read.text.replaceAll(/\r\n?/g, "\n");
}

async function fileAt(path: string): Promise<File> {
  if (!(await stat(path)).isFile()) throw new SkeinError("invalid-input", `${path} is not a file.`);
  return new File([await openAsBlob(path)], basename(path));
}

function wholeNumber(text: string): number {
  if (!/^\d{1,6}$/.test(text)) throw new InvalidArgumentError("Use a whole number below 1000000.");
  return Number(text);
}

function warn(line: string, exitCode?: number): void {
  process.stderr.write(`${printable(line)}\n`);
  process.exitCode ??= exitCode;
}

/** Escapes control characters, so that members' text cannot drive the terminal. JSON stays valid. */
const printable = (text: string): string =>
  text.replaceAll(
    /[^\P{Cc}\n\t]/gu,
    (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

const deadline = ({ timeout }: Flags): { signal: AbortSignal } => ({
  signal: AbortSignal.timeout(timeout * 1_000),
});
const isTimeout = (error: unknown): boolean =>
  error instanceof Error && error.name === "TimeoutError";
const isNotFound = (error: unknown): boolean =>
  error instanceof SkeinError && error.code === "not-found";
