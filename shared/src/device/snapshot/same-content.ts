/** Compares the content of two snapshots whose digests differ. */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import type { DocumentId } from "../../id/id.ts";
import { knownDocument } from "../../log/known-document.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import {
  decodeOperations,
  decodeSegment,
  encodeOperations,
  encodeSegment,
  type SnapshotOperation,
} from "./contents.ts";
import { withoutUnusedDetails } from "./entry-details.ts";
import {
  canonicalDigest,
  type Manifest,
  type Part,
  partDigest,
  type PartRef,
  type SegmentPart,
  type Stored,
} from "./manifest.ts";

/** Encodes an object again without what two valid snapshots can differ in. */
type Normalize = (document: DocumentId, bytes: Uint8Array) => Uint8Array | "void";

/**
 * Whether two snapshots of the same entries have the same content. Stored snapshots can have entry
 * details that newer ones omit. Undefined if an object cannot be fetched, and all others agree.
 * @param hasErasures an erased entry loses its dependencies and clocks. The frontier, the latest
 * Lamport time and wall-clock times are then not compared.
 */
export async function hasSameContent(
  suite: VerifyingSuite,
  ours: Manifest,
  theirs: Manifest,
  open: (object: PartRef) => Promise<Uint8Array | "void" | undefined>,
  hasErasures: boolean,
): Promise<boolean | undefined> {
  const replicas = ours.logs.map(({ replica }) => replica);
  const normal = (document: DocumentId, operations: readonly SnapshotOperation[]) =>
    withoutUnusedDetails({ suite, space: ours.space }, document, operations).map((each) =>
      hasErasures ? { ...each, timeMs: undefined } : each,
    );
  const normalOperations: Normalize = (document, bytes) => {
    const operations = decodeOperations(bytes, replicas);
    return isMalformed(operations) ? "void" : encodeOperations(normal(document, operations));
  };
  const normalSegment: Normalize = (document, bytes) => {
    const segment = decodeSegment(bytes, replicas);
    if (isMalformed(segment)) return "void";
    return encodeSegment({ ...segment, operations: normal(document, segment.operations) });
  };
  let isComplete = true;
  const membership = knownDocument(suite, ours.space, "membership");
  const differs = async (part: Part, own: Stored, other: Stored, normalize: Normalize) => {
    const { kind, document } = part;
    if (equalBytes(own.digest, other.digest)) return false;
    // These omit no details.
    if (!hasErasures && (kind === "operations" || document === membership)) return true;
    const read = async ({ object, digest }: Stored) => {
      const bytes = await open(object);
      if (!(bytes instanceof Uint8Array)) return bytes;
      return equalBytes(partDigest(suite, bytes), digest) ? normalize(document, bytes) : "void";
    };
    const [a, b] = await Promise.all([read(own), read(other)]);
    if (a !== undefined && b !== undefined)
      return a === "void" || b === "void" || !equalBytes(a, b);
    // A withheld object must not save its author from a rejection for another.
    isComplete = false;
    return false;
  };
  const parts: Part[] = [];
  for (const [at, part] of ours.parts.entries()) {
    const other = theirs.parts[at];
    if (part.kind === "channel" && other?.kind === "channel" && part.carriesOperations) {
      const segments: SegmentPart[] = [];
      for (const [index, segment] of part.segments.entries()) {
        const counterpart = other.segments[index];
        if (counterpart === undefined) return false;
        if (await differs(part, segment, counterpart, normalSegment)) return false;
        segments.push({ ...segment, digest: counterpart.digest });
      }
      parts.push({ ...part, segments });
    } else if (
      (part.kind === "operations" || part.kind === "parked") &&
      other?.kind === part.kind
    ) {
      if (await differs(part, part, other, normalOperations)) return false;
      parts.push({ ...part, digest: other.digest });
    } else parts.push(part);
  }
  const logs = ours.logs.map((log, at) => ({ ...log, timeMs: theirs.logs[at]?.timeMs }));
  const erasable = hasErasures && { logs, frontier: theirs.frontier, lamport: theirs.lamport };
  const aligned = { ...ours, ...erasable, parts };
  if (!equalBytes(canonicalDigest(suite, aligned), canonicalDigest(suite, theirs))) return false;
  return isComplete ? true : undefined;
}
