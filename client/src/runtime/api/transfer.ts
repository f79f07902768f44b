/** Backup, export and import, as views and the SDK see them. */
import type { ChatSource } from "../../model/chat/imported.ts";
import type { SavedFile, SavedMessage } from "../../model/export/space-file.ts";
import type { Cost } from "../../model/backup/sealed-file.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { SpaceFiles } from "./files.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Remark } from "../../model/import/remarks.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";

export interface Backup {
  readonly file: Blob;
  /** Spaces and conversations of whose logs a part is damaged here, and so in the file: nobody gave it back in time. */
  readonly damaged: readonly { readonly kind: SpaceKind; readonly name: string }[];
}

export interface BackupOptions {
  readonly passphrase: string;
  readonly cost?: Cost;
  /** Told with each space that is written or brought back. */
  readonly onSpace?: (name: string) => void;
}

/** Where an export goes: a folder, an archive. */
export interface ExportTarget {
  /**
   * Under a path with slashes, whole or not at all: rejects with what `bytes` throws, and then nothing stands
   * there.
   */
  write(path: string, bytes: string | AsyncIterable<Uint8Array>): Promise<void>;
}

export interface ExportOptions {
  /** Has a file fetched that is not on this device. False if nobody in reach has it. */
  readonly bring?: (files: SpaceFiles, object: ObjectRef) => Promise<boolean>;
  /** With each that was fetched, once it is written. */
  readonly after?: (files: SpaceFiles, object: ObjectRef) => Promise<unknown>;
}

export interface Exported {
  readonly name: string;
  /** Files that nobody in reach had. */
  readonly missing: number;
  /** Known entries are left out: others' that have not arrived, or own ones that are not applied. */
  readonly isBehind: boolean;
}

/** Nothing was written; the message says why. */
export class ExportRefused extends Error {
  override readonly name = "ExportRefused";
}

export interface ImportOptions {
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ImportProgress) => void;
  /** Larger files stay away. */
  readonly fileBytesMax: number;
}

export interface ImportProgress {
  readonly done: number;
  readonly total: number;
  /** What is being read. */
  readonly name: string;
}

export interface ImportReport {
  /** Where it all stands: a folder, or the one note that there was. Undefined if there was nothing. */
  readonly top: DocumentId | undefined;
  readonly notes: number;
  readonly files: number;
  /** Notes and files that an earlier import brought. They are not in the other counts. */
  readonly skipped?: number;
  readonly remarks: readonly Remark[];
  /** The note that has all remarks. */
  readonly remarksNote: DocumentId | undefined;
}

export interface MessageImport {
  readonly channel: DocumentId;
  readonly source: ChatSource;
  readonly messages: readonly SavedMessage[];
  /** Undefined for a file that the message names as missing. */
  readonly open: (file: SavedFile) => Promise<Blob | undefined>;
  readonly signal: AbortSignal;
  readonly onProgress: (done: number, total: number) => void;
  /**
   * If given, the messages that the channel already has are skipped. It is called before anything is written, and
   * nothing is if it returns false.
   */
  readonly confirm?: (overlap: MessageOverlap) => boolean;
}

interface MessageOverlap {
  /** The channel's imported messages agree with these. */
  readonly isSameChat: boolean;
  /** This member imported all of those that agree. */
  readonly isOwn: boolean;
  /** How many of the messages are new. */
  readonly added: number;
}
