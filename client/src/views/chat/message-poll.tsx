/** A poll with its results. Pressing an option votes for it, and pressing it again withdraws the vote. */
import { type ReactNode, useContext } from "react";
import { Circle, CircleCheck, Square, SquareCheck } from "lucide-react";
import { type Poll, withPollFooter } from "@skein/shared/chat/poll.ts";
import { t } from "../../language/t.ts";
import { eventMessageOf } from "../../model/chat/event-messages.ts";
import { editableText } from "../../model/chat/member-mentions.ts";
import { pollResults, voterCount } from "../../model/chat/poll-results.ts";
import { formatNames } from "../../language/formatting.ts";
import type { Message, MessageChannel } from "../../runtime/chat/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useAppNavigation } from "../common/app-context.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useMayPost } from "../common/moderating.tsx";
import { mayChange } from "../common/writing.ts";
import { MentionContext, MessageText } from "./message-content.tsx";
import { withOrderedDigits } from "../../model/text/digit-groups.ts";
import { EventCard } from "../events/lazy-chat-events.ts";
import "./message-poll.css";

interface MessagePollProps {
  readonly id: string;
  readonly channel: MessageChannel;
  readonly message: Message;
  readonly poll: Poll;
  readonly isStop: boolean;
}

export function MessagePoll(props: MessagePollProps): ReactNode {
  const card = eventMessageOf(props.message.text);
  return card ? <EventCard {...props} card={card} /> : <PlainPoll {...props} />;
}

function PlainPoll({ id, channel, message, poll, isStop }: MessagePollProps): ReactNode {
  const { setSide } = useAppNavigation();
  const mayVote = useMayWrite() && !message.pending && !poll.isClosed;
  const mayClose = useMayPost(channel.id) && mayChange(message);
  const { roster } = useContext(MentionContext);
  const setClosed = async (isClosed: boolean): Promise<void> => {
    const text = withPollFooter(editableText(message, roster), { ...poll, isClosed });
    const { kind } = await channel.edit(message.key, text);
    // Untranslated: for developers.
    if (kind !== "posted") throw new Error(`The edit of a poll ended as "${kind}".`);
  };
  const [Chosen, Unchosen] = poll.allowsSeveral ? [SquareCheck, Square] : [CircleCheck, Circle];
  const options = pollResults({ ...message, poll });
  const total = voterCount(message);
  const heading = message.text.slice(0, message.text.indexOf("\n"));
  return (
    <div className="poll" id={id}>
      <MessageText
        text={heading}
        mayMentionEveryone={message.mayMentionEveryone}
        mentions={message.mentions?.filter(({ to }) => to <= heading.length)}
      />
      {options.map(({ emoji, text, names, isMine }) => (
        <BareButton
          key={emoji}
          className="poll-option"
          aria-label={`${text}, ${t("{count, plural, one {# vote} other {# votes}}", { count: names.length })}`}
          aria-pressed={isMine}
          isDisabled={!mayVote}
          excludeFromTabOrder={!isStop}
          {...(names.length > 0 && { tip: { words: formatNames(names, 12) } })}
          onPress={() =>
            attempt(channel.react(message.key, emoji, !isMine), t("The vote could not be saved."))
          }
        >
          {isMine ? <Chosen aria-hidden /> : poll.isClosed ? <span /> : <Unchosen aria-hidden />}
          <bdi>{withOrderedDigits(text)}</bdi> {names.length}
          <span className="poll-bar" style={{ width: `${(100 * names.length) / (total || 1)}%` }} />
        </BareButton>
      ))}
      {message.hasLateVote && (
        <p className="text-aside">
          {t("Your last choice does not count, because the poll had closed.")}
        </p>
      )}
      <p className="message-marks">
        <span>
          {poll.isClosed
            ? t("Poll closed")
            : poll.allowsSeveral
              ? t("Choose one or more")
              : t("Choose one")}
        </span>
        <BareButton
          className="message-edited"
          excludeFromTabOrder={!isStop}
          onPress={() => setSide({ kind: "message", message: message.key })}
        >
          {poll.allowsSeveral
            ? t("{count, plural, one {# person} other {# people}} voted", { count: total })
            : t("{count, plural, one {# vote} other {# votes}}", { count: total })}
          <span className="visually-hidden">. {t("Who voted")}</span>
        </BareButton>
        {mayClose && (
          <BareButton
            className="message-edited message-stop"
            excludeFromTabOrder={!isStop}
            onPress={() => attempt(setClosed(!poll.isClosed), t("The poll could not be changed."))}
          >
            {poll.isClosed ? t("Reopen poll") : t("Close poll")}
          </BareButton>
        )}
      </p>
    </div>
  );
}
