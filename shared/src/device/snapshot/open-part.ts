/** Decrypts a snapshot's object, and expands it if it is compressed (compressed-object.ts). */
import { Reader } from "../../bytes/reader.ts";
import { openObject } from "../../crypto/object-cipher.ts";
import type { MissingBlobs } from "../../crypto/sealed-object.ts";
import type { Suite } from "../../crypto/suite.ts";
import type { BlobId } from "../../id/id.ts";
import type { PartRef } from "./manifest.ts";

/** The zlib format (RFC 1950). */
export interface Compression {
  /** Undefined if the result would be larger than the input. */
  deflate(plain: Uint8Array): Promise<Uint8Array | undefined>;
  /** Stops at `bytesMax`. Undefined if the stream is invalid or has more. */
  inflate(stream: Uint8Array, bytesMax: number): Promise<Uint8Array | undefined>;
}

/** As `openObject`. Without `compression`, a compressed object is `void`. */
export async function openPart(
  suite: Suite,
  compression: Compression | undefined,
  ref: PartRef,
  blobs: (id: BlobId) => Promise<Uint8Array | undefined>,
): Promise<Uint8Array | MissingBlobs | "void"> {
  const opened = await openObject(suite, ref, blobs);
  if (ref.expandedSize === undefined || !(opened instanceof Uint8Array)) return opened;
  return (compression && (await expanded(compression, opened, ref.expandedSize))) ?? "void";
}

/** Undefined unless the bytes expand to exactly `size`. */
export async function expanded(
  compression: Compression,
  bytes: Uint8Array,
  size: number,
): Promise<Uint8Array | undefined> {
  if (bytes.length < 4) return undefined;
  const stream = bytes.subarray(4, 4 + new Reader(bytes).u32());
  const plain = await compression.inflate(stream, size);
  return plain?.length === size ? plain : undefined;
}
