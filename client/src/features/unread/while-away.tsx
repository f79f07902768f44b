/**
 * Summarises a space's unread messages: first the mentions of the user, then the count and authors
 * for each channel. Each line links to its first unread message.
 */
import { useEffect, type ReactNode } from "react";
import { Hash, MessageSquare } from "lucide-react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { threadInList } from "../common/comment-requests.ts";
import { messageJumpRequest } from "../common/message-jump.ts";
import type { ChannelNews } from "../../runtime/api/chat.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { formatNames } from "../../model/text/formatting.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";
import { mentionsInOrder, mentionLocationText } from "./inbox.ts";
import { mergeNews } from "./merge-news.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { shownSummary } from "../../model/text/date-text.ts";
import { withOrderedDigits } from "../../model/text/digit-groups.ts";
import "./while-away.css";

/** Only this many of the oldest mentions are listed. The rest are found in their channels. */
const mentionsMax = 50;

type Place = Pick<ChannelNews, "channel" | "conversation" | "note">;

export function WhileAway() {
  const space = useSpace();
  const { app } = useAppNavigation();
  const news = useObservable(space.news);
  const channels = useObservable(space.channels);
  const members = useObservable(space.members);
  const nowMs = useNow(60_000);
  useEffect(() => space.watchNews(), [space]);
  const conversations = useObservable(space.conversations);
  const conversationOf = ({ conversation }: Place) =>
    conversations.find((row) => row.space === conversation);
  const noteTitle = ({ channel, conversation }: Place): string =>
    shownTitle((app.space(conversation ?? space.tag) ?? space).noteCommentedIn(channel)?.title);
  const channelName = (place: Place) => {
    const { channel, conversation, note } = place;
    if (note !== undefined) return t("comments on {note}", { note: noteTitle(place) });
    return conversation === undefined
      ? `#${channels.find(({ id }) => id === channel)?.name ?? ""}`
      : (conversationOf(place)?.name ?? "");
  };
  const memberName = (member: MemberId | undefined, { conversation }: Place): string => {
    const copy = conversation && app.space(conversation);
    const isOfGuests = copy?.guestNote?.get() !== undefined;
    const name = (isOfGuests ? copy.authors() : members).find(({ id }) => id === member)?.name;
    return isOfGuests && name ? t("{name} (guest)", { name }) : (name ?? t("somebody"));
  };
  const mentionLine = (author: string, of: Place, isTask = false): ReactNode => {
    const name = <bdi className="away-name">{author}</bdi>;
    if (of.note === undefined)
      return (
        <>
          {name} <bdi>{mentionLocationText(channelName(of), conversationOf(of))}</bdi>
        </>
      );
    return isTask
      ? rich("{name} assigned you a task in {note}", { name, note: noteTitle(of) })
      : rich("{name} in comments on {note}", { name, note: noteTitle(of) });
  };
  const mentions = mentionsInOrder(news);
  // An assignment is stored as a comment, but is listed only as a mention.
  const summaries = mergeNews(news, conversations).filter(
    (each) => each.count > each.mentions.filter(({ isTask }) => isTask).length,
  );
  return (
    <div className="away">
      {mentions.length > 0 && (
        <section aria-labelledby="away-mentions">
          <h2 id="away-mentions" className="away-title">
            {t("Mentions of you")}
          </h2>
          <ul>
            {mentions
              .slice(0, mentionsMax)
              .map(({ message, author, atMs, excerpt, isTask, of }) => (
                <Line
                  key={`${of.channel} ${message}`}
                  sign={<Avatar id={author} name={memberName(author, of)} size={24} />}
                  of={of}
                  message={message}
                >
                  <span className="text-aside">
                    {mentionLine(memberName(author, of), of, isTask)}, {formatTimeAgo(atMs, nowMs)}
                  </span>
                  <bdi className="away-excerpt">
                    {withOrderedDigits(isTask ? shownSummary(excerpt) : excerpt)}
                  </bdi>
                </Line>
              ))}
          </ul>
          {mentions.length > mentionsMax && (
            <p className="text-aside">
              {t("{count, plural, one {# more} other {# more}} in the channels below.", {
                count: mentions.length - mentionsMax,
              })}
            </p>
          )}
        </section>
      )}
      <section aria-labelledby="away-channels" hidden={summaries.length === 0}>
        <h2 id="away-channels" className="away-title">
          {t("While you were away")}
        </h2>
        <ul>
          {summaries.map((each) => (
            <Line
              key={each.channel}
              sign={
                each.conversation === undefined && each.note === undefined ? (
                  <Hash aria-hidden />
                ) : (
                  <MessageSquare aria-hidden />
                )
              }
              of={each}
              message={each.first}
            >
              <bdi className="away-name">{channelName(each).replace(/^#/u, "")}</bdi>
              <span className="text-aside">
                {amount(
                  each,
                  formatNames(each.authors.map(({ member }) => memberName(member, each))),
                )}
              </span>
            </Line>
          ))}
        </ul>
      </section>
    </div>
  );
}

function amount({ count, isMore, authors, note }: ChannelNews, names: string): string {
  if (note !== undefined) {
    if (authors.length === 0)
      return t("{count, plural, one {# comment} other {# comments}}, still syncing", { count });
    return isMore
      ? t("More than {count, plural, one {# comment} other {# comments}} by {names}", {
          count,
          names,
        })
      : t("{count, plural, one {# comment} other {# comments}} by {names}", { count, names });
  }
  if (authors.length === 0)
    return t("{count, plural, one {# message} other {# messages}}, still syncing", { count });
  return isMore
    ? t("More than {count, plural, one {# message} other {# messages}} by {names}", {
        count,
        names,
      })
    : t("{count, plural, one {# message} other {# messages}} by {names}", { count, names });
}

interface LineProps {
  readonly sign: ReactNode;
  readonly of: ChannelNews;
  /** The message to jump to. If undefined, the channel opens at its default position. */
  readonly message: string | undefined;
  readonly children: ReactNode;
}

function Line({ sign, of, message, children }: LineProps) {
  const { channel, conversation, note } = of;
  const space = useSpace();
  const { go, setSide } = useAppNavigation();
  return (
    <li>
      <BareButton
        className="away-line"
        onPress={() => {
          if (note !== undefined) {
            threadInList.set(message === undefined ? undefined : { note, name: message });
            go({ kind: "note", space: conversation ?? space.tag, note });
            return setSide({ kind: "comments", note });
          }
          if (message !== undefined) messageJumpRequest.set({ channel, message });
          go({ kind: "channel", space: conversation ?? space.tag, channel });
        }}
      >
        {sign}
        <span className="away-words">{children}</span>
      </BareButton>
    </li>
  );
}
