/**
 * Detects when `skein sync` must pause because git is changing the synced folder, or has another
 * branch checked out. It reads the repository's files and never runs git.
 */
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { savingMs, settleMs } from "./disk.ts";
import type { Checkout } from "./records.ts";

/** Files in the git directory that exist during an operation. */
const operations = [
  ["rebase-merge", "rebase"],
  ["rebase-apply", "rebase"],
  ["MERGE_HEAD", "merge"],
  ["CHERRY_PICK_HEAD", "cherry-pick"],
  ["REVERT_HEAD", "revert"],
  ["sequencer", "cherry-pick"],
  ["BISECT_LOG", "bisect"],
] as const;

interface Repository extends Checkout {
  readonly directory: string;
  /** The synced folder's path in the working tree. */
  readonly prefix: string;
  readonly operation: string | undefined;
  readonly isLocked: boolean;
}

export class GitGuard {
  readonly #root: string;
  #checked: string | undefined;
  #hasMoved = false;
  /** Git's position, if it tracks the folder. Store it after everything has been synced. */
  checkout: Checkout | undefined;
  /** Whether git may have changed or removed files since everything was last synced. */
  hasRewritten = false;

  constructor(root: string) {
    this.#root = root;
  }

  /** Whether git has acted since `check`, so that files may show a half-finished operation. */
  hasMoved(): boolean {
    return (this.#hasMoved ||= JSON.stringify(repositoryOf(this.#root)) !== this.#checked);
  }

  /** Whether git has written or staged this version of a file. `git restore` leaves no other trace. */
  hasIndexed(path: string): boolean {
    const repository = this.checkout && repositoryOf(this.#root);
    const info = statSync(join(this.#root, path), { bigint: true, throwIfNoEntry: false });
    if (!repository || !info) return false;
    // An index entry has the modification time as 32-bit seconds and nanoseconds.
    const time = Buffer.alloc(8);
    const [seconds, rest] = [info.mtimeNs / 1_000_000_000n, info.mtimeNs % 1_000_000_000n];
    time.writeBigUInt64BE(BigInt.asUintN(64, (seconds << 32n) + rest));
    return read(join(repository.directory, "index")).includes(time);
  }

  /** Returns why the sync must pause, if it must. `synced` is the last stored `checkout`. */
  async check(synced: Checkout | undefined, adoptsBranch: boolean): Promise<string | undefined> {
    let now = repositoryOf(this.#root);
    // Editors run `git status`, which takes the lock for a moment.
    for (let waitedMs = 0; now?.isLocked && waitedMs < savingMs; waitedMs += settleMs) {
      await pause(settleMs);
      now = repositoryOf(this.#root);
    }
    this.#checked = JSON.stringify(now);
    this.#hasMoved = this.hasRewritten = false;
    this.checkout = undefined;
    if (now === undefined || (synced === undefined && !isTracked(now))) return undefined;
    const { directory, head, logBytes, operation } = now;
    if (operation) return `a git ${operation} is in progress. Finish or abort it.`;
    if (now.isLocked) return `git is running, or has left ${join(directory, "index.lock")} behind.`;
    if (synced && synced.head !== head && !adoptsBranch)
      return `git is on ${nameOf(head)}, and this folder is synced on ${nameOf(synced.head)}. Switch back, or pass --adopt-branch to sync this one.`;
    const [log, from] = [read(join(directory, "logs/HEAD")), synced?.logBytes ?? 0];
    const entries = log.subarray(from).toString().split("\n").filter(Boolean);
    this.hasRewritten =
      logBytes < from ||
      entries.some((line) => !/\tcommit(?: \((?:amend|initial)\))?:/u.test(line));
    this.checkout = { head, logBytes };
    return undefined;
  }
}

const nameOf = (head: string): string =>
  head.startsWith("ref: ")
    ? `branch ${head.replace(/^ref: (?:refs\/heads\/)?/u, "")}`
    : `commit ${head.slice(0, 7)}`;

const read = (path: string): Buffer => (existsSync(path) ? readFileSync(path) : Buffer.alloc(0));

function repositoryOf(root: string): Repository | undefined {
  let top = root;
  for (; !existsSync(join(top, ".git")); top = dirname(top))
    if (dirname(top) === top) return undefined;
  let directory = join(top, ".git");
  // In a linked worktree or a submodule, `.git` is a file that names the directory.
  if (statSync(directory).isFile())
    directory = resolve(top, read(directory).toString().replace("gitdir:", "").trim());
  const has = (name: string): boolean => existsSync(join(directory, name));
  if (!has("HEAD")) return undefined;
  return {
    directory,
    prefix: relative(top, root).replaceAll(sep, "/"),
    head: read(join(directory, "HEAD")).toString().trim(),
    logBytes: statSync(join(directory, "logs/HEAD"), { throwIfNoEntry: false })?.size ?? 0,
    operation: operations.find(([name]) => has(name))?.[1],
    isLocked: has("index.lock"),
  };
}

/** A repository further up, such as one for the home directory, may have nothing to do with the folder. */
function isTracked({ directory, prefix }: Repository): boolean {
  if (prefix === "") return true;
  const index = read(join(directory, "index"));
  // Index format 4 abbreviates paths, so they cannot be searched.
  return index[7] === 4 || index.includes(`${prefix}/`);
}
