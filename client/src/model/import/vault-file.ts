/** The input of an import. A vault is a list of files with paths, from a folder or an archive. */

import { t } from "../../language/t.ts";
import type { SavedComment } from "../export/space-file.ts";

export interface VaultFile {
  /** Relative to the root, with forward slashes. No segment is empty, `.` or `..`. */
  readonly path: string;
  readonly size: number;
  readonly modifiedMs: number | undefined;
  /** Rejects with `Unreadable`, whose message describes the problem. */
  readonly open: (signal: AbortSignal) => Promise<Blob>;
  /** The folder of its archive, if several were chosen together. */
  readonly root?: string;
  /** The encoding that was guessed for its name. */
  readonly nameEncoding?: string;
  /** It was attached to a note in a Skein export, and stays an attachment whatever its type. */
  readonly isAttachment?: boolean;
  /** It is an unopened archive with a chat in it. */
  readonly isChatArchive?: boolean;
}

/** A file that is not imported, and the reason. */
export interface LeftOut {
  readonly path: string;
  readonly reason: string;
}

export interface Vault {
  readonly name: string;
  readonly files: readonly VaultFile[];
  readonly leftOut: readonly LeftOut[];
  /** Present if the vault is an exported space. */
  readonly notes?: readonly CommentedNote[];
  /** The private conversations and notes in a Skein export, each laid out like a space's. */
  readonly privateParts?: readonly Vault[];
}

/** A note of a Skein export, with its comments. */
export interface CommentedNote {
  readonly path: string;
  /** The id by which comments link to it. */
  readonly id: string | undefined;
  /** The id of its folder or list. */
  readonly parent?: string | undefined;
  readonly comments: readonly SavedComment[];
}

/** The message is shown to the user after the file name, for example "is encrypted". */
export class Unreadable extends Error {
  // Untranslated: an identifier.
  override readonly name = "Unreadable";
}

/**
 * Normalizes an untrusted path for lookups. Returns undefined if it is too deep or leads outside
 * its folder, which no legitimate archive does.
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

/** Deeper than any real folder structure. */
const depthMax = 40;

/** Why `cleanPath` refused a path. */
export const pathFault = (path: string): string =>
  path.split(/[/\\]/u).length > depthMax
    ? t("lies too deep: the limit is {count, plural, one {# level} other {# levels}}", {
        count: depthMax,
        context: "remark after a file name",
      })
    : t("its name leads out of the archive", { context: "remark after a file name" });

/** Hidden folders and system files. The name of a note may start with a dot, as may a folder like ".NET". */
export const isHiddenOrSystemFile = (path: string): boolean =>
  /(?:^|\/)(?:__MACOSX\/|\._|\.(?:[a-z][\w.-]*|Trash[^/]*)\/|\.[\w.-]+(?<!\.(?:md|txt|html))$)/u.test(
    path,
  ) || /(?:^|\/)(?:thumbs\.db|desktop\.ini|icon\r|~\$[^/]*\.docx)$/iu.test(path);

/** Builds a vault from the folder or files that the user chose in the browser. */
export function chosenVault(chosen: readonly File[]): Vault {
  const files: VaultFile[] = [];
  const leftOut: LeftOut[] = [];
  for (const file of chosen) {
    const path = cleanPath(file.webkitRelativePath || file.name);
    if (path === undefined)
      leftOut.push({ path: file.name, reason: pathFault(file.webkitRelativePath) });
    else {
      const { size, lastModified: modifiedMs } = file;
      files.push({ path, size, modifiedMs, open: async () => file });
    }
  }
  return withoutRoot({ name: "", files, leftOut });
}

/** If all files are in one folder, strips it from the paths and uses it as the vault's name. */
export function withoutRoot(vault: Vault): Vault {
  // macOS adds this folder beside the one that it compresses.
  const own = vault.files.filter(({ path }) => !path.startsWith("__MACOSX/"));
  const [first] = own;
  const end = first?.path.indexOf("/") ?? -1;
  const root = first?.path.slice(0, end + 1) ?? "";
  if (end <= 0 || !own.every(({ path }) => path.startsWith(root))) return vault;
  const files = own.map((file) => ({ ...file, path: file.path.slice(root.length) }));
  return { ...vault, name: root.slice(0, -1), files };
}
