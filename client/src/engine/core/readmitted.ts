/** Finds the members who left a conversation or were removed, and were then added again. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";

/** Maps each to the last operation that added them. */
export function readmittedMembers({ membership }: SpaceCore): Map<MemberId, OpId> {
  const departed = new Set<MemberId>();
  const readmitted = new Map<MemberId, OpId>();
  for (const { kind, member, id } of membership.get().events) {
    if (kind === "left" || kind === "removed") departed.add(member);
    else if (kind === "let in" && departed.has(member)) readmitted.set(member, id);
  }
  return readmitted;
}

export const confirmsAdmission = (
  { scope }: SpaceCore,
  clock: VersionVector,
  admission: OpId,
): boolean =>
  [...clock].some(([log, seq]) => scope.logOf(log) === admission.replica && seq >= admission.seq);
