/** A note's versions and authors. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Content } from "../../model/content/content.ts";
import type { Events, Cell } from "../../platform/observable.ts";

export interface Author {
  /** Undefined where nobody knows any more. */
  readonly id: MemberId | undefined;
  readonly name: string;
}

export interface NoteVersion {
  /** Stays the same while the version goes on. */
  readonly key: string;
  /** Whose changes made it out of the version before; of a named one who gave it the name. */
  readonly people: readonly Author[];
  /** Undefined for what the note said when this device began to know it. */
  readonly fromMs: number | undefined;
  readonly toMs: number;
  /** Undefined for those that nobody has named. */
  readonly name: string | undefined;
  /** Somebody else had a part in it since this person last looked at the note. */
  readonly isNew: boolean;
  /** Whose device has told of it, where this one was not there; `own`: another one of this person. */
  readonly toldBy: Author | "own" | undefined;
}

export interface VersionContent {
  readonly content: Content;
  /** Who wrote its letters, in the order of reading. Undefined for named versions, which tell nothing of it. */
  readonly written: readonly (readonly [count: number, author: Author | undefined])[] | undefined;
}

export type Restored =
  /** `takeBack` leaves what others wrote since. */
  | { readonly kind: "restored"; readonly takeBack: () => Promise<void> }
  | { readonly kind: "same" }
  /** This person may only read, or a newer version of the app wrote the note. */
  | { readonly kind: "refused" };

export interface NoteHistory {
  /** The newest first: that is what the note says now. */
  readonly versions: Cell<readonly NoteVersion[]>;
  /** The newest first. */
  readonly named: Cell<readonly NoteVersion[]>;
  /** Undefined if it is not there any more. */
  read(key: string): Promise<VersionContent | undefined>;
  /**
   * Makes the note say what it said then, as an edit of this person: it can be undone, and what others write at
   * the same time stays. Rejects where the version cannot be read.
   */
  restore(key: string): Promise<Restored>;
  /** For everybody: it stays for as long as it has a name. False if the note is too long for that. */
  name(key: string, name: string): Promise<boolean>;
  /** It has none any more, for nobody. Resolves with the way back. */
  unname(key: string): Promise<() => Promise<void>>;
  close(): void;
}

export type WrittenBy = readonly [count: number, author: Author | undefined];

export interface LiveAuthors {
  /** Somebody is known now who was not. */
  readonly onKnown: Events<void>;
  /** Of all letters as they stand now, in the order of reading. */
  now(): readonly WrittenBy[];
  close(): void;
}
