/** Compares snapshots made with and without erased entries. Loaded once a space has any. */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import type { ObjectRef } from "../../crypto/sealed-object.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import { decodeOperations, encodeOperations } from "./contents.ts";
import { canonicalDigest, type Manifest, type Part, partDigest, type Stored } from "./manifest.ts";

/**
 * Whether two snapshots of the same entries have the same content. An erased entry loses its
 * dependencies and clocks, so the frontier, the latest Lamport time and wall-clock times are not
 * compared. Undefined if an object cannot be fetched.
 */
export async function hasSameContent(
  suite: VerifyingSuite,
  ours: Manifest,
  theirs: Manifest,
  open: (object: ObjectRef) => Promise<Uint8Array | "void" | undefined>,
): Promise<boolean | undefined> {
  const replicas = ours.logs.map(({ replica }) => replica);
  const withoutTimes = async ({
    object,
    digest,
  }: Stored): Promise<Uint8Array | "void" | undefined> => {
    const bytes = await open(object);
    if (!(bytes instanceof Uint8Array)) return bytes;
    const operations = decodeOperations(bytes, replicas);
    if (isMalformed(operations) || !equalBytes(partDigest(suite, bytes), digest)) return "void";
    return encodeOperations(operations.map((each) => ({ ...each, timeMs: undefined })));
  };
  const parts: Part[] = [];
  for (const [at, part] of ours.parts.entries()) {
    const other = theirs.parts[at];
    const hasTimes = part.kind === "operations" || part.kind === "parked";
    if (!hasTimes || other?.kind !== part.kind || equalBytes(part.digest, other.digest)) {
      parts.push(part);
      continue;
    }
    const [a, b] = await Promise.all([withoutTimes(part), withoutTimes(other)]);
    if (a === undefined || b === undefined) return undefined;
    if (a === "void" || b === "void" || !equalBytes(a, b)) return false;
    parts.push({ ...part, digest: other.digest });
  }
  const logs = ours.logs.map((log, at) => ({ ...log, timeMs: theirs.logs[at]?.timeMs }));
  const aligned = { ...ours, logs, parts, frontier: theirs.frontier, lamport: theirs.lamport };
  return equalBytes(canonicalDigest(suite, aligned), canonicalDigest(suite, theirs));
}
