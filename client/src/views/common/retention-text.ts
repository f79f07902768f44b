/** Interface text for a channel's message retention period. */
import { t } from "../../language/t.ts";

export const retentionText = (days: number): string =>
  days === 0 ? t("Forever") : t("{days, plural, one {# day} other {# days}}", { days });

/** The line shown between messages where a member changed the setting. */
export function retentionChangeText(name: string, days: number, isMe = false): string {
  if (days === 0) {
    return isMe
      ? t("You turned off disappearing messages. Earlier ones still disappear.")
      : t("{name} turned off disappearing messages. Earlier ones still disappear.", { name });
  }
  return isMe
    ? t(
        "You set messages to disappear after {days, plural, one {# day} other {# days}}. This applies to everyone’s new messages.",
        { days },
      )
    : t(
        "{name} set messages to disappear after {days, plural, one {# day} other {# days}}. This applies to everyone’s new messages.",
        { name, days },
      );
}
