/** Stores the contents of blobs (encrypted file chunks) as objects in an S3-compatible bucket. */
import { createHash } from "node:crypto";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  NoSuchKey,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import type { S3Config } from "../base/s3-settings.ts";
import { StoreUnavailable } from "../base/store-errors.ts";
import { type CopyName, copyName } from "./blob-bytes.ts";
import { type Bucket, ownerObject } from "./bucket.ts";

/** For one operation with its retries. */
const deadlineMs = 30_000;
const deletesAtOnce = 16;
const listPageMax = 1_000;

export class S3Bucket implements Bucket {
  readonly location: string;
  readonly #client: S3Client;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #warn: ((message: string) => void) | undefined;
  #hasWarned = false;

  /** @param warn is called once if the bucket turns out to retain deleted objects. */
  constructor(
    { bucket, prefix, endpoint, region, isPathStyle, credentials }: S3Config,
    warn?: (message: string) => void,
  ) {
    this.#warn = warn;
    this.location = `s3://${bucket}/${prefix}`;
    this.#bucket = bucket;
    this.#prefix = prefix;
    this.#client = new S3Client({
      // With these four given, the SDK has no reason to ask an instance metadata service.
      endpoint,
      region,
      credentials: { ...credentials },
      defaultsMode: "standard",
      forcePathStyle: isPathStyle,
      // Not every S3-compatible server knows the newer checksums. Blobs are verified by their id.
      requestChecksumCalculation: "WHEN_REQUIRED",
      responseChecksumValidation: "WHEN_REQUIRED",
    });
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    // Buckets with Object Lock refuse an upload without a checksum.
    const ContentMD5 = createHash("md5").update(bytes).digest("base64");
    const command = new PutObjectCommand({ ...this.#object(name), Body: bytes, ContentMD5 });
    await this.#attempt((options) => this.#client.send(command, options));
  }

  /** Only "no such key" means missing: the caller forgets a missing blob for good. */
  get(name: string): Promise<Uint8Array | undefined> {
    return this.#attempt(async (options) => {
      try {
        const { Body } = await this.#client.send(new GetObjectCommand(this.#object(name)), options);
        return await Body?.transformToByteArray();
      } catch (error) {
        if (error instanceof NoSuchKey) return undefined;
        throw error;
      }
    });
  }

  /** One request each, because the batch request requires a checksum. */
  async delete(names: readonly CopyName[]): Promise<void> {
    for (let at = 0; at < names.length; at += deletesAtOnce) {
      const replies = await Promise.all(
        names
          .slice(at, at + deletesAtOnce)
          .map((name) =>
            this.#attempt((options) =>
              this.#client.send(new DeleteObjectCommand(this.#object(name)), options),
            ),
          ),
      );
      if (this.#hasWarned || !replies.some(({ DeleteMarker }) => DeleteMarker)) continue;
      this.#hasWarned = true;
      this.#warn?.(
        `${this.location} is versioned, so deleted files stay in it unless a lifecycle rule expires noncurrent versions.`,
      );
    }
  }

  async list(countMax: number, after?: CopyName): Promise<readonly CopyName[]> {
    const names: CopyName[] = [];
    let token: string | undefined;
    do {
      const command = new ListObjectsV2Command({
        Bucket: this.#bucket,
        Prefix: this.#prefix,
        MaxKeys: Math.min(countMax, listPageMax),
        StartAfter: after && this.#prefix + after,
        ContinuationToken: token,
      });
      const page = await this.#attempt((options) => this.#client.send(command, options));
      for (const { Key = "" } of page.Contents ?? []) {
        const name = copyName(Key.slice(this.#prefix.length));
        if (name === undefined) continue;
        // The cleanup job compares ranges of names, and would delete a live blob listed out of
        // range.
        if (name <= (names.at(-1) ?? after ?? "")) {
          const message = `${this.location} does not list objects in order, so orphans stay in it`;
          throw new StoreUnavailable("failed", message);
        }
        names.push(name);
      }
      token = page.IsTruncated ? page.NextContinuationToken : undefined;
    } while (token !== undefined && names.length < countMax);
    return names.slice(0, countMax);
  }

  async owner(): Promise<string | undefined> {
    const bytes = await this.get(ownerObject);
    return bytes && new TextDecoder().decode(bytes).trim();
  }

  setOwner(id: string): Promise<void> {
    return this.put(ownerObject, Buffer.from(id));
  }

  #object(name: string): { Bucket: string; Key: string } {
    return { Bucket: this.#bucket, Key: this.#prefix + name };
  }

  async #attempt<T>(work: (options: { abortSignal: AbortSignal }) => Promise<T>): Promise<T> {
    try {
      return await work({ abortSignal: AbortSignal.timeout(deadlineMs) });
    } catch (error) {
      const message = `${this.location} (see the SKEIN_S3_ settings): ${String(error)}`;
      throw new StoreUnavailable("failed", message, { cause: error });
    }
  }
}
