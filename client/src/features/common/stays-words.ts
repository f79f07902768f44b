/** How long messages of a channel stay, in words. */
import { counted } from "../../model/text/list-words.ts";

export const daysWords = (days: number): string => (days === 0 ? "For ever" : counted(days, "day"));

/** What somebody has set, as a line between the messages. */
export const setWords = (name: string, days: number): string =>
  days === 0
    ? `${name} set messages to stay. What was to disappear still does.`
    : `${name} set messages to disappear after ${counted(days, "day")}, from here on and for everybody.`;
