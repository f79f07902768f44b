/** The intermediate form of an import: a list of files, in which each note names the format that reads it. */
import type { Roster } from "../chat/roster.ts";
import type { SavedNode } from "../export/space-file.ts";
import type { Surroundings } from "../export/surroundings.ts";
import type { FileLedger } from "./file-ledger.ts";
import type { TextHead } from "./foreign-text.ts";
import type { Remark } from "./remarks.ts";
import type { Sheet } from "./sheet-files.ts";
import type { VaultFile } from "./vault-file.ts";

export interface SourceFile extends VaultFile {
  /** Absent for an attachment. */
  readonly format?: NoteFormat;
  /** The path that its relative links start from, if an adapter moved it. */
  readonly linksFrom?: string;
  /** Content of the note that is not in its text or properties, so that a later import sees it change. */
  readonly revision?: string;
  readonly isList?: boolean;
  /** It is a row of the list whose file has this `open`. */
  readonly row?: { readonly list: VaultFile["open"]; readonly position: number };
  /** It never updates the note of an earlier import. */
  readonly isNew?: boolean;
  /** It is stored only if a note refers to it. */
  readonly isOnlyIfLinked?: boolean;
}

/** Gets decoded text with LF line endings. `head` is called for every note before `read` is for any. */
export interface NoteFormat {
  readonly head: (path: string, text: string) => TextHead;
  /** Undefined if the content does not fit a note. It is then attached as a file. */
  readonly read: (
    path: string,
    text: string,
    head: TextHead,
    context: ReadContext,
  ) => readonly SavedNode[] | undefined;
  /** `#word` in the text is a tag. */
  readonly hasInlineTags?: boolean;
  /** The longest file, for formats that are mostly markup. */
  readonly charsMax?: number;
}

export interface ReadContext extends Surroundings {
  readonly remark: NonNullable<Surroundings["remark"]>;
  /** Like `find`, but a miss is not reported. */
  readonly lookUp: Surroundings["find"];
}

export interface AdapterContext {
  /** The name of the folder or archive. */
  readonly name: string;
  readonly signal: AbortSignal;
  readonly remark: (kind: Remark["kind"], path: string, words: string) => void;
  /** Accounts for the files that an adapter does not pass on. */
  readonly ledger?: FileLedger;
  readonly roster: Roster;
  /** Returns the sheet as the user has confirmed it, or else the guess. */
  readonly confirm: (guess: () => Sheet) => Sheet;
}

/** Claims, moves or unpacks the files of its source, and passes all others on. */
export type SourceAdapter = (
  files: readonly SourceFile[],
  context: AdapterContext,
) => readonly SourceFile[] | Promise<readonly SourceFile[]>;

export const memoryFile = (path: string, blob: Blob): VaultFile => ({
  path,
  size: blob.size,
  modifiedMs: undefined,
  open: async () => blob,
});

/** Undefined for invalid base64. */
export function bytesOfBase64(base64: string): Uint8Array<ArrayBuffer> | undefined {
  try {
    const binary = atob(base64);
    return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
  } catch {
    return undefined;
  }
}
