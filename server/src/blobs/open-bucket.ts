import type { S3Config } from "../base/s3-settings.ts";
import type { S3Bucket } from "./s3-bucket.ts";

/** Undefined without settings. Only a relay that has a bucket loads the S3 client. */
export async function openBucket(
  settings: S3Config | undefined,
  warn?: (text: string) => void,
): Promise<S3Bucket | undefined> {
  if (settings === undefined) return undefined;
  const { S3Bucket: Bucket } = await import("./s3-bucket.ts");
  return new Bucket(settings, warn);
}
