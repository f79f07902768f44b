/** The layout of the rows that cache notes' tasks, events and properties on a device. */
import type { DocumentId } from "../id/id.ts";

/** The last part of the key `[space, "tasks", part]` of the row that holds a note. */
export const indexPartOf = (note: DocumentId): string => note.slice(0, 2);
