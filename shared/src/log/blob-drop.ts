/**
 * An owner's signed command to a relay to delete blobs permanently (docs/protocol.md section 8.4). It
 * is used for files of deleted messages, which other devices would otherwise upload again. Anyone
 * may present the command, and it is idempotent.
 *
 *     version ‖ suite ‖ space 16 ‖ list(blob id 32), ascending ‖ signature 64 by the admin key of the
 *     newest access certificate
 */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { type BlobId, bytesOfId, idBytes, spaceTag, type SpaceTag } from "../id/id.ts";
import { blobListBytesMax, readBlobIds, writeBlobIds } from "./blob.ts";
import { signatureBytes } from "./entry.ts";
import { type Refusal, refused } from "./refusal.ts";
import { readSuiteId, type SuiteId, type VerifyingSuite } from "./suite.ts";

const version = 1;
export const blobDropLabel = "skein/blob-drop/1";
export const blobDropBytesMax = 2 + idBytes.space + blobListBytesMax + signatureBytes;

export interface BlobDropStatement {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  /** Ascending, without duplicates. */
  readonly blobs: readonly BlobId[];
}

export interface BlobDrop extends BlobDropStatement {
  readonly signature: Uint8Array;
}

export const blobDropStatement = (statement: BlobDropStatement): Uint8Array<ArrayBuffer> =>
  writeStatement(new Writer(), statement).finish();

export const encodeBlobDrop = (drop: BlobDrop): Uint8Array<ArrayBuffer> =>
  writeStatement(new Writer(), drop).fixed(drop.signature, signatureBytes).finish();

/** Checks only the format. The signature is a view of `bytes`. */
export const parseBlobDrop = (bytes: Uint8Array): BlobDrop | Malformed =>
  decode(bytes, (reader) => {
    const found = reader.u8();
    if (found !== version) throw new Malformed(`command version ${found}`, "version");
    const [suite, space] = [readSuiteId(reader), spaceTag(reader.raw(idBytes.space))];
    const blobs = readBlobIds(reader);
    for (const [index, id] of blobs.entries()) {
      if (index > 0 && id <= (blobs[index - 1] ?? "")) throw new Malformed("blobs out of order");
    }
    return { suite, space, blobs, signature: reader.raw(signatureBytes) };
  });

/** Verifies that `adminKey` signed the command for `space`, and returns its blobs. */
export async function verifyBlobDrop(
  suite: VerifyingSuite,
  space: SpaceTag,
  adminKey: Uint8Array,
  bytes: Uint8Array,
): Promise<readonly BlobId[] | Refusal> {
  const drop = parseBlobDrop(bytes);
  if (isMalformed(drop)) return refused(drop.fault, drop.message);
  if (drop.suite !== suite.id) return refused("version", `suite ${drop.suite}`);
  if (drop.space !== space) return refused("foreign", "a command for another space");
  const statement = bytes.subarray(0, bytes.length - signatureBytes);
  if (!(await suite.verify(adminKey, blobDropLabel, statement, drop.signature))) {
    return refused("forged", "not signed by an owner");
  }
  return drop.blobs;
}

const writeStatement = (writer: Writer, { suite, space, blobs }: BlobDropStatement): Writer =>
  writeBlobIds(writer.u8(version).u8(suite).raw(bytesOfId(space)), blobs);
