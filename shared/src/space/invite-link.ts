/**
 * Formats and parses invite links (docs/protocol.md section 10):
 * `https://host/#/join/<code>.<secret>`, or `<page>#/join/<relay>/<code>.<secret>` for another
 * site's app. Pasted links may be surrounded by text, wrapped or truncated. The parser
 * distinguishes these failures so that the UI can explain them.
 */
import { base64UrlLength, fromBase64Url, toBase64Url } from "../bytes/base64url.ts";
import { Malformed } from "../bytes/malformed.ts";
import type { Random } from "../env.ts";
import { type VerifyingSuite } from "../log/suite.ts";
import { inviteCodeBytes, inviteSecretBytes, inviteCodeHashBytes } from "./invite-sizes.ts";

const inviteCodeLabel = "skein/invite-code";

/** The link's part after the last slash. The relay learns only the code's hash, not the secret. */
export interface InviteToken {
  readonly code: Uint8Array;
  readonly secret: Uint8Array;
}

export interface InviteLink extends InviteToken {
  readonly kind: "invite link";
  /** The relay's scheme, host and port; undefined for a bare `code.secret`. */
  readonly origin: string | undefined;
}

export interface LinkRefusal {
  readonly kind: "refusal";
  /**
   * `not a link`: the text contains no invite. `incomplete`: the invite is truncated. `damaged`: it
   * has invalid characters or the wrong length.
   */
  readonly reason: "not a link" | "incomplete" | "damaged";
}

export const newInviteToken = (random: Random): InviteToken => ({
  code: random.bytes(inviteCodeBytes),
  secret: random.bytes(inviteSecretBytes),
});

/** The key under which a relay stores the invite: `H("skein/invite-code", code)[:16]`. */
export const inviteCodeHash = (suite: VerifyingSuite, code: Uint8Array): Uint8Array<ArrayBuffer> =>
  suite.hash(inviteCodeLabel, code).slice(0, inviteCodeHashBytes);

/** @param origin the relay's origin, without a trailing slash. */
export const formatInviteLink = (origin: string, { code, secret }: InviteToken): string =>
  `${origin}/#/join/${toBase64Url(code)}.${toBase64Url(secret)}`;

const codeLength = base64UrlLength(inviteCodeBytes);
const secretLength = base64UrlLength(inviteSecretBytes);

// Several linear passes. Users paste whole pages, and one pattern would take quadratic time.

/** Matches the text between white space, angle brackets and quotation marks. */
const wordPattern = /[^\s<>"']+/g;
const originPattern = /https?:\/\/[^/?]+/i;
const joinPattern = /^\/join(?:\/(.*))?/i;
/** Matches the relay, percent-encoded or not, and the token of a link to another site's page. */
const pageLinkPattern = /(?:^|#)\/join\/(https?(?::\/\/|[:%])[^\s/]*)\/?([^\s<>"']*)/i;
/** These match a bare fragment and a bare token. */
const fragmentPattern = /^#?\/join(?:\/(\S*))?$/i;
const tokenPattern = new RegExp(`^[\\w-]{${codeLength}}\\.[\\w-]{${secretLength}}$`);
/** Punctuation that may follow a link. It includes no base64url character. */
const trailing: ReadonlySet<string | undefined> = new Set(".,;:!?)]}>*\"'”’»…");

/** Finds the invite in pasted text. */
export function parseInviteLink(text: string): InviteLink | LinkRefusal {
  const pasted = text.trim().replaceAll(/%23(?=\/join)/gi, "#");
  const [, relay, token = ""] = pageLinkPattern.exec(pasted) ?? [];
  if (relay !== undefined) return readPageLink(relay, token);
  for (const [word] of pasted.matchAll(wordPattern)) {
    const parts = word.split("#");
    for (let at = 1; at < parts.length; at++) {
      const isJoin = joinPattern.test(parts[at] ?? "");
      const origin = isJoin ? originPattern.exec(parts[at - 1] ?? "")?.[0] : undefined;
      if (origin === undefined) continue;
      const join = joinPattern.exec(parts.slice(at).join("#"));
      return readToken(join?.[1] ?? "", origin.toLowerCase());
    }
  }
  const fragment = fragmentPattern.exec(pasted);
  if (fragment !== null) return readToken(fragment[1] ?? "", undefined);
  if (tokenPattern.test(pasted)) return readToken(pasted, undefined);
  return { kind: "refusal", reason: "not a link" };
}

function readPageLink(relay: string, token: string): InviteLink | LinkRefusal {
  if (token === "") return { kind: "refusal", reason: "incomplete" };
  const origin = relay.toLowerCase().replaceAll(/%(?:3a|2f|5b|5d)/g, decodeURIComponent);
  return /^https?:\/\/[\w.:[\]-]+$/.test(origin)
    ? readToken(token, origin)
    : { kind: "refusal", reason: "damaged" };
}

function readToken(written: string, origin: string | undefined): InviteLink | LinkRefusal {
  const [codeText = "", secretText = "", ...more] = withoutTrailing(written).split(".");
  const damaged: LinkRefusal = { kind: "refusal", reason: "damaged" };
  const base64UrlPattern = /^[\w-]*$/;
  if (more.length > 0 || !base64UrlPattern.test(codeText) || !base64UrlPattern.test(secretText))
    return damaged;
  if (codeText.length > codeLength || secretText.length > secretLength) return damaged;
  // Truncation removes the end, so a short code followed by a secret is another kind of damage.
  if (codeText.length < codeLength && secretText !== "") return damaged;
  if (secretText.length < secretLength) return { kind: "refusal", reason: "incomplete" };
  try {
    const [code, secret] = [fromBase64Url(codeText), fromBase64Url(secretText)];
    return { kind: "invite link", origin, code, secret };
  } catch (error) {
    if (error instanceof Malformed) return damaged;
    throw error;
  }
}

function withoutTrailing(written: string): string {
  let end = written.length;
  while (trailing.has(written[end - 1])) end--;
  return written.slice(0, end);
}
