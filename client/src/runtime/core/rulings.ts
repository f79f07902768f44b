/** Writes membership operations in sequence, where each step reads the result of the one before. */
import { passBound } from "@skein/shared/space/membership-bound.ts";
import type { MembershipOperation } from "@skein/shared/space/membership-operation.ts";
import type { SpaceCore } from "./space-core.ts";

/** Nothing is applied while no tab leads. */
const appliedMsMax = 10_000;

export async function untilOwnApplied(core: SpaceCore): Promise<void> {
  await core.untilApplied(core.head.get(), appliedMsMax);
  // A tab that does not lead updates the membership only some time after the vector.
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

/** Writes nothing unless someone has dated an operation at the Lamport bound. */
export const prepareRuling = (core: SpaceCore): Promise<void> =>
  passBound(
    () => core.membership.get(),
    (filler) => appendAndApply(core, filler),
  );
