/** The warning about a member who has the same name as another member but different keys. */
import { t } from "../../language/t.ts";
import type { MemberRow } from "../../engine/api/members.ts";

/** Returns undefined if the name is unique or the member is verified. */
export function namesakeWarning({ name, namesake, isVerified }: MemberRow): string | undefined {
  if (namesake === undefined || isVerified) return undefined;
  return namesake === "here"
    ? t("Another member named {name} joined earlier.", { name })
    : t("This member has different keys from the previous {name}.", { name });
}
