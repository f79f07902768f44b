/**
 * The wire format of an ephemeral message (docs/protocol.md section 6). It is
 * encrypted, signed with the sender's replica key, forwarded to one or all present replicas, and
 * never stored.
 *
 *   head 118 (signed) ‖ signature 64 ‖ body
 */
import { Writer } from "../bytes/writer.ts";
import {
  bytesOfId,
  type EpochId,
  idBytes,
  replicaId,
  type ReplicaId,
  type SpaceTag,
} from "../id/id.ts";
import { hashBytes, sessionNonceBytes, signatureBytes } from "../log/entry.ts";
import type { SuiteId, VerifyingSuite } from "../log/suite.ts";

export const ephemeralVersion = 1;
/** The size of the associated data for encryption, which is the header without `bodyHash`. */
const ephemeralAadBytes = 86;
export const ephemeralHeaderBytes = ephemeralAadBytes + hashBytes;
/** Everything before the body. */
export const ephemeralHeadBytes = ephemeralHeaderBytes + signatureBytes;

export const ephemeralLabels = {
  body: "skein/whisper-body/1",
  signature: "skein/whisper/1",
} as const;

export interface EphemeralFields {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  readonly from: ReplicaId;
  /** Undefined for a broadcast. */
  readonly to: ReplicaId | undefined;
  readonly epoch: EpochId;
  /** 16 random bytes, one per writer session (an open tab). */
  readonly nonce: Uint8Array;
  /** 1, 2, 3, … under each nonce. */
  readonly counter: number;
}

export interface EphemeralMessage extends EphemeralFields {
  readonly bodyHash: Uint8Array;
  readonly signature: Uint8Array;
  /** Ciphertext with its tag. */
  readonly body: Uint8Array;
}

/** The 86 bytes of associated data for a body of `bodyLength` bytes, including its tag. */
export const ephemeralAad = (
  fields: EphemeralFields,
  bodyLength: number,
): Uint8Array<ArrayBuffer> => writeAad(new Writer(ephemeralAadBytes), fields, bodyLength).finish();

/** The 118 bytes that the replica key signs. */
export const ephemeralHeader = (
  fields: EphemeralFields,
  bodyLength: number,
  bodyHash: Uint8Array,
): Uint8Array<ArrayBuffer> =>
  writeAad(new Writer(ephemeralHeaderBytes), fields, bodyLength)
    .fixed(bodyHash, hashBytes)
    .finish();

export const ephemeralBodyHash = (
  suite: VerifyingSuite,
  body: Uint8Array,
): Uint8Array<ArrayBuffer> => suite.hash(ephemeralLabels.body, body);

export const encodeEphemeral = (ephemeral: EphemeralMessage): Uint8Array<ArrayBuffer> =>
  writeAad(new Writer(ephemeralHeadBytes + ephemeral.body.length), ephemeral, ephemeral.body.length)
    .fixed(ephemeral.bodyHash, hashBytes)
    .fixed(ephemeral.signature, signatureBytes)
    .raw(ephemeral.body)
    .finish();
export const replicasMax = 8_192;

export interface ReplayState {
  greatest: number;
  /** Bit b: `greatest − b` was accepted. */
  accepted: bigint;
}

const everybodyBytes = new Uint8Array(idBytes.replica);
export const everybody = replicaId(everybodyBytes);

function writeAad(writer: Writer, fields: EphemeralFields, bodyLength: number): Writer {
  return writer
    .u8(ephemeralVersion)
    .u8(fields.suite)
    .raw(bytesOfId(fields.space))
    .raw(bytesOfId(fields.from))
    .raw(fields.to === undefined ? everybodyBytes : bytesOfId(fields.to))
    .raw(bytesOfId(fields.epoch))
    .fixed(fields.nonce, sessionNonceBytes)
    .u64(fields.counter)
    .u32(bodyLength);
}
