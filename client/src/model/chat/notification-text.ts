/**
 * Builds the text of a notification. The operating system may store it and show it on the lock
 * screen. So it contains only the author, the place, and one line of the newest message if the user
 * allows that.
 */
import { english, t as translate } from "../../language/t.ts";
import type { Translator } from "../../language/translator.ts";
import { formatNames } from "../../language/formatting.ts";
import { assignedTask } from "./assignment.ts";
import { messagePlainText } from "./markdown.ts";
import { translateMarkers } from "./markers.ts";
import { shownSummary } from "../text/date-text.ts";
import { translatedTitle } from "../note/note-labels.ts";
import { withOrderedDigits } from "../text/digit-groups.ts";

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

interface NotificationText {
  readonly title: string;
  readonly body: string;
}

type Translate = Translator["t"];

export function notificationText(about: Notified): NotificationText {
  const note = about.note && translatedTitle(about.note);
  const { title, body } = textIn(translate, { ...about, note }, (text) => {
    const task = assignedTask(text);
    return task === undefined ? translateMarkers(text) : shownSummary(task);
  });
  return { title, body: withOrderedDigits(body) };
}

/** Always English, because the receiver translates it (push-titles.ts). */
export const pushText = (about: Notified): NotificationText =>
  textIn(english.t, about, (text) => assignedTask(text) ?? text);

function textIn(t: Translate, about: Notified, shown: (text: string) => string): NotificationText {
  const { messages, count, isMore, showsText } = about;
  const name = placeName(t, about);
  const newest = messages.at(-1);
  const author = newest?.author || t("Somebody");
  const text = showsText && newest ? lineOf(shown(newest.text)) : "";
  const areTasks = messages.every((each) => each.author === author && assignedTask(each.text));
  if (about.note !== undefined && newest !== undefined && areTasks) {
    const title = t(
      "{author} assigned you {count, plural, =1 {a task} one {# task} other {# tasks}} in {note}",
      { author, count: messages.length, note: name },
    );
    return { title, body: text };
  }
  const isOfTwo = about.isDirect === true && about.isGroup !== true;
  const mention = isOfTwo ? undefined : messages.findLast(({ namesMe }) => namesMe);
  const titles = titlesIn(t, about, name, (mention ?? newest)?.author || t("Somebody"));
  if (count <= 1) return { title: mention ? titles.mention : titles.one, body: text };
  const names = [...new Set(messages.map((message) => message.author || t("Somebody")))];
  const body = text === "" ? formatNames(names) : t("{author}: {text}", { author, text });
  if (mention === undefined) return { title: isMore ? titles.more : titles.many, body };
  const title = isMore
    ? t("{title} (more than {count, plural, one {# message} other {# messages}})", {
        title: titles.mention,
        count,
      })
    : t("{title} ({count, plural, one {# message} other {# messages}})", {
        title: titles.mention,
        count,
      });
  return { title, body };
}

function placeName(t: Translate, { channel, note, space, isDirect }: Notified): string {
  if (isDirect === true) return channel ?? "";
  const named = channel === undefined ? t("a new channel") : `#${channel}`;
  const place = note === undefined ? named : note || t("Untitled");
  return space === undefined ? place : `${place}, ${space}`;
}

function titlesIn(
  t: Translate,
  { note, isDirect, isGroup, count }: Notified,
  name: string,
  author: string,
): Record<"one" | "mention" | "many" | "more", string> {
  if (isDirect === true && isGroup !== true) {
    return {
      one: author,
      mention: author,
      many: t("{count, plural, one {# message} other {# messages}} from {name}", { count, name }),
      more: t("More than {count, plural, one {# message} other {# messages}} from {name}", {
        count,
        name,
      }),
    };
  }
  if (isDirect === true) {
    return {
      one: t("{author} in your conversation with {names}", { author, names: name }),
      mention: t("{author} mentioned you in your conversation with {names}", {
        author,
        names: name,
      }),
      many: t(
        "{count, plural, one {# message} other {# messages}} in your conversation with {names}",
        { count, names: name },
      ),
      more: t(
        "More than {count, plural, one {# message} other {# messages}} in your conversation with {names}",
        { count, names: name },
      ),
    };
  }
  if (note !== undefined) {
    return {
      one: t("{author} in comments on {note}", { author, note: name }),
      mention: t("{author} mentioned you in comments on {note}", { author, note: name }),
      many: t("{count, plural, one {# message} other {# messages}} in comments on {note}", {
        count,
        note: name,
      }),
      more: t(
        "More than {count, plural, one {# message} other {# messages}} in comments on {note}",
        { count, note: name },
      ),
    };
  }
  return {
    one: t("{author} in {channel}", { author, channel: name }),
    mention: t("{author} mentioned you in {channel}", { author, channel: name }),
    many: t("{count, plural, one {# message} other {# messages}} in {channel}", {
      count,
      channel: name,
    }),
    more: t("More than {count, plural, one {# message} other {# messages}} in {channel}", {
      count,
      channel: name,
    }),
  };
}

/** A message as one line of plain text. */
export function lineOf(text: string): string {
  const words = messagePlainText(text.slice(0, 4 * unitsMax).toWellFormed());
  return words.length <= unitsMax ? words : `${words.slice(0, unitsMax).replace(/\p{Cs}$/u, "")}…`;
}
