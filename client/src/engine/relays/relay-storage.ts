/** The HTTP client for a space's storage at its relay. Every request of one instance goes to the same origin. */
import type { BlobId } from "@skein/shared/id/id.ts";
import { blobListMax } from "@skein/shared/log/blob.ts";
import {
  type BlobDigest,
  type DigestAnswer,
  isDigestAnswer,
  isStorageUsage,
  type ReclaimRequest,
} from "@skein/shared/protocol/relay-storage.ts";
import { blobsOverHttp, AccessTokens } from "../../transport/blobs-over-http.ts";
import type { RelayUsage } from "../api/relay.ts";
import { shownKeys } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";

const timeoutMs = 30_000;
/** A relay deletes a few blobs per request. What is left over waits for the next day. */
const reclaimRequestsMax = 200;
/** Verifying many blobs can reach the relay's rate limit, which lifts within a minute. */
const verifyRetries = { countMax: 12, afterMs: 5_000 };

export interface RelayStorage {
  usage(): Promise<RelayUsage>;
  /** Renews the leases, and tells whether the relay has all of the blobs. */
  renew(blobs: readonly BlobId[]): Promise<"complete" | "incomplete" | "unreachable">;
  /** Whether the relay has just read the blob intact. Undefined if it gave no answer. */
  verify(blob: BlobId): Promise<boolean | undefined>;
  /** Undefined if the relay gave none. */
  compare(known: BlobDigest): Promise<DigestAnswer | undefined>;
  /** False if the relay refused, or did not finish. */
  reclaim(request: ReclaimRequest): Promise<boolean>;
  /** Submits an owner's command to delete blobs. False if the relay refused it. */
  drop(command: Uint8Array<ArrayBuffer>): Promise<boolean>;
}

export async function relayStorage({ device, tag, record }: SpaceCore): Promise<RelayStorage> {
  const { env, suite, platform, relay } = device;
  const { relays } = record.get();
  const origin = relays.includes(relay) ? relay : (relays[0] ?? relay);
  const { seeds } = shownKeys(record.get());
  const { secret } = await suite.signingPairFromSeed(
    seeds.role === "reader" ? seeds.read : seeds.write,
  );
  const access = {
    tag,
    mode: seeds.role === "reader" ? "read" : "write",
    accessKey: secret,
  } as const;
  const options = { env, suite, origin, access };
  const accessTokens = new AccessTokens(options);
  const ask = blobsOverHttp({
    ...options,
    fetch: (address, init) => platform.fetch(address, init),
  });

  async function send(path: string, init?: RequestInit): Promise<Response | undefined> {
    const once = async (): Promise<Response> =>
      platform.fetch(`${origin}/blobs/${tag}/${path}`, {
        ...init,
        headers: { authorization: await accessTokens.current() },
        credentials: "omit",
        referrerPolicy: "no-referrer",
        signal: device.scheduler.timeoutSignal(timeoutMs),
      });
    try {
      const response = await once();
      return response.status === 401 && accessTokens.correct(response) ? await once() : response;
    } catch {
      return undefined;
    }
  }

  return {
    async usage() {
      const response = await send("usage");
      const body: unknown = await response?.json().catch(() => undefined);
      return isStorageUsage(body) ? body : "unreachable";
    },
    async renew(blobs) {
      let isComplete = true;
      for (let at = 0; at < blobs.length; at += blobListMax) {
        const answer = await ask({ type: "keep", blobs: blobs.slice(at, at + blobListMax) });
        if (answer?.type !== "lacking") return "unreachable";
        isComplete &&= answer.blobs.length === 0;
      }
      return isComplete ? "complete" : "incomplete";
    },
    async verify(blob) {
      for (let count = 0; count <= verifyRetries.countMax; count++) {
        const status = (await send(blob, { method: "HEAD", cache: "no-store" }))?.status;
        if (status === 200 || status === 404) return status === 200;
        if (status !== 429 || !(await device.scheduler.sleep(verifyRetries.afterMs))) break;
      }
      return undefined;
    },
    async compare(known) {
      const response = await send("digest", { method: "POST", body: JSON.stringify(known) });
      const body: unknown = await response?.json().catch(() => undefined);
      return isDigestAnswer(body) ? body : undefined;
    },
    async reclaim(request) {
      for (let count = 0; count < reclaimRequestsMax; count++) {
        const response = await send("reclaim", { method: "POST", body: JSON.stringify(request) });
        if (response?.status !== 202) return response?.status === 204;
      }
      return false;
    },
    async drop(command) {
      return (await send("drop", { method: "POST", body: command }))?.status === 204;
    },
  };
}
