/**
 * File access for `skein sync`. Paths are relative to the synced folder, and may not pass through a
 * symbolic link. Temporary files and the folder's own state are in `.skein`.
 */
import { createHash, randomUUID } from "node:crypto";
import * as fs from "node:fs";
import { open, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { splitName } from "../../model/export/file-names.ts";
import { folderOf, nameOf } from "../../model/import/vault-map.ts";
import { SkeinError } from "../../sdk/errors.ts";
import { markdownBytesMax } from "../../sdk/notes.ts";
import { copyAttributes } from "./attributes.ts";
import { decodeFile } from "./encoding.ts";
import { ignoreFile, ignoring } from "./ignored.ts";
import { fold, freePath, stepsTo, within } from "./paths.ts";
import type { Checkout, FileInfo, FolderState, Listing } from "./records.ts";
import { openForWriting } from "./writers.ts";

export interface TextFile extends FileInfo {
  readonly bytes: Uint8Array;
  readonly text: string;
}

/** How long a file must stay unchanged before it is read. */
export const settleMs = 100;
/** How long an editor may leave a file missing or cut short while it saves. */
export const savingMs = 1_500;
const readAttemptsMax = 30;
/** Holds private notes. It never syncs with the shared space, even if `.skein` in it is lost. */
export const privateDirectory = "Skein private";
const privateRules = `# Keeps private notes out of git. To commit them, delete the next line and keep this file.
*
`;
const ownerPath = ".skein/owner";
const statePath = ".skein/folder.json";

export const isHidden = (path: string): boolean => /(?:^|\/)\./u.test(path);

/** Where `replace` leaves the file that `staged` replaces. */
export const asideOf = (staged: string): string => staged.replace(/tmp$/u, "old");

export class Disk {
  readonly root: string;
  readonly #touched = new Set<string>();
  #hasWindowsRules: boolean | undefined;
  #writers: { readonly atMs: number; readonly inodes: ReadonlySet<string> } | undefined;

  /** @param root without symbolic links. */
  constructor(root: string) {
    this.root = root;
  }

  get exists(): boolean {
    return statOf(this.root)?.isDirectory() === true;
  }

  /** Names the space and device that sync this folder. */
  get owner(): string | undefined {
    return this.info(ownerPath) && fs.readFileSync(this.resolve(ownerPath), "utf8");
  }

  /** When `owner` was written, or copied here. */
  get claimedMs(): number {
    return Number(statOf(this.resolve(ownerPath))?.ctimeMs ?? 0);
  }

  /** Empty if it is missing or damaged. */
  get state(): FolderState {
    try {
      const { root, git } = JSON.parse(this.#text(statePath)) as FolderState;
      return {
        root: typeof root === "string" ? root : undefined,
        git: isCheckout(git) ? git : undefined,
      };
    } catch {
      return {};
    }
  }

  async writeState({ root, git }: FolderState): Promise<void> {
    const text = `${JSON.stringify({ root, git })}\n`;
    if (text === this.#text(statePath)) return;
    this.#rename(await this.stage(Buffer.from(text), statePath), statePath);
    this.flush();
  }

  async claim(owner: string): Promise<void> {
    for (const [path, text] of [
      [".skein/.gitignore", "*\n"],
      [ownerPath, owner],
    ] as const)
      this.#rename(await this.stage(Buffer.from(text), path), path);
    this.flush();
  }

  /** Makes git ignore the private notes, if the folder has any. An existing `.gitignore` stays. */
  hidePrivateFromGit(): void {
    const path = `${privateDirectory}/.gitignore`;
    const hasDirectory = statOf(join(this.root, privateDirectory))?.isDirectory();
    if (!hasDirectory || statOf(join(this.root, path))) return;
    const resolved = this.#prepare(path);
    fs.writeFileSync(resolved, privateRules, { flag: "wx", flush: true });
    this.#giveOwner(resolved);
    this.flush();
  }

  resolve(path: string): string {
    for (const step of ["", ...stepsTo(path)]) {
      if (nameOf(step) === ".." || statOf(join(this.root, step))?.isSymbolicLink())
        throw new SkeinError(
          "storage",
          `${step || this.root} is a symbolic link, which is not followed.`,
        );
    }
    return join(this.root, path);
  }

  /** Undefined unless it is a regular file. */
  info(path: string): FileInfo | undefined {
    const stats = statOf(join(this.root, path));
    return stats?.isFile() ? infoOf(stats) : undefined;
  }

  /** The rules of `.skeinignore` and the defaults, without listing the folder. */
  get isIgnored(): Listing["isIgnored"] {
    return ignoring(this.#text(ignoreFile));
  }

  /** @param isSynced whether a path is a note's file. */
  list(isSynced: (path: string) => boolean = () => false): Listing {
    const copies = new Set<string>();
    const listing: Listing = {
      files: new Map(),
      directories: new Set(),
      blocked: new Set([privateDirectory]),
      isIgnored: ignoring(this.#text(ignoreFile), {
        hasFile: (path) => this.info(path) !== undefined,
        isSynced,
        onCopy: (path) => copies.add(path),
      }),
      copies,
      hasWindowsRules: () => (this.#hasWindowsRules ??= this.#refusesWindowsNames()),
    };
    const queue = this.exists ? [""] : [];
    for (const directory of queue) {
      try {
        const names = fs.readdirSync(join(this.root, directory));
        if (directory !== "" && (names.includes(".skein") || names.includes("peer.db"))) {
          listing.blocked.add(directory);
          continue;
        }
        for (const name of names) {
          // Up to macOS 13, iCloud leaves this placeholder for a file that it has offloaded.
          const offloaded = /^\.(.+)\.icloud$/su.exec(name)?.[1];
          if (offloaded && !names.includes(offloaded))
            listing.blocked.add(within(directory, offloaded));
          const path = within(directory, name);
          if (isHidden(name) || fold(path) === fold(privateDirectory)) continue;
          const stats = statOf(join(this.root, path));
          if (stats?.isDirectory()) {
            if (listing.isIgnored(`${path}/`)) listing.directories.add(path);
            else queue.push(path);
          } else if (stats?.isFile()) {
            if (!listing.isIgnored(path)) listing.files.set(path, infoOf(stats));
          } else if (stats) listing.blocked.add(path);
        }
        if (directory !== "") listing.directories.add(directory);
      } catch (error) {
        if (directory === "") throw error;
        listing.blocked.add(directory);
      }
    }
    return listing;
  }

  /** Waits until a save in progress has ended. `before` is the file's last synced text. */
  async read(path: string, before = ""): Promise<TextFile | undefined> {
    for (let attempt = 0; attempt < readAttemptsMax; attempt++) {
      const info = this.info(path);
      if (info === undefined) return undefined;
      if (info.size > markdownBytesMax)
        throw new SkeinError("invalid-input", `It is larger than ${markdownBytesMax / 1e6} MB.`);
      const bytes = fs.readFileSync(this.resolve(path));
      const text = decodeFile(bytes);
      if (text !== before && countConflicts(text) > countConflicts(before))
        throw new SkeinError(
          "invalid-input",
          "It has git's conflict markers. Resolve the conflict.",
        );
      const restMs = text === before ? 0 : before.startsWith(text) ? savingMs : settleMs;
      const leftMs = restMs - Math.abs(Date.now() - info.modifiedMs);
      if (leftMs <= 0 && this.info(path)?.stamp === info.stamp) return { ...info, bytes, text };
      await pause(Math.max(0, Math.min(leftMs, settleMs)) + 1);
    }
    throw new SkeinError("storage", "It is still being written.");
  }

  async hash(path: string): Promise<string> {
    const hash = createHash("sha256");
    for await (const chunk of fs.createReadStream(this.resolve(path))) hash.update(chunk as Buffer);
    return hash.digest("hex");
  }

  /** Writes the next content of `path` to a hidden file, and returns that file's path. */
  async stage(bytes: Uint8Array | AsyncIterable<Uint8Array>, path: string): Promise<string> {
    const staged = `.skein/${randomUUID()}.tmp`;
    const old = statOf(this.resolve(path));
    const handle = await open(this.#prepare(staged), "wx");
    try {
      if (old) await copyAttributes(this.resolve(path), this.resolve(staged));
      if (old) await handle.chmod(Number(old.mode) & 0o777);
      this.#giveOwner(this.resolve(staged), old);
      await writeFile(handle, bytes);
      await handle.sync();
    } finally {
      await handle.close();
    }
    return staged;
  }

  /** Moves a file from `.skein` to `path`. False if that is taken. */
  place(source: string, path: string): boolean {
    return renameIfFree(this.#prepare(source), this.#prepare(path));
  }

  /**
   * Puts `staged` at `path`, or returns false if `path` has changed. The old file moves to
   * `asideOf(staged)`, since a rename over it would destroy a save made after the check.
   * Synchronous, because the path is empty between the two steps.
   */
  replace(staged: string, path: string, expected: FileInfo): boolean {
    const [from, to] = [this.#prepare(staged), this.#prepare(path)];
    if (this.info(path)?.stamp !== expected.stamp) return false;
    fs.renameSync(to, asideOf(from));
    return renameIfFree(from, to);
  }

  /** Never overwrites. Removes the directories that it leaves empty. */
  move(from: string, to: string): boolean {
    const info = this.info(from);
    if (info === undefined) return false;
    // Where case is ignored, the new name already shows the same file.
    const isItself = fold(from) === fold(to) && this.info(to)?.stamp === info.stamp;
    const outcome = isItself ? "unsupported" : link(this.#prepare(from), this.#prepare(to));
    if (outcome === "taken") return false;
    if (outcome === "unsupported") this.#rename(from, to);
    else {
      // Unlinking the old name would destroy a save that has just been renamed to it.
      const aside = `.skein/${randomUUID()}.old`;
      try {
        this.#rename(from, aside);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).syscall !== "rename") throw error;
        // The file is locked, or on another file system. Its second name would become a second note.
        if (this.hasOtherName(to)) this.remove(to);
        this.#rename(from, to);
      }
      const moved = this.info(aside);
      if (this.hasOtherName(aside)) this.remove(aside);
      else if (moved && moved.identity !== info.identity) this.#rename(aside, to);
    }
    this.#prune(from);
    return true;
  }

  /** False if the file is no longer as expected. */
  trash(path: string, expected: FileInfo | undefined): boolean {
    if (expected === undefined || this.info(path)?.stamp !== expected.stamp) return false;
    const target = this.trashPath(path);
    this.#rename(path, target);
    const moved = this.info(target);
    const isSame = moved?.size === expected.size && moved.modifiedMs === expected.modifiedMs;
    if (isSame) this.#prune(path);
    else this.move(target, path);
    return isSame;
  }

  remove(path: string): void {
    fs.unlinkSync(this.#prepare(path));
  }

  /** Also removes the directories that it leaves empty. */
  purge(path: string): void {
    this.remove(path);
    this.#prune(path);
  }

  hasOtherName(path: string): boolean {
    return (statOf(this.resolve(path))?.nlink ?? 0) > 1;
  }

  /** Whether a program can still write to a file that has been in `.skein` for at least `savingMs`. */
  hasWriter(aside: string): boolean {
    // Nobody opens a file in `.skein`, so a list made after it moved there has all its writers.
    if (this.#writers === undefined || Math.abs(Date.now() - this.#writers.atMs) >= savingMs)
      this.#writers = { atMs: Date.now(), inodes: openForWriting(this.root) };
    return this.#writers.inodes.has(String(statOf(this.resolve(aside))?.ino));
  }

  listAside(): string[] {
    return fs
      .readdirSync(this.resolve(".skein"))
      .flatMap((name) => (name.endsWith(".old") ? [`.skein/${name}`] : []));
  }

  listTrash(): string[] {
    const trash = new Disk(join(this.root, ".trash"));
    return Array.from(trash.list().files.keys(), (path) => `.trash/${path}`);
  }

  /** An unused path in the trash. */
  trashPath(path: string): string {
    const isTaken = (each: string): boolean => statOf(this.resolve(each)) !== undefined;
    return freePath(folderOf(`.trash/${path}`), ...splitName(nameOf(path)), isTaken);
  }

  /** Deletes the files made by `stage`. Call it only when no stored record refers to one. */
  clearStaged(): void {
    for (const name of fs.readdirSync(this.resolve(".skein")))
      if (name.endsWith(".tmp")) fs.rmSync(join(this.root, ".skein", name));
  }

  /** Makes new and changed names durable. Windows cannot flush a directory. */
  flush(): void {
    for (const directory of process.platform === "win32" ? [] : this.#touched) {
      if (statOf(directory) === undefined) continue;
      const descriptor = fs.openSync(directory, "r");
      try {
        fs.fsyncSync(descriptor);
      } catch (error) {
        // Some network drives cannot flush a directory either.
        if ((error as NodeJS.ErrnoException).code !== "EINVAL") throw error;
      } finally {
        fs.closeSync(descriptor);
      }
    }
    this.#touched.clear();
  }

  /** FAT and some network drives refuse the names that Windows forbids, on every system. */
  #refusesWindowsNames(): boolean {
    if (process.platform === "win32") return true;
    // A dry run does not create `.skein`.
    if (this.owner === undefined) return false;
    const probe = this.resolve(`.skein/${randomUUID()}<>:"|?*.tmp`);
    try {
      fs.writeFileSync(probe, "", { flag: "wx" });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).syscall !== "open") throw error;
      return true;
    }
    fs.rmSync(probe);
    return false;
  }

  #text(path: string): string {
    const resolved = join(this.root, path);
    return fs.existsSync(resolved) ? decodeFile(fs.readFileSync(resolved)) : "";
  }

  /** Gives a new file the owner and group of the one that it replaces. What root creates goes to the folder's owner. */
  #giveOwner(path: string, replaced?: fs.BigIntStats): void {
    const model = replaced ?? (process.getuid?.() === 0 ? statOf(this.root) : undefined);
    if (model === undefined) return;
    // Only root can give a file away, but others may be able to keep its group.
    for (const user of [Number(model.uid), -1]) {
      try {
        return fs.lchownSync(path, user, Number(model.gid));
      } catch (error) {
        if ((error as NodeJS.ErrnoException).syscall !== "lchown") throw error;
      }
    }
  }

  #rename(from: string, to: string): void {
    fs.renameSync(this.#prepare(from), this.#prepare(to));
  }

  #prune(path: string): void {
    for (const directory of stepsTo(folderOf(path)).reverse())
      if (fs.readdirSync(this.resolve(directory)).length === 0)
        fs.rmdirSync(this.resolve(directory));
  }

  /** Creates the directories above it, but never the root. */
  #prepare(path: string): string {
    const resolved = this.resolve(path);
    this.#touched.add(this.root);
    for (const step of stepsTo(folderOf(path))) {
      const directory = join(this.root, step);
      if (statOf(directory) === undefined) {
        fs.mkdirSync(directory);
        this.#giveOwner(directory);
      }
      this.#touched.add(directory);
    }
    return resolved;
  }
}

const isCheckout = (git: Checkout | undefined): boolean =>
  typeof git?.head === "string" &&
  (git.stashes === undefined || Array.isArray(git.stashes.listed)) &&
  Object.values(git.submodules ?? {}).every(isCheckout);

/** Counts git's conflict markers, except in code blocks, where they are likely an example. */
const countConflicts = (text: string): number =>
  text.includes("<<<<<<< ")
    ? (text.replaceAll(/^(`{3,}|~{3,}).*?^\1/gmsu, "").match(/^<{7} .*?^={7}$.*?^>{7} /gmsu)
        ?.length ?? 0)
    : 0;

/** Unlike a rename, a hard link fails if the name is taken. */
function link(from: string, to: string): "linked" | "taken" | "unsupported" {
  try {
    fs.linkSync(from, to);
    return "linked";
  } catch (error) {
    // File systems without hard links differ in their error codes. Any other cause also fails the rename.
    if ((error as NodeJS.ErrnoException).syscall !== "link") throw error;
    return statOf(to) ? "taken" : "unsupported";
  }
}

function renameIfFree(from: string, to: string): boolean {
  const outcome = link(from, to);
  if (outcome === "linked") fs.unlinkSync(from);
  if (outcome === "unsupported") fs.renameSync(from, to);
  return outcome !== "taken";
}

function statOf(path: string): fs.BigIntStats | undefined {
  try {
    return fs.lstatSync(path, { bigint: true, throwIfNoEntry: false });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOTDIR") return undefined;
    throw error;
  }
}

const infoOf = ({
  ino,
  size,
  birthtimeNs,
  mtimeNs,
  ctimeNs,
  mtimeMs,
}: fs.BigIntStats): FileInfo => ({
  // The time is needed because inode numbers are reused at once.
  identity: `${ino} ${birthtimeNs || mtimeNs}`,
  stamp: `${ino} ${size} ${mtimeNs} ${ctimeNs}`,
  size: Number(size),
  modifiedMs: Number(mtimeMs),
});
