/** The interface of an S3 bucket for file chunks (blobs), and their gradual move into it. */
import type { Job } from "../base/sweeper.ts";
import type { BlobBytes } from "./blob-bytes.ts";
import { MovingBytes } from "./moving-bytes.ts";

export interface Bucket extends BlobBytes {
  /** For messages, as `s3://bucket/prefix/`. */
  readonly location: string;
  /** The id of the database whose blobs these are. */
  owner(): Promise<string | undefined>;
  setOwner(id: string): Promise<void>;
}

/** The object that holds the owner's id. */
export const ownerObject = "skein-store-id";

/** Writes to the bucket if there is one, and still reads what `upkeep` has not yet moved there. */
export function withBucket(
  local: BlobBytes,
  bucket: Bucket | undefined,
): { readonly bytes: BlobBytes; readonly upkeep: readonly Job[] } {
  if (bucket === undefined) return { bytes: local, upkeep: [] };
  const bytes = new MovingBytes(
    {
      get: (name) => local.get(name),
      delete: (names) => local.delete(names),
      some: (countMax) => local.list(countMax),
    },
    bucket,
  );
  const move: Job = {
    name: "local blobs that belong in the bucket",
    everyMs: 3_600_000,
    countMax: 32,
    slice: (countMax) => bytes.move(countMax),
  };
  return { bytes, upkeep: [move] };
}
