/**
 * Encodes file attachments (docs/protocol.md section 4.2, kind `0x38`). The message itself is an
 * ordinary post, so that versions without file support show something. The file is an encrypted
 * object (crypto/encrypted-object.ts) that each device fetches on demand. No file type is sent: the
 * recipient detects it from the bytes.
 */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { keyOfId, type RawOperation, type Stamp } from "../crdt/crdt.ts";
import {
  type ObjectRef,
  objectChunkBytes,
  readObjectRef,
  writeObjectRef,
} from "../crypto/encrypted-object.ts";

export const fileKind = 0x38;
export const fileBytesMax = 250_000_000;
const fileNameBytesMax = 255;
/** As many files, and chunks in total, as fit in one log entry with the longest message. */
export const filesMax = 10;
export const fileChunksMax = 1_300;

/** A thumbnail, small enough to be fetched automatically. */
export interface Preview {
  /** The image's dimensions, so that space can be reserved before it loads. */
  readonly width: number;
  readonly height: number;
  /** At most one chunk. */
  readonly object: ObjectRef;
}

export interface AttachedFile {
  readonly name: string;
  readonly object: ObjectRef;
  readonly preview: Preview | undefined;
}

/** The operation that attaches a file to a post. */
export interface FileOperation extends AttachedFile {
  /** How many operations before this one its post is. */
  readonly back: number;
  /** Whether the post's text is only a fallback for versions without file support. */
  readonly standsIn: boolean;
}

/** A file operation with its id and Lamport time, as a device stores it. */
export interface PlacedFile extends Stamp {
  readonly file: FileOperation;
}

/** The `keyOfId` of the message that the file is attached to. */
export const keyOfMessage = ({ id, file }: PlacedFile): string =>
  keyOfId({ ...id, index: id.index - file.back });

/** Fits a name to the size limit. It is cut in the middle, to preserve the extension. */
export function fileNameOf(name: string): string {
  const characters = Array.from(name.toWellFormed().trim() || "File");
  const isLong = () => new TextEncoder().encode(characters.join("")).length > fileNameBytesMax;
  while (isLong()) characters.splice(characters.length >> 1, 1);
  return characters.join("");
}

/** The objects to download for a file, preview first. */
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
  return { width, height, object: readObjectRef(reader, objectChunkBytes) };
}

/** The fallback text of a message that has only files. */
export const namesOf = (files: readonly AttachedFile[]): string =>
  files.map(({ name }) => name).join(", ");

/** The text of one version of a message (0 is the original), or "" if it is the fallback. */
export const authoredText = (
  text: string,
  version: number,
  files: readonly FileOperation[],
): string =>
  (version === 0 ? files.some(({ standsIn }) => standsIn) : text === namesOf(files)) ? "" : text;
