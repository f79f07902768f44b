/** The side panel with a message, all its replies and a field to add one. */
import { memo, useCallback, useEffect, useMemo, useRef, useState } from "react";
import { CornerDownLeft, Reply } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { reactionsBesideVotes, textWithResults } from "../../model/chat/poll-results.ts";
import { MessageFiles } from "../files/message-files.tsx";
import type { Message, OpenChannel, OpenThread } from "../../runtime/api/chat.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { attentionInSheet } from "../../ui/attention.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { deletedText, UnlessBlocked, useMayPost } from "../common/moderating.tsx";
import { useNarrow } from "../../ui/media.ts";
import { useNow, useObservable, useShown } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import { useOpen } from "../../ui/use-open.ts";
import { Meanwhile } from "../../ui/later.tsx";
import { reactionsMax } from "./message-reactions.tsx";
import { MentionContext, MessageText, useMentionable } from "./message-content.tsx";
import { messageJumpRequest } from "../common/message-jump.ts";
import { replyRequest } from "../common/writing.ts";
import { PanelHead } from "../common/panel-head.tsx";
import { openChannels } from "../common/open-channels.ts";
import { AuthorButton } from "./author-button.tsx";
import { RetentionHint } from "./channel-retention.tsx";
import { Composer } from "./composer.tsx";
import { TickButton } from "./message-row.tsx";
import { ReadWatch } from "./read-watch.ts";
import { threadDraft } from "./thread-draft.ts";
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
      <PanelHead title={t("Thread")} />
      <div className="panel-body thread-body">
        {thread.kind === "failed" && (
          <p className="panel-quiet">
            {t("The thread could not be loaded. Close it and try again.")}
          </p>
        )}
        {thread.kind === "open" &&
          (thread.value === notFound ? (
            <p className="panel-quiet">
              {t("That message has disappeared, or has not arrived yet.")}
            </p>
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
  const isDeserted = useShown(space.conversation, (row) => row?.isDeserted === true);
  const mayPost = useMayPost(channel) && !isDeserted;
  const messages = useObservable(thread.messages);
  const isCut = useObservable(thread.isCut);
  const [first] = messages;
  // Fixed, so that the draft stays if the first message disappears.
  const [root] = useState(() => (first && thread.nameOf(first.key)) ?? chosen);
  // Undefined while the panel is beside something else, such as a note.
  const shown = useObservable(openChannels).find(
    (open) => (open.partOf?.(root) ?? open).id === channel,
  );
  const drafting = useMemo(() => shown && threadDraft(shown, root), [shown, root]);
  const newestOwn = messages.findLast(({ isMine }) => isMine);
  const list = useRef<HTMLOListElement>(null);
  // A read mark also covers its author's earlier messages, which a thread may not show. So only
  // the channel's oldest unread message is marked from here.
  const unread = useShown(space.news, (all) => all.find((each) => each.channel === channel)?.first);
  const unreadAt = messages.findIndex(({ key }) => thread.nameOf(key) === unread);
  useEffect(() => {
    const element = list.current?.children[unreadAt];
    const row = shown?.messages.get().find(({ key }) => shown.nameOf(key) === unread);
    if (!isNarrow || !unread || !element || !row) return undefined;
    return new ReadWatch(attentionInSheet, (key) => shown?.markRead(key)).watch(element, row.key);
  }, [isNarrow, shown, unread, unreadAt]);
  const isReplyAwaited = useRef(false);
  useEffect(() => {
    if (isReplyAwaited.current) list.current?.lastElementChild?.scrollIntoView();
    isReplyAwaited.current = false;
  }, [newestOwn?.key]);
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
    // Refer to the parent by name, because it may be outside the channel's loaded range.
    replyRequest.set({ channel, name: root });
    goToChannel();
  };
  return (
    <>
      <ol ref={list} className="thread" aria-label={t("Thread messages")}>
        {messages.map((message) => (
          <ThreadMessage
            key={message.key}
            channel={channel}
            message={message}
            isChosen={thread.nameOf(message.key) === chosen}
            onSeek={seek}
          >
            {shown && message === newestOwn && (
              <ThreadTick channel={shown} name={thread.nameOf(message.key)} />
            )}
          </ThreadMessage>
        ))}
      </ol>
      {isCut && <p className="panel-quiet">{t("There may be more replies in the channel.")}</p>}
      {!mayPost && <p className="panel-quiet">{t("You cannot reply here.")}</p>}
      {mayPost && shown && drafting && (
        <div className="thread-foot">
          <RetentionHint channel={shown.id} />
          <Composer
            channel={shown}
            thread={drafting}
            name="thread"
            asked={0}
            onSent={() => (isReplyAwaited.current = true)}
          />
        </div>
      )}
      {mayPost && !shown && first?.isDeleted === false && (
        <Button icon={<Reply aria-hidden />} onPress={reply}>
          {t("Reply")}
        </Button>
      )}
    </>
  );
}

interface ThreadTickProps {
  readonly channel: OpenChannel;
  readonly name: string | undefined;
}

/** Only the channel's loaded messages have receipts, under the channel's own keys. */
function ThreadTick({ channel, name }: ThreadTickProps): React.ReactNode {
  const row = useObservable(channel.messages).findLast(({ key }) => channel.nameOf(key) === name);
  return row && <TickButton channel={channel} message={row.key} isStop hasWords />;
}

interface ThreadMessageProps {
  readonly channel: DocumentId;
  readonly children: React.ReactNode;
  readonly message: Message;
  readonly isChosen: boolean;
  readonly onSeek: (key: string) => void;
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "start" });
}

const ThreadMessage = memo(function ThreadMessage({
  channel,
  message,
  isChosen,
  onSeek,
  children,
}: ThreadMessageProps) {
  const nowMs = useNow(30_000);
  const { author, authorName, atMs, isDeleted, files } = message;
  const [text, reactions] = [textWithResults(message, t), reactionsBesideVotes(message)];
  return (
    <li className="thread-message" ref={isChosen ? bringIntoView : undefined}>
      <AuthorButton member={author} className="message-picture" aria-hidden excludeFromTabOrder>
        <Avatar id={author} name={authorName} size={24} />
      </AuthorButton>
      <div className="row-body">
        <p className="thread-head">
          <AuthorButton member={author} className="message-author">
            <bdi className="row-author">{authorName || t("Somebody")}</bdi>
          </AuthorButton>{" "}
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
              <MessageFiles
                channel={message.isBlocked || message.isRefused ? undefined : channel}
                attached={files}
                author={message.author}
                isStop
              />
            </Meanwhile>
          )}
        </UnlessBlocked>
        {reactions.length > 0 && (
          <p className="thread-head">
            {reactions
              .slice(0, reactionsMax)
              .map(({ emoji, names }) => `${emoji} ${names.length}`)
              .join("  ")}
            {reactions.length > reactionsMax &&
              ` ${t("and {count, plural, one {# more} other {# more}}", { count: reactions.length - reactionsMax })}`}
          </p>
        )}
        {children}
      </div>
      <IconButton
        label={t("Go to this message from {name}", { name: authorName })}
        onPress={() => onSeek(message.key)}
      >
        <CornerDownLeft aria-hidden />
      </IconButton>
    </li>
  );
});
