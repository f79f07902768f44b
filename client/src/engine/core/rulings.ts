/**
 * Writes rulings (an owner's removals, role changes and invite policies) in sequence, where each
 * step reads the membership that the one before produced.
 */
import { passBound } from "@skein/shared/space/membership-bound.ts";
import type { MembershipOperation } from "@skein/shared/space/membership-operation.ts";
import type { SpaceCore } from "./space-core.ts";

/** Limits the wait, because only the leader tab applies entries, and there may be none. */
const appliedMsMax = 10_000;

export async function untilOwnApplied(core: SpaceCore): Promise<void> {
  await core.untilApplied(core.head.get(), appliedMsMax);
  // A tab that does not lead updates the membership only some time after it learns that the entry
  // is applied.
  const operations = await core.device.models.operations(core.tag, core.documents.membership);
  await core.gate.restore(operations.filter(({ id }) => id.replica === core.log));
}

export async function appendAndApply(
  core: SpaceCore,
  operation: MembershipOperation,
): Promise<void> {
  await core.appendMembership(operation);
  await untilOwnApplied(core);
}

/**
 * A ruling needs a later Lamport time than the operations that it overrides. If one of them has the
 * highest time allowed so far, this writes empty entries, each of which raises that limit.
 */
export async function prepareRuling(core: SpaceCore): Promise<void> {
  // Until then the space has no members, so a ruling would pass every check and grant no keys.
  await core.ready;
  await passBound(
    () => core.membership.get(),
    (filler) => appendAndApply(core, filler),
  );
}
