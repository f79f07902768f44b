/**
 * The programs that tests start as child processes. The runner bundles them once, because loading
 * their source files takes most of the time of a short run.
 */
import { join } from "node:path";
import { root } from "../workspace.ts";

export const programSources = {
  relay: "server/src/main.ts",
  peer: "client/src/headless/main.ts",
  skein: "scripts/cli/main.ts",
} as const;

export const bundleFolder: string = join(root, "build/test-programs");

/** The file to pass to `node`. Outside the runner it is the source, since a bundle could be stale. */
export function programPath(name: keyof typeof programSources): string {
  return process.env["SKEIN_TEST_BUNDLED"] === "1"
    ? join(bundleFolder, `${name}.js`)
    : join(root, programSources[name]);
}
