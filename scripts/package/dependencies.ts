/**
 * Copies dependencies into dist/node_modules as pnpm installed them, with their locked versions,
 * patches and licences. Those in the root package.json are left for npm to install: code that comes
 * in a package per platform, and Yjs and y-protocols, of which a program must load only one copy.
 */
import { cpSync, existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { readManifest, root } from "../workspace.ts";
import { dist } from "./compile.ts";
import { noticeFiles } from "./notices.ts";
import { adjustEntries, isNeeded, unusedPackages } from "./trim.ts";

const { dependencies, optionalDependencies } = readManifest(root);
const installedByNpm = { ...dependencies, ...optionalDependencies };

/** @param packages each name with a folder to resolve it from. */
export function copyDependencies(packages: ReadonlyMap<string, string>): void {
  const sourceOfCopy = new Map<string, string>();
  const queue = [...packages].map(([name, from]) => ({ name, from, user: dist }));
  for (const { name, from, user } of queue) {
    const installed = lookUp(name, from, existsSync);
    if (installed === undefined) throw new Error(`${from} needs ${name}, which is not installed`);
    const source = realpathSync(installed);
    const manifest = readManifest(source);
    const isSameAsRoot =
      name in installedByNpm &&
      readManifest(join(root, "node_modules", name)).version === manifest.version;
    if (isSameAsRoot && !source.includes("patch_hash")) continue;
    if (name in installedByNpm) {
      throw new Error(`${name} is patched or has another version than in the root package.json`);
    }
    const optional = Object.keys(manifest.optionalDependencies ?? {});
    if (manifest.os?.length === 1) {
      throw new Error(
        `${name} is platform-specific. List ${basename(from)} in the root package.json`,
      );
    }
    const visible = lookUp(name, user, (path) => sourceOfCopy.has(path));
    if (visible !== undefined && sourceOfCopy.get(visible) === source) continue;

    const copy = join(visible === undefined ? dist : user, "node_modules", name);
    sourceOfCopy.set(copy, source);
    cpSync(source, copy, {
      recursive: true,
      filter: (path) => isNeeded(name, relative(source, path).replaceAll("\\", "/")),
    });
    for (const file of noticeFiles(source)) cpSync(join(source, file), join(copy, file));
    const needed = [
      ...Object.keys(manifest.dependencies ?? {}).filter((each) => !unusedPackages.has(each)),
      ...optional.filter((each) => lookUp(each, source, existsSync) !== undefined),
      ...Object.keys(manifest.peerDependencies ?? {}).filter(
        (each) => !manifest.peerDependenciesMeta?.[each]?.optional,
      ),
    ];
    queue.push(...needed.map((each) => ({ name: each, from: source, user: copy })));
  }
  adjustEntries(join(dist, "node_modules"));
}

/** Node's search through the node_modules of a folder and its parents. */
function lookUp(
  name: string,
  folder: string,
  exists: (path: string) => boolean,
): string | undefined {
  const path = join(folder, "node_modules", name);
  if (exists(path)) return path;
  return dirname(folder) === folder ? undefined : lookUp(name, dirname(folder), exists);
}
