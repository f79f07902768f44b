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
  name: KnownDocument | "files" | "catalog/2" | "catalog/fields",
): DocumentId {
  const hash = suite.hash(documentLabel, bytesOfId(space), new TextEncoder().encode(name));
  return documentId(hash.subarray(0, idBytes.document));
}

export interface CatalogDocuments {
  /** The Automerge document that lists notes and channels. */
  readonly catalog: DocumentId;
  /** Their titles and other fields that Automerge does not hold. */
  readonly catalogFields: DocumentId;
  /** The Automerge document of versions up to 0.5, which is converted and erased. */
  readonly firstCatalog: DocumentId;
}

export const catalogDocuments = (suite: VerifyingSuite, space: SpaceTag): CatalogDocuments => ({
  catalog: knownDocument(suite, space, "catalog/2"),
  catalogFields: knownDocument(suite, space, "catalog/fields"),
  firstCatalog: knownDocument(suite, space, "catalog"),
});
