/**
 * Formats and parses the 16-byte secret that a user transfers between devices to link them, as a
 * link, a QR code or twelve English BIP 39 words (docs/protocol.md section 10.3). Recovery seeds
 * are also shown as words. The first bit distinguishes the two, so that a seed is never used as a
 * linking secret.
 */
import { entropyToMnemonic, mnemonicToEntropy } from "@scure/bip39";
import { wordlist } from "@scure/bip39/wordlists/english.js";
import { base64UrlLength, fromBase64Url, toBase64Url } from "../bytes/base64url.ts";
import { Malformed } from "../bytes/malformed.ts";
import type { Random } from "../env.ts";

const carriedBytes = 16;

export type Carried =
  | {
      readonly kind: "linking";
      readonly secret: Uint8Array<ArrayBuffer>;
      /** The relay where the devices meet. Undefined if the secret was entered as words. */
      readonly origin: string | undefined;
    }
  /** A recovery seed, from which the member's keys derive. */
  | { readonly kind: "recovery"; readonly seed: Uint8Array<ArrayBuffer> }
  | {
      readonly kind: "refusal";
      /** `order`: all words are valid, but the checksum fails. */
      readonly reason: "neither" | "damaged" | "count" | "word" | "order";
      /** For the reason `word`, the unknown word. */
      readonly word?: string;
    };

const first = 0x80;

export function newLinkingSecret(random: Random): Uint8Array<ArrayBuffer> {
  const secret = random.bytes(carriedBytes);
  secret[0] = (secret[0] ?? 0) | first;
  return secret;
}

export const isLinkingSecret = ([begins = 0]: Uint8Array): boolean => (begins & first) !== 0;

/** @param origin the relay's origin, without a trailing slash. */
export const formatLinkingLink = (origin: string, secret: Uint8Array): string =>
  `${origin}/#/link/${toBase64Url(secret)}`;

export const wordsOf = (bytes: Uint8Array): string => entropyToMnemonic(bytes, wordlist);

const linkPattern = new RegExp(`(https?://[^/?#\\s]+)[^\\s#]*(?:#|%23)/link/([\\w-]*)`, "i");
const wordsMax = 1_000;

/** Parses a typed, pasted or opened link or word list. */
export function parseCarried(text: string): Carried {
  const link = linkPattern.exec(text.trim());
  if (link !== null) return ofLink(link[2] ?? "", link[1]?.toLowerCase());
  const words =
    text
      .slice(0, wordsMax)
      .normalize("NFKD")
      .toLowerCase()
      .match(/[a-z]+/g) ?? [];
  if (words.length < 2) return { kind: "refusal", reason: "neither" };
  const unknown = words.find((word) => !wordlist.includes(word));
  if (unknown !== undefined) return { kind: "refusal", reason: "word", word: unknown };
  if (words.length !== 12) return { kind: "refusal", reason: "count" };
  try {
    const bytes = new Uint8Array(mnemonicToEntropy(words.join(" "), wordlist));
    return isLinkingSecret(bytes)
      ? { kind: "linking", secret: bytes, origin: undefined }
      : { kind: "recovery", seed: bytes };
  } catch {
    // There are twelve known words, so only the checksum can have failed.
    return { kind: "refusal", reason: "order" };
  }
}

function ofLink(encoded: string, origin: string | undefined): Carried {
  if (encoded.length !== base64UrlLength(carriedBytes)) {
    return { kind: "refusal", reason: "damaged" };
  }
  try {
    const secret = fromBase64Url(encoded);
    if (isLinkingSecret(secret)) return { kind: "linking", secret, origin };
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
  }
  return { kind: "refusal", reason: "damaged" };
}
