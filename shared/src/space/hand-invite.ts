/**
 * Formats an invite that needs no relay (docs/protocol.md section 10). The text contains everything
 * that a relay would store, plus an offer for a direct connection. It grants access to anyone who
 * has it, so it is meant for one recipient.
 *
 *   "skeinjoin-" ‖ base64url(version u8 = 1 ‖ code 8 ‖ secret 16 ‖ preview bytes ‖ keys bytes ‖ offer)
 */
import { fromBase64Url, toBase64Url } from "../bytes/base64url.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { limits } from "../protocol/limits.ts";
import type { InviteToken } from "./invite-link.ts";
import { inviteCodeBytes, inviteSecretBytes } from "./invite-sizes.ts";

const prefix = "skeinjoin-";
const version = 1;
const charactersMax = 65_536;

export interface HandInvite {
  readonly token: InviteToken;
  /** `preview` and `keys` are encrypted as for a relay (invite-bundle.ts). */
  readonly preview: Uint8Array;
  readonly keys: Uint8Array;
  /** The connection offer, in the binary format of sync/hand-code.ts. */
  readonly offer: Uint8Array;
}

export function formatHandInvite({ token, preview, keys, offer }: HandInvite): string {
  const writer = new Writer().u8(version);
  writer.fixed(token.code, inviteCodeBytes).fixed(token.secret, inviteSecretBytes);
  return prefix + toBase64Url(writer.bytes(preview).bytes(keys).raw(offer).finish());
}

/** Returns undefined if the text contains no invite. */
export function parseHandInvite(
  text: string,
): HandInvite | "damaged" | "newer version" | undefined {
  const pasted = text.slice(0, 2 * charactersMax).replaceAll(/\s+/g, "");
  const encoded = /skeinjoin-([\w-]+)/.exec(pasted)?.[1];
  if (encoded === undefined) return undefined;
  if (encoded.length > charactersMax) return "damaged";
  try {
    const invite = decode(fromBase64Url(encoded), (reader): HandInvite => {
      if (reader.u8() !== version)
        throw new Malformed("The invite's version is unsupported.", "version");
      const token = { code: reader.raw(inviteCodeBytes), secret: reader.raw(inviteSecretBytes) };
      const preview = reader.bytes(limits.inviteBytesMax);
      const keys = reader.bytes(limits.inviteBytesMax);
      return { token, preview, keys, offer: reader.rest() };
    });
    if (!isMalformed(invite)) return invite;
    return invite.fault === "version" ? "newer version" : "damaged";
  } catch (error) {
    if (error instanceof Malformed) return "damaged";
    throw error;
  }
}
