/** The notes and folders that are selected in the list. They belong to one audience. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { Cell } from "../../../platform/observable.ts";

export interface NoteSelection {
  readonly space: SpaceTag;
  readonly notes: ReadonlySet<DocumentId>;
  /** Where a range starts. */
  readonly anchor: DocumentId;
  /** The notes that were selected before the current range. By default, all of them. */
  readonly base?: ReadonlySet<DocumentId>;
}

export const selectedNotes = new Cell<NoteSelection | undefined>(undefined);
