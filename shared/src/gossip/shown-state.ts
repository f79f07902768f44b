/**
 * Encodes the digests of a device's documents, so that another device can check that both show the
 * same (docs/protocol.md section 6.6). They reveal no content.
 */
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import { bytesOfId, documentId, type DocumentId, idBytes } from "../id/id.ts";

/** One page of a device's documents, in ascending order of id. */
export interface ShownState {
  /** A digest of the applied log positions. Document digests are comparable only if it matches. */
  readonly vector: Uint8Array;
  /** The total number of documents. */
  readonly count: number;
  /** The offset of this page. */
  readonly from: number;
  readonly documents: readonly { readonly document: DocumentId; readonly digest: Uint8Array }[];
}

export const shownDigestBytes = 16;
/** The limit on documents in one message. */
export const shownDocumentsMax = 512;

export const writeShownState = (writer: Writer, state: ShownState): Writer =>
  writer
    .fixed(state.vector, shownDigestBytes)
    .varint(state.count)
    .varint(state.from)
    .list(state.documents, (to, { document, digest }) =>
      to.raw(bytesOfId(document)).fixed(digest, shownDigestBytes),
    );

export const readShownState = (reader: Reader): ShownState => ({
  vector: reader.raw(shownDigestBytes).slice(),
  count: reader.varint(),
  from: reader.varint(),
  documents: reader.list(shownDocumentsMax, (from) => ({
    document: documentId(from.raw(idBytes.document)),
    digest: from.raw(shownDigestBytes).slice(),
  })),
});
