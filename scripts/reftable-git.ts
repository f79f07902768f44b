/** Finds a git that can create repositories in the reftable format, which came with version 2.45. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { findProgram } from "../test/support/local-server.ts";
import { root } from "./workspace.ts";

export function findReftableGit(): string | undefined {
  return [findProgram("git"), join(root, "build/tools/reftableGit/bin/git")].find((path) => {
    const usage = path && spawnSync(path, ["init", "-h"], { encoding: "utf8" });
    return usage && `${usage.stdout}${usage.stderr}`.includes("ref-format");
  });
}
