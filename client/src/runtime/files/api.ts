/** Attached files, as views and the SDK see them. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { Transfer } from "@skein/shared/device/file-transfers.ts";
import type { LeaderRequest } from "../../engine/core/leader-requests.ts";
import type { Space } from "../../engine/space.ts";

export interface ListedFile {
  /** The channel or note that contains the file. */
  readonly channel: DocumentId;
  /** The message reference for `OpenChannel.reach`. Empty for a file in a note. */
  readonly message: string;
  readonly file: AttachedFile;
  readonly authorName: string;
  readonly atMs: number;
}

export interface FilePage {
  /** Newest first. */
  readonly files: readonly ListedFile[];
  /** The cursor for the next page. Undefined on the last page. */
  readonly before: OrderKey | undefined;
}

/** The total size of the files in bytes, excluding previews. */
export const roomOf = (files: readonly ListedFile[]): number =>
  files.reduce((sum, { file }) => sum + file.object.size, 0);

/** Whether a file is on this device. It is `looking` until that is known. */
export type FilePlace =
  | { readonly kind: "looking" }
  /** The complete file is on this device. */
  | { readonly kind: "here" }
  /** `transfer` is set while it is being downloaded. */
  | { readonly kind: "away"; readonly transfer: Transfer | undefined };

export type SpaceFiles = Awaited<ReturnType<Space["files"]>>;

export interface NoteFiles {
  /** Call it after queueing the upload (`SpaceFiles.say`), and before the text refers to them. */
  attach(files: readonly AttachedFile[]): Promise<void>;
  /** Undefined if the space has no such file. A pasted file resolves to its original note's. */
  find(name: string): Promise<AttachedFile | undefined>;
}

/**
 * The files that were not copied, by their names in the text. `unknown`: the source has no such file, or is not on
 * this device. `unavailable`: it could not be downloaded now.
 */
export type FileCopyProblems = ReadonlyMap<string, "unknown" | "unavailable">;

/** Deletes local copies of files that a relay has. The reply is undefined if no relay answered. */
export const freeFilesRequest: LeaderRequest<readonly ObjectRef[], readonly BlobId[] | undefined> =
  {
    kind: "free files",
    fallback: undefined,
    isIdempotent: true,
  };
