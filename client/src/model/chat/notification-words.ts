/**
 * Builds the text of a notification. The operating system may store it and show it on the lock
 * screen. So it contains only the author, the place, and one line of the newest message if the user
 * allows that.
 */
import { counted, formatNames } from "../text/list-words.ts";
import { assignedTask } from "./assignment.ts";
import { messagePlainText } from "./markdown.ts";

export interface Notified {
  /** Undefined while the channel's name is unknown. */
  readonly channel: string | undefined;
  /** The note's title, if the messages are comments on a note. */
  readonly note?: string | undefined;
  /** True for a direct conversation, which is named after its other members. */
  readonly isDirect?: boolean;
  /** True if the conversation has several other members. */
  readonly isGroup?: boolean;
  /** Undefined if the user has only one space. */
  readonly space: string | undefined;
  /** Oldest first. */
  readonly messages: readonly {
    readonly author: string;
    readonly text: string;
    readonly namesMe: boolean;
  }[];
  readonly count: number;
  /** True if there may be more than `count` messages. */
  readonly isMore: boolean;
  readonly showsText: boolean;
}

/** The length limit in UTF-16 units. Systems show two or three lines. */
const unitsMax = 160;

export function notificationText(about: Notified): {
  readonly title: string;
  readonly body: string;
} {
  const { messages, count, isMore, showsText } = about;
  const place = describePlace(about);
  const isOfTwo = about.isDirect === true && about.isGroup !== true;
  const newest = messages.at(-1);
  const author = newest?.author || "Somebody";
  const text = showsText && newest ? lineOf(assignedTask(newest.text) ?? newest.text) : "";
  const areTasks = messages.every((each) => each.author === author && assignedTask(each.text));
  if (about.note !== undefined && newest !== undefined && areTasks) {
    const tasks = messages.length === 1 ? "a task" : counted(messages.length, "task");
    const note = about.space === undefined ? about.note : `${about.note}, ${about.space}`;
    return { title: `${author} assigned you ${tasks} in ${note}`, body: text };
  }
  if (count <= 1) {
    if (isOfTwo) return { title: author, body: text };
    const does = newest?.namesMe === true ? `${author} mentioned you` : author;
    return { title: `${does} in ${place}`, body: text };
  }
  const many = isMore
    ? `More than ${count.toLocaleString("en-GB")} messages`
    : counted(count, "message");
  const names = [...new Set(messages.map((message) => message.author || "Somebody"))];
  const body = text === "" ? formatNames(names) : `${author}: ${text}`;
  if (isOfTwo) return { title: `${many} from ${about.channel}`, body };
  const mention = messages.findLast(({ namesMe }) => namesMe);
  if (mention === undefined) return { title: `${many} in ${place}`, body };
  const who = mention.author || "Somebody";
  return { title: `${who} mentioned you in ${place} (${many.toLowerCase()})`, body };
}

function describePlace({ channel, note, space, isDirect }: Notified): string {
  if (isDirect === true) return `your conversation with ${channel}`;
  const named = channel === undefined ? "a new channel" : `#${channel}`;
  const place = note === undefined ? named : `comments on ${note}`;
  return space === undefined ? place : `${place}, ${space}`;
}

function lineOf(text: string): string {
  const words = messagePlainText(text.slice(0, 4 * unitsMax).toWellFormed());
  return words.length <= unitsMax ? words : `${words.slice(0, unitsMax).replace(/\p{Cs}$/u, "")}…`;
}

/** @public Former names, for programs written against earlier releases. */
export { notificationText as notificationWords };
