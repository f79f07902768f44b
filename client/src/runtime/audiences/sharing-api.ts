/** The views' interface to guest links, and to moving a note to another audience (its readers). */
import type { Observable } from "../../platform/observable.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceDescription } from "../../engine/api/space-kind.ts";
import type { Engine } from "../../engine/engine.ts";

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
  /** The notes with edits that crossed their move to the trash. */
  readonly editedMeanwhile: Observable<readonly DocumentId[]>;
  /**
   * Deletes the notes as `SpaceDeletion.request` does, and also the originals whose `fate` is
   * "deleted".
   */
  run(): Promise<void>;
}

/** Nothing was moved or shared. The message is written for the user. */
export class SharingRefused extends Error {}

export type NoteSharing = Awaited<ReturnType<Engine["sharing"]["open"]>>;
