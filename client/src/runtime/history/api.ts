/** The views' interface to a note's earlier versions and the authors of its text. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Content } from "../../model/content/content.ts";
import type { Events } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";

export interface Author {
  /** Undefined if the author is no longer known. */
  readonly id: MemberId | undefined;
  readonly name: string;
}

export interface NoteVersion {
  /** Stable while further edits extend the version. */
  readonly key: string;
  /** The authors since the previous version. For a named version, the member who named it. */
  readonly people: readonly Author[];
  /** Undefined for the note's state when this device first received it. */
  readonly fromMs: number | undefined;
  readonly toMs: number;
  /** Undefined for automatic versions. */
  readonly name: string | undefined;
  /** Someone else contributed to it since the user last viewed the note. */
  readonly isNew: boolean;
  /** Set if another device recorded the version: its member, or `own` if that is the user. */
  readonly toldBy: Author | "own" | undefined;
  /** Who made and who accepted the suggestions in it. Each pair is listed once. */
  readonly accepted?: readonly { readonly suggestedBy: Author; readonly acceptedBy: Author }[];
}

export interface VersionContent {
  readonly content: Content;
  /** Runs of characters with their authors, in order. Named versions store no authorship. */
  readonly written: readonly (readonly [count: number, author: Author | undefined])[] | undefined;
}

export type Restored =
  | {
      readonly kind: "restored";
      /** The suggestions that hold the text which it removed from other members. */
      readonly suggestionCount: number;
      /** Undoes the restore, and keeps what others wrote since. */
      readonly takeBack: () => Promise<void>;
    }
  | { readonly kind: "same" }
  /** The user is a reader, or a newer version of the app wrote the note. */
  | { readonly kind: "refused" };

export type NoteHistory = Awaited<ReturnType<Space["history"]["open"]>>;

export type WrittenBy = readonly [count: number, author: Author | undefined];

export interface LiveAuthors {
  /** Fires when a previously unknown author is identified. */
  readonly onKnown: Events<void>;
  /** The authors of all current characters, as runs in document order. */
  now(): readonly WrittenBy[];
  close(): void;
}
