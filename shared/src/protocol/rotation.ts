/**
 * The record of a key rotation, which a relay stores for devices that connect later
 * (docs/protocol.md section 9.1). It contains the new access certificates in plaintext, and the
 * members' key grants encrypted with the previous content key. It is signed with the new admin key,
 * so only an owner can replace it.
 *
 *   version 4 ‖ suite ‖ space 16 ‖ list(access certificate 214) ‖ encrypted bytes ‖ signature 64 by the admin key
 *   of the last certificate
 */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { bytesOfId, idBytes, spaceTag, type SpaceTag } from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import { type Refusal, refused } from "../log/refusal.ts";
import { readSuiteId, type SuiteId, type VerifyingSuite } from "../log/suite.ts";
import { pruneCommandBytesMax } from "../log/prune-command.ts";
import { accessCertificateBytes, parseAccessCertificate } from "./access-certificate.ts";

/** It continues the numbering of the other signed relay commands, which are sent the same way. */
export const rotationVersion = 4;
export const rotationLabel = "skein/rotation/1";
const rotationBytesMax = pruneCommandBytesMax;
/** A record usually has one certificate. A device that was offline for long may need many. */
export const rotationCertificatesMax = 127;

export interface RotationStatement {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  /** One or more certificates, oldest first. Only a reply to a key request may skip some. */
  readonly certificates: readonly Uint8Array[];
  readonly encrypted: Uint8Array;
}

export interface Rotation extends RotationStatement {
  readonly signature: Uint8Array;
}

export const rotationStatement = (rotation: RotationStatement): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(rotationVersion)
    .u8(rotation.suite)
    .raw(bytesOfId(rotation.space))
    .list(rotation.certificates, (to, each) => to.fixed(each, accessCertificateBytes))
    .bytes(rotation.encrypted)
    .finish();

export const encodeRotation = (rotation: Rotation): Uint8Array<ArrayBuffer> =>
  new Writer().raw(rotationStatement(rotation)).fixed(rotation.signature, signatureBytes).finish();

/** Checks only the format. The returned arrays are views of `bytes`. */
export const parseRotation = (bytes: Uint8Array): Rotation | Malformed =>
  decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== rotationVersion) throw new Malformed(`order version ${version}`, "version");
    const [suite, space] = [readSuiteId(reader), spaceTag(reader.raw(idBytes.space))];
    const certificates = reader.list(rotationCertificatesMax, (each) =>
      each.raw(accessCertificateBytes),
    );
    if (certificates.length === 0) throw new Malformed("a change of keys without keys");
    const encrypted = reader.bytes(rotationBytesMax);
    return { suite, space, certificates, encrypted, signature: reader.raw(signatureBytes) };
  });

/**
 * Verifies that the record is signed with the admin key of its last certificate.
 * `checkCertificates` checks separately that the certificates extend the known chain.
 */
export async function verifyRotation(
  suite: VerifyingSuite,
  space: SpaceTag,
  bytes: Uint8Array,
): Promise<Rotation | Refusal> {
  const rotation = parseRotation(bytes);
  if (isMalformed(rotation)) return refused(rotation.fault, rotation.message);
  if (rotation.suite !== suite.id) return refused("version", `suite ${rotation.suite}`);
  if (rotation.space !== space) return refused("foreign", "keys of another space");
  const newest = rotation.certificates.at(-1);
  const certificate = newest && parseAccessCertificate(newest);
  if (certificate === undefined || isMalformed(certificate)) {
    return refused("form", "a certificate that cannot be read");
  }
  const statement = bytes.subarray(0, bytes.length - signatureBytes);
  const { adminKey } = certificate;
  return (await suite.verify(adminKey, rotationLabel, statement, rotation.signature))
    ? rotation
    : refused("forged", "not signed by an owner");
}
