/**
 * What `skein sync` stores between runs about each note and its Markdown file. "The folder" is the
 * synced directory on disk (docs/design/folder-sync.md).
 */
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { Found } from "../../model/export/surroundings.ts";

export interface Place {
  /** The titles of the note's ancestors in the note tree, outermost first. */
  readonly folders: readonly string[];
  readonly title: string;
}

/**
 * What each link in a text led to, by `linkKey`. A link without a target is `wanted` if it was typed in this
 * folder, and `foreign` if it came from the note. Otherwise a member could fetch a file by typing its name.
 */
export type Links = ReadonlyMap<string, Found | "wanted" | "foreign">;

/** The last synced version of a file. */
export interface Base {
  readonly text: string;
  readonly links: Links;
  readonly aliases: readonly string[];
  /** The links that are relative paths, and must stay so when a file moves. Version 0.3 did not record them. */
  readonly exact?: ReadonlySet<string> | undefined;
  /** The formatting shared between folders (spelling.ts), as far as the text has adopted it. */
  readonly spelling?: ReadonlyMap<string, string> | undefined;
  /** Version 0.3 synced the file, so other folders may spell its passages differently. */
  readonly hasOwnSpelling?: boolean | undefined;
}

/** A version of a file, and when it was replaced. */
export interface Earlier {
  readonly base: Base;
  readonly atMs: number;
  /** Saved in the folder, not written by the sync. */
  readonly isSaved?: boolean | undefined;
  /** The version before it has been dropped. */
  readonly followsGap?: boolean;
}

/** A replaced file, kept at `aside` in case an editor still writes to it. */
export interface Displaced extends Earlier {
  readonly aside: string;
}

/** An edit to a note, recorded before it is appended to the device's log. */
export interface Outgoing {
  readonly snapshot: Uint8Array;
  readonly client: number;
  readonly updates: readonly Uint8Array[];
}

export interface Position {
  readonly replica: ReplicaId;
  readonly seq: number;
}

/** The log entry that completed a file's latest edit. */
export interface LastEdit extends Position {
  readonly atMs: number;
}

export interface NoteRecord {
  readonly id: DocumentId;
  readonly path: string;
  /** The note's place when the file got its path. The path stays until the place changes. */
  readonly place: Place;
  readonly base?: Base | undefined;
  /** Whether the base was saved in the folder, not written by the sync. */
  readonly isSaved?: boolean | undefined;
  /** The file's modification time when the sync wrote the base. Any other time shows a save. */
  readonly writtenMs?: number | undefined;
  /** Versions that an editor or git may still have, newest first. */
  readonly earlier?: readonly Earlier[] | undefined;
  /** Digests of past versions, to recognise an unedited file in a copy of the folder. */
  readonly pastTexts?: readonly string[] | undefined;
  readonly displaced?: readonly Displaced[] | undefined;
  readonly lastEdit?: LastEdit | undefined;
  /** See `FileInfo`. */
  readonly identity?: string | undefined;
  readonly stamp?: string | undefined;
  /** The note's version when the file was last fully in sync with it. */
  readonly version?: string | undefined;
  readonly digest?: string | undefined;
  /** The log position of an edit that no relay or peer is known to have. */
  readonly unsent?: number | undefined;
  /** `deleted` in the folder, or `trashed` in the space. */
  readonly gone?: "deleting" | "deleted" | "trashed" | undefined;
  readonly outgoing?: Outgoing | undefined;
  /** A write in progress. The file has this base once the temporary `staged` is in place. */
  readonly incoming?:
    | {
        readonly staged: string;
        readonly base: Base;
        readonly identity: string;
        readonly writtenMs?: number | undefined;
      }
    | undefined;
  readonly moving?: { readonly path: string; readonly place: Place } | undefined;
}

export interface AttachmentRecord {
  readonly id: string;
  readonly path: string;
  readonly found: Found & { readonly kind: "file" };
  /** Of the local file. Undefined until it is downloaded. */
  readonly hash?: string | undefined;
  /** Of the attachment, which lacks the local file's metadata. If undefined, it equals `hash`. */
  readonly sentHash?: string | undefined;
  /** The sync wrote the file, so it is not the user's own. */
  readonly isDownloaded?: boolean | undefined;
  readonly stamp?: string | undefined;
}

export interface FileInfo {
  /** Stays the same when the file is renamed. */
  readonly identity: string;
  /** Changes when it is written. */
  readonly stamp: string;
  readonly size: number;
  readonly modifiedMs: number;
}

export interface Listing {
  readonly files: Map<string, FileInfo>;
  readonly directories: Set<string>;
  /** Links, offloaded files, unreadable directories and other synced folders. Nothing in them counts as deleted. */
  readonly blocked: Set<string>;
  /** Also for a path that does not exist. A directory's path ends with a slash. */
  readonly isIgnored: (path: string) => boolean;
  /** The paths that `isIgnored` has so far taken for other programs' backups and conflict copies. */
  readonly copies?: ReadonlySet<string>;
  /** Whether the file system refuses the names that Windows forbids. */
  readonly hasWindowsRules: () => boolean;
}

/** Tells the stashes that were made afterwards from earlier ones. */
export interface StashMark {
  /** The commits of `git stash list`. */
  readonly listed: readonly string[];
  /** When git last added a loose object, by the file system's clock. */
  readonly objectsMs: number;
}

export interface Checkout {
  /**
   * `ref: refs/heads/NAME`, or the commit if git's `HEAD` is detached. Empty if the repository is
   * further up and tracks nothing in the folder.
   */
  readonly head: string;
  /** The size of the reflog's file, which version 0.4.0 stored instead of the fields below. */
  readonly logBytes?: number | undefined;
  readonly commit?: string | undefined;
  /** A digest of the reflog's latest entries. */
  readonly logMark?: string | undefined;
  readonly stashes?: StashMark | undefined;
  /** By their paths in the folder. */
  readonly submodules?: Readonly<Record<string, Checkout>> | undefined;
}

/** Stored in the folder, so that it follows a move or a copy. */
export interface FolderState {
  /** Where the folder was last synced. */
  readonly root?: string | undefined;
  readonly git?: Checkout | undefined;
}
