/** Builds a released commit from this repository's history, with its own locked dependencies. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { UserCommand } from "../support/command.ts";

/** Returns the folder, which is reused by later runs. Not safe to call concurrently. */
export async function buildRelease(repository: string, commit: string): Promise<string> {
  const folder = join(repository, "build/releases", commit);
  const stamp = join(folder, ".built");
  if (existsSync(stamp)) return folder;

  await extractRelease(repository, commit, folder);
  await new UserCommand(folder, ["npm", "run", "build"]).output();
  writeFileSync(stamp, "");
  return folder;
}

/** Replaces `folder` with the commit's files. */
async function extractRelease(repository: string, commit: string, folder: string): Promise<void> {
  const lookup = new UserCommand(repository, ["git", "cat-file", "-e", `${commit}^{commit}`]);
  if ((await lookup.closed) !== 0) {
    throw new Error(
      `Release ${commit} is not in the git history of ${repository}. This test needs a full clone; ` +
        `in a shallow one, run: git fetch --unshallow\n${lookup.stderr}`,
    );
  }
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const archive = join(folder, "source.tar");
  await new UserCommand(repository, ["git", "archive", `--output=${archive}`, commit]).output();
  await new UserCommand(folder, ["tar", "-xf", archive]).output();
  rmSync(archive);
}
