/** Finds erased content in snapshots, and compares snapshots made with and without it. */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import { covers, type VersionVector } from "../../clock/version-vector.ts";
import type { OpId } from "../../crdt/crdt.ts";
import type { ObjectRef } from "../../crypto/sealed-object.ts";
import type { DocumentId } from "../../id/id.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import { decodeOperations, encodeOperations } from "./contents.ts";
import {
  canonicalDigest,
  type Manifest,
  type Part,
  partDigest,
  type Stored,
  vectorOf,
} from "./manifest.ts";

/** An `erase` operation that was carried out, and its message. */
export interface DoneErasure {
  readonly id: OpId;
  readonly message: OpId;
}

/** Whether the snapshot was made between a message and its erasure, and so may contain it. */
export function predatesErasure(manifest: Manifest, erasures: readonly DoneErasure[]): boolean {
  const vector = vectorOf(manifest);
  return erasures.some(
    ({ id, message }) =>
      covers(vector, message.replica, message.seq) && !covers(vector, id.replica, id.seq),
  );
}

/** Permanently deleted documents, each with the operations that erase it. */
export type ErasedDocuments = ReadonlyMap<DocumentId, readonly OpId[]>;

/** Whether a snapshot of this vector omits the document. */
export const isErasedWithin = (
  erased: ErasedDocuments | undefined,
  vector: VersionVector,
  document: DocumentId,
): boolean =>
  erased?.get(document)?.some(({ replica, seq }) => covers(vector, replica, seq)) === true;

export const hasErasedPart = ({ parts }: Manifest, erased: ErasedDocuments): boolean =>
  parts.some(({ document }) => erased.has(document));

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
