/** Finds files that are open for writing, so that `skein sync` does not delete one mid-save. */
import { spawnSync } from "node:child_process";
import { lstatSync, readdirSync, readlinkSync, statSync } from "node:fs";
import { join } from "node:path";

const lsofTimeoutMs = 5_000;

/** Returns inodes, at least for `.skein`. Empty on Windows, which cannot rename open files. */
export function openForWriting(root: string): Set<string> {
  if (process.platform === "win32") return new Set();
  return new Set(process.platform === "linux" ? fromProc(root) : fromLsof(root));
}

function fromProc(root: string): string[] {
  const processes = orNothing(() => readdirSync("/proc")).filter((name) => /^\d+$/u.test(name));
  return processes.flatMap((id) =>
    orNothing(() => readdirSync(`/proc/${id}/fd`)).flatMap((descriptor) =>
      orNothing(() => {
        const link = `/proc/${id}/fd/${descriptor}`;
        // The link's own mode shows how the file was opened.
        const isWriting = readlinkSync(link).startsWith(root) && lstatSync(link).mode & 0o200;
        return isWriting ? [String(statSync(link, { bigint: true }).ino)] : [];
      }),
    ),
  );
}

function fromLsof(root: string): string[] {
  const { stdout } = spawnSync("lsof", ["-F", "ai", "+d", join(root, ".skein")], {
    timeout: lsofTimeoutMs,
  });
  return String(stdout).match(/(?<=^a[wu]\ni)\d+/gmu) ?? [];
}

/** Ignores errors, because processes can exit and those of other users cannot be inspected. */
function orNothing(list: () => string[]): string[] {
  try {
    return list();
  } catch {
    return [];
  }
}
