/** `skein send`, `skein tail`, `skein note` and `skein credential`, built on the SDK. */
import { createReadStream, fstatSync, openAsBlob } from "node:fs";
import { stat, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import { Command, Option } from "commander";
import { decodeText } from "../model/text/decode-text.ts";
import { SkeinError } from "../sdk/errors.ts";
import { type Message, type ReceiptLevel } from "../sdk/index.ts";
import { markdownBytesMax } from "../sdk/notes.ts";
import { rememberFileBase, withFileBase } from "./file-base.ts";
import {
  command,
  confirm,
  deadline,
  type Flags,
  inSpace,
  onDevice,
  printable,
  refresh,
  runProgram,
  wholeNumber,
} from "./session.ts";

type SendFlags = Flags & {
  channel: string;
  wait: ReceiptLevel;
  file?: string[];
  keepLocation?: true;
  replyTo?: string;
  key?: string;
};
type TailFlags = Flags & { channel?: string; lines: number; json?: true; subscription?: string };
type GetFlags = Flags & { output?: string };
type PutFlags = Flags & { base?: string; overwrite?: true; create?: true };

/** @param args begin with the subcommand. Failures set `process.exitCode`. */
export async function deviceCommand(args: readonly string[]): Promise<void> {
  const program = new Command("skein").exitOverride();
  command(program, "send [text...]", "Send a message. Without text or files, reads standard input.")
    .option("--channel <channel>", "name or id", "general")
    .option("--file <path>", "attach a file; repeatable", (path: string, paths?: string[]) => [
      ...(paths ?? []),
      path,
    ])
    .option("--keep-location", "send photos and videos unchanged, with their metadata")
    .option("--reply-to <id>", "the message to reply to")
    .option("--key <key>", "send nothing if this folder has used the key in the channel")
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
    .addOption(
      new Option(
        "--subscription <name>",
        "resume after the last message printed under this name",
      ).conflicts("lines"),
    )
    .action(tail);
  command(
    program,
    "credential",
    "Print the device's keys as one secret, for SKEIN_CREDENTIAL.",
  ).action((flags: Flags) =>
    onDevice(flags, false, async (skein) => {
      process.stdout.write(`${await skein.credential(deadline(flags))}\n`);
    }),
  );
  const note = program.command("note").description("Read and write notes as Markdown.");
  command(note, "get <note>", "Print a note, given its title or id.")
    .option("-o, --output <file>", "write it to this file, as UTF-8")
    .action(get);
  command(note, "put <note> [file]", "Update a note from a file or standard input.")
    .option("--base <file>", "the text you started from (default: what this folder last read)")
    .addOption(
      new Option("--overwrite", "also replace edits that this folder has not read").conflicts(
        "base",
      ),
    )
    .option("--create", "create the note if it does not exist")
    .action(put);

  await runProgram(program, args);
}

async function send(words: readonly string[], flags: SendFlags): Promise<void> {
  const files = await Promise.all((flags.file ?? []).map(fileAt));
  const given = words.join(" ");
  const text =
    given === "-" || words.length + files.length === 0 ? (await readText("-")).trimEnd() : given;
  await inSpace(flags, async (space) => {
    const { replyTo, keepLocation, key } = flags;
    const post = (): Promise<Message> =>
      space.send(flags.channel, text, { files, keepLocation, replyTo, key });
    const message = await post().catch(async (error: unknown) => {
      if (!isNotFound(error)) throw error;
      // The channel or the parent message may be newer than this device's local data.
      await refresh(space, flags);
      return post();
    });
    process.stdout.write(`${message.id}\n`);
    const receipt = space.waitFor(message, flags.wait, deadline(flags)).catch((error: unknown) => {
      if (flags.key === undefined || !isNotFound(error)) throw error;
      // The message first sent with this idempotency key has been deleted since.
      return space.sync(deadline(flags));
    });
    await confirm(receipt, flags.wait);
  });
}

function tail(flags: TailFlags): Promise<void> {
  return inSpace(
    flags,
    async (space) => {
      await refresh(space, flags);
      const stop = new AbortController();
      for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => stop.abort());
      const name = flags.subscription;
      const stream = space.subscribe({ name, channel: flags.channel, signal: stop.signal });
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
        // A message counts as handled only once it has left this process. A failure ends the process.
        await new Promise<void>((written) => {
          process.stdout.write(`${printable(line)}\n`, (error) => error ?? written());
        });
      };
      const printed = new Set<string>();
      for (const channel of flags.channel === undefined
        ? channels.map(({ id }) => id)
        : [flags.channel]) {
        for (const message of await space.messages(channel, {
          limit: name === undefined ? flags.lines : 0,
        })) {
          printed.add(message.id);
          await print(message);
        }
      }
      for await (const message of stream) if (!printed.has(message.id)) await print(message);
    },
    { listens: true },
  );
}

function get(note: string, flags: GetFlags): Promise<void> {
  return inSpace(flags, async (space) => {
    await refresh(space, flags);
    const markdown = await space.readNote(note);
    const { output = "-" } = flags;
    if (output !== "-") await writeFile(output, markdown);
    else process.stdout.write(process.stdout.isTTY ? printable(markdown) : markdown);
    if (output !== "-" || fstatSync(process.stdout.fd).isFile())
      await rememberFileBase(space, note);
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
    const { overwrite } = flags;
    const update = (): Promise<void> => space.updateNote(note, markdown, { base, overwrite });
    const isFile = (file ?? "-") !== "-" || fstatSync(process.stdin.fd).isFile();
    await (isFile ? withFileBase(space, note, update) : update()).catch((error: unknown) => {
      if (!flags.create || !isNotFound(error)) throw error;
      return space.createNote(note, markdown);
    });
    await confirm(space.sync(deadline(flags)), "sent");
  });
}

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
  const read = await decodeText(Buffer.concat(chunks));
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

const isNotFound = (error: unknown): boolean =>
  error instanceof SkeinError && error.code === "not-found";
