/** Derives the id of a note's comment channel from the note's, so it need not be announced. */
import { bytesOfId, type DocumentId, documentId, idBytes } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";

const label = "skein/comments";

/** `H("skein/comments", document id of the note)[:8]` of docs/protocol.md section 2. */
export const commentsOn = (suite: VerifyingSuite, note: DocumentId): DocumentId =>
  documentId(suite.hash(label, bytesOfId(note)).subarray(0, idBytes.document));
