/** The side panel with a message and all its replies, each linked to its place in the channel. */
import { memo, useCallback } from "react";
import { CornerDownLeft, Reply } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { reactionsBesideVotes, textWithResults } from "../../model/chat/poll-results.ts";
import { MessageFiles } from "../files/message-files.tsx";
import type { Message, OpenThread } from "../../runtime/api/chat.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { deletedText, UnlessBlocked, useMayPost } from "../common/moderating.tsx";
import { useNarrow } from "../../ui/media.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-words.ts";
import { useOpen } from "../../ui/use-open.ts";
import { Meanwhile } from "../../ui/later.tsx";
import { reactionsMax } from "./message-reactions.tsx";
import { MentionContext, MessageText, useMentionable } from "./message-words.tsx";
import { messageJumpRequest } from "../common/sought-message.ts";
import { replyRequest } from "../common/writing.ts";
import { PanelHead } from "../common/panel-head.tsx";
import "./thread-panel.css";

export interface ThreadPanelProps {
  readonly channel: DocumentId;
  /** The name (stable id) of any message in the thread. */
  readonly message: string;
}

export function ThreadPanel({ channel, message }: ThreadPanelProps) {
  const space = useSpace();
  const open = useCallback(
    async () => (await space.openThread(channel, message)) ?? notFound,
    [space, channel, message],
  );
  const thread = useOpen(open, close);
  const mentionable = useMentionable();
  return (
    <MentionContext value={mentionable}>
      <PanelHead title="Thread" />
      <div className="panel-body">
        {thread.kind === "failed" && (
          <p className="panel-quiet">The thread could not be loaded. Close it and try again.</p>
        )}
        {thread.kind === "open" &&
          (thread.value === notFound ? (
            <p className="panel-quiet">That message is not on this device.</p>
          ) : (
            <Messages channel={channel} thread={thread.value} chosen={message} />
          ))}
      </div>
    </MentionContext>
  );
}

const notFound = "nowhere";

function close(thread: OpenThread | typeof notFound): void {
  if (thread !== notFound) thread.close();
}

interface MessagesProps {
  readonly channel: DocumentId;
  readonly thread: OpenThread;
  /** The name of the message from which the thread was opened. */
  readonly chosen: string;
}

function Messages({ channel, thread, chosen }: MessagesProps) {
  const space = useSpace();
  const { go, setSide } = useAppNavigation();
  const isNarrow = useNarrow();
  const mayPost = useMayPost(channel);
  const messages = useObservable(thread.messages);
  const isCut = useObservable(thread.isCut);
  const [first] = messages;
  const goToChannel = useCallback(() => {
    go({ kind: "channel", space: space.tag, channel });
    // On narrow screens the panel covers the channel.
    if (isNarrow) setSide(undefined);
  }, [go, space, channel, isNarrow, setSide]);
  const seek = useCallback(
    (key: string) => {
      const name = thread.nameOf(key);
      if (name !== undefined) messageJumpRequest.set({ channel, message: name });
      goToChannel();
    },
    [thread, channel, goToChannel],
  );
  const reply = () => {
    const name = first && thread.nameOf(first.key);
    if (name === undefined) return;
    // Refer to the parent by name, because it may be outside the channel's loaded range.
    replyRequest.set({ channel, name });
    goToChannel();
  };
  return (
    <>
      <ol className="thread" aria-label="Thread messages">
        {messages.map((message) => (
          <ThreadMessage
            key={message.key}
            message={message}
            isChosen={thread.nameOf(message.key) === chosen}
            onSeek={seek}
          />
        ))}
      </ol>
      {isCut && <p className="panel-quiet">There may be more replies in the channel.</p>}
      {mayPost && first?.isDeleted === false && (
        <Button icon={<Reply aria-hidden />} onPress={reply}>
          Reply
        </Button>
      )}
    </>
  );
}

interface ThreadMessageProps {
  readonly message: Message;
  readonly isChosen: boolean;
  readonly onSeek: (key: string) => void;
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "start" });
}

const ThreadMessage = memo(function ThreadMessage({
  message,
  isChosen,
  onSeek,
}: ThreadMessageProps) {
  const nowMs = useNow(30_000);
  const { author, authorName, atMs, isDeleted, files } = message;
  const [text, reactions] = [textWithResults(message), reactionsBesideVotes(message)];
  return (
    <li className="thread-message" ref={isChosen ? bringIntoView : undefined}>
      <Avatar id={author} name={authorName} size={24} />
      <div className="row-body">
        <p className="thread-head">
          <bdi className="row-author">{authorName}</bdi>{" "}
          <span className="thread-moment">{formatDateTime(atMs, nowMs)}</span>
        </p>
        <UnlessBlocked message={message}>
          {isDeleted ? (
            <p className="message-gone">{deletedText(message)}</p>
          ) : (
            text !== "" && (
              <MessageText
                text={text}
                mentions={message.mentions?.filter(
                  ({ to }) => !message.poll || to <= text.indexOf("\n"),
                )}
              />
            )
          )}
          {files.length > 0 && (
            <Meanwhile>
              <MessageFiles attached={files} isStop />
            </Meanwhile>
          )}
        </UnlessBlocked>
        {reactions.length > 0 && (
          <p className="thread-head">
            {reactions
              .slice(0, reactionsMax)
              .map(({ emoji, names }) => `${emoji} ${names.length}`)
              .join("  ")}
            {reactions.length > reactionsMax && ` and ${reactions.length - reactionsMax} more`}
          </p>
        )}
      </div>
      <IconButton
        label={`Go to this message from ${authorName}`}
        onPress={() => onSeek(message.key)}
      >
        <CornerDownLeft aria-hidden />
      </IconButton>
    </li>
  );
});
