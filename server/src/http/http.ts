/**
 * The relay's HTTP server and router, for everything except WebSockets: the app, encrypted invites
 * and health probes. It uses one port, with HTTPS if a certificate is configured. Requests are
 * untrusted, so their size and duration are limited.
 */
import type { IncomingMessage, Server, ServerOptions, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import type { SecureContextOptions } from "node:tls";
import { spaceTag } from "@skein/shared/id/id.ts";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import {
  answerJson,
  answerPage,
  answerText,
  isRead,
  refuseBody,
  refuseMethod,
  setRetryAfter,
} from "../net/answers.ts";
import type { AppFiles } from "./app-files.ts";
import type { BlobRoutes } from "./blob-routes.ts";
import type { Tls } from "../base/tls-files.ts";
import { Attempts } from "../limits/attempts.ts";
import { type RelayLimits, requestsFactors } from "../limits/limits.ts";
import type { Log } from "../base/log.ts";
import type { Meter } from "../base/meter.ts";
import type { NewSpaces } from "./new-spaces.ts";
import {
  createSecureServer,
  createServer as createPlainServer,
  STATUS_CODES,
} from "../net/node-http.ts";
import { allowOrigin } from "../net/cross-origin.ts";
import type { Origins } from "../net/origins.ts";
import { proxyWarnings } from "../net/proxy-warnings.ts";
import type { PushRoutes } from "./push-routes.ts";
import type { BackupStatus, Readiness, Verdict } from "./readiness.ts";
import type { NewRate } from "../limits/rate.ts";
import type { FoundInvite, RelayStore } from "../store/store.ts";
import type { Visitor, VisitorOf } from "../net/visitor.ts";
import type { YjsAccess } from "../base/settings.ts";
import { Reports } from "./reports.ts";
import type { TurnRoutes } from "./turn-routes.ts";
import { refusedVersion } from "./version-check.ts";

export interface HttpOptions {
  readonly visitorOf: VisitorOf;
  readonly app: AppFiles | undefined;
  readonly store: Pick<RelayStore, "peekInvite" | "useInvite">;
  readonly readiness: Pick<Readiness, "look">;
  readonly backupStatus?: (() => BackupStatus) | undefined;
  readonly newSpaces: NewSpaces;
  readonly blobs: BlobRoutes;
  readonly push?: PushRoutes | undefined;
  readonly turn: TurnRoutes;
  readonly origins: Origins;
  /** Origins of other relays that the app may talk to. */
  readonly otherRelays: readonly string[];
  readonly stunServers: readonly string[];
  readonly yjsMode: YjsAccess["mode"];
  readonly limits: RelayLimits;
  readonly newRate: NewRate;
  readonly meter: Meter;
  readonly log: Log;
  readonly now: () => number;
}

/** Creates a server, not yet listening, with limits against slow and oversized requests. */
export function createServer(tls: Tls | undefined, limits: RelayLimits): Server {
  const http: ServerOptions = {
    maxHeaderSize: limits.headerBytesMax,
    headersTimeout: limits.headersWithinMs,
    requestTimeout: limits.requestWithinMs,
    keepAliveTimeout: limits.keepAliveMs,
    connectionsCheckingInterval: Math.min(1_000, limits.headersWithinMs),
  };
  const server =
    tls === undefined
      ? createPlainServer(http)
      : createSecureServer({
          ...http,
          ...secureContextOf(tls),
          handshakeTimeout: limits.headersWithinMs,
        });
  server.setTimeout(limits.idleMs);
  return server;
}

export const secureContextOf = ({ certificate, key }: Tls): SecureContextOptions => ({
  cert: certificate,
  key,
  minVersion: "TLSv1.2",
});

/** Handles `clientError`: responds to a malformed request as Node would, and counts it. */
export function brokenRequestHandler(meter: Meter): (error: Error, socket: Duplex) => void {
  return (error, socket) => {
    // The client has already disconnected.
    if (!socket.writable) return void socket.destroy();
    const status = statusByError.get("code" in error ? error.code : undefined) ?? 400;
    meter.answers.add("none", `${status}`);
    const words = STATUS_CODES[status] ?? "";
    socket.end(`HTTP/1.1 ${status} ${words}\r\nConnection: close\r\n\r\n`, () => socket.destroy());
  };
}

const statusByError: ReadonlyMap<unknown, number> = new Map([
  ["ERR_HTTP_REQUEST_TIMEOUT", 408],
  ["HPE_HEADER_OVERFLOW", 431],
  ["HPE_CHUNK_EXTENSIONS_OVERFLOW", 413],
]);

/** Handles the server's `request` event. Node omits the body for HEAD requests. */
export function requestHandler(
  options: HttpOptions,
): (request: IncomingMessage, response: ServerResponse) => void {
  const routes = new Routes(options);
  const { log, meter, visitorOf, origins, now } = options;
  const warn = proxyWarnings(log, now);
  return (request, response) => {
    const { id } = visitorOf(request);
    // A WebSocket handshake ends up here only if it lost its Upgrade header on the way.
    if (request.headers["sec-websocket-key"] !== undefined) warn("upgrade");
    // A page that asks first learns of the refusal without ever opening a WebSocket.
    const { origin } = request.headers;
    if (routeNameOf(request) === "connection" && !origins.admits(origin, now())) warn("origin");
    // A user can quote this id to the operator, who can find it in the log.
    response.setHeader("X-Request-Id", id);
    response.once("finish", () => {
      const [place, status] = [routeNameOf(request), response.statusCode];
      meter.answers.add(place, `${status}`);
      log.debug({ request: id, place, status }, "answered");
    });
    routes.answer(request, response).catch((error: unknown) => {
      log.error({ error, request: id }, "a request failed");
      if (response.headersSent) response.destroy();
      else answerText(response, 500, "The relay had an internal error.");
    });
  };
}

/** The route name for logs and metrics. Never the whole path, which can identify an invite. */
function routeNameOf({ url = "" }: IncomingMessage): string {
  const first = /^\/(\w+)/.exec(url)?.[1] ?? "";
  return routeNames.has(first) ? first : "app";
}

const routeNames: ReadonlySet<string> = new Set([
  "blobs",
  "connection",
  "healthz",
  "invites",
  "push",
  "readyz",
  "spaces",
  "stun",
  "sync",
  "turn",
  "yjs",
]);

class Routes {
  readonly #options: HttpOptions;
  readonly #invites: Attempts;
  readonly #reports: Reports;

  constructor(options: HttpOptions) {
    this.#options = options;
    this.#reports = new Reports(options);
    this.#invites = new Attempts(
      options,
      "invites",
      options.limits.invitesPerMinute,
      requestsFactors.invites,
    );
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const visitor = this.#options.visitorOf(request);
    for (const [name, value] of this.#headers(request, visitor)) response.setHeader(name, value);
    const url = request.url ?? "";
    if (url.length > this.#options.limits.urlLengthMax) {
      return answerText(response, 414, "The URL is too long.");
    }
    const path = url.split("?", 1)[0] ?? "";
    if (path === "/spaces") return this.#options.newSpaces.answer(request, response);
    const known = /^\/spaces\/([0-9a-f]{32})\/certificates$/.exec(path)?.[1];
    if (known) return this.#options.newSpaces.answer(request, response, spaceTag(fromHex(known)));
    if (path.startsWith("/blobs/")) return this.#options.blobs.answer(request, response);
    if (path === "/push" || path.startsWith("/push/")) {
      const { push } = this.#options;
      return push
        ? push.answer(request, response)
        : refuseBody(request, response, 404, "Web Push is off.");
    }
    // No other route takes a body.
    if (request.headers["transfer-encoding"] !== undefined || hasBody(request)) {
      return refuseBody(request, response, 413, "This URL does not accept a request body.");
    }
    if (path === "/healthz") {
      const backup = this.#options.backupStatus?.();
      if (backup !== undefined) response.setHeader("Skein-Backup", JSON.stringify(backup));
      return this.#probe(request, response, async () => alive);
    }
    if (path === "/readyz")
      return this.#probe(request, response, () => this.#options.readiness.look());
    if (path === "/connection") return this.#reports.connection(request, response);
    if (path === "/invites" && url !== path) return this.#reports.invites(request, response);
    if (path === "/sync") {
      this.#reports.missedUpgrade(request);
      response.setHeader("Upgrade", "websocket");
      return answerText(response, 426, "This URL accepts only WebSocket connections.");
    }
    if (path === "/stun") return this.#stun(request, response);
    const { turn } = this.#options;
    if (path.startsWith("/turn/")) return turn.answer(request, response, path);
    if (path === "/yjs") return this.#yjs(request, response);
    if (path.startsWith("/yjs/")) {
      response.setHeader("Upgrade", "websocket");
      return answerText(response, 426, "A Yjs room accepts only WebSocket connections.");
    }
    if (path.startsWith("/invites/")) return this.#invite(request, response, path, visitor);
    return this.#file(request, response, path);
  }

  // The app

  #file(request: IncomingMessage, response: ServerResponse, path: string): void {
    if (!isRead(request)) return refuseMethod(response, "GET, HEAD");
    const { app } = this.#options;
    if (diagramPage.test(path)) response.setHeader("Content-Security-Policy", diagramPolicy);
    if (pdfPage.test(path)) response.setHeader("Content-Security-Policy", pdfPolicy);
    if (app?.serve(request, response, path) === true) return;
    response.setHeader("Cache-Control", "no-cache");
    if (app === undefined && path === "/") return answerPage(response, 503, notBuilt);
    return answerPage(response, 404, notFound);
  }

  /** Lists the STUN servers that devices on different networks use to connect directly. */
  #stun(request: IncomingMessage, response: ServerResponse): void {
    allowOrigin(request, response, this.#options.origins, this.#options.now());
    response.setHeader("Cache-Control", "no-cache");
    if (!isRead(request)) return refuseMethod(response, "GET, HEAD");
    return answerJson(response, this.#options.stunServers);
  }

  // Generic Yjs rooms

  /** Tells an app on any origin whether Yjs rooms are available. */
  #yjs(request: IncomingMessage, response: ServerResponse): void {
    response.setHeader("Access-Control-Allow-Origin", "*");
    response.setHeader("Cross-Origin-Resource-Policy", "cross-origin");
    response.setHeader("Cache-Control", "no-cache");
    if (!isRead(request)) return refuseMethod(response, "GET, HEAD");
    return answerJson(response, { mode: this.#options.yjsMode });
  }

  // Invites

  async #invite(
    request: IncomingMessage,
    response: ServerResponse,
    path: string,
    { address }: Visitor,
  ): Promise<void> {
    // Any origin may read invites, because the app's "Join" accepts links to any host. The response
    // is encrypted and needs no credentials.
    response.setHeader("Access-Control-Allow-Origin", "*");
    response.setHeader("Access-Control-Expose-Headers", "Retry-After");
    response.setHeader("Cross-Origin-Resource-Policy", "cross-origin");
    response.setHeader("Cache-Control", "no-store");
    const { method } = request;
    if (method === "OPTIONS") {
      response.setHeader("Access-Control-Allow-Methods", "GET, HEAD, POST");
      response.setHeader("Access-Control-Max-Age", "86400");
      response.writeHead(204).end();
      return;
    }
    const uses = method === "POST";
    if (!uses && !isRead(request)) return refuseMethod(response, "GET, HEAD, POST, OPTIONS");
    if (refusedVersion(request, response)) return;

    const refuse = (waitMs: number): void => {
      setRetryAfter(response, waitMs);
      answerText(response, 429, "Too many requests. Try again in a minute.");
    };
    const retryAfterMs = await this.#invites.begin(address);
    if (retryAfterMs > 0) return refuse(retryAfterMs);
    const code = /^\/invites\/([0-9a-f]{32})$/.exec(path)?.[1];
    const peeked = await this.#find(code, false);
    const blockedMs = this.#invites.blockedMs(address);
    if (blockedMs > 0) return refuse(blockedMs);
    // Only now, because a use that has been counted must deliver its keys.
    const found = uses && peeked.kind === "open" ? await this.#find(code, true) : peeked;
    switch (found.kind) {
      case "open":
        response.setHeader("Content-Type", "application/octet-stream");
        response.setHeader("Content-Length", found.encrypted.length);
        response.writeHead(200).end(found.encrypted);
        return;
      case "spent":
        return answerText(response, 410, "This invite has expired or is used up.");
      case "unknown":
        this.#invites.charge(address);
        return answerText(response, 404, "There is no such invite.");
      case "unavailable":
        setRetryAfter(response, 5_000);
        return answerText(response, 503, "The store is unavailable. Try again.");
    }
  }

  async #find(
    code: string | undefined,
    uses: boolean,
  ): Promise<FoundInvite | { readonly kind: "unavailable" }> {
    const { store, now, log } = this.#options;
    if (code === undefined) return { kind: "unknown" };
    try {
      const hash = fromHex(code);
      return await (uses ? store.useInvite(hash, now()) : store.peekInvite(hash, now()));
    } catch (error) {
      log.warn({ error }, "the store failed during an invite request");
      return { kind: "unavailable" };
    }
  }

  // Probes

  async #probe(
    request: IncomingMessage,
    response: ServerResponse,
    check: () => Promise<Verdict>,
  ): Promise<void> {
    if (!isRead(request)) return refuseMethod(response, "GET, HEAD");
    response.setHeader("Cache-Control", "no-store");
    const { isReady, words } = await check();
    answerText(response, isReady ? 200 : 503, words);
  }

  // Headers for every response (see docs/security.md)

  #headers(request: IncomingMessage, visitor: Visitor): [string, string][] {
    const { origins, otherRelays, now } = this.#options;
    const own = origins.reachedAt(visitor, now());
    const relays = [...(own === undefined ? [] : [own]), ...otherRelays];
    const headers: [string, string][] = [
      ["Content-Security-Policy", contentSecurityPolicy(relays)],
      ["X-Content-Type-Options", "nosniff"],
      ["Referrer-Policy", "no-referrer"],
      ["Cross-Origin-Opener-Policy", openerPolicy(request)],
      ["Cross-Origin-Resource-Policy", "same-origin"],
    ];
    if (visitor.encrypted) headers.push(["Strict-Transport-Security", "max-age=31536000"]);
    return headers;
  }
}

/** The first Chromium version that supports "noopener-allow-popups". */
const noopenerChromiumMin = 131;

/**
 * Stops a page that opens the app from keeping a reference to its window. Under "same-origin",
 * Chromium recompiles the whole app at every start, which dominates startup time.
 * "noopener-allow-popups" isolates the opener without that cost. The browser is detected by
 * User-Agent, which the service worker also sends when it fetches the page.
 */
function openerPolicy({ headers }: IncomingMessage): string {
  const version = /Chrome\/(\d+)/.exec(headers["user-agent"] ?? "")?.[1];
  return Number(version) >= noopenerChromiumMin ? "noopener-allow-popups" : "same-origin";
}

/** The frame that draws diagrams has no origin and loads nothing. Its own page narrows scripts to one hash. */
const diagramPage = /^\/assets\/mermaid-\w+\.html$/;
const sandbox = [
  "sandbox allow-scripts",
  "default-src 'none'",
  "style-src 'unsafe-inline'",
  "frame-ancestors 'self'",
];
const diagramPolicy = [...sandbox, "script-src 'unsafe-inline'"].join("; ");

/** So does the frame that shows PDFs. It makes its worker, pictures and fonts from its own bytes. */
const pdfPage = /^\/assets\/pdf-reader-\w+\.html$/;
const pdfPolicy = [
  ...sandbox,
  "script-src 'unsafe-inline' 'wasm-unsafe-eval'",
  "worker-src blob:",
  "img-src blob: data:",
  "font-src data:",
].join("; ");

/** Lists the origins' WebSocket URLs too, since `'self'` covers those only in some browsers. */
function contentSecurityPolicy(relays: readonly string[]): string {
  const sockets = relays.map((origin) => origin.replace(/^http/, "ws"));
  return [
    "default-src 'none'",
    "script-src 'self' 'wasm-unsafe-eval'",
    "style-src 'self'",
    "img-src 'self' blob: data:",
    "media-src blob:",
    "font-src 'self'",
    ["connect-src 'self'", ...relays, ...sockets].join(" "),
    "worker-src 'self'",
    "frame-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types skein ProseMirrorClipboard",
  ].join("; ");
}

const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers["content-length"] !== undefined && headers["content-length"] !== "0";

const alive: Verdict = { isReady: true, words: "alive" };

const page = (title: string, ...paragraphs: string[]): string =>
  [
    '<!doctype html><html lang="en"><meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">',
    `<title>${title}</title><h1>${title}</h1>`,
    ...paragraphs.map((each) => `<p>${each}</p>`),
    "</html>\n",
  ].join("\n");

const notFound = page(
  "Page not found",
  'Go to <a href="/">the start page</a>. If this was an invite, check that you copied the whole link.',
  "Setting up a proxy? Skein needs a host name or port of its own. It does not work under a sub-path.",
);

const notBuilt = page(
  "The app is not built yet",
  "The relay is running but has no app to serve. Stop it and run <code>npm start</code> in Skein's " +
    "folder to build the app, or set SKEIN_APP to the folder of a built app.",
);
