/** What is said of a member whose keys are others than those of somebody called like them. */
import type { MemberRow } from "../../runtime/api/members.ts";

/** Undefined where there is nothing to say: nobody else is called so, or the keys were compared. */
export function namesakeWords({ name, namesake, isVerified }: MemberRow): string | undefined {
  if (namesake === undefined || isVerified) return undefined;
  return namesake === "here"
    ? `There is another ${name}, who was here first.`
    : `These are not the keys of the ${name} who was here before.`;
}
