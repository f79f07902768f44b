/**
 * Transfers a space's blobs over HTTP (docs/protocol.md section 8.4), so that a large snapshot does
 * not delay edits on the WebSocket. A request that does not succeed falls back to a WebSocket
 * frame, and so do all requests for the next minute. That covers proxies that only
 * pass WebSockets.
 */
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import type { Env } from "@skein/shared/env.ts";
import {
  blobBytesMax,
  blobListBytesMax,
  fileChunkIdOf,
  readBlobIds,
  writeBlobIds,
} from "@skein/shared/log/blob.ts";
import {
  accessTokenLabel,
  accessTokenMessage,
  encodeAccessToken,
  accessTokenLifeMsMax,
} from "@skein/shared/protocol/access-token.ts";
import type { BlobAnswer, BlobRequest, BlobsAside } from "@skein/shared/sync/blob-requests.ts";
import type { RelayOrigin } from "./address.ts";

export type Fetch = (address: string, init: RequestInit) => Promise<Response>;

export interface BlobsOverHttpOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly fetch: Fetch;
  readonly origin: RelayOrigin;
  readonly access: Pick<SpaceAccess, "tag" | "mode" | "accessKey">;
}

/** The same as the relay's request timeout. */
const requestTimeoutMs = 60_000;
const fallbackMs = 60_000;
/** An access token lasts half the maximum. The other half allows for clock skew. */
const accessTokenLifeMs = accessTokenLifeMsMax / 2;
/** A token is renewed when this much of its lifetime remains. */
const renewBeforeMs = accessTokenLifeMs / 6;

export function blobsOverHttp(options: BlobsOverHttpOptions): BlobsAside {
  const { env, fetch, origin, access } = options;
  const accessTokens = new AccessTokens(options);
  let fallbackUntilMs = 0;

  async function send({ path, ...init }: HttpRequest): Promise<Response> {
    const attempt = async () =>
      fetch(`${origin}/blobs/${access.tag}/${path}`, {
        ...init,
        headers: { authorization: await accessTokens.current() },
        // Reveal no more to the relay than it needs.
        credentials: "omit",
        referrerPolicy: "no-referrer",
        cache: "no-store",
        signal: AbortSignal.timeout(requestTimeoutMs),
      });
    const response = await attempt();
    return response.status === 401 && accessTokens.correct(response) ? attempt() : response;
  }

  return async (request) => {
    if (env.clock.now() < fallbackUntilMs) return undefined;
    try {
      const response = await send(await toHttpRequest(options.suite, request));
      const answer = await parseResponse(response, request);
      if (answer !== undefined) return answer;
      // A file's blob may not be uploaded yet. Confirm that over the session, without pausing HTTP.
      if (request.type === "get" && response.status === 404) return undefined;
    } catch {
      // The network, address or content security policy failed. Fall back to the session.
    }
    fallbackUntilMs = env.clock.now() + fallbackMs;
    return undefined;
  };
}

interface HttpRequest extends Pick<RequestInit, "method" | "body"> {
  readonly path: string;
}

async function toHttpRequest(suite: Suite, request: BlobRequest): Promise<HttpRequest> {
  switch (request.type) {
    case "keep":
      return {
        path: "keep",
        method: "POST",
        body: writeBlobIds(new Writer(), request.blobs).finish(),
      };
    case "get":
      return { path: request.blob, method: "GET" };
    case "blob":
      return {
        path: await fileChunkIdOf(suite, request.bytes),
        method: "PUT",
        body: request.bytes.slice(),
      };
  }
}

/** Parses a response. Returns undefined unless it is the expected kind of success. */
async function parseResponse(
  response: Response,
  request: BlobRequest,
): Promise<BlobAnswer | undefined> {
  if (request.type === "blob") {
    return response.status === 204 ? { type: "kept", code: 0 } : undefined;
  }
  if (response.status !== 200) return undefined;
  if (request.type === "get") {
    const bytes = await readAtMost(response, blobBytesMax);
    return bytes && { type: "blob", bytes };
  }
  const list = await readAtMost(response, blobListBytesMax);
  const blobs = list && decode(list, readBlobIds);
  return blobs === undefined || isMalformed(blobs) ? undefined : { type: "lacking", blobs };
}

/** Counts the bytes while reading, because Content-Length does not bound a compressed response. */
async function readAtMost(response: Response, bytesMax: number): Promise<Uint8Array | undefined> {
  const reader = response.body?.getReader();
  const parts: Uint8Array[] = [];
  let length = 0;
  for (let part = await reader?.read(); part?.value; part = await reader?.read()) {
    length += part.value.length;
    if (length > bytesMax) {
      await reader?.cancel();
      return undefined;
    }
    parts.push(part.value);
  }
  return concatBytes(...parts);
}

export class AccessTokens {
  readonly #options: Omit<BlobsOverHttpOptions, "fetch">;
  #accessToken = "";
  #untilMs = 0;
  /** How far the relay's clock is ahead of this device's. */
  #aheadMs = 0;

  constructor(options: Omit<BlobsOverHttpOptions, "fetch">) {
    this.#options = options;
  }

  /** A valid access token, as an Authorization header value. */
  async current(): Promise<string> {
    const { env, suite, origin, access } = this.#options;
    const nowMs = env.clock.now() + this.#aheadMs;
    if (nowMs < this.#untilMs - renewBeforeMs) return this.#accessToken;
    const untilMs = nowMs + accessTokenLifeMs;
    const statement = { suite: suite.id, mode: access.mode, untilMs };
    const message = accessTokenMessage({ origin, space: access.tag }, statement);
    const signature = await suite.sign(access.accessKey, accessTokenLabel, message);
    // Untranslated: an HTTP header.
    this.#accessToken = `Skein ${encodeAccessToken({ ...statement, signature })}`;
    this.#untilMs = untilMs;
    return this.#accessToken;
  }

  /** Adopts the relay's time from a refusal. True if the skew changed enough to retry. */
  correct(response: Response): boolean {
    const relayNowMs = Date.parse(response.headers.get("date") ?? "");
    const aheadMs = relayNowMs - this.#options.env.clock.now();
    if (!(Math.abs(aheadMs - this.#aheadMs) >= renewBeforeMs)) return false;
    this.#aheadMs = aheadMs;
    this.#untilMs = 0;
    return true;
  }
}
