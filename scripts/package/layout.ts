/**
 * Decides where a source file goes in dist/. Released files keep their path, which the package exports.
 * All others go below dist/internal/, which it does not.
 */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix, relative } from "node:path";
import { root } from "../workspace.ts";

/** The paths that released packages offer, with the names that each exported up to 0.4.0. */
export const released: ReadonlyMap<string, readonly string[]> = new Map(
  readFileSync(join(import.meta.dirname, "released-exports.txt"), "utf8")
    .trim()
    .split(/\r?\n/)
    .map((line) => {
      const [path = "", ...names] = line.split(" ");
      return [path.replace(/^(client|server|shared)/, "$1/src"), names];
    }),
);

export const workspaces: readonly string[] = ["client", "server", "shared"];

/** The `exports` map that a workspace must have, according to aliases.txt. */
export function exportsOf(workspace: string): Record<string, string> {
  const table = readFileSync(join(import.meta.dirname, "aliases.txt"), "utf8");
  const map: Record<string, string> = { "./*.ts": "./src/*.ts" };
  for (const line of table.split(/\r?\n/)) {
    if (line === "" || line.startsWith("#")) continue;
    const [, owner = "", old, current] = /^(\w+)\/(\S+) \1\/(\S+)$/.exec(line) ?? [];
    if (!workspaces.includes(owner))
      throw new Error(`aliases.txt: "${line}" must be two paths in one workspace`);
    if (owner === workspace) map[`./${old}`] = `./src/${current}`;
  }
  return map;
}

const { resolve } = createRequire(join(root, "test/package.json"));

export function compiledPath(file: string): string {
  return posix.join(released.has(file) ? "" : "internal", file.replace(/\.tsx?$/, ".js"));
}

/** The file that `specifier` names in `from`, if it is one of ours. */
export function sourceOf(specifier: string, from: string): string | undefined {
  try {
    const path = specifier.startsWith("@skein/")
      ? resolve(specifier)
      : join(root, posix.dirname(from), specifier);
    const isSource = /\.(tsx?|mjs|css|json)$/.test(path) && existsSync(path);
    return isSource ? relative(root, path).replaceAll("\\", "/") : undefined;
  } catch {
    return undefined;
  }
}

/** Where a released file is now. aliases.txt lists the files that have moved. */
export function currentSource(path: string): string {
  const source = sourceOf(path, ".") ?? sourceOf(`@skein/${path.replace("/src/", "/")}`, ".");
  if (source === undefined) throw new Error(`${path} was released, so it must still resolve`);
  return source;
}

/** How the compiled `from` imports the compiled `source`. */
export function specifierOf(source: string, from: string): string {
  const path = posix.relative(posix.dirname(compiledPath(from)), compiledPath(source));
  return path.startsWith(".") ? path : `./${path}`;
}
