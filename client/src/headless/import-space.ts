/** Creates a new space from an export folder. */
import { openAsBlob } from "node:fs";
import { realpath } from "node:fs/promises";
import { join, sep } from "node:path";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { createFromSaved, type ImportOptions } from "../runtime/import/saved-space.ts";
import type { FoundExport } from "./export-folder.ts";
import type { Admit } from "../engine/tab/space-entry.ts";

/** Resolves once everything is on this device's disk. */
export function importSpace(
  app: Engine,
  { file, folder }: FoundExport,
  options: ImportOptions,
  admit?: Admit,
): Promise<Space> {
  // The importing device goes away, so it must not be the primary (highest-ranking) owner.
  const host = {
    createSpace: (name: string) => app.createSpace(name, { ranked: false, admit }),
    space: app.space.bind(app),
  };
  return createFromSaved(host, file, (path) => sourceOf(folder, path), options);
}

/** Opens an exported file lazily. Undefined if the path or a symlink leads outside the export. */
async function sourceOf(folder: string, path: string): Promise<Blob | undefined> {
  try {
    const file = await realpath(join(folder, ...path.split("/")));
    const isWithin = file.startsWith(`${await realpath(folder)}${sep}`);
    return isWithin ? await openAsBlob(file) : undefined;
  } catch {
    return undefined;
  }
}
