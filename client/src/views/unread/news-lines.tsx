/** The lines of the unread summary. Each describes news of the space in its context. */
import type { ReactNode } from "react";
import { Hash, MessageSquare } from "lucide-react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { threadInList } from "../common/comment-requests.ts";
import { messageJumpRequest } from "../common/message-jump.ts";
import type { ChannelNews, ConversationRow, Mention } from "../../runtime/chat/api.ts";
import { useApp, useSpace, useAppNavigation } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { formatNames } from "../../language/formatting.ts";
import { useObservable } from "../../ui/observable.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";
import { mentionLocationText } from "./inbox.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { shownSummary } from "../../model/text/date-text.ts";
import { withOrderedDigits } from "../../model/text/digit-groups.ts";

interface NewsProps {
  readonly of: ChannelNews;
  /** Set in a list of several spaces. */
  readonly namesSpace: boolean;
}

export function MentionLine({
  mention: { message, author, atMs, excerpt, isTask },
  nowMs,
  ...line
}: NewsProps & { readonly mention: Mention; readonly nowMs: number }): ReactNode {
  const { conversation, noteTitle: note, channelName, memberName } = useNames(line.of);
  const name = <bdi className="away-name">{memberName(author)}</bdi>;
  const sign = <Avatar id={author} name={memberName(author)} size={24} />;
  return (
    <Line {...line} sign={sign} message={message}>
      <span className="text-aside">
        {note === undefined ? (
          <>
            {name} <bdi>{mentionLocationText(channelName, conversation)}</bdi>
          </>
        ) : isTask ? (
          rich("{name} assigned you a task in {note}", { name, note })
        ) : (
          rich("{name} in comments on {note}", { name, note })
        )}
        , {formatTimeAgo(atMs, nowMs)}
      </span>
      <bdi className="away-excerpt">
        {withOrderedDigits(isTask ? shownSummary(excerpt) : excerpt)}
      </bdi>
    </Line>
  );
}

export function SummaryLine(line: NewsProps): ReactNode {
  const { of } = line;
  const { channelName, memberName } = useNames(of);
  const Sign = of.conversation === undefined && of.note === undefined ? Hash : MessageSquare;
  return (
    <Line {...line} sign={<Sign aria-hidden />} message={of.first}>
      <bdi className="away-name">{channelName.replace(/^#/u, "")}</bdi>
      <span className="text-aside">
        {amount(of, formatNames(of.authors.map(({ member }) => memberName(member))))}
      </span>
    </Line>
  );
}

interface Names {
  readonly conversation: ConversationRow | undefined;
  /** Set for the comments on a note. */
  readonly noteTitle: string | undefined;
  readonly channelName: string;
  readonly memberName: (member: MemberId | undefined) => string;
}

function useNames({ channel, conversation: tag, note }: ChannelNews): Names {
  const app = useApp();
  const space = useSpace();
  const members = useObservable(space.members);
  const row = useObservable(space.chat.channels).find(({ id }) => id === channel);
  const conversation = useObservable(space.conversations.rows).find((each) => each.space === tag);
  // Only comments need their own space. Getting it would load an idle conversation.
  const holder = (note && tag && app.space(tag)) ?? space;
  const noteTitle = note && shownTitle(holder.comments.noteOf(channel)?.title);
  const isOfGuests = holder !== space && holder.guestNote.get() !== undefined;
  const chatName = tag === undefined ? `#${row?.name ?? ""}` : (conversation?.name ?? "");
  return {
    conversation,
    noteTitle,
    channelName: noteTitle === undefined ? chatName : t("comments on {note}", { note: noteTitle }),
    memberName(member) {
      const name = (isOfGuests ? holder.people.authors() : members).find(
        ({ id }) => id === member,
      )?.name;
      return isOfGuests && name ? t("{name} (guest)", { name }) : (name ?? t("somebody"));
    },
  };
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

interface LineProps extends NewsProps {
  readonly sign: ReactNode;
  /** The message to jump to. If undefined, the channel opens at its default position. */
  readonly message: string | undefined;
  readonly children: ReactNode;
}

function Line({ sign, of, namesSpace, message, children }: LineProps): ReactNode {
  const { channel, conversation, note } = of;
  const space = useSpace();
  const spaceName = useObservable(space.name);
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
        {namesSpace && <bdi className="away-space text-caption truncated">{spaceName}</bdi>}
      </BareButton>
    </li>
  );
}
