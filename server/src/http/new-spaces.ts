/**
 * New spaces at a relay that takes them only with its operator's token: whoever has it shows it once,
 * with the space's first access certificate (docs/protocol.md section 7.1). From then on the relay
 * knows the space, and everybody who holds its keys comes in as everywhere else.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import {
  accessCertificateBytes,
  certificateHash,
  verifyCertificateChain,
} from "@skein/shared/protocol/access.ts";
import { answerText, refuseBody, refuseMethod, setRetryAfter } from "../net/answers.ts";
import { answeredCrossOrigin } from "../net/cross-origin.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Log } from "../base/log.ts";
import type { Origins } from "../net/origins.ts";
import type { NewRate, Rate } from "../limits/rate.ts";
import type { RelayStore } from "../store/store.ts";
import { isSameToken } from "../base/token.ts";
import type { VisitorOf } from "../net/visitor.ts";

export interface NewSpacesOptions {
  /** Undefined where everybody may bring new spaces, by entering them. */
  readonly token: string | undefined;
  readonly suite: VerifyingSuite;
  readonly store: Pick<RelayStore, "putCertificate">;
  readonly visitorOf: VisitorOf;
  readonly origins: Origins;
  readonly limits: RelayLimits;
  readonly newRate: NewRate;
  readonly log: Log;
  readonly now: () => number;
}

export class NewSpaces {
  readonly #options: NewSpacesOptions;
  readonly #tries: Rate;

  constructor(options: NewSpacesOptions) {
    this.#options = options;
    this.#tries = options.newRate("new-spaces", options.limits.newSpacesPerMinute);
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { token, visitorOf, origins, now } = this.#options;
    response.setHeader("Cache-Control", "no-store");
    const crossOrigin = { origins, nowMs: now(), methods: "POST" };
    if (answeredCrossOrigin(request, response, crossOrigin)) return undefined;
    if (request.method !== "POST") return refuseMethod(response, "POST, OPTIONS");
    if (token === undefined) return answerText(response, 404, "New spaces need no token here.");

    const retryAfterMs = await this.#tries.take(visitorOf(request).address, 1);
    if (retryAfterMs > 0) {
      setRetryAfter(response, retryAfterMs);
      return answerText(response, 429, "Too many at once. Try again in a minute.");
    }
    const shown = /^Bearer +(\S+)$/i.exec(request.headers.authorization ?? "")?.[1] ?? "";
    if (!isSameToken(shown, token)) {
      response.setHeader("WWW-Authenticate", "Bearer");
      return answerText(response, 401, "That is not this relay's token.");
    }
    if (request.headers["content-length"] !== String(accessCertificateBytes)) {
      const words = `An access certificate has ${accessCertificateBytes} bytes.`;
      return refuseBody(request, response, 413, words);
    }
    return this.#take(new Uint8Array(await buffer(request)), response);
  }

  async #take(bytes: Uint8Array, response: ServerResponse): Promise<void> {
    const { suite, store, log } = this.#options;
    const verdict = await verifyCertificateChain(suite, [bytes]);
    if (verdict.kind === "refused") return answerText(response, 400, `${verdict.words}.`);
    const { space, newest } = verdict;
    try {
      await store.putCertificate(space, { n: 0, bytes, hash: certificateHash(suite, newest) });
    } catch (error) {
      log.warn({ error }, "the store did not take a new space");
      setRetryAfter(response, 5_000);
      return answerText(response, 503, "The store is out of reach. Try again.");
    }
    response.writeHead(204).end();
    return undefined;
  }
}
