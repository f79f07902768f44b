/**
 * Encrypts data of any length into blobs that untrusted servers can store. Each object has its own
 * random key, which is part of its reference, so a reference gives access to that object only.
 *
 * Chunks are encrypted as in STREAM (Hoang, Reyhanitabar, Rogaway and Vizár, "Online
 * authenticated-encryption and its nonce-reuse misuse-resistance", CRYPTO 2015). The nonce holds
 * the chunk's index and marks the last chunk, which prevents reordering, omission and truncation.
 */
import { concatBytes } from "../bytes/bytes.ts";
import { Malformed } from "../bytes/malformed.ts";
import { getOrInsert } from "../bytes/maps.ts";
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import { blobId, type BlobId, bytesOfId, idBytes } from "../id/id.ts";
import { sha256 } from "./sha256.ts";

/** An object's blob ids and key. It is as secret as the object's content. */
export interface ObjectRef {
  /** 32 bytes, used for this object only. */
  readonly key: Uint8Array;
  /** The plaintext length in bytes. */
  readonly size: number;
  /** The encrypted chunks in order. Even an empty object has one chunk. */
  readonly chunks: readonly BlobId[];
}

const names = new WeakMap<readonly BlobId[], BlobId>();

/**
 * An object's local id: the hash of its chunk ids, or the id of its only chunk. The first chunk
 * would not be unique, because any member can send a file that lists another file's chunks.
 */
export function nameOfObject({ chunks }: Pick<ObjectRef, "chunks">): BlobId {
  const [first] = chunks;
  if (first === undefined) throw new Error("an object must have at least one chunk");
  if (chunks.length === 1) return first;
  return getOrInsert(names, chunks, () => blobId(sha256(concatBytes(...chunks.map(bytesOfId)))));
}

export interface Blob {
  readonly id: BlobId;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** The object cannot be read yet, because these blobs are missing or corrupted. */
export interface MissingBlobs {
  readonly kind: "lacking";
  readonly ids: readonly BlobId[];
}

export const objectKeyBytes = 32;
/** Plaintext bytes per chunk. Encryption adds a tag (`framedBlobBytesMax`). */
export const objectChunkBytes = 196_608;
/** Limited because `decryptObject` holds the whole object in memory. */
export const objectBytesMax = 64 * 1024 * 1024;

export const objectChunkCount = (size: number): number =>
  Math.max(1, Math.ceil(size / objectChunkBytes));

/** `key 32 ‖ size varint ‖ list(blob id 32)`. */
export const writeObjectRef = (writer: Writer, { key, size, chunks }: ObjectRef): Writer =>
  writer
    .fixed(key, objectKeyBytes)
    .varint(size)
    .list(chunks, (to, id) => to.raw(bytesOfId(id)));

/** Throws `Malformed` for invalid input. The result does not alias the reader's buffer. */
export function readObjectRef(reader: Reader, bytesMax = objectBytesMax): ObjectRef {
  const key = reader.raw(objectKeyBytes).slice();
  const size = reader.varint();
  if (size > bytesMax) throw new Malformed(`an object of ${size} bytes`, "size");
  const chunks = reader.list(objectChunkCount(size), (from) => blobId(from.raw(idBytes.blob)));
  if (chunks.length !== objectChunkCount(size)) throw new Malformed("an object of other chunks");
  return { key, size, chunks };
}
