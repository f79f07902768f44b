/** Attached files, as views and the SDK see them. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { OrderKey } from "@skein/shared/chat/order-key.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { Standstill, Transfer } from "@skein/shared/device/file-transfers.ts";
import type { StorageUsage } from "@skein/shared/protocol/relay-storage.ts";
import type { Cell, Events, Observable } from "../../platform/observable.ts";

export interface ListedFile {
  /** Or the note that it stands in. */
  readonly channel: DocumentId;
  /** For `OpenChannel.reach`; empty in a note. */
  readonly message: string;
  readonly file: AttachedFile;
  readonly authorName: string;
  readonly atMs: number;
}

export interface FilePage {
  /** The newest first. */
  readonly files: readonly ListedFile[];
  /** Where the next page begins; undefined after the last. */
  readonly before: OrderKey | undefined;
}

/** Bytes that a file takes up here, its preview aside. */
export const roomOf = (files: readonly ListedFile[]): number =>
  files.reduce((sum, { file }) => sum + file.object.size, 0);

/** Of a file that somebody looks at. */
export type FilePlace =
  | { readonly kind: "looking" }
  /** All of it is on this device. */
  | { readonly kind: "here" }
  /** Undefined unless it is on its way. */
  | { readonly kind: "away"; readonly transfer: Transfer | undefined };

/** Relays up to 0.2.0 are "unsupported". */
export type RelayUsage = StorageUsage | "unsupported" | "unreachable";

export interface SpaceFiles {
  /** Counts what may have changed the lists of files. */
  readonly changes: Cell<number>;
  /** Another tab has changed the draft of that channel, or its files were sent. */
  readonly onDraft: Events<DocumentId>;
  /** Somebody has stopped fetching that file, in whichever tab. */
  readonly onLeft: Events<BlobId>;
  /**
   * Reads, seals and keeps it on this device; nothing of it leaves before its message is sent. Rejects if it
   * cannot be read or kept, or with `signal`.
   */
  keep(file: Readable, onBytes: (bytes: number) => void, signal: AbortSignal): Promise<ObjectRef>;
  /** What was chosen for the next message in a channel, as far as it is still here. */
  draft(channel: DocumentId): Promise<readonly AttachedFile[]>;
  /**
   * It stays there, whatever becomes of this tab, until it is discarded or its message is committed.
   * @param place orders the files of a draft.
   */
  intoDraft(channel: DocumentId, file: AttachedFile, place: number): Promise<void>;
  /** A chosen file is not to be sent after all, unless it is already. */
  discard(channel: DocumentId, file: AttachedFile): Promise<void>;
  /** Their message is on the disk. */
  sent(channel: DocumentId, files: readonly AttachedFile[]): Promise<void>;
  /**
   * Before the message that has them is posted: from here on they go out, whatever becomes of this tab. If
   * this device has let go of some since they were chosen it returns those, and none goes out.
   * @param goes `later`: with the next ones, or when this tab says `sendOut`.
   */
  say(files: readonly AttachedFile[], goes?: "now" | "later"): Promise<readonly AttachedFile[]>;
  /** What was to go later goes now. */
  sendOut(): void;
  /** Where it is. Looking alone fetches nothing. */
  place(object: ObjectRef): Observable<FilePlace>;
  /** On its way out, or undefined. Its message waits for a preview, too. */
  sending(file: AttachedFile): Observable<Transfer | undefined>;
  /** Tells, until what this returns is called, the names of the files that do not go out for that reason. */
  watchStanding(stands: Standstill, onNames: (names: readonly string[]) => void): () => void;
  /** Whichever tab leads, until it is here or nobody looks at it any more: then call what this returns. */
  fetch(object: ObjectRef): () => void;
  /** What has come of it stays for the next time. */
  leave(object: ObjectRef): void;
  /** What it holds; undefined where it is not here in whole, or is not what its message says. */
  open(object: ObjectRef, type: string): Promise<Blob | undefined>;
  /** The same piece by piece, and at the end whether that was all of it. */
  read(object: ObjectRef): AsyncGenerator<Uint8Array, "whole" | "lacking" | "something else">;
  /** A page of the files in a channel; `changes` tells when to ask again. */
  list(channel: DocumentId, before?: OrderKey): Promise<FilePage>;
  /** Files of messages that this device has in whole. Their previews are small, and stay. */
  here(): Promise<readonly ListedFile[]>;
  /** Those that it would have to fetch, or has in part. */
  missing(): Promise<readonly ListedFile[]>;
  /** Largest first, whether or not they are on this device. A file sent twice is listed once. */
  largest?(countMax: number): Promise<readonly ListedFile[]>;
  /** Asks the relay for the space's usage, quotas and expiry policy. */
  relayUsage?(): Promise<RelayUsage>;
  /**
   * Lets go of what a relay has as well, which is asked first: it is fetched again when somebody looks.
   * Resolves with what was let go of; undefined if no relay answers.
   */
  free(objects: readonly ObjectRef[]): Promise<readonly BlobId[] | undefined>;
}

export interface NoteFiles {
  /** Before the text names them: `SpaceFiles.say` was told of them. */
  attach(files: readonly AttachedFile[]): Promise<void>;
  /** Undefined if nobody has put it into this space. What was copied from another note is that one's. */
  find(name: string): Promise<AttachedFile | undefined>;
}

/**
 * The files that were not copied, by their names in the text. `unknown`: the source has no such file, or is not on
 * this device. `unavailable`: it could not be downloaded now.
 */
export type FileCopyProblems = ReadonlyMap<string, "unknown" | "unavailable">;

/** What can be read in parts: a `File`, or bytes in a test. */
export type Readable = Pick<Blob, "size" | "slice">;
