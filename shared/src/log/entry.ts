/**
 * Log entries and batches: consecutive entries under one signature (docs/protocol.md section 4). The
 * header is never sent. Both sides compute it from the batch and the previous hash, so any wrong byte
 * invalidates the signature.
 */
import { Writer } from "../bytes/writer.ts";
import { bytesOfId, type EpochId, type ReplicaId, type SpaceTag } from "../id/id.ts";
import type { Branch } from "./branch.ts";
import type { SuiteId } from "./suite.ts";

const entryVersion = 1;
export const hashBytes = 32;
export const signatureBytes = 64;
export const sessionNonceBytes = 16;
/** The most entries in a batch, which takes one signature check, one frame and one row of a store. */
export const batchEntriesMax = 1_024;
export const headerBytes = 138;
/** The header without bodyHash, used as the body's additional authenticated data. */
export const headerAadBytes = 106;

/** An entry starts a tab's session with a key nonce, or gives the distance back to that start. */
export type WriterSession =
  | { readonly kind: "opens"; readonly nonce: Uint8Array }
  | { readonly kind: "continues"; readonly distance: number };

export type EntryBody =
  | { readonly kind: "encrypted"; readonly encrypted: Uint8Array }
  /** The body was erased. Its hash and length keep the chain verifiable. */
  | { readonly kind: "erased"; readonly hash: Uint8Array; readonly length: number };

export interface Entry {
  readonly epoch: EpochId;
  readonly writer: WriterSession;
  readonly body: EntryBody;
}

/** Consecutive entries of one log that end at a signed head. Never empty. */
export interface Batch {
  readonly replica: ReplicaId;
  /** Seq of the first entry; entry i has seq `first + i`. */
  readonly first: number;
  readonly entries: readonly Entry[];
  /** The head signature of the last entry, 64 bytes. */
  readonly signature: Uint8Array;
  /** Set if the log split off from a forked one (branch.ts). Headers then name its signer. */
  readonly branch?: Branch;
}

export const lastSeq = (batch: Batch): number => batch.first + batch.entries.length - 1;

/** The total size of a batch's bodies, which flow control and quotas count. */
export function bodyBytes(batch: Pick<Batch, "entries">): number {
  let bytes = 0;
  for (const entry of batch.entries)
    if (entry.body.kind === "encrypted") bytes += entry.body.encrypted.length;
  return bytes;
}

export interface HeaderFields {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  /** The log's signer. */
  readonly replica: ReplicaId;
  readonly seq: number;
  readonly previous: Uint8Array;
  readonly epoch: EpochId;
  readonly writer: WriterSession;
  readonly bodyLength: number;
}

/**
 * The 106 header bytes before bodyHash: the additional authenticated data for encryption.
 * @param into a buffer to reuse, for callers that build many headers.
 */
export function headerAad(
  fields: HeaderFields,
  into?: Uint8Array<ArrayBuffer>,
): Uint8Array<ArrayBuffer> {
  const writer = new Writer(into ?? headerAadBytes)
    .u8(entryVersion)
    .u8(fields.suite)
    .raw(rememberedBytes(fields.space))
    .raw(rememberedBytes(fields.replica))
    .u64(fields.seq)
    .raw(fields.previous)
    .raw(rememberedBytes(fields.epoch));
  if (fields.writer.kind === "opens") writer.u32(0).raw(fields.writer.nonce);
  else writer.u32(fields.writer.distance).zeros(sessionNonceBytes);
  return writer.u32(fields.bodyLength).finish();
}

/** Caches the bytes of ids, because consecutive headers have the same space, replica and epoch. */
function rememberedBytes(id: SpaceTag | ReplicaId | EpochId): Uint8Array {
  const known = bytesById.get(id);
  if (known !== undefined) return known;
  const bytes = bytesOfId(id);
  if (bytesById.size >= rememberedMax) bytesById.clear();
  bytesById.set(id, bytes);
  return bytes;
}
const bytesById = new Map<string, Uint8Array>();
const rememberedMax = 4_096;

export const headMessage = (
  space: SpaceTag,
  replica: ReplicaId,
  seq: number,
  hash: Uint8Array,
): Uint8Array<ArrayBuffer> =>
  new Writer(72).raw(bytesOfId(space)).raw(bytesOfId(replica)).u64(seq).raw(hash).finish();
