/** Encrypts and decrypts the chunks of an object (encrypted-object.ts). */
import { Writer } from "../bytes/writer.ts";
import type { BlobId } from "../id/id.ts";
import { blobIdOf, framedBlobBytesMax, fileChunkIdOf } from "../log/blob.ts";
import type { EncryptionKey, Suite } from "./suite.ts";
import {
  type ObjectRef,
  type Blob,
  type MissingBlobs,
  objectKeyBytes,
  objectChunkBytes,
  objectBytesMax,
  objectChunkCount,
} from "./encrypted-object.ts";

const keyLabel = "skein/object/1";
const tagBytes = 16;
const noBytes = new Uint8Array();

/**
 * Returns a function that encrypts one chunk at a time, for streaming.
 * @param key32 32 fresh random bytes. The key must never encrypt anything else.
 */
export async function chunkEncryptor(
  suite: Suite,
  key32: Uint8Array,
  size: number,
): Promise<(index: number, chunk: Uint8Array) => Promise<Blob>> {
  if (key32.length !== objectKeyBytes)
    throw new RangeError(`an object key cannot have ${key32.length} bytes`);
  const key = await suite.deriveKey(key32, keyLabel, noBytes);
  const count = objectChunkCount(size);
  return async (index, chunk) => {
    const bytes = await suite.encrypt(key, nonceOf(index, count), chunk, noBytes);
    return { id: await fileChunkIdOf(suite, bytes), bytes };
  };
}

/** Returns a function that decrypts one chunk, or yields undefined for the wrong bytes. */
export async function chunkDecryptor(
  suite: Suite,
  { key: key32, size }: ObjectRef,
): Promise<(index: number, encrypted: Uint8Array) => Promise<Uint8Array | undefined>> {
  const key = await suite.deriveKey(key32, keyLabel, noBytes);
  return (index, encrypted) => decryptChunk(suite, key, encrypted, index, size);
}

/** @param key32 as for `chunkEncryptor`. */
export async function encryptObject(
  suite: Suite,
  key32: Uint8Array,
  plain: Uint8Array,
): Promise<{ readonly ref: ObjectRef; readonly blobs: readonly Blob[] }> {
  if (plain.length > objectBytesMax)
    throw new RangeError(`an object of ${plain.length} bytes is too large`);
  const encrypt = await chunkEncryptor(suite, key32, plain.length);
  const blobs: Blob[] = [];
  for (let index = 0; index < objectChunkCount(plain.length); index++) {
    blobs.push(
      await encrypt(
        index,
        plain.subarray(index * objectChunkBytes, (index + 1) * objectChunkBytes),
      ),
    );
  }
  const chunks = blobs.map(({ id }) => id);
  return { ref: { key: key32.slice(), size: plain.length, chunks }, blobs };
}

/**
 * Decrypts an object into a new buffer, one chunk at a time. `void` means that the object is
 * invalid and no other blobs would help.
 * @param blobs loads an encrypted chunk. The result is verified against the id's hash.
 */
export async function decryptObject(
  suite: Suite,
  { key: key32, size, chunks }: ObjectRef,
  blobs: (id: BlobId) => Promise<Uint8Array | undefined>,
): Promise<Uint8Array<ArrayBuffer> | MissingBlobs | "void"> {
  if (
    key32.length !== objectKeyBytes ||
    !isSize(size) ||
    chunks.length !== objectChunkCount(size)
  ) {
    return "void";
  }
  const decrypt = await chunkDecryptor(suite, { key: key32, size, chunks });
  const ids: BlobId[] = [];
  let plain: Uint8Array<ArrayBuffer> | undefined;
  for (const [index, id] of chunks.entries()) {
    const encrypted = await blobs(id);
    if (encrypted === undefined || !isBlob(suite, id, encrypted)) {
      ids.push(id);
      continue;
    }
    // Once a blob is missing, only collect the ids of other missing ones.
    if (ids.length > 0) continue;
    const chunk = await decrypt(index, encrypted);
    if (chunk === undefined) return "void";
    plain ??= new Uint8Array(size);
    plain.set(chunk, index * objectChunkBytes);
  }
  if (ids.length > 0) return { kind: "lacking", ids };
  return plain ?? "void";
}

const isBlob = (suite: Suite, id: BlobId, bytes: Uint8Array): boolean =>
  bytes.length <= framedBlobBytesMax && blobIdOf(suite, bytes) === id;

async function decryptChunk(
  suite: Suite,
  key: EncryptionKey,
  encrypted: Uint8Array,
  index: number,
  size: number,
): Promise<Uint8Array | undefined> {
  const length = Math.min(objectChunkBytes, size - index * objectChunkBytes);
  if (encrypted.length !== length + tagBytes) return undefined;
  return suite.decrypt(key, nonceOf(index, objectChunkCount(size)), encrypted, noBytes);
}

/** `u32 0 ‖ u32 last? 1 : 0 ‖ u32 index`. */
const nonceOf = (index: number, count: number): Uint8Array<ArrayBuffer> =>
  new Writer(12)
    .u32(0)
    .u32(index === count - 1 ? 1 : 0)
    .u32(index)
    .finish();

const isSize = (size: number): boolean =>
  Number.isSafeInteger(size) && size >= 0 && size <= objectBytesMax;
