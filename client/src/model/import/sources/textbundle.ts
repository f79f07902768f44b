/** TextBundle (Bear, Ulysses, Craft): a folder for each note, with `text.md`, `info.json` and `assets/`. */
import type { SourceAdapter } from "../note-source.ts";
import { folderOf, nameOf } from "../vault-map.ts";

const isText = (path: string): boolean => /^text\.(?:md|markdown|txt)$/iu.test(nameOf(path));

export const textBundle: SourceAdapter = (files, { name, ledger }) => {
  const described = new Set(
    files.flatMap(({ path }) => (nameOf(path) === "info.json" ? [folderOf(path)] : [])),
  );
  const bundles = new Set(
    files
      .flatMap(({ path }) => (isText(path) ? [folderOf(path)] : []))
      .filter((folder) => described.has(folder) || /\.textbundle$/iu.test(folder || name)),
  );
  return files.flatMap((file) => {
    const folder = folderOf(file.path);
    if (!bundles.has(folder)) return [file];
    if (nameOf(file.path) === "info.json") {
      ledger?.use(file);
      return [];
    }
    const path = `${(folder || name || "text").replace(/\.textbundle$/iu, "")}.md`;
    return [isText(file.path) ? { ...file, path, linksFrom: file.path } : file];
  });
};
