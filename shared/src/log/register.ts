/**
 * A register is a versioned value that a replica publishes, of which only the newest version counts
 * (docs/protocol.md section 5). A relay checks its author and version. The value itself is
 * encrypted.
 *
 *     head 114 (signed) ‖ signature 64 ‖ body
 */
import { compareBytes } from "../bytes/bytes.ts";
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import {
  bytesOfId,
  epochId,
  type EpochId,
  idBytes,
  registerName,
  type RegisterName,
  replicaId,
  type ReplicaId,
  spaceTag,
  type SpaceTag,
} from "../id/id.ts";
import { hashBytes, signatureBytes } from "./entry.ts";
import type { StoredRegister } from "./store.ts";
import { readSuiteId, type SuiteId } from "./suite.ts";

const registerVersion = 1;
const registerNonceBytes = 12;
/** The body's additional authenticated data: the header without bodyHash. */
const registerAadBytes = 82;
export const registerHeaderBytes = registerAadBytes + hashBytes;
/** Everything before the body. */
export const registerHeadBytes = registerHeaderBytes + signatureBytes;

export interface RegisterFields {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  readonly replica: ReplicaId;
  readonly name: RegisterName;
  /** The version number. The higher one is newer. */
  readonly number: number;
  readonly epoch: EpochId;
  /** 12 random bytes. */
  readonly nonce: Uint8Array;
}

export interface RegisterParts extends RegisterFields {
  readonly bodyHash: Uint8Array;
  readonly signature: Uint8Array;
  /** Ciphertext with its tag. */
  readonly body: Uint8Array;
}

/** The 82 bytes of additional authenticated data. `bodyLength` includes the tag. */
export const registerAad = (fields: RegisterFields, bodyLength: number): Uint8Array<ArrayBuffer> =>
  writeAad(new Writer(registerAadBytes), fields, bodyLength).finish();

export const encodeRegister = (parts: RegisterParts): Uint8Array<ArrayBuffer> =>
  writeAad(new Writer(registerHeadBytes + parts.body.length), parts, parts.body.length)
    .fixed(parts.bodyHash, hashBytes)
    .fixed(parts.signature, signatureBytes)
    .raw(parts.body)
    .finish();

/** Checks only the format. The parts are views of `bytes`. */
export function parseRegister(bytes: Uint8Array): RegisterParts | Malformed {
  return decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== registerVersion) throw new Malformed(`register version ${version}`, "version");
    const fields = {
      suite: readSuiteId(reader),
      space: spaceTag(reader.raw(idBytes.space)),
      replica: replicaId(reader.raw(idBytes.replica)),
      name: registerName(reader.raw(idBytes.register)),
      number: reader.u64(),
      epoch: epochId(reader.raw(idBytes.epoch)),
      nonce: reader.raw(registerNonceBytes),
    };
    const bodyLength = reader.u32();
    const bodyHash = reader.raw(hashBytes);
    const signature = reader.raw(signatureBytes);
    if (bodyLength !== reader.remaining) throw new Malformed("the body has the wrong length");
    return { ...fields, bodyHash, signature, body: reader.rest() };
  });
}

/** Whether `a` replaces `b`: by higher number, then higher bodyHash. True if there is no `b`. */
export function newerRegister(
  a: Pick<StoredRegister, "number" | "bodyHash">,
  b: Pick<StoredRegister, "number" | "bodyHash"> | undefined,
): boolean {
  if (b === undefined) return true;
  if (a.number !== b.number) return a.number > b.number;
  return compareBytes(a.bodyHash, b.bodyHash) > 0;
}

export function writeAad(writer: Writer, fields: RegisterFields, bodyLength: number): Writer {
  return writer
    .u8(registerVersion)
    .u8(fields.suite)
    .raw(bytesOfId(fields.space))
    .raw(bytesOfId(fields.replica))
    .raw(bytesOfId(fields.name))
    .u64(fields.number)
    .raw(bytesOfId(fields.epoch))
    .fixed(fields.nonce, registerNonceBytes)
    .u32(bodyLength);
}
