import type { MemberId } from "@skein/shared/id/id.ts";
import { namesakesIn } from "../../engine/members/safety.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** A member's name in an export. Duplicates are always marked, because an export has no ids. */
export function savedName(core: SpaceCore, member: MemberId | undefined): string {
  if (member === undefined) return "";
  const namesake = namesakesIn(core).get(member);
  const name = core.nameOf(member);
  if (namesake === undefined) return name;
  // Untranslated: exports are the same in every language.
  return namesake === "here" ? `another ${name}` : `${name} (different keys)`;
}
