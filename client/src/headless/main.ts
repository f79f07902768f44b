/**
 * The entry point of `skein peer`: an ordinary device (runtime/open-app.ts) that runs unattended
 * in Node, with its database in a folder. It logs one line per event and shuts down cleanly on a
 * signal.
 */
import { CommanderError } from "commander";
import type { Kv } from "@skein/shared/device/kv.ts";
import { nameFault } from "@skein/shared/space/name.ts";
import { parseInviteLink } from "@skein/shared/space/invite-link.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { untilFilesAreSent } from "../engine/spaces/forget-space.ts";
import { relayOrigin } from "../transport/address.ts";
import { counted } from "../language/formatting.ts";
import { createFileDownloader } from "../runtime/api/file-downloader.ts";
import { type ExportedWithPrivate, exportWithPrivate } from "../runtime/api/export-private.ts";
import { fileNames } from "../model/export/file-names.ts";
import { hasConversations, readExports, writeExport } from "./export-folder.ts";
import { importSpace } from "./import-space.ts";
import { moveSpaces } from "./move-spaces.ts";
import { joinedBy, UsedLinks } from "../engine/invites/used-links.ts";
import { join } from "../node/joining.ts";
import { type PeerOptions, type PeerTask, readOptions } from "./options.ts";
import { machineName } from "../sdk/names.ts";
import { FolderRefused, openFolder, type PeerFolder, readFolder } from "../node/peer-folder.ts";
import { watchDevice, watchSpaces } from "./watch.ts";
import { ExportRefused } from "../runtime/api/transfer.ts";
import { SkeinError } from "../sdk/errors.ts";
import { isOutdatedError } from "../sdk/outdated.ts";
import { NodeDevice } from "../sdk/device.ts";
import { spacesOf } from "../sdk/joined-spaces.ts";
import { ownRelay } from "../sdk/device-facade.ts";
import { admitWith, rememberToken, untilAccepted } from "../sdk/tokens.ts";

const failed = 1;
const usageError = 2;
const endsWithinMs = 5_000;
const inviteLifeMs = 7 * 86_400_000;

/** An expected failure, whose message tells the user what to do. */
class Refused extends Error {}

// Its files contain keys and messages, so only the owner may read them.
process.umask(0o077);
// As in a browser, an unhandled rejection does not end the process.
process.on("unhandledRejection", (error) => printError(describeError(error)));
process.exit(await main(process.argv.slice(2)));

async function main(args: readonly string[]): Promise<number> {
  try {
    const options = readOptions(args);
    if (options.name !== undefined && nameFault(options.name) !== undefined) {
      throw new Refused(
        `--name is ${nameFault(options.name)}. For example --name "Backup at home"`,
      );
    }
    await run(options);
    return 0;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode && usageError;
    const isExplained = [Refused, FolderRefused, ExportRefused, SkeinError].some(
      (each) => error instanceof each,
    );
    printError(isExplained && error instanceof Error ? error.message : describeError(error));
    return failed;
  }
}

function run(options: PeerOptions): Promise<void> {
  const { task } = options;
  switch (task.kind) {
    case "stay":
      return runUntilStopped(options, task.link);
    case "export":
      return exportAll(options, task.folder, task.withPrivate);
    case "import":
      return importAll(options, task);
    case "move":
      return withDevice(options, openFolder, undefined, async ({ app }) => {
        const token = process.env["SKEIN_SPACE_TOKEN"] ?? "";
        const refusal = await moveSpaces(spacesOf(app), task, token, say);
        if (refusal !== undefined) throw new Refused(refusal);
      });
  }
}

async function runUntilStopped(options: PeerOptions, link: string | undefined): Promise<void> {
  const invite = link === undefined ? undefined : parseInviteLink(link);
  if (invite?.kind === "refusal") {
    throw new Refused("--link is not a complete invite link. Copy it again and put it in quotes.");
  }
  const stopping = new AbortController();
  const { signal } = stopping;
  const stopped = new Promise<void>((done) => signal.addEventListener("abort", () => done()));
  for (const name of ["SIGTERM", "SIGINT"] as const) process.on(name, () => stopping.abort());
  await withDevice(options, openFolder, invite?.origin, async ({ app, kv }) => {
    const { name } = options;
    const known = app.me.get()?.name;
    if (name !== undefined && known !== undefined && name !== known) await app.rename(name);
    const stopWatching = [watchDevice(app, say), watchSpaces(app, say)];
    const links = new UsedLinks(kv);
    if (link !== undefined && !(await links.has(link)) && !(await joinedBy(app, links, link))) {
      const onJoined = (space: string): Promise<void> => links.add(link, space);
      const refusal = await join({ app, link, name: name ?? machineName(), say, signal, onJoined });
      if (refusal !== undefined) throw new Refused(refusal);
    }
    await stopped;
    for (const stop of stopWatching) stop();
    say("Stopped");
  });
}

async function exportAll(
  options: PeerOptions,
  target: string,
  withPrivate: boolean,
): Promise<void> {
  let hasMissingFiles = false;
  await withDevice(options, readFolder, undefined, async ({ app }) => {
    for (const space of [...spacesOf(app), ...(withPrivate ? await conversationsOf(app) : [])]) {
      await space.core.ready;
      hasMissingFiles ||= (await (await space.files()).missing()).length > 0;
    }
  });
  // Open the folder for writing only to download missing files. If a running peer holds it, that
  // peer has already fetched all that is available.
  const open = hasMissingFiles ? openOrRead : readFolder;
  await withDevice(options, open, undefined, async ({ app, isReader }) => {
    const conversations = withPrivate ? await conversationsOf(app) : [];
    if (isReader) for (const { catalog } of conversations) catalog.lead(async () => true);
    const nameFor = fileNames();
    // A space that cannot be exported, perhaps permanently, must not block the others.
    const refusals: string[] = [];
    for (const space of spacesOf(app)) {
      const name = space.name.get();
      // The note list may lag behind the log after an interruption. Update it for reading only.
      if (isReader) space.catalog.lead(async () => true);
      const fetching = isReader ? {} : { bring: createFileDownloader() };
      const done = await writeExport<ExportedWithPrivate>(target, nameFor(name), (to) =>
        withPrivate ? exportWithPrivate(app, space, to, fetching) : space.exportTo(to, fetching),
      ).catch((error: unknown) => {
        if (!(error instanceof ExportRefused)) throw error;
        refusals.push(error.message);
      });
      const problem = app.troubles.get().find(({ kind }) => kind === "storage failed");
      if (problem !== undefined && "detail" in problem) {
        throw new Refused(`${options.data} cannot be read: ${problem.detail}`);
      }
      if (done === undefined) continue;
      const { missing, isBehind, skipped = [] } = done.written;
      refusals.push(...skipped.map((each) => `“${each}” is still syncing and is not included.`));
      const but =
        missing === 0 ? "" : `, without ${counted(missing, "file")} missing from this peer`;
      say(`Wrote “${name}” to ${done.folder}${but}`);
      if (isBehind) say("Some changes were still syncing and are not included.");
    }
    if (refusals.length > 0) throw new ExportRefused(refusals.join("\n"));
  });
}

/** Resolves once conversations are listed. A direct one must first have its messages read. */
async function conversationsOf(app: Engine): Promise<Space[]> {
  const inner = spacesOf(app).flatMap((space) => space.conversations.all.get());
  const conversations = inner.flatMap(({ tag }) => app.space(tag) ?? []);
  for (const each of conversations) (await each.chat.open(each.core.documents.general)).close();
  return conversations;
}

function openOrRead(folder: string): PeerFolder {
  try {
    return openFolder(folder);
  } catch (error) {
    if (error instanceof FolderRefused) return readFolder(folder);
    throw error;
  }
}

async function importAll(
  options: PeerOptions,
  { folder, relay, namesAuthors }: Extract<PeerTask, { kind: "import" }>,
): Promise<void> {
  const files = await readExports(folder);
  if (files.length === 0) throw new Refused(`No Skein export found in ${folder}.`);
  await withDevice(options, openFolder, relay, async ({ app, kv }) => {
    if (app.me.get() === undefined) await app.introduce(options.name ?? machineName());
    const stopWatching = watchDevice(app, say);
    for (const found of files) {
      const { file } = found;
      const token = process.env["SKEIN_SPACE_TOKEN"] ?? "";
      const space = await importSpace(app, found, { namesAuthors }, admitWith(token));
      say(`Imported “${file.name}”; uploading it to the relay`);
      if (hasConversations(found)) say("Its private conversations were not imported.");
      await untilAccepted(app, space, token);
      await space.core.untilSent(space.core.head.get());
      await untilFilesAreSent(kv, space.tag);
      const expiresMs = Date.now() + inviteLifeMs;
      const invite = await space.createInvite({ role: "owner", expiresMs, uses: undefined });
      if (invite.kind === "failed")
        throw new Refused(`Could not create an invite link: ${invite.detail}`);
      say(`Who opens this link within a week owns “${file.name}”: ${invite.url}`);
    }
    stopWatching();
  });
}

interface RunningDevice {
  readonly app: Engine;
  readonly kv: Kv;
  /** True if the folder is open read-only, because another process may be using it. */
  readonly isReader: boolean;
}

/** Opens the device in the folder, runs `task`, and always closes the device. */
async function withDevice(
  { data, relayOnly, task: { kind } }: PeerOptions,
  open: (folder: string) => PeerFolder,
  origin: string | undefined,
  task: (device: RunningDevice) => Promise<void>,
): Promise<void> {
  const folder = open(data);
  const { kv, isReader } = folder;
  const device = new NodeDevice(folder, {
    data,
    relayOnly,
    keepsFiles: true,
    onError: (error) => printError(isOutdatedError(error) ? error.message : describeError(error)),
  });
  try {
    const relay = (await ownRelay(kv)) ?? relayOrigin(origin ?? "");
    if (relay === undefined) {
      throw new Refused(
        `The peer in ${data} has not joined a space yet. Start it with --link and a full invite link.`,
      );
    }
    // Store the token for one relay only: the operators of others must not learn it.
    if (kind === "stay")
      await rememberToken(kv, relayOrigin(origin ?? "") ?? relay, process.env["SKEIN_SPACE_TOKEN"]);
    await task({ app: await device.start(relay), kv, isReader });
  } finally {
    const hanging = setTimeout(() => process.exit(failed), endsWithinMs);
    await device.close();
    clearTimeout(hanging);
  }
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}

function printError(line: string): void {
  process.stderr.write(`${line}\n`);
}

function describeError(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
