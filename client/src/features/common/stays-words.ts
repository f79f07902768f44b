/** How long messages of a channel stay, in words. */
import { counted } from "../../model/text/list-words.ts";

export const daysWords = (days: number): string => (days === 0 ? "Forever" : counted(days, "day"));

/** What somebody has set, as a line between the messages. */
export const setWords = (name: string, days: number): string =>
  days === 0
    ? `${name} turned off disappearing messages. Earlier ones still disappear.`
    : `${name} set messages to disappear after ${counted(days, "day")}. This applies to everyone’s new messages.`;
