/** The versions of Node and npm that the package supports, installed into build/tools on first use. */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { root } from "../../scripts/workspace.ts";

export const nodeVersions = [20, 22, 24] as const;
export type NodeVersion = (typeof nodeVersions)[number];

function provide(name: string, file: string, install: (prefix: string) => string[]): string {
  const prefix = join(root, "build/tools", name);
  const [command = "", ...args] = install(prefix);
  if (!existsSync(join(prefix, file))) execFileSync(command, args, { stdio: "pipe" });
  return join(prefix, file);
}

/** A PATH on which `node` has this major version. Versions 20 and 22 come from conda-forge. */
export function pathWithNode(version: NodeVersion): string {
  const create = ["micromamba", "create", "-y", "-c", "conda-forge", `nodejs=${version}`];
  const node =
    version === 24
      ? process.execPath
      : provide(`node-${version}`, "bin/node", (prefix) => [...create, "-p", prefix]);
  const others = (process.env["PATH"] ?? "").split(delimiter);
  return [dirname(node), ...others.filter((each) => !each.includes("node_modules"))].join(
    delimiter,
  );
}

/** The script of npm in this major version, to run with `node`. */
export function npmScript(version: 10 | 12): string {
  const install = ["npm", "install", "--no-audit", `npm@${version}`, "--prefix"];
  return provide(`npm-${version}`, "node_modules/npm/bin/npm-cli.js", (prefix) => [
    ...install,
    prefix,
  ]);
}
