/** Decrypts a snapshot's object, and expands it if it is compressed. */
import { decryptObject } from "../../crypto/object-cipher.ts";
import type { MissingBlobs } from "../../crypto/encrypted-object.ts";
import type { Suite } from "../../crypto/suite.ts";
import type { BlobId } from "../../id/id.ts";
import type { PartRef } from "./manifest.ts";

/** The format of docs/protocol.md section 12.1. */
export interface Compression {
  /** Undefined if the result would not be smaller. */
  compress(plain: Uint8Array): Promise<Uint8Array | undefined>;
  /** Undefined unless the bytes expand to exactly `size`. It stops there. */
  expand(bytes: Uint8Array, size: number): Promise<Uint8Array | undefined>;
}

/** As `decryptObject`. Without `compression`, a compressed object is `void`. */
export async function decryptPart(
  suite: Suite,
  compression: Compression | undefined,
  ref: PartRef,
  blobs: (id: BlobId) => Promise<Uint8Array | undefined>,
): Promise<Uint8Array | MissingBlobs | "void"> {
  const opened = await decryptObject(suite, ref, blobs);
  if (ref.expandedSize === undefined || !(opened instanceof Uint8Array)) return opened;
  return (await compression?.expand(opened, ref.expandedSize)) ?? "void";
}
