/** Downloads a whole snapshot before it is installed. */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import { limits } from "../../protocol/limits.ts";
import { decodeOperations } from "./contents.ts";
import { type Manifest, partDigest } from "./manifest.ts";
import type { PartLoader } from "./part-loader.ts";

/** Downloads, verifies and stores every part. False if one is missing or invalid. */
export async function prefetch(
  loader: PartLoader,
  suite: VerifyingSuite,
  manifest: Manifest,
  certificate: Uint8Array | undefined,
): Promise<boolean> {
  if (certificate && !(await hasCertificate(loader, manifest, certificate))) return false;
  const all = manifest.parts.flatMap((part) =>
    (part.kind === "channel" ? part.segments : [part]).map((stored) => ({ part, stored })),
  );
  for (let at = 0; at < all.length; at += limits.blobRequestsMax) {
    const batch = all.slice(at, at + limits.blobRequestsMax);
    const given = await loader.fetch(batch.map(({ stored }) => stored));
    for (const { part, stored } of batch) {
      const plain = given?.get(stored);
      if (plain === undefined) return false;
      const isValid =
        part.kind === "engine"
          ? await loader.matchesDigest(part.document, plain, stored)
          : equalBytes(partDigest(suite, plain), stored.digest);
      if (!isValid) return false;
    }
  }
  return true;
}

/** Whether an operation begins with the certificate, which shows that the snapshot is newer. */
async function hasCertificate(
  loader: PartLoader,
  { parts, logs }: Manifest,
  certificate: Uint8Array,
): Promise<boolean> {
  const given = await loader.fetch(
    parts.flatMap((part) => (part.kind === "operations" ? part : [])),
  );
  const replicas = logs.map(({ replica }) => replica);
  return [...(given?.values() ?? [])]
    .map((plain) => decodeOperations(plain, replicas))
    .flatMap((operations) => (isMalformed(operations) ? [] : operations))
    .some(({ payload }) => equalBytes(payload.subarray(0, certificate.length), certificate));
}
