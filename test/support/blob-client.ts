/**
 * A minimal HTTP blob client (docs/protocol.md section 8.4), for testing how a relay handles valid,
 * faulty and malicious requests.
 */
import { decode } from "@skein/shared/bytes/reader.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { quickSuite } from "@skein/shared/crypto/quick-suite.contract.ts";
import type { SigningKey } from "@skein/shared/crypto/suite.ts";
import type { BlobId, SpaceTag } from "@skein/shared/id/id.ts";
import { blobDropLabel, blobDropStatement, encodeBlobDrop } from "@skein/shared/log/blob-drop.ts";
import { blobIdOf, readBlobIds, writeBlobIds } from "@skein/shared/log/blob.ts";
import {
  accessTokenLabel,
  accessTokenMessage,
  encodeAccessToken,
} from "@skein/shared/protocol/access-token.ts";
import type { Mode } from "@skein/shared/protocol/messages.ts";
import { type TestSpace, testRandom } from "./relay-client.ts";

const suite = quickSuite(testRandom);

export interface TestBlob {
  readonly id: BlobId;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export function testBlob(length: number): TestBlob {
  const bytes = testRandom.bytes(length);
  return { id: blobIdOf(suite, bytes), bytes };
}

export interface AccessTokenOptions {
  readonly mode?: Mode;
  readonly untilMs?: number;
  /** Overrides the origin that the access token is issued for. */
  readonly origin?: string;
  readonly space?: SpaceTag;
  readonly key?: SigningKey;
}

export class BlobClient {
  readonly origin: string;
  /** The `Authorization` header that is sent with each request. */
  accessToken = "";
  readonly #space: TestSpace;

  /** Creates a client with an access token for the space. */
  static async open(
    port: number,
    space: TestSpace,
    accessToken: AccessTokenOptions = {},
  ): Promise<BlobClient> {
    const client = new BlobClient(port, space);
    await client.show(accessToken);
    return client;
  }

  private constructor(port: number, space: TestSpace) {
    this.origin = `http://127.0.0.1:${port}`;
    this.#space = space;
  }

  /** Signs an access token and uses it for later requests. */
  async show({
    mode = "write",
    untilMs,
    origin,
    space,
    key,
  }: AccessTokenOptions = {}): Promise<void> {
    const place = { origin: origin ?? this.origin, space: space ?? this.#space.tag };
    const statement = { suite: 1, mode, untilMs: untilMs ?? Date.now() + 1_800_000 } as const;
    const signature = await suite.sign(
      key ?? this.#space[mode].secret,
      accessTokenLabel,
      accessTokenMessage(place, statement),
    );
    this.accessToken = `Skein ${encodeAccessToken({ ...statement, signature })}`;
  }

  request(path: string, init: RequestInit = {}): Promise<Response> {
    const headers = new Headers(init.headers);
    if (!headers.has("authorization")) headers.set("authorization", this.accessToken);
    return fetch(`${this.origin}/blobs/${this.#space.tag}/${path}`, { ...init, headers });
  }

  put({ id, bytes }: TestBlob): Promise<Response> {
    return this.request(id, { method: "PUT", body: bytes });
  }

  /** Undefined if the relay does not have it. */
  async get(id: BlobId): Promise<Uint8Array | undefined> {
    const response = await this.request(id);
    if (response.status === 404) return undefined;
    if (response.status !== 200) throw new Error(await response.text());
    return new Uint8Array(await response.arrayBuffer());
  }

  /** Renews the leases of stored blobs, and returns the ids of missing ones. */
  async keep(ids: readonly BlobId[]): Promise<readonly BlobId[]> {
    const body = writeBlobIds(new Writer(), ids).finish();
    const response = await this.request("keep", { method: "POST", body });
    if (response.status !== 200) throw new Error(await response.text());
    const lacking = decode(new Uint8Array(await response.arrayBuffer()), readBlobIds);
    if (isMalformed(lacking)) throw lacking;
    return lacking;
  }

  /** Sends an order to delete blobs, signed by the space's owner or with `key`. */
  async drop(ids: readonly BlobId[], key?: SigningKey): Promise<Response> {
    const statement = { suite: 1, space: this.#space.tag, blobs: ids.toSorted() } as const;
    const admin = await suite.signingPairFromSeed(this.#space.founded.seeds.admin);
    const message = blobDropStatement(statement);
    const signature = await suite.sign(key ?? admin.secret, blobDropLabel, message);
    return this.request("drop", {
      method: "POST",
      body: encodeBlobDrop({ ...statement, signature }),
    });
  }

  /**
   * Uploads a file's missing blobs, six at a time, until all are stored or the relay is
   * unreachable. Returns the number sent.
   */
  async bring(blobs: readonly TestBlob[]): Promise<number> {
    const lacking = new Set(await this.keep(blobs.map(({ id }) => id)));
    const waiting = blobs.filter(({ id }) => lacking.has(id));
    let sent = 0;
    const lane = async (): Promise<void> => {
      for (let blob = waiting.pop(); blob !== undefined; blob = waiting.pop()) {
        const response = await this.put(blob);
        if (response.status !== 204) throw new Error(await response.text());
        sent++;
      }
    };
    await Promise.allSettled(Array.from({ length: 6 }, lane));
    return sent;
  }
}
