/** Helpers that write HTTP responses and check request methods. */
import { finished } from "node:stream/promises";
import type { IncomingMessage, ServerResponse } from "node:http";

export const isRead = ({ method }: IncomingMessage): boolean =>
  method === "GET" || method === "HEAD";

export function answerText(response: ServerResponse, status: number, text: string): void {
  answerWith(response, status, "text/plain; charset=utf-8", `${text}\n`);
}

export function answerPage(response: ServerResponse, status: number, page: string): void {
  answerWith(response, status, "text/html; charset=utf-8", page);
}

export function answerJson(response: ServerResponse, value: unknown): void {
  answerWith(response, 200, "application/json", `${JSON.stringify(value)}\n`);
}

/** How long an unwanted body is read and discarded. */
const lingerMs = 1_000;

/**
 * Refuses a request because of its body, then drains the body briefly. Closing with unread bytes
 * would reset the connection and lose the response (RFC 9112, section 9.6).
 */
export async function refuseBody(
  request: IncomingMessage,
  response: ServerResponse,
  status: number,
  text: string,
): Promise<void> {
  const body = `${text}\n`;
  response.writeHead(status, {
    "Content-Type": "text/plain; charset=utf-8",
    "Content-Length": Buffer.byteLength(body),
    Connection: "close",
  });
  response.write(body);
  const signal = AbortSignal.timeout(lingerMs);
  await finished(request.resume(), { signal, cleanup: true }).catch(() => undefined);
  response.end();
}

export function refuseMethod(response: ServerResponse, allowed: string): void {
  response.setHeader("Allow", allowed);
  answerText(response, 405, `This URL allows only ${allowed}.`);
}

/** The header takes whole seconds. */
export function setRetryAfter(response: ServerResponse, ms: number): void {
  response.setHeader("Retry-After", Math.ceil(ms / 1_000));
}

function answerWith(response: ServerResponse, status: number, type: string, body: string): void {
  const bytes = Buffer.from(body);
  response.setHeader("Content-Type", type);
  response.setHeader("Content-Length", bytes.length);
  response.writeHead(status).end(bytes);
}
