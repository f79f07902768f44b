/**
 * Recomputes a log's hash chain. One signature over the last hash vouches for a whole batch
 * of entries, since each hash covers the one before (Schneier and Kelsey, "Secure audit logs",
 * 1999).
 */
import type { SpaceTag } from "../id/id.ts";
import { signerOf } from "./branch.ts";
import {
  type Entry,
  hashBytes,
  headerAad,
  headerAadBytes,
  type HeaderFields,
  headMessage,
  lastSeq,
  type Batch,
} from "./entry.ts";
import type { CheckedBatch, PlacedBatch, VerifyingSuite } from "./suite.ts";

export const zeroHash: Uint8Array<ArrayBuffer> = new Uint8Array(hashBytes);

export const labels = {
  entry: "skein/entry/1",
  body: "skein/body/1",
  head: "skein/head/1",
} as const;

function headerFields(
  suite: VerifyingSuite,
  space: SpaceTag,
  batch: Pick<Batch, "replica" | "branch">,
  seq: number,
  previous: Uint8Array,
  entry: Entry,
): HeaderFields {
  return {
    suite: suite.id,
    space,
    replica: signerOf(batch),
    seq,
    previous,
    epoch: entry.epoch,
    writer: entry.writer,
    bodyLength: entry.body.kind === "encrypted" ? entry.body.encrypted.length : entry.body.length,
  };
}

/** One header buffer for all batches, since most batches have only one entry. */
const scratch = new Uint8Array(headerAadBytes);

function entryHash(
  suite: VerifyingSuite,
  fields: HeaderFields,
  entry: Entry,
): Uint8Array<ArrayBuffer> {
  const bodyHash =
    entry.body.kind === "encrypted"
      ? suite.hash(labels.body, entry.body.encrypted)
      : entry.body.hash;
  return suite.hash(labels.entry, headerAad(fields, scratch), bodyHash);
}

/** The hash of every entry of `batch`, given the hash of the entry before it (zeros before seq 1). */
export function chainHashes(
  suite: VerifyingSuite,
  space: SpaceTag,
  batch: Batch,
  previous: Uint8Array,
): Uint8Array<ArrayBuffer>[] {
  const hashes: Uint8Array<ArrayBuffer>[] = [];
  let last = previous;
  let seq = batch.first;
  for (const entry of batch.entries) {
    const fields = headerFields(suite, space, batch, seq, last, entry);
    const hash = entryHash(suite, fields, entry);
    hashes.push(hash);
    last = hash;
    seq++;
  }
  return hashes;
}

/** Verifies the batch's signature over the last of `hashes`. */
export function verifyHead(
  suite: VerifyingSuite,
  space: SpaceTag,
  batch: Batch,
  hashes: readonly Uint8Array[],
  publicKey: Uint8Array,
): Promise<boolean> {
  const last = hashes[hashes.length - 1] ?? zeroHash;
  const message = headMessage(space, signerOf(batch), lastSeq(batch), last);
  return suite.verify(publicKey, labels.head, message, batch.signature);
}

/** Shorter batches are checked faster here than by a round trip to a worker. */
export const bulkEntriesMin = 32;

/** Hashes a batch and verifies its signature. A long batch goes to a worker if the suite has one. */
export async function checkBatch(
  suite: VerifyingSuite,
  placed: PlacedBatch,
  publicKey: Uint8Array,
): Promise<CheckedBatch> {
  const { space, batch, previous } = placed;
  if (suite.bulk !== undefined && batch.entries.length >= bulkEntriesMin) {
    const checking = suite.bulk.check(placed, publicKey);
    if (checking !== undefined) return checking;
  }
  const hashes = chainHashes(suite, space, batch, previous);
  return { hashes, isSigned: await verifyHead(suite, space, batch, hashes, publicKey) };
}
