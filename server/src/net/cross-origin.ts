/** CORS for routes that only pages from the relay's own origins and listed apps may call. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { answerText } from "./answers.ts";
import type { Origins } from "./origins.ts";

export interface CrossOriginOptions {
  readonly origins: Origins;
  readonly nowMs: number;
  /** The value of `Access-Control-Allow-Methods`. */
  readonly methods: string;
}

export const originRefusal =
  "Pages from this origin may not use this relay. See SKEIN_APP_ORIGINS.";

/** Lets the calling page read the response, and returns true, if its origin is allowed. */
export function allowOrigin(
  { headers: { origin } }: IncomingMessage,
  response: ServerResponse,
  origins: Origins,
  nowMs: number,
): boolean {
  response.setHeader("Vary", "Origin");
  if (!origins.admits(origin, nowMs)) return false;
  if (origin !== undefined) {
    response.setHeader("Access-Control-Allow-Origin", origin);
    response.setHeader("Access-Control-Expose-Headers", "Date, Retry-After");
  }
  return true;
}

/** Returns true if it has responded, by refusing the origin or answering a preflight request. */
export function answeredCrossOrigin(
  request: IncomingMessage,
  response: ServerResponse,
  { origins, nowMs, methods }: CrossOriginOptions,
): boolean {
  if (!allowOrigin(request, response, origins, nowMs)) {
    answerText(response, 403, originRefusal);
    return true;
  }
  if (request.method !== "OPTIONS") return false;
  response.setHeader("Access-Control-Allow-Methods", methods);
  response.setHeader("Access-Control-Allow-Headers", "Authorization, Content-Type");
  response.setHeader("Access-Control-Max-Age", "86400");
  response.writeHead(204).end();
  return true;
}
