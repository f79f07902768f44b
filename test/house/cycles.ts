/** Finds import cycles between files. Dynamic imports count; type-only ones do not. */
import { importsOf, resolve, type Sources } from "./imports.ts";

/** One line for each import that closes a cycle, with the files on it. */
export function importCycles(sources: Sources): string[] {
  const cycles: string[] = [];
  const done = new Set<string>();
  const visit = (path: string, trail: readonly string[]): void => {
    if (trail.includes(path)) {
      cycles.push([...trail.slice(trail.indexOf(path)), path].join(" → "));
      return;
    }
    if (done.has(path)) return;
    for (const { specifier, typeOnly } of importsOf(sources.get(path) ?? "")) {
      // The bundler replaces a `?worker&url` import with a URL string.
      if (typeOnly || specifier.endsWith("?worker&url")) continue;
      const target = resolve(path, specifier);
      if (target !== undefined) visit(target, [...trail, path]);
    }
    done.add(path);
  };
  for (const path of [...sources.keys()].sort()) visit(path, []);
  return cycles;
}
