/** The views' interface to the outbox: the changes that only this device has. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { Amendment } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

export interface OutboxItem {
  /** Stable key: replica and seq. */
  readonly key: string;
  readonly document: DocumentId;
  /** Set if the item is in a conversation, rather than in the space itself. */
  readonly conversation?: SpaceTag;
  /**
   * `amendment`: an edit, deletion, reaction, reply link or pin. `unreadable`: corrupted on disk,
   * so it can be neither sent nor described.
   */
  readonly kind: "message" | "amendment" | "note" | "structure" | "membership" | "unreadable";
  /** The kind of amendment. */
  readonly does?: Amendment["kind"];
  /** The start of a message's current text, an emoji, or a note's title. */
  readonly label: string;
  readonly sinceMs: number;
  /** It has never left this device, so `SpaceOutbox.takeBack` can cancel it. */
  readonly canTakeBack: boolean;
}

export type TakenBack =
  /**
   * The cancelled content, for the composer. `text` is the text of the message, or of the last edit
   * of the message `edits`; otherwise it is undefined. `answers` (the parent message) and `files`
   * are for `OpenChannel.post`. The files stay stored until they are sent again or discarded (see
   * `SpaceFiles`).
   */
  | {
      readonly kind: "taken back";
      readonly text: string | undefined;
      readonly edits: string | undefined;
      /** Set with `edits`. Reports whether a later edit has replaced the cancelled one. */
      readonly isReplaced: (() => Promise<boolean>) | undefined;
      readonly answers: string | undefined;
      readonly files: readonly AttachedFile[];
    }
  /** Another device or a relay may already have it. */
  | { readonly kind: "too late" };
