/** Compiles source files into dist/. Paths are relative to the checkout, with forward slashes. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, join } from "node:path";
import { parseSync, transformWithOxc } from "vite";
import { readManifest, root } from "../workspace.ts";
import { compiledPath, currentSource, released, sourceOf, specifierOf } from "./layout.ts";
import { adaptToOlderNode } from "./older-node.ts";

export const dist = join(root, "dist");

/** The import specifiers of each file. */
type Imports = ReadonlyMap<string, readonly string[]>;

export function write(file: string, text: string): void {
  mkdirSync(dirname(join(dist, file)), { recursive: true });
  writeFileSync(join(dist, file), text);
}

export async function compile(files: readonly string[]): Promise<Imports> {
  const imports = new Map<string, string[]>();
  for (const file of files) {
    let code = readFileSync(join(root, file), "utf8");
    if (/\.tsx?$/.test(file)) {
      ({ code } = await transformWithOxc(code, join(root, file), { sourcemap: false }));
      imports.set(file, specifiersIn(code));
      code = adaptToOlderNode(file, rewritePaths(file, code));
    }
    write(compiledPath(file), code);
  }
  return imports;
}

/**
 * Rewrites every string that names a source file, in an import or a worker's URL, to its compiled
 * path.
 */
export function rewritePaths(file: string, code: string): string {
  const paths = /(?<=")[\w@./-]+\.tsx?(?=["?])|(?<=(?:import|from)[ (]")\.[\w./-]+(?=["?])/g;
  return code.replaceAll(paths, (text) => {
    const source = sourceOf(text, file);
    return source === undefined ? text : specifierOf(source, file);
  });
}

/** The packages that `entries` import, directly or not, each with a folder to resolve it from. */
export function packagesUsedBy(entries: readonly string[], imports: Imports): Map<string, string> {
  // The relay also loads packages by computed names.
  const ofRelay = Object.keys(readManifest(join(root, "server")).dependencies ?? {});
  const packages = new Map(ofRelay.map((name) => [name, join(root, "server")]));
  packages.delete("@skein/shared");
  const reached = new Set(entries);
  for (const file of reached) {
    for (const specifier of imports.get(file) ?? []) {
      const source = sourceOf(specifier, file);
      const name = /^(@[^/]+\/)?\w[^/]*/.exec(specifier)?.[0];
      if (source !== undefined) reached.add(source);
      else if (name && !isBuiltin(specifier) && !packages.has(name))
        packages.set(name, join(root, dirname(file)));
    }
  }
  return packages;
}

/** Re-exports moved files from their released paths. */
export function writeAliases(): void {
  for (const path of released.keys()) {
    const source = currentSource(path);
    if (source === path) continue;
    const text = `export * from "${specifierOf(source, path)}";\n`;
    for (const ending of [".js", ".d.ts"]) write(path.replace(/\.tsx?$/, ending), text);
  }
}

function specifiersIn(code: string): string[] {
  const { staticImports, staticExports } = parseSync("module.js", code).module;
  const calls = code.matchAll(/\b(?:import|require|(?:require|import\.meta)\.resolve)\("([^"]+)"/g);
  return [...staticImports, ...staticExports.flatMap(({ entries }) => entries)]
    .flatMap(({ moduleRequest }) => moduleRequest?.value ?? [])
    .concat([...calls].flatMap(([, specifier]) => specifier ?? []));
}
