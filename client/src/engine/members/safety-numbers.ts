/** Computes the safety numbers that members compare to verify each other's keys. */
import type { MemberId } from "@skein/shared/id/id.ts";
import { memberListNumber, safetyNumber } from "@skein/shared/space/safety-number.ts";
import type { SpaceCore } from "../core/space-core.ts";

/**
 * Returns undefined if the member's keys are not known yet.
 * @param member undefined for the number of the whole member list.
 */
export function safetyNumberOf(core: SpaceCore, member: MemberId | undefined): string | undefined {
  const { suite } = core.device;
  const { members } = core.membership.get();
  if (member === undefined) {
    const here = [...members.values()].filter(({ hasLeft }) => !hasLeft);
    return memberListNumber(suite, core.tag, here);
  }
  const [mine, theirs] = [members.get(core.me)?.keys, members.get(member)?.keys];
  return mine && theirs && safetyNumber(suite, mine, theirs);
}
