/** The views' interface to guest links, and to moving a note to another audience (its readers). */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { SpaceDescription } from "../../engine/api/space-kind.ts";

export type GuestRole = "reader" | "editor";

export interface GuestLink {
  /** Holds the guests' copy. Only the member who created the link can open it. */
  readonly space: SpaceTag;
  readonly role: GuestRole;
  readonly creator: string;
}

export interface NoteGuestLink extends GuestLink {
  readonly note: DocumentId;
  /** A closing link is revoked, but opens until a device of its creator has confirmed that. */
  readonly state: "open" | "closing" | "ended";
}

export interface NotePlace {
  readonly space: SpaceTag;
  readonly note: DocumentId;
}

/** A note that one of the notes to delete was moved from. */
export interface PlannedOriginal {
  readonly title: string;
  readonly audience: SpaceDescription;
  /** It remains if it is out of the trash again, or if the user cannot delete notes in its audience. */
  readonly fate: "deleted" | "restored" | "not allowed";
}

export interface DeletionPlan {
  readonly originals: readonly PlannedOriginal[];
  /** False if an original may remain in an audience that this device does not have. */
  readonly isComplete: boolean;
  /** One of the notes or of their originals has or had a guest link. */
  readonly hadGuests: boolean;
  /**
   * Deletes the notes as `SpaceDeletion.request` does, and also the originals whose `fate` is
   * "deleted".
   */
  run(): Promise<void>;
}

/** Nothing was moved or shared. The message is written for the user. */
export class SharingRefused extends Error {}

export interface NoteSharing {
  readonly links: Observable<readonly GuestLink[]>;
  /** Revoked links that may still open, because no device of their creator has confirmed the revocation. */
  readonly closingLinks: Observable<readonly GuestLink[]>;
  /** The notes that this one was moved from, which their audiences can still read. */
  readonly originals: Observable<readonly NotePlace[]>;
  /** An original that was edited after this note was moved from it, and whose changes are not merged. */
  readonly editedOriginal: Observable<NotePlace | undefined>;
  /** Copies the note and trashes the original. Resolves with the new id. Can reject with `SharingRefused`. */
  move(audience: SpaceTag, options?: { readonly isFromTrash?: boolean }): Promise<DocumentId>;
  /** Resolves `editedOriginal` by merging or ignoring its changes. */
  settle(answer: "merge" | "ignore"): Promise<void>;
  /** Needs the relay. Resolves with the link. Can reject with `SharingRefused`. */
  createLink(role: GuestRole): Promise<string>;
  /** As `createLink`, for one of the user's own links that admits nobody. Its guests stay. */
  renewLink(link: GuestLink): Promise<string>;
  /** Any editor can. It takes effect when a device of the link's creator learns of it. */
  revokeLink(link: SpaceTag): Promise<void>;
  close(): void;
}
