/** What is said of a member whose keys are others than those of somebody called like them. */
import type { MemberRow } from "../../runtime/api/members.ts";

/** Undefined where there is nothing to say: nobody else is called so, or the keys were compared. */
export function namesakeWords({ name, namesake, isVerified }: MemberRow): string | undefined {
  if (namesake === undefined || isVerified) return undefined;
  return namesake === "here"
    ? `Another member named ${name} joined earlier.`
    : `This member has different keys from the previous ${name}.`;
}
