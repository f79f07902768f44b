/** CORS for routes that only pages from the relay's own origins may call. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { answerText } from "./answers.ts";
import type { Origins } from "./origins.ts";

export interface CrossOriginOptions {
  readonly origins: Origins;
  readonly nowMs: number;
  /** The value of `Access-Control-Allow-Methods`. */
  readonly methods: string;
}

/** Returns true if it has responded, by refusing the origin or answering a preflight request. */
export function answeredCrossOrigin(
  request: IncomingMessage,
  response: ServerResponse,
  { origins, nowMs, methods }: CrossOriginOptions,
): boolean {
  const { origin } = request.headers;
  if (!origins.admits(origin, nowMs)) {
    answerText(response, 403, "Pages from this origin may not use this relay.");
    return true;
  }
  if (origin !== undefined) {
    response.setHeader("Access-Control-Allow-Origin", origin);
    response.setHeader("Access-Control-Expose-Headers", "Date, Retry-After");
    response.setHeader("Vary", "Origin");
  }
  if (request.method !== "OPTIONS") return false;
  response.setHeader("Access-Control-Allow-Methods", methods);
  response.setHeader("Access-Control-Allow-Headers", "Authorization, Content-Type");
  response.setHeader("Access-Control-Max-Age", "86400");
  response.writeHead(204).end();
  return true;
}
