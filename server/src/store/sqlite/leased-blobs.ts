/** Sets up blob storage for SQLite: leases in the database, and contents in files or a bucket. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Env } from "@skein/shared/env.ts";
import { blobId, bytesOfId } from "@skein/shared/id/id.ts";
import { BlobFiles } from "../../blobs/blob-files.ts";
import { type Bucket, withBucket } from "../../blobs/bucket.ts";
import { type BlobTable, LeasedBlobs } from "../../blobs/leased-blobs.ts";
import { relaySuite } from "../../base/suite.ts";
import type { Job } from "../../base/sweeper.ts";
import { explain } from "./file.ts";
import { StoreRefused } from "../store.ts";
import type { StoreThread } from "./thread.ts";

export interface SqliteBlobsOptions {
  readonly folder: string;
  readonly bucket?: Bucket | undefined;
  readonly env: Env;
  readonly onLost?: (count: number) => void;
}

export interface SqliteBlobs {
  readonly blobs: LeasedBlobs;
  /** Background jobs for the relay's sweeper. */
  readonly upkeep: readonly Job[];
}

export async function openBlobs(
  thread: StoreThread,
  { folder, bucket, ...options }: SqliteBlobsOptions,
): Promise<SqliteBlobs | StoreRefused> {
  const path = join(folder, "blobs");
  const [named] = await thread.call("namedCopies", [1, undefined]);
  if (bucket === undefined && named !== undefined && !existsSync(path)) {
    return new StoreRefused(
      `${path} is missing, but the database refers to files in it. Restore the folder from ` +
        `a backup, or create an empty one to continue; devices will then upload ` +
        `the files they have.`,
    );
  }
  let files: BlobFiles;
  try {
    files = new BlobFiles(path);
  } catch (error) {
    return new StoreRefused(explain(error, path));
  }
  const { bytes, upkeep } = withBucket(files, bucket);
  const blobs = new LeasedBlobs({ ...options, table: tableOf(thread), suite: relaySuite(), bytes });
  return { blobs, upkeep: [blobs.stocktaking, ...upkeep] };
}

const tableOf = (thread: StoreThread): BlobTable => ({
  async keep(space, ids, untilMs) {
    const args = [bytesOfId(space), ids.map(bytesOfId), untilMs] as const;
    return (await thread.call("keepBlobs", [...args])).map(blobId);
  },
  name: (space, id, copy, untilMs) =>
    thread.call("nameBlob", [bytesOfId(space), bytesOfId(id), copy, untilMs]),
  copyOf: (space, id) => thread.call("copyOfBlob", [bytesOfId(space), bytesOfId(id)]),
  copiesOf: (space, countMax) => thread.call("copiesOfSpace", [bytesOfId(space), countMax]),
  drop: (space, ids, untilMs) =>
    thread.call("dropBlobs", [bytesOfId(space), ids.map(bytesOfId), untilMs]),
  sweep: (nowMs, countMax) => thread.call("sweepBlobs", [nowMs, countMax]),
  reclaim: (scope, endedByMs, countMax) =>
    thread.call("reclaimBlobs", [
      scope === "released" ? "released" : bytesOfId(scope),
      endedByMs,
      countMax,
    ]),
  lose: (copies) => thread.call("loseCopies", [copies]),
  copies: (countMax, after) => thread.call("namedCopies", [countMax, after]),
});
