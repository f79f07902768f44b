/** Log lines for refusals that usually mean a misconfigured proxy or origin. */
import type { Log } from "../base/log.ts";

export const proxyFixes = {
  upgrade: "Make the proxy use HTTP/1.1 and forward the Upgrade and Connection headers.",
  host: "Make the proxy preserve Host, including the port (nginx: proxy_set_header Host $http_host).",
  origin: "Set SKEIN_ORIGIN to the address that people open.",
};

const messages = {
  upgrade: `A WebSocket request arrived without its Upgrade header (426). ${proxyFixes.upgrade}`,
  host: `A connection named a Host that is not this relay's (403). ${proxyFixes.origin} ${proxyFixes.host}`,
  origin: `A connection came from a page of another origin (403). ${proxyFixes.origin} If the page is an app on another site, add its origin to SKEIN_APP_ORIGINS instead.`,
};

export type WarnOfProxy = (cause: keyof typeof messages) => void;

/** Anyone can cause these, so each is logged at most once in this time. */
const quietMs = 600_000;

export function proxyWarnings(log: Log, now: () => number): WarnOfProxy {
  const quietUntilMs = new Map<string, number>();
  return (cause) => {
    if (now() < (quietUntilMs.get(cause) ?? 0)) return;
    quietUntilMs.set(cause, now() + quietMs);
    log.warn({ cause }, `${messages[cause]} Check with: skein doctor URL`);
  };
}
