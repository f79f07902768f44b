/**
 * The part of a cipher suite that needs no secrets: hashing and signature verification. Encryption
 * and signing are in `crypto/`, which a relay never imports.
 */
import { Malformed } from "../bytes/malformed.ts";
import type { Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { SpaceTag } from "../id/id.ts";
import type { Batch } from "./entry.ts";

export type SuiteId = 0 | 1;

/** Throws `Malformed` for an unknown suite. Verifiers check that it is the one in use. */
export function readSuiteId(reader: Reader): SuiteId {
  const id = reader.u8();
  if (id !== 0 && id !== 1) throw new Malformed(`suite ${id}`, "version");
  return id;
}

export interface VerifyingSuite {
  readonly id: SuiteId;
  /** `H(label, x)` of docs/protocol.md: 32 bytes. Synchronous, so a chain needs no awaits. */
  hash(label: string, ...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer>;
  /** Like `hash`, for long inputs, without blocking the calling thread. */
  readonly hashLong?: (label: string, bytes: Uint8Array) => Promise<Uint8Array<ArrayBuffer>>;
  /** Checks `S(key, label, x)` by the strict rules. False for any malformed key or signature. */
  verify(
    publicKey: Uint8Array,
    label: string,
    message: Uint8Array,
    signature: Uint8Array,
  ): Promise<boolean>;
  /** Checks long batches of log entries on another thread, if the suite supports that. */
  readonly bulk?: BulkChecking;
}

export interface CheckedBatch {
  /** The hash of each entry, in order. */
  readonly hashes: readonly Uint8Array[];
  /** Whether the replica's signature over the last hash is valid. */
  readonly isSigned: boolean;
}

/** A batch, and the hash of the entry before it (zeros before seq 1). */
export interface PlacedBatch {
  readonly space: SpaceTag;
  readonly batch: Batch;
  readonly previous: Uint8Array;
}

/** Gives the same results as the suite, without blocking the calling thread. */
export interface BulkChecking {
  /** Undefined if no worker is available. The caller must then check the batch itself. */
  check(placed: PlacedBatch, publicKey: Uint8Array): Promise<CheckedBatch> | undefined;
}

/** label ‖ 0x00 ‖ parts: the input of every labelled hash, signature and derivation. */
export function labelled(label: string, ...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  let length = label.length + 1;
  for (const part of parts) length += part.length;
  const writer = new Writer(length);
  for (let index = 0; index < label.length; index++) writer.u8(label.charCodeAt(index));
  writer.u8(0);
  for (const part of parts) writer.raw(part);
  return writer.finish();
}
