/** Keeps an amendment pointing at its message when unsent entries are signed again (a rebase). */
import { amendmentOf, encodeAmendment } from "../chat/amendment.ts";
import type { OpId, RawOperation, Stamp } from "../crdt/crdt.ts";
import { movedStamp, type Rebase } from "../device/snapshot/unsent.ts";
import type { ReplicaId } from "../id/id.ts";

export function withMessagesMoved(
  operation: RawOperation,
  replica: ReplicaId,
  moves: Rebase["moves"],
): RawOperation {
  const old = amendmentOf(operation);
  if (old === undefined || !("message" in old)) return operation;
  const stamp = (each: Stamp): Stamp => movedStamp(each, replica, moves);
  const id = (each: OpId): OpId =>
    each.replica === replica ? { ...each, seq: moves.get(each.seq)?.seq ?? each.seq } : each;
  return encodeAmendment({
    ...old,
    message: stamp(old.message),
    ...(old.kind === "unreact" && { observed: old.observed.map(id) }),
    ...(old.kind === "erase" && old.parent && { parent: stamp(old.parent) }),
  });
}
