import type { MemberId } from "@skein/shared/id/id.ts";
import { namesakesIn } from "../members/safety.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { toldApart } from "../api/members.ts";

/** An export has nothing but names, and is read by people who have compared no safety numbers. */
export function savedName(core: SpaceCore, member: MemberId | undefined): string {
  if (member === undefined) return "";
  const namesake = namesakesIn(core).get(member);
  return toldApart({ name: core.nameOf(member), namesake, isVerified: false });
}
