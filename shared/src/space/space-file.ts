/** Encodes the operations that add and delete a program's files (docs/protocol/documents.md). */
import type { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { RawOperation } from "../crdt/crdt.ts";
import { type ObjectRef, readObjectRef, writeObjectRef } from "../crypto/encrypted-object.ts";
import { blobId, type BlobId, bytesOfId, idBytes } from "../id/id.ts";
import { addFileKind, deleteFileKind } from "./space-file-kinds.ts";

export const spaceFileBytesMax = 250_000_000;
/** The limit for a file's name, and for its type. */
export const fileLabelBytesMax = 1_024;

export interface AddedFile {
  readonly name: string;
  readonly type: string;
  readonly object: ObjectRef;
}

export const encodeAddedFile = ({ name, type, object }: AddedFile): RawOperation => ({
  kind: addFileKind,
  payload: writeObjectRef(new Writer().text(name).text(type), object).finish(),
});

export const decodeAddedFile = (payload: Uint8Array): AddedFile | Malformed =>
  decode(payload, (reader) => ({
    name: reader.text(fileLabelBytesMax),
    type: reader.text(fileLabelBytesMax),
    object: readObjectRef(reader, spaceFileBytesMax),
  }));

export const encodeDeletedFile = (file: BlobId): RawOperation => ({
  kind: deleteFileKind,
  payload: bytesOfId(file),
});

export const decodeDeletedFile = (payload: Uint8Array): BlobId | Malformed =>
  decode(payload, (reader) => blobId(reader.raw(idBytes.blob)));
