/**
 * Encodes *epoch*, the operation that rotates a space's keys (docs/protocol.md section 9). It
 * contains an access certificate (the new public keys) and grants (the secret keys, encrypted for
 * each remaining device). A certificate is repeated in several operations if the grants do not fit
 * in one, or if a device gets the keys later.
 */
import type { Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { Role } from "../crypto/access-keys.ts";
import type { EncryptedToKey } from "../crypto/encrypt-to-key.ts";
import { bytesOfId, deviceId, type DeviceId, idBytes } from "../id/id.ts";
import { plainBytesMax } from "../log/plain.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { accessCertificateBytes } from "../protocol/access-certificate.ts";
import { limits } from "../protocol/limits.ts";

export interface Grant extends EncryptedToKey {
  readonly recipient: DeviceId;
}

export interface EpochOperation {
  readonly certificate: Uint8Array;
  readonly grants: readonly Grant[];
}

/** This many grants of any role fit in an entry together with a removal. */
export const grantsPerEpochMax = 250;

export const encodeEpoch = (
  certificate: Uint8Array,
  grants: readonly Grant[],
): Uint8Array<ArrayBuffer> =>
  new Writer().fixed(certificate, accessCertificateBytes).list(grants, writeGrant).finish();

/** The returned arrays are copies. */
export const decodeEpoch = (payload: Uint8Array): EpochOperation | Malformed =>
  decode(payload, (reader) => ({
    certificate: reader.raw(accessCertificateBytes).slice(),
    grants: reader.list(limits.rowsMax, readGrant),
  }));

export const writeGrant = (to: Writer, { recipient, ephemeral, encrypted }: Grant): Writer =>
  to.raw(bytesOfId(recipient)).fixed(ephemeral, publicKeyBytes).bytes(encrypted);

export const readGrant = (from: Reader): Grant => ({
  recipient: deviceId(from.raw(idBytes.device)),
  ephemeral: from.raw(publicKeyBytes).slice(),
  encrypted: from.bytes(plainBytesMax).slice(),
});

/** Infers a grant's role from its length, since only the recipient can decrypt it. */
export function roleOfGrant({ encrypted }: Pick<Grant, "encrypted">): Role | undefined {
  return roleByLength.get(encrypted.length);
}

/** A grant holds the role, the content key, one to three seeds and the authentication tag. */
const roleByLength = new Map<number, Role>([
  [81, "reader"],
  [113, "editor"],
  [145, "owner"],
]);

/**
 * Only versions 0.3.0 to 0.5.0 wrote the last two. `provisional`: revoked, but devices that ignored
 * revocations got the keys. `outdated`: not revoked, but left out for being such a device.
 */
const denialReasons = ["revoked", "provisional", "outdated"] as const;

/** Says that a rotation leaves a device out on purpose. */
export interface Denial {
  readonly device: DeviceId;
  readonly reason: (typeof denialReasons)[number];
}

/** A denial travels as a grant of one byte. */
export const denialGrant = ({ device, reason }: Denial): Grant => ({
  recipient: device,
  ephemeral: new Uint8Array(publicKeyBytes),
  encrypted: Uint8Array.of(denialReasons.indexOf(reason) + 1),
});

export const denialsAmong = (grants: readonly Grant[]): Denial[] =>
  grants.flatMap(({ recipient: device, encrypted }) => {
    const reason = encrypted.length === 1 ? denialReasons[(encrypted[0] ?? 0) - 1] : undefined;
    return reason === undefined ? [] : [{ device, reason }];
  });

/** The recipient of grants that carry no keys, or that do not say whom they are for. */
export const nobody: DeviceId = deviceId(new Uint8Array(idBytes.device));

/** Whether an encoded operation has exactly one grant, to nobody. It decodes nothing else. */
export const grantsToNobody = (payload: Uint8Array): boolean =>
  payload[accessCertificateBytes] === 1 &&
  bytesOfId(nobody).every((byte, at) => payload[accessCertificateBytes + 1 + at] === byte);

/** Takes the place of the grants that a key checkpoint has dropped (key-checkpoint.ts). */
export const retiredGrant: Grant = {
  recipient: nobody,
  ephemeral: new Uint8Array(publicKeyBytes),
  encrypted: new Uint8Array(),
};

/** Whether the record of who holds these keys was dropped, so that anyone may. */
export const isRetired = ({ grants }: Pick<EpochOperation, "grants">): boolean =>
  grants.some(({ recipient, encrypted }) => encrypted.length === 0 && recipient === nobody);
