/** The views' interface to what others changed in notes since the user last looked. */
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import type { Content } from "../../model/content/content.ts";
import type { NewsLine } from "../../model/history/news-lines.ts";

export type UnreadNotes = Awaited<ReturnType<Space["unreadNotes"]>>;

export interface UnreadNoteList {
  readonly state: "reading" | "current" | "failed";
  readonly lines: readonly NewsLine[];
  /** The notes in `lines`, and the folders and lists above them. */
  readonly marked: ReadonlySet<DocumentId>;
}

export interface UnseenChanges {
  readonly by: readonly MemberId[];
  /** The note without those changes. Undefined if this device received only their result. */
  readonly before: Content | undefined;
  readonly now: Content;
}
