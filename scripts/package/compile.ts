/** Compiles source files into dist/. Paths are relative to the checkout, with forward slashes. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { dirname, join, posix, relative } from "node:path";
import { parseSync, transformWithOxc } from "vite";
import { readManifest, root } from "../workspace.ts";

export const dist = join(root, "dist");

/** The import specifiers of each file. */
type Imports = ReadonlyMap<string, readonly string[]>;

const compiledName = (file: string): string => file.replace(/\.tsx?$/, ".js");
const resolveWorkspace = createRequire(join(root, "test/package.json")).resolve;

export function write(file: string, text: string): void {
  mkdirSync(dirname(join(dist, file)), { recursive: true });
  writeFileSync(join(dist, file), text);
}

export async function compile(files: readonly string[]): Promise<Imports> {
  const imports = new Map<string, string[]>();
  for (const file of files) {
    let code = readFileSync(join(root, file), "utf8");
    if (compiledName(file) !== file) {
      ({ code } = await transformWithOxc(code, join(root, file), { sourcemap: false }));
      imports.set(file, specifiersIn(code));
      code = rewritePaths(file, code);
    }
    if (file.startsWith("client/")) {
      code = code.replaceAll('"node:sqlite"', `"${specifierOf("scripts/node20/sqlite.ts", file)}"`);
    }
    write(compiledName(file), code);
  }
  return imports;
}

/** Points every string that names a source file, in an import or a worker's URL, at its compiled file. */
export function rewritePaths(file: string, code: string): string {
  return code.replaceAll(/(?<=")[\w@./-]+\.tsx?(?=["?])/g, (text) => {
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

/** Re-exports moved files from their earlier paths, which each workspace lists in its `exports`. */
export function writeAliases(files: readonly string[]): void {
  for (const workspace of ["client", "server", "shared"]) {
    for (const [old, target] of Object.entries(readManifest(join(root, workspace)).exports ?? {})) {
      const escaped = posix.join(workspace, target).replaceAll(".", "\\.");
      const pattern = new RegExp(`^${escaped.replace("*", "(.*)")}$`);
      for (const file of files.filter((each) => pattern.test(each))) {
        const subpath = old.replace("*", pattern.exec(file)?.[1] ?? "");
        const alias = posix.join(workspace, "src", subpath);
        if (files.includes(alias) || compiledName(alias) === alias) continue;
        // A more specific entry of `exports` may claim the same path.
        if (sourceOf(posix.join("@skein", workspace, subpath), file) !== file) continue;
        const text = `export * from "${specifierOf(file, alias)}";\n`;
        for (const ending of [".js", ".d.ts"]) write(alias.replace(/\.tsx?$/, ending), text);
      }
    }
  }
}

function specifiersIn(code: string): string[] {
  const { staticImports, staticExports } = parseSync("module.js", code).module;
  const calls = code.matchAll(/\b(?:import|require|(?:require|import\.meta)\.resolve)\("([^"]+)"/g);
  return [...staticImports, ...staticExports.flatMap(({ entries }) => entries)]
    .flatMap(({ moduleRequest }) => moduleRequest?.value ?? [])
    .concat([...calls].flatMap(([, specifier]) => specifier ?? []));
}

function sourceOf(specifier: string, from: string): string | undefined {
  if (!/\.tsx?$/.test(specifier) && !specifier.startsWith("@skein/")) return undefined;
  try {
    const path = specifier.startsWith("@skein/")
      ? resolveWorkspace(specifier)
      : join(root, dirname(from), specifier);
    return existsSync(path) ? relative(root, path).replaceAll("\\", "/") : undefined;
  } catch {
    return undefined;
  }
}

function specifierOf(source: string, from: string): string {
  const path = relative(dirname(from), compiledName(source)).replaceAll("\\", "/");
  return path.startsWith(".") ? path : `./${path}`;
}
