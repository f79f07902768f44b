/** The documents that every space has. Their ids are derived from the space's tag. */
import { bytesOfId, documentId, type DocumentId, idBytes, type SpaceTag } from "../id/id.ts";
import type { VerifyingSuite } from "./suite.ts";

/** `general` is the first channel. `settings` is used mainly in personal spaces. */
export type KnownDocument = "membership" | "catalog" | "general" | "settings";

const documentLabel = "skein/document";

/** `H("skein/document", space tag ‖ name)[:8]` of docs/protocol.md section 2. */
export function knownDocument(
  suite: VerifyingSuite,
  space: SpaceTag,
  name: KnownDocument | "files",
): DocumentId {
  const hash = suite.hash(documentLabel, bytesOfId(space), new TextEncoder().encode(name));
  return documentId(hash.subarray(0, idBytes.document));
}
