/**
 * Builds the client into client/dist if its inputs have changed. It builds in a temporary folder
 * and swaps that in when complete. So an interrupted build leaves the old one intact, and a running
 * relay never serves a mix of both.
 */
import { globSync } from "node:fs";
import { rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { compressFolder } from "./compress.ts";
import { hashFiles, isCurrent, root, writeStamp } from "./workspace.ts";

const dist = join(root, "client/dist");

const inputs = hashFiles([
  "client/{*,src/**/*,public/**/*,locales/*.po,translation/*}",
  "shared/src/**/*",
  "pnpm-lock.yaml",
  "scripts/{build,compress,package/notices}.ts",
]);
if (!isCurrent(dist, inputs)) await build();

async function build(): Promise<void> {
  // Use standard error, because a program may be reading the caller's standard output.
  process.stderr.write("Building the client (once, and after it changes) …\n");
  await removeStale();
  const outDir = join(root, `client/.dist-${process.pid}`);
  // React and Vite read this, and the caller may have set another value.
  process.env["NODE_ENV"] = "production";
  const vite = await import("vite");
  try {
    await vite.build({
      root: join(root, "client"),
      mode: "production",
      logLevel: "warn",
      build: { outDir, emptyOutDir: true },
    });
    await compressFolder(outDir, dist);
    writeStamp(outDir, inputs);
    await replaceDist(outDir);
  } finally {
    await rm(outDir, { recursive: true, force: true });
  }
}

/** Another build may be doing this concurrently. The last one wins. */
async function replaceDist(outDir: string): Promise<void> {
  const old = `${outDir}-old`;
  for (let triesLeft = 5; ; triesLeft--) {
    await rename(dist, old).catch(ignoreMissing);
    try {
      await rename(outDir, dist);
      break;
    } catch (error) {
      if (triesLeft === 0) throw error;
    } finally {
      await rm(old, { recursive: true, force: true });
    }
  }
}

function ignoreMissing(error: NodeJS.ErrnoException): void {
  if (error.code !== "ENOENT") throw error;
}

/** Deletes the temporary folders of builds that were killed over an hour ago. */
async function removeStale(): Promise<void> {
  for (const name of globSync("client/.dist-*", { cwd: root })) {
    const path = join(root, name);
    const { mtimeMs } = await stat(path);
    if (Date.now() - mtimeMs > 3_600_000) await rm(path, { recursive: true, force: true });
  }
}
