import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";

/** The notes with unseen changes in all spaces, and their folders. Filled after the first paint. */
export const markedNotes = new Cell<ReadonlySet<DocumentId>>(new Set());
