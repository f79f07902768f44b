/**
 * The HTTP routes for blobs (docs/protocol/blobs.md). Each blob has its own request, so file
 * transfers are parallel and resumable, and never delay entries on the WebSocket. Concurrent
 * requests are limited to bound memory. A blob is stored only after its hash is verified.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { blobId, type BlobId, spaceTag, type SpaceTag } from "@skein/shared/id/id.ts";
import { blobDropBytesMax, verifyBlobDrop } from "@skein/shared/log/blob-drop.ts";
import {
  blobBytesMax,
  blobIdOf,
  blobListBytesMax,
  readBlobIds,
  writeBlobIds,
} from "@skein/shared/log/blob.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { type Code, codes } from "@skein/shared/protocol/codes.ts";
import { answerText, refuseBody, refuseMethod, setRetryAfter } from "../net/answers.ts";
import { answeredCrossOrigin } from "../net/cross-origin.ts";
import { Attempts } from "../limits/attempts.ts";
import { BlobSlots } from "../limits/blob-slots.ts";
import { type RelayLimits, requestsFactors } from "../limits/limits.ts";
import type { Origins } from "../net/origins.ts";
import type { NewRate } from "../limits/rate.ts";
import type { RelayOptions } from "../sync/relay.ts";
import type { RelayStore } from "../store/store.ts";
import type { VisitorOf } from "../net/visitor.ts";
import { AccessTokenVerifier } from "./access-tokens.ts";
import type { SpaceStorage } from "./space-storage.ts";

export interface BlobRoutesOptions {
  readonly suite: VerifyingSuite;
  readonly store: Pick<RelayStore, "certificate" | "keepBlobs" | "putBlob" | "blob" | "dropBlobs">;
  readonly storage: SpaceStorage;
  readonly explain: RelayOptions["explain"];
  readonly visitorOf: VisitorOf;
  readonly origins: Origins;
  readonly limits: RelayLimits;
  readonly newRate: NewRate;
  readonly now: () => number;
}

/** What a path addresses: one blob, or an operation on the space's blobs. */
type Target =
  | { readonly kind: "blob"; readonly space: SpaceTag; readonly id: BlobId }
  | { readonly kind: (typeof operations)[number]; readonly space: SpaceTag };

const operations = ["keep", "drop", "probe", "usage", "digest", "reclaim"] as const;

const methods: Readonly<Record<Target["kind"], readonly string[]>> = {
  blob: ["GET", "HEAD", "PUT"],
  keep: ["POST"],
  drop: ["POST"],
  probe: ["PUT"],
  usage: ["GET"],
  digest: ["POST"],
  reclaim: ["POST"],
};

export class BlobRoutes {
  readonly #options: BlobRoutesOptions;
  readonly #accessTokens: AccessTokenVerifier;
  readonly #requests: Attempts;
  readonly #slots: BlobSlots;

  constructor(options: BlobRoutesOptions) {
    this.#options = options;
    this.#accessTokens = new AccessTokenVerifier(options);
    this.#requests = new Attempts(
      options,
      "blobs",
      options.limits.blobRequestsPerMinute,
      requestsFactors.blobs,
    );
    this.#slots = new BlobSlots(options.limits);
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { origins, now, visitorOf, limits } = this.#options;
    response.setHeader("Cache-Control", "no-store");
    const crossOrigin = { origins, nowMs: now(), methods: "GET, HEAD, PUT, POST" };
    if (answeredCrossOrigin(request, response, crossOrigin)) return;
    const target = targetOf(request);
    if (target === undefined) return refuseTarget(response);
    const allowed = methods[target.kind];
    if (!allowed.includes(request.method ?? "")) {
      return refuseMethod(response, [...allowed, "OPTIONS"].join(", "));
    }
    const { address } = visitorOf(request);
    const retryAfterMs = await this.#requests.begin(address);
    if (retryAfterMs > 0) return refuseWithRetry(response, 429, "Too many requests.", retryAfterMs);
    // A pipelined request waits for its turn. Until then it has no socket whose end would release its slot.
    if (response.socket === null) await new Promise((resolve) => response.once("socket", resolve));
    // The client has disconnected, so no later `close` event would release a slot.
    if (response.destroyed) return undefined;
    if (request.method !== "GET") this.#requests.charge(address);
    const slot = await this.#slots.take(address, (listener) => response.once("close", listener));
    if (response.destroyed) return undefined;
    if (slot === "relay busy") return refuseWithRetry(response, 503, "The relay is busy.", 1_000);
    if (slot === "address busy")
      return refuseWithRetry(response, 429, "Too many requests at a time.", 1_000);
    const slow = setTimeout(() => request.socket.destroy(), limits.blobWithinMs);
    response.once("close", () => clearTimeout(slow));
    // For `skein doctor`: the body is read and discarded, so it needs no access token.
    if (target.kind === "probe") await this.#serve(target, request, response);
    else await this.#admit(target, request, response);
    if (request.method === "GET" && response.statusCode !== 200) this.#requests.charge(address);
  }

  async #admit(target: Target, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { origins, now, visitorOf, explain } = this.#options;
    const origin = origins.reachedAt(visitorOf(request), now());
    if (origin === undefined)
      return answerText(
        response,
        403,
        "This relay is not configured for this address. See SKEIN_ORIGIN.",
      );
    try {
      const place = { origin, space: target.space };
      const admission = await this.#accessTokens.admit(place, request.headers.authorization, now());
      if (admission.kind === "refused") {
        response.setHeader("WWW-Authenticate", "Skein");
        // Lets a client with a wrong clock correct the expiry time of its access token.
        response.setHeader("Date", new Date(now()).toUTCString());
        return answerText(response, 401, admission.words);
      }
      if (request.method === "PUT" && admission.mode !== "write") {
        return answerText(response, 403, "Read-only members cannot upload files.");
      }
      if (target.kind === "reclaim" && admission.mode !== "write") {
        return answerText(response, 403, "Read-only members cannot reclaim storage.");
      }
      return await this.#serve(target, request, response);
    } catch (error) {
      const { code, retryAfterMs, detail } = explain(error);
      const status = statusOfCode.get(code) ?? 500;
      return refuseWithRetry(response, status, `${capitalised(detail)}.`, retryAfterMs);
    }
  }

  async #serve(target: Target, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { space } = target;
    const { storage } = this.#options;
    if (target.kind === "usage") return storage.answerUsage(space, response);
    if (target.kind === "blob" && request.method === "GET") {
      return this.#get(space, target.id, response);
    }
    if (target.kind === "blob" && request.method === "HEAD") {
      return this.#verify(space, target.id, response);
    }
    const body = await readBody(request, response, bodyBytesMax[target.kind]);
    if (body === undefined) return undefined;
    switch (target.kind) {
      case "blob":
        return this.#put(space, target.id, body, response);
      case "keep":
        return this.#keepMany(space, body, response);
      case "probe":
        return void response.writeHead(204).end();
      case "digest":
        return storage.answerDigest(space, body, response);
      case "reclaim":
        return storage.answerReclaim(space, body, response);
      case "drop":
        return this.#drop(space, body, response);
    }
  }

  async #get(space: SpaceTag, id: BlobId, response: ServerResponse): Promise<void> {
    const bytes = await this.#options.store.blob(space, id);
    if (bytes === undefined)
      return answerText(response, 404, "The blob is not stored on this relay.");
    return answerBytes(response, bytes);
  }

  /** A device deletes its copy on this answer, so the row alone is not enough. */
  async #verify(space: SpaceTag, id: BlobId, response: ServerResponse): Promise<void> {
    const isListed = (await this.#keep(space, [id])).length === 0;
    const isIntact = isListed && (await this.#options.store.blob(space, id)) !== undefined;
    response.writeHead(isIntact ? 200 : 404).end();
  }

  async #put(
    space: SpaceTag,
    id: BlobId,
    bytes: Uint8Array,
    response: ServerResponse,
  ): Promise<void> {
    const { suite, store } = this.#options;
    if (blobIdOf(suite, bytes) !== id) {
      return answerText(response, 409, "The body does not match the blob id.");
    }
    switch (await store.putBlob(space, id, bytes, this.#leaseEndMs())) {
      case "kept":
        response.writeHead(204).end();
        return undefined;
      case "dropped":
        return answerText(response, 410, "An owner has deleted this blob.");
    }
  }

  async #keepMany(space: SpaceTag, body: Uint8Array, response: ServerResponse): Promise<void> {
    const ids = decode(body, readBlobIds);
    if (isMalformed(ids))
      return answerText(response, 400, `The body is not a valid list of blob ids: ${ids.message}.`);
    const missing = await this.#keep(space, ids);
    return answerBytes(response, writeBlobIds(new Writer(), missing).finish());
  }

  async #drop(space: SpaceTag, command: Uint8Array, response: ServerResponse): Promise<void> {
    const { suite, store } = this.#options;
    const certificate = await store.certificate(space);
    const newest = certificate && parseAccessCertificate(certificate.bytes);
    if (newest === undefined || isMalformed(newest))
      throw new Error("the space has no valid access certificate");
    const blobs = await verifyBlobDrop(suite, space, newest.adminKey, command);
    if (isRefusal(blobs)) {
      const isOthers = blobs.fault === "forged" || blobs.fault === "foreign";
      return answerText(response, isOthers ? 403 : 400, `${capitalised(blobs.words)}.`);
    }
    await store.dropBlobs(space, blobs, this.#leaseEndMs());
    response.writeHead(204).end();
    return undefined;
  }

  #keep(space: SpaceTag, ids: readonly BlobId[]): Promise<readonly BlobId[]> {
    return this.#options.store.keepBlobs(space, ids, this.#leaseEndMs());
  }

  #leaseEndMs(): number {
    return this.#options.now() + this.#options.limits.leaseMs;
  }
}

const bodyBytesMax: Readonly<Record<Target["kind"], number>> = {
  blob: blobBytesMax,
  keep: blobListBytesMax,
  drop: blobDropBytesMax,
  probe: blobBytesMax,
  usage: 0,
  digest: 1_024,
  reclaim: 1_024,
};

const statusOfCode: ReadonlyMap<Code, number> = new Map([
  [codes.quota, 507],
  [codes.tooFast, 429],
  [codes.unavailable, 503],
]);

const refuseTarget = (response: ServerResponse): void =>
  answerText(response, 404, "This is not a valid blob URL.");

function targetOf({ url = "" }: IncomingMessage): Target | undefined {
  const [, space, last] = /^\/blobs\/([0-9a-f]{32})\/(\w+)$/.exec(url) ?? [];
  if (space === undefined || last === undefined) return undefined;
  const tag = spaceTag(fromHex(space));
  if (/^[0-9a-f]{64}$/.test(last)) return { kind: "blob", space: tag, id: blobId(fromHex(last)) };
  const kind = operations.find((each) => each === last);
  return kind && { kind, space: tag };
}

/** Returns undefined if the request was refused here or the client disconnected. */
export async function readBody(
  request: IncomingMessage,
  response: ServerResponse,
  bytesMax: number,
): Promise<Uint8Array | undefined> {
  const length = request.headers["content-length"];
  // Node enforces Content-Length, so checking the header is enough.
  if (length === undefined || Number(length) > bytesMax) {
    await (length === undefined
      ? refuseBody(request, response, 411, "The request needs a Content-Length header.")
      : refuseBody(request, response, 413, `The body must not exceed ${bytesMax} bytes.`));
    return undefined;
  }
  const parts: Uint8Array[] = [];
  try {
    for await (const part of request) parts.push(part as Uint8Array);
    return Buffer.concat(parts);
  } catch {
    return undefined;
  }
}

/**
 * This content type and the global `nosniff` header stop browsers from rendering a blob as a page.
 */
function answerBytes(response: ServerResponse, bytes: Uint8Array): void {
  response.setHeader("Content-Type", "application/octet-stream");
  response.setHeader("Content-Length", bytes.length);
  response.writeHead(200).end(bytes);
}

function refuseWithRetry(
  response: ServerResponse,
  status: number,
  words: string,
  retryAfterMs: number,
): void {
  if (retryAfterMs > 0) setRetryAfter(response, retryAfterMs);
  answerText(response, status, words);
}

const capitalised = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);
