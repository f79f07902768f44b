/**
 * Requests about a space's blobs beside its WebSocket (docs/protocol.md section 8.4), so that a snapshot
 * on its way holds up nothing that people write. Whatever is not answered with a plain yes goes as a
 * frame, as to a relay that is older, or behind a proxy that passes WebSockets and no more; for a
 * minute everything does.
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
  pieceIdOf,
  readBlobIds,
  writeBlobIds,
} from "@skein/shared/log/blob.ts";
import {
  blobPassLabel,
  blobPassMessage,
  encodeBlobPass,
  passLifeMsMax,
} from "@skein/shared/protocol/blob-pass.ts";
import type { BlobAnswer, BlobRequest, BlobsAside } from "@skein/shared/sync/blob-line.ts";
import type { RelayOrigin } from "./address.ts";

export type Fetch = (address: string, init: RequestInit) => Promise<Response>;

export interface BlobsOverHttpOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly fetch: Fetch;
  readonly origin: RelayOrigin;
  readonly access: Pick<SpaceAccess, "tag" | "mode" | "accessKey">;
}

/** As long as a relay gives a request. */
const answerWithinMs = 60_000;
const restMs = 60_000;
/** Half of what a relay allows: a clock that is off by less than the other half needs no correction. */
const passLifeMs = passLifeMsMax / 2;
/** What is left of a pass when the next one is written. */
const passRestMs = passLifeMs / 6;

export function blobsOverHttp(options: BlobsOverHttpOptions): BlobsAside {
  const { env, fetch, origin, access } = options;
  const passes = new Passes(options);
  let restsUntilMs = 0;

  async function send({ path, ...init }: Sent): Promise<Response> {
    const asked = async () =>
      fetch(`${origin}/blobs/${access.tag}/${path}`, {
        ...init,
        headers: { authorization: await passes.current() },
        // Nothing that would tell the relay more than it must know.
        credentials: "omit",
        referrerPolicy: "no-referrer",
        cache: "no-store",
        signal: AbortSignal.timeout(answerWithinMs),
      });
    const response = await asked();
    return response.status === 401 && passes.correct(response) ? asked() : response;
  }

  return async (request) => {
    if (env.clock.now() < restsUntilMs) return undefined;
    try {
      const response = await send(await sentFor(options.suite, request));
      const answer = await answerIn(response, request);
      if (answer !== undefined) return answer;
      // Not there yet, as it happens to a file: the session is asked whether the relay has said that.
      if (request.type === "get" && response.status === 404) return undefined;
    } catch {
      // No network, no such address, or a policy that forbids it: the session knows more.
    }
    restsUntilMs = env.clock.now() + restMs;
    return undefined;
  };
}

interface Sent extends Pick<RequestInit, "method" | "body"> {
  readonly path: string;
}

async function sentFor(suite: Suite, request: BlobRequest): Promise<Sent> {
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
        path: await pieceIdOf(suite, request.bytes),
        method: "PUT",
        body: request.bytes.slice(),
      };
  }
}

/** Undefined unless it is a yes of the kind that was asked for. */
async function answerIn(response: Response, request: BlobRequest): Promise<BlobAnswer | undefined> {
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

/** A length that is stated says nothing of what comes out of a compressed answer. */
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

export class Passes {
  readonly #options: Omit<BlobsOverHttpOptions, "fetch">;
  #pass = "";
  #untilMs = 0;
  /** How far the relay's clock is ahead of ours. */
  #aheadMs = 0;

  constructor(options: Omit<BlobsOverHttpOptions, "fetch">) {
    this.#options = options;
  }

  /** As a header. */
  async current(): Promise<string> {
    const { env, suite, origin, access } = this.#options;
    const nowMs = env.clock.now() + this.#aheadMs;
    if (nowMs < this.#untilMs - passRestMs) return this.#pass;
    const untilMs = nowMs + passLifeMs;
    const statement = { suite: suite.id, mode: access.mode, untilMs };
    const message = blobPassMessage({ origin, space: access.tag }, statement);
    const signature = await suite.sign(access.accessKey, blobPassLabel, message);
    this.#pass = `Skein ${encodeBlobPass({ ...statement, signature })}`;
    this.#untilMs = untilMs;
    return this.#pass;
  }

  /** True if the relay has another idea of the time than a refused pass was written by. */
  correct(response: Response): boolean {
    const theirsMs = Date.parse(response.headers.get("date") ?? "");
    const aheadMs = theirsMs - this.#options.env.clock.now();
    if (!(Math.abs(aheadMs - this.#aheadMs) >= passRestMs)) return false;
    this.#aheadMs = aheadMs;
    this.#untilMs = 0;
    return true;
  }
}
