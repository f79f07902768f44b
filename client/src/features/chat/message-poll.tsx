/** A poll with its results. Pressing an option votes for it, and pressing it again withdraws the vote. */
import type { ReactNode } from "react";
import { Circle, CircleCheck } from "lucide-react";
import type { Poll } from "@skein/shared/chat/poll.ts";
import { pollResults } from "../../model/chat/poll-results.ts";
import { counted, formatNames } from "../../model/text/list-words.ts";
import type { Message, OpenChannel } from "../../runtime/api/chat.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useAppNavigation } from "../common/app-context.ts";
import { useMayWrite } from "../common/may-write.ts";
import { MessageText } from "./message-words.tsx";
import "./message-poll.css";

interface MessagePollProps {
  readonly id: string;
  readonly channel: OpenChannel;
  readonly message: Message;
  readonly poll: Poll;
  readonly isStop: boolean;
}

export function MessagePoll({ id, channel, message, poll, isStop }: MessagePollProps): ReactNode {
  const { setSide } = useAppNavigation();
  const mayVote = useMayWrite() && !message.pending;
  const options = pollResults({ ...message, poll });
  const total = options.reduce((sum, { names }) => sum + names.length, 0);
  const heading = message.text.slice(0, message.text.indexOf("\n"));
  return (
    <div className="poll" id={id}>
      <MessageText
        text={heading}
        mentions={message.mentions?.filter(({ to }) => to <= heading.length)}
      />
      {options.map(({ emoji, text, names, isMine }) => (
        <BareButton
          key={emoji}
          className="poll-option"
          aria-label={`${text}, ${counted(names.length, "vote")}`}
          aria-pressed={isMine}
          isDisabled={!mayVote}
          excludeFromTabOrder={!isStop}
          {...(names.length > 0 && { tip: { words: formatNames(names, 12) } })}
          onPress={() =>
            attempt(channel.react(message.key, emoji, !isMine), "The vote could not be saved.")
          }
        >
          {isMine ? <CircleCheck aria-hidden /> : <Circle aria-hidden />}
          <bdi>{text}</bdi> {names.length}
          <span className="poll-bar" style={{ width: `${(100 * names.length) / (total || 1)}%` }} />
        </BareButton>
      ))}
      <p className="message-marks">
        <BareButton
          className="message-edited"
          excludeFromTabOrder={!isStop}
          onPress={() => setSide({ kind: "message", message: message.key })}
        >
          {counted(total, "vote")}
          <span className="visually-hidden">. Who voted</span>
        </BareButton>
      </p>
    </div>
  );
}
