/**
 * Encodes the messages that link a new device to a user (docs/protocol.md section 10.3).
 * `linking.ts` defines their order.
 */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { readKeys, deviceCertificateBytes, type IdentityKeys } from "../crypto/identity.ts";
import { memberSeedBytes } from "../crypto/member-seed.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { limits } from "../protocol/limits.ts";
import { decodeKeys, encodeKeys, type InviteKeys } from "./invite-bundle.ts";

const version = 1;
export const linkingNonceBytes = 32;

/** The reasons for aborting that one side can send to the other. */
export const endings = [
  "stopped",
  "digits differ",
  /** A third device has used the same link. */
  "somebody else",
  "forged",
  "expired",
  /** Both devices already belong to a user. */
  "both known",
  "both new",
] as const;
export type LinkingEnding = (typeof endings)[number];

export type LinkingMessage =
  /** Sent by an existing device that is ready to link a new one. */
  | { readonly kind: "ready" }
  | { readonly kind: "commit"; readonly commitment: Uint8Array }
  | { readonly kind: "answer"; readonly nonce: Uint8Array; readonly member: IdentityKeys }
  | { readonly kind: "reveal"; readonly nonce: Uint8Array; readonly device: IdentityKeys }
  | { readonly kind: "grant"; readonly ephemeral: Uint8Array; readonly encrypted: Uint8Array }
  | { readonly kind: "done" }
  | { readonly kind: "end"; readonly why: LinkingEnding };

const kinds = ["ready", "commit", "answer", "reveal", "grant", "done", "end"] as const;

export function encodeLinkingMessage(message: LinkingMessage): Uint8Array<ArrayBuffer> {
  const writer = new Writer().u8(version).u8(kinds.indexOf(message.kind) + 1);
  switch (message.kind) {
    case "ready":
    case "done":
      break;
    case "commit":
      writer.fixed(message.commitment, 32);
      break;
    case "answer":
      writeKeys(writer.fixed(message.nonce, linkingNonceBytes), message.member);
      break;
    case "reveal":
      writeKeys(writer.fixed(message.nonce, linkingNonceBytes), message.device);
      break;
    case "grant":
      writer.fixed(message.ephemeral, publicKeyBytes).raw(message.encrypted);
      break;
    case "end":
      writer.u8(endings.indexOf(message.why) + 1);
      break;
  }
  return writer.finish();
}

/** The returned arrays are views of `bytes`. */
export const decodeLinkingMessage = (bytes: Uint8Array): LinkingMessage | Malformed =>
  decode(bytes, (reader): LinkingMessage => {
    const read = reader.u8();
    if (read !== version) throw new Malformed(`Linking version ${read} is unsupported.`, "version");
    const number = reader.u8();
    const kind = kinds[number - 1];
    if (kind === undefined) throw new Malformed(`Linking message kind ${number} is unknown.`);
    switch (kind) {
      case "ready":
      case "done":
        return { kind };
      case "commit":
        return { kind, commitment: reader.raw(32) };
      case "answer":
        return { kind, nonce: reader.raw(linkingNonceBytes), member: readKeys(reader) };
      case "reveal":
        return { kind, nonce: reader.raw(linkingNonceBytes), device: readKeys(reader) };
      case "grant":
        return { kind, ephemeral: reader.raw(publicKeyBytes), encrypted: reader.rest() };
      case "end": {
        const why = endings[reader.u8() - 1];
        if (why === undefined) throw new Malformed("The reason for aborting is unknown.");
        return { kind, why };
      }
    }
  });

const writeKeys = (writer: Writer, { signing, agreement }: IdentityKeys): Writer =>
  writer.fixed(signing, publicKeyBytes).fixed(agreement, publicKeyBytes);

// The data that the new device receives

export interface LinkingGrant {
  readonly deviceCertificate: Uint8Array;
  /** Undefined unless the new device is to store the recovery words. */
  readonly seed: Uint8Array | undefined;
  /** The user's name. */
  readonly name: string;
  /** The keys of the user's personal space, which lists the keys of all their other spaces. */
  readonly personal: InviteKeys;
}

export const encodeLinkingGrant = (grant: LinkingGrant): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(version)
    .fixed(grant.deviceCertificate, deviceCertificateBytes)
    .bytes(grant.seed ?? new Uint8Array(0))
    .text(grant.name)
    .bytes(encodeKeys(grant.personal))
    .finish();

export const decodeLinkingGrant = (bytes: Uint8Array): LinkingGrant | Malformed =>
  decode(bytes, (reader) => {
    const read = reader.u8();
    if (read !== version) throw new Malformed(`Grant version ${read} is unsupported.`, "version");
    const deviceCertificate = reader.raw(deviceCertificateBytes).slice();
    const seed = reader.bytes(memberSeedBytes).slice();
    if (seed.length !== 0 && seed.length !== memberSeedBytes)
      throw new Malformed("The seed has the wrong length.");
    const name = reader.text(limits.nameBytesMax);
    const personal = decodeKeys(reader.bytes(limits.ephemeralBytesMax).slice());
    if (typeof personal === "string") throw new Malformed(`The keys cannot be read: ${personal}.`);
    return { deviceCertificate, seed: seed.length === 0 ? undefined : seed, name, personal };
  });

export const isVersionFault = (message: unknown): boolean =>
  isMalformed(message) && message.fault === "version";
