/** The numbers that members compare, from what this device knows of their keys. */
import type { MemberId } from "@skein/shared/id/id.ts";
import { memberListNumber, safetyNumber } from "@skein/shared/space/safety-number.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** @param member undefined: all who are in the space. Undefined is also said of whose keys nobody knows yet. */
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
