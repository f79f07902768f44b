/**
 * Formats an ephemeral message as text that users can copy or send in any messenger, so that two
 * devices can connect without a relay (docs/protocol.md section 8.5). It is encrypted and signed as
 * usual. An observer learns the space's tag and the sending device, but no network address.
 *
 *   "skein-" ‖ base64url(protocol version u8 ‖ replica public key 32 ‖ ephemeral message)
 */
import { fromBase64Url, toBase64Url } from "../bytes/base64url.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { outdatedSide, protocolVersion } from "../protocol/version.ts";

const prefix = "skein-";
/** Enough for the largest connection offer and more. Users sometimes paste whole pages. */
const charactersMax = 16_384;

export interface HandCode {
  readonly publicKey: Uint8Array;
  readonly ephemeral: Uint8Array;
}

/** Encodes the code's bytes, for embedding in another message. */
export const encodeHandCode = ({ publicKey, ephemeral }: HandCode): Uint8Array<ArrayBuffer> =>
  new Writer().u8(protocolVersion).fixed(publicKey, publicKeyBytes).raw(ephemeral).finish();

export const formatHandCode = (bytes: Uint8Array): string => prefix + toBase64Url(bytes);

/** `not a code`: the text contains none. `damaged`: it is truncated or has a wrong character. */
export type HandCodeFault = "not a code" | "damaged" | "newer version" | "older version";

export function parseHandCode(text: string): HandCode | HandCodeFault {
  // Mail clients and messengers wrap long strings.
  const pasted = text.slice(0, 4 * charactersMax).replaceAll(/\s+/g, "");
  const encoded = /skein-([\w-]+)/.exec(pasted)?.[1];
  if (encoded === undefined) return "not a code";
  if (encoded.length > charactersMax) return "damaged";
  try {
    return decodeHandCode(fromBase64Url(encoded));
  } catch (error) {
    if (error instanceof Malformed) return "damaged";
    throw error;
  }
}

export function decodeHandCode(bytes: Uint8Array): HandCode | Exclude<HandCodeFault, "not a code"> {
  const outdated = outdatedSide(bytes[0] ?? protocolVersion);
  if (outdated !== undefined) return outdated === "local" ? "newer version" : "older version";
  const code = decode(bytes.subarray(1), (reader) => ({
    publicKey: reader.raw(publicKeyBytes),
    ephemeral: reader.rest(),
  }));
  return isMalformed(code) ? "damaged" : code;
}
