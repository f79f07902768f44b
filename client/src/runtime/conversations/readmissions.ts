/** Finds the members who were added to a conversation again and have not come back yet. */
import { Writer } from "@skein/shared/bytes/writer.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import { bytesOfId, type MemberId } from "@skein/shared/id/id.ts";
import { confirmsAdmission, readmittedMembers } from "../../engine/core/readmitted.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Maps each to the operation that added them. A member is back once one of their devices has applied it. */
export function pendingReadmissions(core: SpaceCore): Map<MemberId, OpId> {
  const { events, members } = core.membership.get();
  const pending = readmittedMembers(core);
  // Ignore replicas that left: they can still receive the readmission before they are deleted.
  const leaving = new Set(events.flatMap(({ kind, id }) => (kind === "left" ? [id.replica] : [])));
  for (const [id, admission] of pending) {
    const member = members.get(id);
    const isBack = member?.replicas.some(
      ({ replica }) =>
        !leaving.has(replica) && confirmsAdmission(core, core.board.clock(replica), admission),
    );
    if (member?.hasLeft !== false || isBack === true) pending.delete(id);
  }
  return pending;
}

/**
 * Encodes the readmission for the invite seed field of the keys that are sent to the member. All
 * zeros for a first admission.
 */
export function readmissionId(admission: OpId | undefined): Uint8Array<ArrayBuffer> {
  const id = new Uint8Array(32);
  if (admission !== undefined) {
    id.set(new Writer().raw(bytesOfId(admission.replica)).varint(admission.seq).finish());
  }
  return id;
}
