/**
 * The part of a device's delivery or read receipts that covers one member's logs. It is sent to
 * that member at once, unstored; the full receipt is published later. Receipts merge by maximum, so
 * a lost, late or repeated part is harmless. See docs/protocol.md section 6.5.
 */
import { Malformed } from "../bytes/malformed.ts";
import { getOrInsert } from "../bytes/maps.ts";
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import { readVector, seqOf, type VersionVector, writeVector } from "../clock/version-vector.ts";
import { bytesOfId, documentId, type DocumentId, idBytes, type ReplicaId } from "../id/id.ts";

export interface ReceiptPart {
  /** The document that was read, or undefined for a delivery receipt. */
  readonly document: DocumentId | undefined;
  readonly vector: VersionVector;
}

/** Rows per message, over all parts. At up to 32 bytes each they fit `ephemeralPlainBytesMax`. */
export const receiptRowsMax = 400;

/** Returns one part per document. Merging them one at a time would copy the vector for each. */
export function mergeParts(parts: readonly ReceiptPart[]): readonly ReceiptPart[] {
  const merged = new Map<DocumentId | undefined, Map<ReplicaId, number>>();
  for (const { document, vector } of parts) {
    const rows = getOrInsert(merged, document, () => new Map<ReplicaId, number>());
    for (const [log, seq] of vector) rows.set(log, Math.max(seq, seqOf(rows, log)));
  }
  return [...merged].map(([document, vector]) => ({ document, vector }));
}

export function writeReceiptPart(writer: Writer, { document, vector }: ReceiptPart): void {
  writer.u8(document === undefined ? 0 : 1);
  if (document !== undefined) writer.raw(bytesOfId(document));
  writeVector(writer, vector);
}

export function readReceiptPart(reader: Reader): ReceiptPart {
  const topic = reader.u8();
  if (topic > 1) throw new Malformed(`Receipt kind ${topic} is unknown.`);
  const document = topic === 0 ? undefined : documentId(reader.raw(idBytes.document));
  return { document, vector: readVector(reader, receiptRowsMax) };
}
