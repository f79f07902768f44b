/**
 * Leaves an entry's hash and dependencies out of the operations that never use them: those on
 * messages, and the catalog's fields. The hash cannot be compressed, and outweighs a reaction.
 */
import type { DocumentId, SpaceTag } from "../../id/id.ts";
import { zeroHash } from "../../log/chain.ts";
import { knownDocument } from "../../log/known-document.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import { concernsMessages } from "./channel-format.ts";
import type { SnapshotOperation } from "./contents.ts";

const catalogFieldsKind = 0x21;

const hasUnusedDetails = ({ kind, hash }: SnapshotOperation): boolean =>
  (kind === catalogFieldsKind || concernsMessages(kind)) && hash.some((byte) => byte !== 0);

/** An operation that does not change keeps its identity. */
export function withoutUnusedDetails(
  { suite, space }: { readonly suite: VerifyingSuite; readonly space: SpaceTag },
  document: DocumentId,
  operations: readonly SnapshotOperation[],
): readonly SnapshotOperation[] {
  // There, an entry's first operation supplies them for its others, whatever its kind.
  if (document === knownDocument(suite, space, "membership")) return operations;
  return operations.map((each) =>
    hasUnusedDetails(each) ? { ...each, hash: zeroHash, deps: [] } : each,
  );
}
