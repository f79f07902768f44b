/** The views' interface to listed, published and open notes. */
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { Awareness } from "y-protocols/awareness";
import type * as Y from "yjs";
import type { Cell, Observable } from "../../platform/observable.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { NoteGesture } from "@skein/shared/catalog/catalog-history.ts";
import type { NoteFiles } from "../files/api.ts";
import type { Space } from "../../engine/space.ts";

/** The backlinks of a note. See `NoteMentions`. */
export interface FoundMentions {
  /** Notes that link to it. */
  readonly linked: readonly NoteMention[];
  /** Notes that contain its title without a link. */
  readonly unlinked: readonly NoteMention[];
  /** The results were truncated. */
  readonly hasMore: boolean;
  /** Indexing is in progress, so a later query may find more. */
  readonly isReading: boolean;
}

export interface NoteMention {
  readonly note: DocumentId;
  /** The line that contains the first mention. */
  readonly excerpt: string;
}

export interface NoteRow {
  readonly id: DocumentId;
  readonly title: string;
  /** The note's tags. `trashed`, below, is also true if an enclosing folder is in the trash. */
  readonly tags: readonly string[];
  readonly trashed: boolean;
  readonly createdMs: number;
  readonly createdBy: MemberId | undefined;
  /** Fractional index; rows come sorted by it. */
  readonly order: string;
  readonly published: PublishedNote | undefined;
}

/** The address at which an external Yjs editor opens a published note. */
export interface RoomAddress {
  /** For y-websocket, without the room: `wss://host/yjs`. */
  readonly server: string;
  readonly room: string;
  readonly token: string | undefined;
}

export interface PublishedNote {
  readonly address: RoomAddress;
  /** The bridge: the device that syncs the note with its public room, if any. */
  readonly by: ReplicaId | undefined;
}

/** The state of syncing a published note with its public room, on the device that does it. */
export type BridgeState =
  | { readonly kind: "connecting" }
  | { readonly kind: "carrying" }
  /** Another bridge was recently active. This one waits for it to notice the takeover. */
  | { readonly kind: "taking over" }
  /**
   * So much content is missing from the room that syncing is paused until the user decides. An
   * editor that does not support tasks or links deletes them when it opens the document.
   */
  | { readonly kind: "asking" }
  /** Another bridge has taken over. */
  | { readonly kind: "left" }
  /** The room was permanently emptied. */
  | { readonly kind: "emptied" }
  | {
      readonly kind: "refused";
      readonly reason: "token" | "relay" | "too large" | "newer version" | "bug";
    };

/** What to do about content missing from a room: restore it there, or delete it from the note. */
export type Loss = "put back" | "take out";

/** Whether the relay offers rooms for external editors, and whether they need a token. */
export type RoomOffer = "off" | "token" | "open" | "unreachable";

/** Publishes notes to external Yjs editors, through an unencrypted copy on the relay. */
export type Publishing = Space["publishing"];

export interface OpenNote {
  readonly id: DocumentId;
  /** Every change that this tab makes to it is logged, regardless of the transaction's origin. */
  readonly doc: Y.Doc;
  /** Content is the `Y.XmlFragment` of this name. */
  readonly fragment: "content";
  /** The views set `user: { member, name }` in it. Remote states are untrusted input. */
  readonly awareness: Awareness;
  readonly level: Observable<NoteLevel>;
  /** True if the note is locked, or a newer version of the app wrote it. */
  readonly readOnly: Observable<boolean>;
  /** Set when changes could not be stored (storage full). They stay in memory and are retried. */
  readonly trouble: Observable<Trouble | undefined>;
  readonly files: NoteFiles;
  /** Whether one of the user's devices had written in the note when it was opened. */
  readonly hasOwnEdits?: boolean;
  /** Marks this view as obscured. Nothing counts as seen until the returned function is called. */
  cover(): () => void;
  /** While held, remote changes are not applied to `doc`, as if they had not arrived yet. */
  readonly hold: (isHeld: boolean) => void;
  /** Flushes pending changes and releases the note. Idempotent. */
  close(): Promise<void>;
}

/** The delivery state of the user's newest change to this note. */
export interface NoteLevel {
  /** "does not count": an owner concurrently made the user a reader, so others ignore it. */
  readonly level: "none" | "saving" | "waiting" | "sent" | "delivered" | "read" | "does not count";
  readonly otherDevices: number;
  readonly seenBy: readonly MemberId[];
}

export interface NoteActivity extends NoteGesture {
  /** Undefined if this device does not know the writer session that made the change. */
  readonly by: MemberId | undefined;
}

export type Mentions =
  | { readonly kind: "looking" }
  /** No tab replied to the query. */
  | { readonly kind: "failed" }
  | { readonly kind: "found"; readonly found: FoundMentions };

export type LinkedMention =
  | { readonly kind: "linked"; readonly takeBack: () => Promise<void> }
  /** The note no longer contains the title. */
  | { readonly kind: "gone" }
  /** The user is a reader, or a newer version of the app wrote the note. */
  | { readonly kind: "refused" };

export interface NoteMentions {
  readonly mentions: Cell<Mentions>;
  /** Turns the first occurrence of this note's title in `from` into a link. */
  linkIn(from: DocumentId): Promise<LinkedMention>;
  close(): void;
}

/** A note in the trash with edits that the device which trashed it did not have. */
export interface TrashedEdit {
  readonly note: DocumentId;
  /** The members who changed its text, title, icon or tags. */
  readonly by: readonly MemberId[];
  readonly trashedBy: MemberId | undefined;
  /** The last late edit of each log. */
  readonly positions: readonly (readonly [ReplicaId, number])[];
  /** By the author's clock. */
  readonly atMs: number;
}
