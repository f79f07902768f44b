/** The warning about a member who has the same name as another member but different keys. */
import { t } from "../../language/t.ts";
import type { MemberRow } from "../../engine/api/members.ts";

/** Returns undefined if the member is verified, or has a unique name and replaces nobody. */
export function namesakeWarning(member: MemberRow): string | undefined {
  const { name, namesake, isVerified, vouchedBy, isMe } = member;
  if (isVerified) return undefined;
  if (vouchedBy !== undefined && !isMe)
    return t("Back on a new device. {actor} vouched for them.", { actor: vouchedBy });
  if (namesake === undefined) return undefined;
  return namesake === "here"
    ? t("Another member named {name} joined earlier.", { name })
    : t("This member has different keys from the previous {name}.", { name });
}
