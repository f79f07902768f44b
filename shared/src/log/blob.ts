/**
 * A blob is an encrypted chunk of a larger object, identified by the hash of its bytes. Anyone with
 * the id can verify a blob from an untrusted source, but only key holders can read it.
 */
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import { blobId, type BlobId, bytesOfId, idBytes } from "../id/id.ts";
import type { VerifyingSuite } from "./suite.ts";

/** 256 KiB of a file, plus the authentication tag. */
export const blobBytesMax = 262_144 + 16;
/** The largest blob that fits in a frame: 192 KiB plus the tag. */
export const framedBlobBytesMax = 196_608 + 16;
/** The most blob ids in one request or command. */
export const blobListMax = 4_096;
/** 131 KB, including two bytes for the count. */
export const blobListBytesMax = 2 + blobListMax * idBytes.blob;

const label = "skein/blob/1";

export const blobIdOf = (suite: Pick<VerifyingSuite, "hash">, bytes: Uint8Array): BlobId =>
  blobId(suite.hash(label, bytes));

/** Like `blobIdOf`, but does not block the thread, since a file may have thousands of chunks. */
export const fileChunkIdOf = async (
  suite: Pick<VerifyingSuite, "hash" | "hashLong">,
  bytes: Uint8Array,
): Promise<BlobId> => blobId(await (suite.hashLong?.(label, bytes) ?? suite.hash(label, bytes)));

export const writeBlobIds = (writer: Writer, ids: readonly BlobId[]): Writer =>
  writer.list(ids, (to, id) => to.raw(bytesOfId(id)));

/** Throws `Malformed`, like every read inside a decoder. */
export const readBlobIds = (reader: Reader): BlobId[] =>
  reader.list(blobListMax, (from) => blobId(from.raw(idBytes.blob)));
