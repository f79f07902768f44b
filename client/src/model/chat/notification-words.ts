/**
 * What a notification says. It leaves the app for the system, which may keep it and show it to whoever looks
 * at the screen: so it holds who wrote, where, and a line of the newest message if the person wants that.
 */
import { counted, namesInWords } from "../text/list-words.ts";
import { plainWords } from "./markdown.ts";

export interface Notified {
  /** Undefined while it is not known how the channel is called. */
  readonly channel: string | undefined;
  /** The title of the one on which these are comments. */
  readonly note?: string | undefined;
  /** It is a conversation, and called after the others in it. */
  readonly isDirect?: boolean;
  /** Those others are several. */
  readonly isGroup?: boolean;
  /** Undefined where this person has one space only. */
  readonly space: string | undefined;
  /** Oldest first. */
  readonly messages: readonly {
    readonly author: string;
    readonly text: string;
    readonly namesMe: boolean;
  }[];
  readonly count: number;
  /** There may be more than that. */
  readonly isMore: boolean;
  readonly showsText: boolean;
}

/** Systems show two or three lines. */
const unitsMax = 160;

export function notificationWords(about: Notified): {
  readonly title: string;
  readonly body: string;
} {
  const { messages, count, isMore, showsText } = about;
  const place = placeWords(about);
  const isOfTwo = about.isDirect === true && about.isGroup !== true;
  const newest = messages.at(-1);
  const author = newest?.author || "Somebody";
  const text = showsText && newest ? lineOf(newest.text) : "";
  if (count <= 1) {
    if (isOfTwo) return { title: author, body: text };
    const does = newest?.namesMe === true ? `${author} mentioned you` : author;
    return { title: `${does} in ${place}`, body: text };
  }
  const many = isMore
    ? `More than ${count.toLocaleString("en-GB")} messages`
    : counted(count, "message");
  const names = [...new Set(messages.map((message) => message.author || "Somebody"))];
  const body = text === "" ? namesInWords(names) : `${author}: ${text}`;
  if (isOfTwo) return { title: `${many} from ${about.channel}`, body };
  const mention = messages.findLast(({ namesMe }) => namesMe);
  if (mention === undefined) return { title: `${many} in ${place}`, body };
  const who = mention.author || "Somebody";
  return { title: `${who} mentioned you in ${place} (${many.toLowerCase()})`, body };
}

function placeWords({ channel, note, space, isDirect }: Notified): string {
  if (isDirect === true) return `your conversation with ${channel}`;
  const named = channel === undefined ? "a new channel" : `#${channel}`;
  const place = note === undefined ? named : `comments on ${note}`;
  return space === undefined ? place : `${place}, ${space}`;
}

function lineOf(text: string): string {
  const words = plainWords(text.slice(0, 4 * unitsMax).toWellFormed());
  return words.length <= unitsMax ? words : `${words.slice(0, unitsMax).replace(/\p{Cs}$/u, "")}…`;
}
