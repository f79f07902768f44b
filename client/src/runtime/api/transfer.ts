/** Backup, export and import, as views and the SDK see them. */
import type { ChatSource } from "../../model/chat/imported.ts";
import type { SavedFile, SavedMessage } from "../../model/export/space-file.ts";
import type { Cost } from "../../engine/api/encrypted-file.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { SpaceFiles } from "../files/api.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { HiddenComments } from "../../model/import/hidden-comments.ts";
import type { Remark } from "../../model/import/remarks.ts";
import type { Sheet } from "../../model/import/sheet-files.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";

export interface Backup {
  readonly file: Blob;
  /**
   * Spaces and conversations with corrupted entries that could not be repaired in time. The backup
   * has the same gaps.
   */
  readonly damaged: readonly {
    readonly kind: SpaceKind;
    readonly name: string;
    /** Replaces `name` in text for users, where the stored name alone would mislead. */
    readonly title?: string | undefined;
  }[];
  /** Those with attachments that are not on this device, which the backup lacks too. */
  readonly lackingFiles: Backup["damaged"];
}

export interface BackupOptions {
  readonly passphrase: string;
  readonly cost?: Cost;
  /** Called for each space that is backed up or restored. */
  readonly onSpace?: (name: string) => void;
}

/** The destination of an export, such as a folder or an archive. */
export interface ExportTarget {
  /**
   * Writes a file atomically to a slash-separated path. If `bytes` throws, rejects with that error
   * and leaves no file.
   */
  write(path: string, bytes: string | AsyncIterable<Uint8Array>): Promise<void>;
}

export interface ExportOptions {
  /** Exports only these notes and folders, as Markdown. */
  readonly notes?: readonly DocumentId[];
  /** Downloads a missing file. Resolves with false if no reachable peer has it. */
  readonly bring?: (files: SpaceFiles, object: ObjectRef) => Promise<boolean>;
  /** Called for each downloaded file once it is exported. */
  readonly after?: (files: SpaceFiles, object: ObjectRef) => Promise<unknown>;
}

export interface Exported {
  readonly name: string;
  /** The number of files that no reachable peer had. */
  readonly missing: number;
  /** Known entries are left out: others' that have not arrived, or own ones that are not applied. */
  readonly isBehind: boolean;
}

/** Nothing was exported. The message says why. */
export class ExportRefused extends Error {
  override readonly name = "ExportRefused";
}

export interface ImportOptions {
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ImportProgress) => void;
  /** Larger files are skipped. */
  readonly fileBytesMax: number;
  /** Whether photos and videos keep their metadata. */
  readonly keepsLocation?: boolean;
  /** The CSV files that become lists, with the column types that the user has confirmed. */
  readonly sheets?: readonly Sheet[] | undefined;
}

export interface ImportProgress {
  readonly done: number;
  readonly total: number;
  /** The name of the item being read. */
  readonly name: string;
}

export interface ImportReport {
  /** The folder that holds the import, or its only note. Undefined if nothing was imported. */
  readonly top: DocumentId | undefined;
  readonly notes: number;
  readonly files: number;
  /** Notes and files that an earlier import brought. They are not in the other counts. */
  readonly skipped?: number;
  /** The comments that were taken out of shared notes. The caller keeps them in a private one. */
  readonly hidden?: readonly HiddenComments[];
  readonly remarks: readonly Remark[];
  /** The note that lists all `remarks`: the problems found during the import. */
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
  /** The channel is known to hold an earlier import of this chat. */
  readonly isContinued: boolean;
  /**
   * Called before anything is written, and nothing is if it returns false. The messages that the
   * channel already has are skipped.
   */
  readonly confirm: (overlap: MessageOverlap) => boolean;
}

interface MessageOverlap {
  /** Where their periods overlap, most earlier imported messages match these in time and text. */
  readonly isSameChat: boolean;
  /** This member imported all of the matching messages. */
  readonly isOwn: boolean;
  /** Members have also written messages of their own in the channel. */
  readonly isInUse: boolean;
  /** How many of the messages are new. */
  readonly added: number;
}

export interface CopiedSpace {
  readonly tag: SpaceTag;
  /** Files that could not be downloaded. */
  readonly missing: number;
  /** Some changes had not arrived. */
  readonly isBehind: boolean;
}
