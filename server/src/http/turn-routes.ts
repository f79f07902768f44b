/** The relay's `/turn/<space>` route, which gives a space's members short-lived TURN credentials. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { newTurnOffer } from "../base/turn-credentials.ts";
import type { TurnConfig } from "../base/turn-settings.ts";
import type { Rate } from "../limits/rate.ts";
import { answerJson, answerText, isRead, refuseMethod, setRetryAfter } from "../net/answers.ts";
import { answeredCrossOrigin } from "../net/cross-origin.ts";
import type { BlobRoutesOptions } from "./blob-routes.ts";
import { AccessTokenVerifier, type AccessTokenVerifierOptions } from "./access-tokens.ts";

interface TurnRoutesOptions
  extends
    AccessTokenVerifierOptions,
    Pick<BlobRoutesOptions, "explain" | "limits" | "newRate" | "now" | "origins" | "visitorOf"> {
  /** Undefined if TURN is off. */
  readonly turn: TurnConfig | undefined;
}

export class TurnRoutes {
  readonly #options: TurnRoutesOptions;
  readonly #accessTokens: AccessTokenVerifier;
  readonly #rate: Rate;

  constructor(options: TurnRoutesOptions) {
    const { turnRequestsPerMinute } = options.limits;
    this.#options = options;
    this.#accessTokens = new AccessTokenVerifier(options);
    this.#rate = options.newRate("turn-requests", turnRequestsPerMinute);
  }

  async answer(request: IncomingMessage, response: ServerResponse, path: string): Promise<void> {
    const { origins, now, explain, turn } = this.#options;
    response.setHeader("Cache-Control", "no-store");
    // First, so that a page on another origin can tell that TURN is off.
    if (answeredCrossOrigin(request, response, { origins, nowMs: now(), methods: "GET" })) return;
    if (turn === undefined) return answerText(response, 404, "TURN is off.");
    const tag = /^\/turn\/([0-9a-f]{32})$/.exec(path)?.[1];
    if (tag === undefined) return answerText(response, 404, "Not found.");
    if (!isRead(request)) return refuseMethod(response, "GET, HEAD, OPTIONS");
    try {
      await this.#offer(request, response, tag as SpaceTag, turn);
    } catch (error) {
      const { code, detail, retryAfterMs } = explain(error);
      if (retryAfterMs > 0) setRetryAfter(response, retryAfterMs);
      answerText(response, code === codes.forbidden ? 403 : 503, detail);
    }
  }

  async #offer(
    request: IncomingMessage,
    response: ServerResponse,
    space: SpaceTag,
    turn: TurnConfig,
  ): Promise<void> {
    const { origins, now, visitorOf } = this.#options;
    const visitor = visitorOf(request);
    const waitMs = await this.#rate.take(visitor.address, 1);
    if (waitMs > 0) {
      setRetryAfter(response, waitMs);
      return answerText(response, 429, "Too many requests.");
    }
    const origin = origins.reachedAt(visitor, now());
    if (origin === undefined) {
      const text = "This relay is not configured for this address. See SKEIN_ORIGIN.";
      return answerText(response, 403, text);
    }
    const { authorization } = request.headers;
    const admission = await this.#accessTokens.admit({ origin, space }, authorization, now());
    if (admission.kind === "refused") {
      response.setHeader("WWW-Authenticate", "Skein");
      return answerText(response, 401, admission.words);
    }
    answerJson(response, newTurnOffer(turn, now()));
  }
}
