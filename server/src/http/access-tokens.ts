/**
 * Authorizes HTTP requests for a space. A request needs an access token signed with a key
 * from the space's newest access certificate (`shared/src/protocol/access-token.ts`). One access token
 * accompanies hundreds of requests, so a valid one is cached, but only briefly because the
 * certificate may change.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import {
  faultOfAccessToken,
  parseAccessToken,
  type AccessTokenFault,
  type AccessTokenPlace,
} from "@skein/shared/protocol/access-token.ts";
import type { Mode } from "@skein/shared/protocol/messages.ts";
import type { RelayStore } from "../store/store.ts";

const rememberMs = 10_000;
/** The cache size. Requests with an uncached token each cost a signature check. */
const accessTokensMax = 10_000;

export type Admission =
  | { readonly kind: "admitted"; readonly mode: Mode; readonly untilMs: number }
  /** The access token is missing or invalid. `words` is the error message for the client. */
  | { readonly kind: "refused"; readonly words: string };

export interface AccessTokenVerifierOptions {
  readonly suite: VerifyingSuite;
  readonly store: Pick<RelayStore, "certificate">;
}

export class AccessTokenVerifier {
  readonly #options: AccessTokenVerifierOptions;
  readonly #cache = new RecentMap<string, Extract<Admission, { kind: "admitted" }>>(
    accessTokensMax,
  );

  constructor(options: AccessTokenVerifierOptions) {
    this.#options = options;
  }

  /** @param header the raw `Authorization` header. */
  async admit(
    place: AccessTokenPlace,
    header: string | undefined,
    nowMs: number,
  ): Promise<Admission> {
    const text = /^Skein +(\S+)$/i.exec(header ?? "")?.[1];
    if (text === undefined)
      return refused("An access token is required: Authorization: Skein <token>");
    const name = `${place.space} ${place.origin} ${text}`;
    const known = this.#cache.get(name);
    if (known !== undefined && nowMs < known.untilMs) return known;

    const { suite, store } = this.#options;
    const accessToken = parseAccessToken(text);
    if (isMalformed(accessToken))
      return refused(`The access token is malformed: ${accessToken.message}.`);
    const certificate = await store.certificate(place.space);
    const newest = certificate && parseAccessCertificate(certificate.bytes);
    // Certificates are validated before they are stored, so this means corruption.
    if (isMalformed(newest))
      throw new Error(`the stored access certificate is corrupted: ${newest.message}`);
    const fault = await faultOfAccessToken(suite, place, newest, accessToken, nowMs);
    if (fault !== undefined) return refused(faultMessages[fault]);
    const untilMs = Math.min(accessToken.untilMs, nowMs + rememberMs);
    const admitted = { kind: "admitted", mode: accessToken.mode, untilMs } as const;
    this.#cache.set(name, admitted);
    return admitted;
  }
}

/** The messages do not reveal whether the space exists to a client without its keys. */
const faultMessages: Readonly<Record<AccessTokenFault, string>> = {
  suite: "The access token uses an unsupported cipher suite.",
  time: "The access token has expired or lasts over an hour. The Date header has the relay's time.",
  forged: "The access token is not valid. Connect to the space first, with its newest keys.",
};

const refused = (words: string): Admission => ({ kind: "refused", words });
