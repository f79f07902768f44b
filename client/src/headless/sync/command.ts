/** `skein sync FOLDER` syncs a space's notes with Markdown files (docs/folder-sync.md). */
import { existsSync, mkdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { Command } from "commander";
import type { Space } from "../../engine/space.ts";
import { SkeinError } from "../../sdk/errors.ts";
import { when } from "../../sdk/lifetime.ts";
import { runtimeOf, spaceFacade } from "../../sdk/space.ts";
import { inTurn } from "../../sdk/turns.ts";
import type { FullSpace } from "../../sdk/types.ts";
import {
  command,
  confirm,
  deadline,
  type Flags,
  inSpace,
  printable,
  refresh,
  runProgram,
  warn,
} from "../session.ts";
import type { SyncOptions } from "./context.ts";
import { Disk, privateDirectory, savingMs } from "./disk.ts";
import { FolderSync } from "./folder-sync.ts";
import { fold, freePath, within } from "./paths.ts";
import { openState } from "./state.ts";
import { watchFolder } from "./watch.ts";

type SyncFlags = Flags & {
  once?: true;
  dryRun?: true;
  private?: true;
  restore?: true;
  adoptBranch?: true;
  editorReloads?: true;
  keepLocation?: true;
};

const watchingPatienceMs = 3_000;
const twoSavesHint =
  "To remove text that came back, save the file with it, then delete it and save with no other edit.";
const optionHint = "If your editor always has the current file, pass --editor-reloads instead.";

/** @param args begin with `sync`. */
export function syncCommand(args: readonly string[]): Promise<void> {
  const program = new Command("skein").exitOverride();
  command(
    program,
    "sync <folder>",
    "Keep notes and a folder of Markdown files in step until stopped.",
  )
    .option("--once", "sync and exit")
    .option("--dry-run", "list what would change and exit")
    .option("--private", `include private notes, in "${privateDirectory}"`)
    .option("--restore", "write missing files again instead of trashing their notes")
    .option("--keep-location", "upload photos and videos unchanged, with their metadata")
    .option("--adopt-branch", "sync the git branch that is checked out from now on")
    .option(
      "--editor-reloads",
      "your editor always has the current file, so a save may delete or change text that has just arrived",
    )
    .action(async (folder: string, flags: SyncFlags) => {
      const root = checkedRoot(folder, flags.data);
      const listens = !flags.once && !flags.dryRun;
      await inSpace(flags, (space) => syncSpaces(space, root, flags, listens), { listens });
    });
  return runProgram(program, args);
}

const realPath = (path: string): string =>
  existsSync(path) || dirname(path) === path
    ? realpathSync.native(path)
    : join(realPath(dirname(path)), basename(path));

function checkedRoot(folder: string, data: string): string {
  const root = realPath(resolve(folder));
  const toData = relative(root, realPath(resolve(data)));
  if (folder === "" || statSync(root, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new SkeinError("invalid-input", `"${folder}" is not a folder.`);
  if (!existsSync(dirname(root)))
    throw new SkeinError("not-found", `${dirname(root)} is missing. Nothing was deleted.`);
  if (toData.split(sep)[0] !== ".." && !isAbsolute(toData))
    throw new SkeinError(
      "invalid-input",
      `The device folder ${data} holds keys. Choose one outside ${root} with --data.`,
    );
  return root;
}

async function syncSpaces(
  facade: FullSpace,
  root: string,
  flags: SyncFlags,
  watches: boolean,
): Promise<void> {
  const { app, space: main, life } = runtimeOf(facade);
  const state = openState(flags.data);
  const stop = new AbortController();
  if (watches) for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => stop.abort());
  const print = (line: string): void => void process.stdout.write(`${printable(line)}\n`);
  const problems = new Map<string, string>();
  const failures: unknown[] = [];
  const fail = (error: unknown): void => {
    failures.push(error);
    stop.abort();
  };
  const running = new Map<string, Promise<void>>();

  const start = async (space: Space, directory: string): Promise<void> => {
    const remote = spaceFacade(app, space, life);
    const disk = new Disk(new Disk(root).resolve(directory));
    const removed = new AbortController();
    const signal = AbortSignal.any([stop.signal, removed.signal]);
    const unlessRemoved = (error: unknown): void => {
      if (!space.isRemoved.get()) throw error;
    };
    // Private notes are in separate spaces (audiences). Removal from one does not stop the others.
    const reportRemoval = (): void => {
      if (!space.isRemoved.get()) return;
      if (space === main) throw removalError(space, disk.root);
      warn(removalError(space, disk.root).message, watches ? undefined : 1);
    };
    await refresh(remote, flags).catch(unlessRemoved);
    if (space.isRemoved.get()) {
      running.set(space.tag, Promise.resolve());
      return reportRemoval();
    }
    if (space.waitingForFirst.get())
      throw new SkeinError("unreachable", "The space has not arrived yet. Connect and try again.");
    const stopListening = space.isRemoved.subscribe(() => space.isRemoved.get() && removed.abort());
    const options: SyncOptions = {
      app,
      space,
      disk,
      isDryRun: flags.dryRun === true,
      adoptsBranch: flags.adoptBranch === true,
      editorReloads: flags.editorReloads === true,
      keepsLocation: flags.keepLocation === true,
      patienceMs: watches ? watchingPatienceMs : flags.timeout * 1_000,
      signal,
      write: (task) => life.write(() => inTurn(space, life, task)),
      onChange(action, path) {
        problems.delete(within(directory, path));
        print(`${action}: ${within(directory, path)}`);
        if (action === "keep changes that the save lacked")
          print(flags.editorReloads ? twoSavesHint : `${twoSavesHint} ${optionHint}`);
      },
      onProblem(path, message) {
        const whole = within(directory, path);
        if (problems.get(whole) !== message)
          warn(path === "." ? message : `Skipped ${whole}: ${message}`, watches ? undefined : 1);
        problems.set(whole, message);
      },
    };
    const sync = new FolderSync(state.open(), options);
    await sync.open(flags.restore === true);
    await sync.syncAll(flags.restore);
    const untilSent = async (): Promise<void> => {
      await remote.sync(deadline(flags));
      if (sync.hasHeld) await sync.syncAll().then(() => remote.sync(deadline(flags)));
      await when(space.core.outgoing, ({ size }) => size === 0, deadline(flags).signal);
      await sync.syncSome([], []);
      await sync.untilOriginalsRetired(deadline(flags).signal);
    };
    const finish = async (): Promise<void> => {
      if (watches) await watchFolder(sync, options, () => print(`Watching ${disk.root}`));
      if (sync.hasDisplaced) await pause(savingMs).then(() => sync.syncSome([], []));
      const isOnline = space.sync.get().network.kind === "connected";
      if (flags.dryRun || removed.signal.aborted) return;
      if (!watches || isOnline) await confirm(untilSent(), "sent");
    };
    running.set(
      space.tag,
      finish().catch(unlessRemoved).then(reportRemoval).catch(fail).finally(stopListening),
    );
  };

  try {
    await start(main, "");
    const { audiences } = main;
    if (flags.private) await when(app.isWhole, Boolean, stop.signal);
    for (const { name, isBlocked } of flags.private ? main.allAudiences.get() : [])
      if (isBlocked) print(`Skipped the notes of “${name}”, which blocking hides.`);
    while (flags.private && !stop.signal.aborted) {
      const all = audiences.get();
      const next = all.find(({ space }) => !running.has(space.tag));
      const space = next && app.space(next.space.tag);
      if (next && space) await start(space, directoryFor(root, space.tag, next.name, flags));
      else if (watches) await when(audiences, (now) => now !== all, stop.signal);
      else break;
    }
  } catch (error) {
    if (error !== stop.signal.reason) fail(error);
  }
  await Promise.all(running.values());
  await state.close();
  if (failures.length > 0) throw failures[0];
}

function removalError({ core, name }: Space, root: string): SkeinError {
  const alternative = core.record.get().removed?.by ? "" : ", or this device was revoked";
  return new SkeinError(
    "refused",
    `You were removed from "${name.get()}"${alternative}. Its notes no longer sync. The files in ${root} stay.`,
  );
}

/** The directory for a space of private notes. It stays the same when the space is renamed. */
function directoryFor(root: string, tag: string, name: string, { dryRun }: SyncFlags): string {
  const parent = new Disk(new Disk(root).resolve(privateDirectory));
  if (!parent.exists && !dryRun) mkdirSync(parent.root);
  if (!dryRun) new Disk(root).hidePrivateFromGit();
  const synced = [...parent.list().blocked];
  const own = synced.find((each) => new Disk(join(parent.root, each)).owner?.startsWith(`${tag} `));
  return within(
    privateDirectory,
    own ?? freePath("", name, "", (each) => synced.map(fold).includes(fold(each))),
  );
}
