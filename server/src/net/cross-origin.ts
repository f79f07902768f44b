/** What only the app may ask from a page: pages of the relay's own origins, wherever it runs them. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { answerText } from "./answers.ts";
import type { Origins } from "./origins.ts";

export interface CrossOriginOptions {
  readonly origins: Origins;
  readonly nowMs: number;
  /** Beside those that every page may use. */
  readonly methods: string;
}

/** True if that was all: the page has no business here, or only asked whether it may. */
export function answeredCrossOrigin(
  request: IncomingMessage,
  response: ServerResponse,
  { origins, nowMs, methods }: CrossOriginOptions,
): boolean {
  const { origin } = request.headers;
  if (!origins.admits(origin, nowMs)) {
    answerText(response, 403, "Pages of that origin have no business here.");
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
