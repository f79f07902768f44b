/** What the views know of notes: in the list, published, and open. */
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { Awareness } from "y-protocols/awareness";
import type * as Y from "yjs";
import type { Cell, Observable } from "../../platform/observable.ts";
import type { Trouble } from "./app.ts";
import type { NoteGesture } from "@skein/shared/space/catalog-history.ts";
import type { NoteFiles } from "./files.ts";

/** Which notes speak of one, see `NoteMentions`. */
export interface FoundMentions {
  /** They link to it. */
  readonly linked: readonly NoteMention[];
  /** They say its title, and link to nothing there. */
  readonly unlinked: readonly NoteMention[];
  /** There are more than anybody would look through. */
  readonly hasMore: boolean;
  /** Notes are still being read: whoever asks again may find more. */
  readonly isReading: boolean;
}

export interface NoteMention {
  readonly note: DocumentId;
  /** A line of it, with the first place where it does so. */
  readonly excerpt: string;
}

export interface NoteRow {
  readonly id: DocumentId;
  readonly title: string;
  /** By itself or with a folder that it is in. */
  readonly tags: readonly string[];
  readonly trashed: boolean;
  readonly createdMs: number;
  readonly createdBy: MemberId | undefined;
  /** Fractional index; rows come sorted by it. */
  readonly order: string;
  readonly published: PublishedNote | undefined;
}

/** All that another editor needs to open a published note. */
export interface RoomAddress {
  /** For y-websocket, without the room: `wss://host/yjs`. */
  readonly server: string;
  readonly room: string;
  readonly token: string | undefined;
}

export interface PublishedNote {
  readonly address: RoomAddress;
  /** The device that carries changes between the note and the room, if any does. */
  readonly by: ReplicaId | undefined;
}

/** How it goes between a note and its room, on the device that carries it. */
export type CarrierState =
  | { readonly kind: "connecting" }
  | { readonly kind: "carrying" }
  /** Another carrier was at it a moment ago: it hears of this one first. */
  | { readonly kind: "taking over" }
  /**
   * So much is gone from the room that nothing is carried before a person has said what is meant: an editor
   * that does not know tasks or links throws them away by opening the document.
   */
  | { readonly kind: "asking" }
  /** Another carrier has taken over. */
  | { readonly kind: "left" }
  /** Somebody has emptied the room for good. */
  | { readonly kind: "emptied" }
  | {
      readonly kind: "refused";
      readonly reason: "token" | "relay" | "too large" | "newer version" | "bug";
    };

/** What becomes of what is gone from a room: back into it, or out of the note as well. */
export type Loss = "put back" | "take out";

/** What the relay says of rooms for other editors. */
export type RoomOffer = "off" | "token" | "open" | "unreachable";

/** Notes that are open to any Yjs editor as well: through a copy on the relay, which is not encrypted. */
export interface Publishing {
  /** Asks the relay, each time. */
  offer(): Promise<RoomOffer>;
  /** This device carries it from now on. `token` is the relay's, where it asks for one. */
  publish(note: DocumentId, token: string | undefined): Promise<void>;
  /** Carries on from this device what another one did. */
  takeOver(note: DocumentId): Promise<void>;
  /** The copy stays where it is. */
  stop(note: DocumentId): Promise<void>;
  /** Empties the copy of a note that is published no longer. False if the relay cannot be reached. */
  empty(address: RoomAddress): Promise<boolean>;
  /** Answers `asking`. */
  settle(note: DocumentId, loss: Loss): void;
  /** Of the notes that this device carries. */
  readonly carriers: Observable<ReadonlyMap<DocumentId, CarrierState>>;
}

export interface OpenNote {
  readonly id: DocumentId;
  /** Every change made in it by this tab is logged, whatever the transaction's origin. */
  readonly doc: Y.Doc;
  /** Content is the `Y.XmlFragment` of this name. */
  readonly fragment: "content";
  /** The views set `user: { member, name }` in it; everything in others' states is unchecked input. */
  readonly awareness: Awareness;
  readonly level: Observable<NoteLevel>;
  /** True when a newer version wrote it: shown, not edited. */
  readonly readOnly: Observable<boolean>;
  /** Set when changes could not be kept (storage full): they stay in memory and are tried again. */
  readonly trouble: Observable<Trouble | undefined>;
  /** Files that stand in it. */
  readonly files: NoteFiles;
  /** Who changed it since this person last looked; nobody where they never did. */
  readonly changedBy: readonly MemberId[];
  /** Something lies over this view of it: nothing counts as seen there until what is returned is called. */
  cover(): () => void;
  /** While it is held, what others write stays out of `doc`, as if it were still on its way. */
  readonly hold: (isHeld: boolean) => void;
  /** Flushes and lets go. Idempotent. */
  close(): Promise<void>;
}

/** How far the newest change of mine in this note has come. */
export interface NoteLevel {
  /** “Does not count”: an owner who had not seen it has made this person a reader. */
  readonly level: "none" | "saving" | "waiting" | "sent" | "delivered" | "read" | "does not count";
  readonly otherDevices: number;
  readonly seenBy: readonly MemberId[];
}

export interface NoteActivity extends NoteGesture {
  /** Undefined where this device does not know the session that it was written in. */
  readonly by: MemberId | undefined;
}

export type Mentions =
  | { readonly kind: "looking" }
  /** No tab answers that could look. */
  | { readonly kind: "failed" }
  | { readonly kind: "found"; readonly found: FoundMentions };

export type LinkedMention =
  | { readonly kind: "linked"; readonly takeBack: () => Promise<void> }
  /** It says so no longer. */
  | { readonly kind: "gone" }
  /** This person may only read, or a newer version of the app wrote the note. */
  | { readonly kind: "refused" };

export interface NoteMentions {
  readonly mentions: Cell<Mentions>;
  /** In `from`, the first words that say its title. */
  linkIn(from: DocumentId): Promise<LinkedMention>;
  close(): void;
}
