/** Note ids that follow from other ids (docs/protocol/audiences.md). */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

/** The part of its id that a note keeps when it moves to another audience, so that links still find it. */
export const lineageOf = (note: string): string => note.slice(0, 12);

export const guestNoteId = (guestSpace: SpaceTag): DocumentId =>
  guestSpace.slice(0, 16) as DocumentId;
