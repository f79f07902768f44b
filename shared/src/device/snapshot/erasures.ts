/** Finds erased content in snapshots. */
import { covers, type VersionVector } from "../../clock/version-vector.ts";
import type { OpId } from "../../crdt/crdt.ts";
import type { DocumentId } from "../../id/id.ts";
import { type Manifest, vectorOf } from "./manifest.ts";

/** An `erase` operation that was carried out, and its message. */
export interface DoneErasure {
  readonly id: OpId;
  readonly message: OpId;
}

/** Whether the snapshot was made between a message and its erasure, and so may contain it. */
export function predatesErasure(manifest: Manifest, erasures: readonly DoneErasure[]): boolean {
  const vector = vectorOf(manifest);
  return erasures.some(
    ({ id, message }) =>
      covers(vector, message.replica, message.seq) && !covers(vector, id.replica, id.seq),
  );
}

/** Permanently deleted documents, each with the operations that erase it. */
export type ErasedDocuments = ReadonlyMap<DocumentId, readonly OpId[]>;

/** Whether a snapshot of this vector omits the document. */
export const isErasedWithin = (
  erased: ErasedDocuments | undefined,
  vector: VersionVector,
  document: DocumentId,
): boolean =>
  erased?.get(document)?.some(({ replica, seq }) => covers(vector, replica, seq)) === true;

/** Whether the snapshot has an erased document, or may have its title among deferred operations. */
export function hasErasedPart(manifest: Manifest, erased: ErasedDocuments): boolean {
  const vector = vectorOf(manifest);
  const mayHaveTitle = [...erased.keys()].some((note) => !isErasedWithin(erased, vector, note));
  return manifest.parts.some(
    ({ kind, document }) => erased.has(document) || (mayHaveTitle && kind === "parked"),
  );
}
