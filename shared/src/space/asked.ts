/**
 * Encodes a user's own request to join a space. It is stored in the settings of their personal
 * space (docs/protocol.md section 10.4), so that any of their devices can wait for the reply.
 */
import { fromHex, toHex } from "../bytes/bytes.ts";
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { numberOfRole, readRole, type Role, seedBytes } from "../crypto/access-keys.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { limits } from "../protocol/limits.ts";
import type { InviteToken } from "./invite-link.ts";
import {
  addressBytesMax,
  inviteCodeBytes,
  inviteCodeHashBytes,
  inviteSecretBytes,
} from "./invite-sizes.ts";

const format = 1;

export interface Asked {
  /**
   * `new`: no relay has the request yet. `closed`: there was no reply, and the link is dead or the
   * request has expired.
   */
  readonly state: "new" | "waiting" | "declined" | "closed";
  readonly atMs: number;
  /** Yields the requester's key and the reply's secret, so any of their devices can continue. */
  readonly seed: Uint8Array;
  readonly token: InviteToken;
  readonly relay: string;
  readonly lobby: Uint8Array;
  readonly requestKey: Uint8Array;
  readonly role: Role;
  readonly spaceName: string;
  readonly inviterName: string;
}

const states = ["new", "waiting", "declined", "closed"] as const;
const askedPrefix = "asked/";

export const askedKey = (codeHash: Uint8Array): string => askedPrefix + toHex(codeHash);

export const codeHashOfAsked = (key: string): Uint8Array | undefined =>
  key.startsWith(askedPrefix) && key.length === askedPrefix.length + 2 * inviteCodeHashBytes
    ? fromHex(key.slice(askedPrefix.length))
    : undefined;

export const encodeAsked = (asked: Asked): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(format)
    .u8(states.indexOf(asked.state))
    .varint(asked.atMs)
    .fixed(asked.seed, seedBytes)
    .fixed(asked.token.code, inviteCodeBytes)
    .fixed(asked.token.secret, inviteSecretBytes)
    .text(asked.relay)
    .fixed(asked.lobby, seedBytes)
    .fixed(asked.requestKey, publicKeyBytes)
    .u8(numberOfRole[asked.role])
    .text(asked.spaceName)
    .text(asked.inviterName)
    .finish();

export const decodeAsked = (bytes: Uint8Array): Asked | Malformed =>
  decode(bytes, (reader) => {
    if (reader.u8() !== format)
      throw new Malformed("The join request's format is unsupported.", "version");
    const number = reader.u8();
    const state = states[number];
    if (state === undefined) throw new Malformed(`Join request state ${number} is unknown.`);
    return {
      state,
      atMs: reader.varint(),
      seed: reader.raw(seedBytes).slice(),
      token: {
        code: reader.raw(inviteCodeBytes).slice(),
        secret: reader.raw(inviteSecretBytes).slice(),
      },
      relay: reader.text(addressBytesMax),
      lobby: reader.raw(seedBytes).slice(),
      requestKey: reader.raw(publicKeyBytes).slice(),
      role: readRole(reader),
      spaceName: reader.text(limits.nameBytesMax),
      inviterName: reader.text(limits.nameBytesMax),
    };
  });
