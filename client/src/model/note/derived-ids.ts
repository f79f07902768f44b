/** Derives the ids of a note's copies: one moved to other readers, or one shared with guests. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

/** The id prefix that a note keeps when it moves to other readers, so that links still find it. */
export const lineageOf = (note: string): string => note.slice(0, 12);

export const guestNoteId = (guestSpace: SpaceTag): DocumentId =>
  guestSpace.slice(0, 16) as DocumentId;
