/** What somebody brings from elsewhere: files under paths, from a folder or an archive. */

import type { SavedComment } from "../export/space-file.ts";

export interface VaultFile {
  /** From the folder on, with slashes; none of its parts is empty, `.` or `..`. */
  readonly path: string;
  readonly size: number;
  /** When somebody changed it last, if that is known. */
  readonly modifiedMs: number | undefined;
  /** Rejects with what is wrong with it, in words (`Unreadable`). */
  readonly open: (signal: AbortSignal) => Promise<Blob>;
}

/** A file, and why it does not come in. */
export interface LeftOut {
  readonly path: string;
  readonly reason: string;
}

export interface Vault {
  readonly name: string;
  readonly files: readonly VaultFile[];
  readonly leftOut: readonly LeftOut[];
  /** Of an export of a space. */
  readonly notes?: readonly CommentedNote[];
}

/** A note of an export, and what people said about it. */
export interface CommentedNote {
  readonly path: string;
  /** By which comments name it. */
  readonly id: string | undefined;
  readonly comments: readonly SavedComment[];
}

/** Its message is for people: "is encrypted". */
export class Unreadable extends Error {
  override readonly name = "Unreadable";
}

/**
 * The path as parts by which it can be looked up, whoever wrote it. Undefined for one that leads out of its
 * folder: nothing honest has it.
 */
export function cleanPath(path: string): string | undefined {
  const parts = path
    .toWellFormed()
    .normalize("NFC")
    .replaceAll("\\", "/")
    .split("/")
    .filter((part) => part !== "" && part !== ".");
  const leadsOut = /^[/\\]|^[a-z]:/iu.test(path) || parts.includes("..");
  return leadsOut || parts.length === 0 || parts.length > depthMax ? undefined : parts.join("/");
}

/** Nobody sorts deeper than that. */
const depthMax = 40;

/** What somebody chose in a browser: a folder, or some files. */
export function chosenVault(chosen: readonly File[]): Vault {
  const files: VaultFile[] = [];
  const leftOut: LeftOut[] = [];
  for (const file of chosen) {
    const path = cleanPath(file.webkitRelativePath || file.name);
    if (path === undefined) leftOut.push({ path: file.name, reason: "lies too deep" });
    else {
      const { size, lastModified: modifiedMs } = file;
      files.push({ path, size, modifiedMs, open: async () => file });
    }
  }
  return withoutRoot({ name: "", files, leftOut });
}

/** A folder that everything lies in gives its name to the whole. */
export function withoutRoot(vault: Vault): Vault {
  const [first] = vault.files;
  const end = first?.path.indexOf("/") ?? -1;
  const root = first?.path.slice(0, end + 1) ?? "";
  if (end <= 0 || !vault.files.every(({ path }) => path.startsWith(root))) return vault;
  const files = vault.files.map((file) => ({ ...file, path: file.path.slice(root.length) }));
  return { ...vault, name: root.slice(0, -1), files };
}
