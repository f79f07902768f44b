/** Interface text for a channel's message retention period. */
import { counted } from "../../model/text/list-words.ts";

export const retentionText = (days: number): string =>
  days === 0 ? "Forever" : counted(days, "day");

/** The line shown between messages where a member changed the setting. */
export const retentionChangeText = (name: string, days: number): string =>
  days === 0
    ? `${name} turned off disappearing messages. Earlier ones still disappear.`
    : `${name} set messages to disappear after ${counted(days, "day")}. This applies to everyone’s new messages.`;

/** @public Former names, for programs written against earlier releases. */
export { retentionText as daysWords, retentionChangeText as setWords };
