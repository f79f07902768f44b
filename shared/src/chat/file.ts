/**
 * A file in a message: docs/protocol.md section 4.2, kind `0x38`. The message is an ordinary post, so that
 * versions which know of no files show something; the file is a sealed object (crypto/sealed-object.ts) that
 * each device fetches when somebody looks at it. Nothing here says what kind of file it is: who receives it
 * looks at its bytes.
 */
import { concatBytes } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { RawOperation, Stamp } from "../crdt/crdt.ts";
import {
  type ObjectRef,
  pieceBytes,
  readObjectRef,
  writeObjectRef,
} from "../crypto/sealed-object.ts";
import { sha256 } from "../crypto/sha256.ts";
import { type BlobId, blobId, bytesOfId } from "../id/id.ts";
import { getOrInsert } from "../bytes/maps.ts";

export const fileKind = 0x38;
export const fileBytesMax = 250_000_000;
const fileNameBytesMax = 255;
/** What fits into one entry beside a message of any length: files, and the pieces of all of them together. */
export const filesMax = 10;
export const filePiecesMax = 1_300;

/** A picture of the file, small enough to be fetched unasked. */
export interface Preview {
  /** Of the picture itself, so that there is room for it before it has come. */
  readonly width: number;
  readonly height: number;
  /** Of one piece. */
  readonly object: ObjectRef;
}

export interface AttachedFile {
  readonly name: string;
  readonly object: ObjectRef;
  readonly preview: Preview | undefined;
}

/** The file as its message names it. */
export interface FileOperation extends AttachedFile {
  /** How many operations before this one its post stands. */
  readonly back: number;
  /** Nobody said the post's text: it is there for versions that know of no files. */
  readonly standsIn: boolean;
}

/** What a device keeps of an operation: where it stands, and what it says. */
export interface PlacedFile extends Stamp {
  readonly file: FileOperation;
}

/** As a message can have it: a long one is cut in the middle, since the end tells what the file is. */
export function fileNameOf(name: string): string {
  const letters = Array.from(name.toWellFormed().trim() || "File");
  const isLong = () => new TextEncoder().encode(letters.join("")).length > fileNameBytesMax;
  while (isLong()) letters.splice(letters.length >> 1, 1);
  return letters.join("");
}

const names = new WeakMap<readonly BlobId[], BlobId>();

/**
 * What a device knows an object by: a hash of its pieces' ids, or the id of the only one. Honest objects have
 * no piece in common; but any member can send a file that names pieces of another's.
 */
export function nameOfObject({ chunks }: Pick<ObjectRef, "chunks">): BlobId {
  const [first] = chunks;
  if (first === undefined) throw new Error("an object without pieces");
  if (chunks.length === 1) return first;
  return getOrInsert(names, chunks, () => blobId(sha256(concatBytes(...chunks.map(bytesOfId)))));
}

/** All that is to be had of a file, the smallest first. */
export const objectsOf = ({ object, preview }: AttachedFile): readonly ObjectRef[] =>
  preview === undefined ? [object] : [preview.object, object];

export function encodeFile({ back, standsIn, name, object, preview }: FileOperation): RawOperation {
  const writer = new Writer()
    .u8(back)
    .u8(standsIn ? 1 : 0)
    .text(name);
  writeObjectRef(writer, object).u8(preview === undefined ? 0 : 1);
  if (preview !== undefined) {
    writeObjectRef(writer.u16(preview.width).u16(preview.height), preview.object);
  }
  return { kind: fileKind, payload: writer.finish() };
}

export const decodeFile = (payload: Uint8Array): FileOperation | Malformed =>
  decode(payload, readFile);

/** Undefined for an operation that is void. */
export function fileOf({ payload }: RawOperation): FileOperation | undefined {
  const file = decodeFile(payload);
  return isMalformed(file) ? undefined : file;
}

function readFile(reader: Reader): FileOperation {
  const back = reader.u8();
  if (back === 0) throw new Malformed("a file that is its own message");
  const standsIn = reader.flag();
  const name = reader.text(fileNameBytesMax);
  if (name === "") throw new Malformed("a file without a name");
  const object = readObjectRef(reader, fileBytesMax);
  const preview = reader.flag() ? readPreview(reader) : undefined;
  return { back, standsIn, name, object, preview };
}

function readPreview(reader: Reader): Preview {
  const [width, height] = [reader.u16(), reader.u16()];
  if (width === 0 || height === 0) throw new Malformed("a picture without an area");
  return { width, height, object: readObjectRef(reader, pieceBytes) };
}

/** The text of a message whose author says nothing beside its files. */
export const namesOf = (files: readonly AttachedFile[]): string =>
  files.map(({ name }) => name).join(", ");

/** What its author said by a version of a message, 0 for its post: nothing where the names of its files stand in. */
export const wordsSaid = (text: string, version: number, files: readonly FileOperation[]): string =>
  (version === 0 ? files.some(({ standsIn }) => standsIn) : text === namesOf(files)) ? "" : text;
