/** Attached files, as views and the SDK see them. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { StallReason, Transfer } from "@skein/shared/device/file-transfers.ts";
import type { Cell, Events, Observable } from "../../platform/observable.ts";
import type { Scheduler } from "../../platform/scheduler.ts";
import type { RelayUsage } from "../../engine/api/relay.ts";
import type { Readable } from "../../engine/api/files.ts";
import type { LeaderRequest } from "../../engine/core/leader-requests.ts";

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

export interface SpaceFiles {
  /** The tab's scheduler, so that waiting for a file ends when the tab closes. */
  readonly scheduler?: Scheduler;
  /** Increments whenever the file lists may have changed. */
  readonly changes: Cell<number>;
  /** Fires when another tab changes a channel's draft, or the draft's files are sent. */
  readonly onDraft: Events<DocumentId>;
  /** Fires when any tab cancels a file's download. */
  readonly onLeft: Events<BlobId>;
  /**
   * Encrypts a file and stores it locally. Nothing is uploaded until its message is sent. Rejects
   * if reading or storing fails, or if `signal` aborts.
   */
  keep(file: Readable, onBytes: (bytes: number) => void, signal: AbortSignal): Promise<ObjectRef>;
  /** The attachments of a channel's draft that are still stored. */
  draft(channel: DocumentId): Promise<readonly AttachedFile[]>;
  /**
   * Adds a file to a draft. It outlives the tab, until it is discarded or its message is committed.
   * @param place the sort position within the draft.
   */
  intoDraft(channel: DocumentId, file: AttachedFile, place: number): Promise<void>;
  /** Makes a draft's file this tab's, unless another open tab has it. Resolves with which. */
  claim(channel: DocumentId, file: AttachedFile): Promise<boolean>;
  /** Discards a draft's file. If it is another tab's, it only leaves this tab's draft. */
  detach(channel: DocumentId, file: AttachedFile): Promise<void>;
  /** Removes a file from a draft, unless it was already sent. */
  discard(channel: DocumentId, file: AttachedFile): Promise<void>;
  /** Call this once the message with these files is committed. */
  sent(channel: DocumentId, files: readonly AttachedFile[]): Promise<void>;
  /**
   * Queues files for upload, even if this tab then closes. Call it before posting their message. If
   * some are no longer stored, it returns those and queues none.
   * @param goes `later` defers the upload until the next files are queued or this tab calls
   * `sendOut`.
   */
  say(files: readonly AttachedFile[], goes?: "now" | "later"): Promise<readonly AttachedFile[]>;
  /** Starts the uploads that `say` deferred. */
  sendOut(): void;
  /** Observes whether a file is on this device. This does not start a download. */
  place(object: ObjectRef): Observable<FilePlace>;
  /** The upload's progress, if any. It includes the preview, which the message waits for too. */
  sending(file: AttachedFile): Observable<Transfer | undefined>;
  /** Reports the files whose upload is stalled for this reason. Returns an unsubscribe function. */
  watchStanding(stands: StallReason, onNames: (names: readonly string[]) => void): () => void;
  /** Starts downloading a file. Call the returned function when it is no longer needed. */
  fetch(object: ObjectRef): () => void;
  /** Cancels a download. The chunks received so far are kept. */
  leave(object: ObjectRef): void;
  /** Decrypts a file. Undefined if it is incomplete or does not match its reference. */
  open(object: ObjectRef, type: string): Promise<Blob | undefined>;
  /** Like `open`, chunk by chunk. The return value says whether the file was complete and valid. */
  read(object: ObjectRef): AsyncGenerator<Uint8Array, "whole" | "lacking" | "something else">;
  /** A page of a channel's files. Query again when `changes` fires. */
  list(channel: DocumentId, before?: OrderKey): Promise<FilePage>;
  /** The message attachments that are complete on this device. Small previews are always kept. */
  here(): Promise<readonly ListedFile[]>;
  /** The attachments that are missing or incomplete on this device. */
  missing(): Promise<readonly ListedFile[]>;
  /** Largest first, whether or not they are on this device. A file sent twice is listed once. */
  largest(countMax: number): Promise<readonly ListedFile[]>;
  /** Asks the relay for the space's usage, quotas and expiry policy. */
  relayUsage(): Promise<RelayUsage>;
  /**
   * Deletes the local copies of files that a relay confirms it has. They are downloaded again on
   * demand. Resolves with the deleted ids, or undefined if no relay replies.
   */
  free(objects: readonly ObjectRef[]): Promise<readonly BlobId[] | undefined>;
}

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
