/** A channel: its messages, who is typing, and the composer. */
import { memo, useCallback, useEffect, useMemo, useState } from "react";
import { Folder, Hash, Megaphone, Users } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Message, OpenChannel } from "../../runtime/chat/api.ts";
import { BackArrow } from "../common/back-arrow.tsx";
import { isArchivedOrLeft } from "../common/archived-or-left.ts";
import { ConversationIcon } from "../channels/channel-item.tsx";
import { ChannelMenu } from "../channels/channel-options.tsx";
import { CallButton, CallInvitation } from "../calls/call-entry.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { usePhone } from "../../ui/media.ts";
import { attempt } from "../../ui/attempt.ts";
import { IconButton } from "../../ui/button.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useApp, useSpace, useAppNavigation } from "../common/app-context.ts";
import { Meanwhile } from "../../ui/later.tsx";
import { useLate, useObservable, useShown } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { bringsFiles, choose } from "./choosing.ts";
import { RetentionHint } from "./channel-retention.tsx";
import { Composer } from "./composer.tsx";
import { MessageList, type MessageJump } from "./message-list.tsx";
import { MentionContext, useMentionable } from "./message-content.tsx";
import { mayOfferNotifications } from "../common/notification-offer.ts";
import { openChannels } from "../common/open-channels.ts";
import { takeAhead } from "./opened-ahead.ts";
import { placeIn } from "../common/reading-place.ts";
import { messageJumpRequest } from "../common/message-jump.ts";
import { typingText } from "./typing-text.ts";
import {
  replyRequest,
  ConversingContext,
  draftBesideThread,
  startReplyOrEdit,
  type WritingKind,
} from "../common/writing.ts";
import { useBlocked, useMayPost } from "../common/moderating.tsx";
import { useIsUnlisted } from "../common/unlisted.ts";
import { useParts } from "../common/use-parts.ts";
import { derived } from "../../platform/observable.ts";
import { type ChannelPart, openTimeline } from "../../runtime/conversations/api.ts";
import { attachingThread } from "./composer-attachments.tsx";
import { DesertedLine, SuccessorOffers } from "./lazy-composer-parts.ts";
import { PinnedMessages } from "./pinned-messages.tsx";
import { HeldDraft } from "./held-draft.tsx";
import { RefusedChanges } from "./refused-changes.tsx";
import { ReaderLine } from "./reader-line.tsx";
import { ArchivedBanner } from "./archived-banner.tsx";
import { reachWhenSynced } from "./late-message.ts";
import "./channel-view.css";

export function ChannelView({ id }: { readonly id: DocumentId }) {
  const space = useSpace();
  const { app, show, side, setSide } = useAppNavigation();
  const phone = usePhone();
  const mayChange = useMayPost(id);
  const channels = useObservable(space.chat.channels);
  const members = useShown(space.members, ({ length }) => length);
  // A phone has no sidebar to tell two spaces' #general apart.
  const workspace = useShown(app.spaces, (spaces) =>
    spaces.length > 1 ? spaces.find(({ tag }) => tag === (space.within ?? space.tag))?.name : "",
  );
  const row = channels.find((channel) => channel.id === id);
  const name = row?.name;
  const isUnlisted = useIsUnlisted(space.chat.channels, id);
  const conversation = useObservable(space.conversation);
  const parts = useParts(id);
  const open = useCallback(() => openTimeline(parts).then(restorePosition), [parts]);
  const channel = useOpen(open, close, () => {
    const ahead = takeAhead(id);
    if (parts.length === 1) return ahead;
    ahead?.close();
    return undefined;
  });
  const opened = channel.kind === "open" ? channel.value : undefined;
  // Two devices can create the same conversation, and the duplicate can arrive while the user
  // types. Keep the previous channel, and its composer, until the merged timeline is open.
  const [last, setLast] = useState({ channel: opened, parts });
  if (opened !== undefined && opened !== last.channel) setLast({ channel: opened, parts });
  const openChannel = last.channel;
  const [jumpTarget, setJumpTarget] = useState<MessageJump>();
  const jumpTo = useCallback((found: Promise<string | undefined>, notFoundText: string) => {
    const jumping = found.then((key) => {
      if (key === undefined) showNotice(notFoundText);
      else setJumpTarget({ message: key });
    });
    attempt(jumping, t("Those messages could not be loaded. Try again."));
  }, []);
  // An expired message leaves no trace, so it looks the same as one that has not synced.
  const notHere =
    row?.stays === undefined
      ? t("That message has not arrived yet.")
      : t("That message has disappeared, or has not arrived yet.");
  const seek = useCallback(
    (message: string) => {
      if (openChannel === undefined) return;
      jumpTo(openChannel.reach(message), notHere);
    },
    [openChannel, jumpTo, notHere],
  );
  const filesOf = side?.kind === "files" ? side.channel : id;
  useEffect(() => {
    if (filesOf !== id) setSide({ kind: "files", channel: id });
  }, [filesOf, id, setSide]);
  const isElsewhere =
    side?.kind === "history" ||
    side?.kind === "comments" ||
    (side?.kind === "thread" && !parts.some((part) => part.id === side.channel));
  useEffect(() => {
    if (isElsewhere) setSide(undefined);
  }, [isElsewhere, setSide]);
  const wanted = useObservable(messageJumpRequest);
  useEffect(() => {
    if (openChannel === undefined || opened === undefined || wanted?.channel !== openChannel.id)
      return;
    messageJumpRequest.set(undefined);
    if ("mayBeLate" in wanted) return jumpTo(reachWhenSynced(openChannel, wanted.message), notHere);
    if ("message" in wanted) return seek(wanted.message);
    jumpTo(
      openChannel.reachDay(wanted.sinceMs),
      t("Messages from that date have not arrived yet."),
    );
  }, [openChannel, opened, wanted, seek, jumpTo, notHere]);
  return (
    <>
      <header className="bar">
        {phone && <BackArrow list="channels" label={t("Back to chats")} />}
        {row?.isAnnouncementOnly === true ? (
          <Megaphone className="bar-icon" aria-label={t("Announcement-only")} />
        ) : conversation === undefined ? (
          <Hash className="bar-icon" aria-hidden />
        ) : (
          <ConversationIcon row={conversation} />
        )}
        <div className="bar-words">
          <h1 className="bar-title">
            <bdi>{name ?? t("Channel")}</bdi>
          </h1>
          <div className="bar-subtitle">
            {phone && workspace && (
              <bdi className="truncated bar-topic bar-workspace">{workspace}</bdi>
            )}
            {row?.topic !== undefined && !mayChange && (
              <span className="truncated bar-topic">
                <bdi>{row.topic}</bdi>
              </span>
            )}
            {row?.topic !== undefined && mayChange && (
              <BareButton
                className="truncated bar-topic"
                aria-label={t("Topic: {topic}", { topic: row.topic })}
                onPress={() => show({ kind: "channel", channel: id, space: space.tag })}
              >
                <bdi>{row.topic}</bdi>
              </BareButton>
            )}
          </div>
        </div>
        <span className="bar-space" />
        {row !== undefined && <CallButton channel={row} />}
        {openChannel && <Pinned channel={openChannel} seek={seek} />}
        <IconButton
          label={t("Files")}
          isPressed={side?.kind === "files"}
          onPress={() =>
            setSide(side?.kind === "files" ? undefined : { kind: "files", channel: id })
          }
        >
          <Folder aria-hidden />
        </IconButton>
        <IconButton
          label={t("Members ({count})", { count: members })}
          isPressed={side?.kind === "members"}
          onPress={() => setSide(side?.kind === "members" ? undefined : { kind: "members" })}
        >
          <Users aria-hidden />
        </IconButton>
        {row !== undefined && <ChannelMenu channel={row} isCurrent />}
      </header>
      <CallInvitation parts={parts} />
      {row !== undefined && isArchivedOrLeft(row) && <ArchivedBanner channel={row} />}
      {row?.hasRestrictions === true && <RefusedChanges key={id} channel={row} />}
      {isUnlisted && (
        <div className="channel-archived">
          {t("This channel is no longer available, or has not arrived yet.")}
        </div>
      )}
      {!isUnlisted && openChannel && (
        <Conversation
          parts={last.parts}
          channel={openChannel}
          name={name ?? t("channel")}
          sought={jumpTarget}
          seek={seek}
        />
      )}
      {openChannel === undefined && <Skeleton />}
      {channel.kind === "failed" && <Raise error={channel.error} />}
    </>
  );
}

interface PinnedProps {
  readonly channel: OpenChannel;
  readonly seek: (message: string) => void;
}

/** Renders nothing while no message is pinned. Messages are pinned from their own menu. */
function Pinned({ channel, seek }: PinnedProps) {
  const pinned = useObservable(channel.pinned);
  if (pinned.length === 0) return null;
  return <PinnedMessages channel={channel} seek={seek} />;
}

async function restorePosition(channel: OpenChannel): Promise<OpenChannel> {
  const place = placeIn(channel.id);
  // If the saved position cannot be loaded, the channel opens at its default position.
  if (place !== undefined) await channel.reach(place.message).catch(() => undefined);
  return channel;
}

function close(channel: OpenChannel): void {
  channel.close();
}

function Raise({ error }: { readonly error: Error }): never {
  throw error;
}

interface ConversationProps {
  readonly parts: readonly ChannelPart[];
  readonly channel: OpenChannel;
  readonly name: string;
  readonly sought: MessageJump | undefined;
  readonly seek: (message: string) => void;
}

const Conversation = memo(function Conversation({
  parts,
  channel,
  name,
  sought: jumpTarget,
  seek,
}: ConversationProps) {
  const conversation = useObservable(useSpace().conversation);
  const mayWrite = useMayWrite();
  const mayPost = useMayPost(channel.id);
  const [sent, setSent] = useState(0);
  const [asked, setAsked] = useState(0);
  const beside = useObservable(draftBesideThread);
  const drafting = beside?.channel === channel ? beside.drafting : channel;
  const edited = useShown(drafting.draft, ({ edit }) => edit?.message);
  const lacksSuccessor = useObservable(useSpace().people.lacksSuccessor);
  const hasComposer = mayPost && (conversation?.isDeserted !== true || edited !== undefined);
  const write = useCallback(
    (kind: WritingKind, message: string) => {
      startReplyOrEdit(drafting, kind, message);
      setAsked((count) => count + 1);
    },
    [drafting],
  );
  useEffect(() => {
    const checkReplyRequest = () => {
      const wanted = replyRequest.get();
      if (wanted?.channel !== channel.id) return;
      replyRequest.set(undefined);
      write("answer", wanted.name);
    };
    // A reply may have been requested before the channel was open.
    const timer = setTimeout(checkReplyRequest);
    const undo = replyRequest.subscribe(checkReplyRequest);
    return () => {
      clearTimeout(timer);
      undo();
    };
  }, [channel, write]);
  const conversing = useMemo(() => {
    const about = (kind: WritingKind, { key }: Message) => write(kind, channel.nameOf(key) ?? key);
    return { write: about, seek };
  }, [channel, write, seek]);
  const mentionable = useMentionable();
  const [isDropping, setDropping] = useState(false);
  const [app, space] = [useApp(), useSpace()];
  // Register the channel so that the message info panel can find it.
  useEffect(() => openChannels.add(channel), [channel]);
  return (
    <ConversingContext value={conversing}>
      <MentionContext value={mentionable}>
        {/* Users who cannot drag can use the attach button or paste. */}
        <div
          className="conversation"
          data-dropping={isDropping || undefined}
          onDragOver={(event) => {
            if (!mayPost || !bringsFiles(event.dataTransfer)) return;
            event.preventDefault();
            setDropping(true);
          }}
          onDragLeave={({ currentTarget, relatedTarget }) => {
            if (!currentTarget.contains(relatedTarget as Node | null)) setDropping(false);
          }}
          onDrop={(event) => {
            setDropping(false);
            if (!mayPost || !bringsFiles(event.dataTransfer)) return;
            event.preventDefault();
            attachingThread.set(undefined);
            choose(app, space, channel.id, event.dataTransfer.files);
          }}
        >
          <MessageList
            key={parts.map(({ id }) => id).join()}
            channel={channel}
            name={name}
            conversation={conversation}
            sent={sent}
            sought={jumpTarget}
          />
          <TypingLine channel={channel.id} parts={parts} />
          <Meanwhile>{hasComposer && lacksSuccessor && <SuccessorOffers mayHide />}</Meanwhile>
          {!hasComposer && (
            <Meanwhile>
              <HeldDraft channel={channel} />
            </Meanwhile>
          )}
          {hasComposer ? (
            <Composer
              // An edit gets a fresh composer with its own text. The draft returns afterwards.
              key={edited}
              channel={channel}
              beside={drafting}
              name={name}
              asked={asked}
              onSent={() => {
                setSent((count) => count + 1);
                mayOfferNotifications.set(true);
              }}
            />
          ) : mayPost ? (
            <Meanwhile>
              <DesertedLine channel={channel.id} />
            </Meanwhile>
          ) : mayWrite ? (
            <p className="channel-readers">{t("Only owners can post in this channel.")}</p>
          ) : (
            <ReaderLine />
          )}
        </div>
      </MentionContext>
    </ConversingContext>
  );
});

function TypingLine({
  channel,
  parts,
}: {
  readonly channel: DocumentId;
  readonly parts: readonly ChannelPart[];
}) {
  const everyone = useMemo(
    () =>
      derived(
        parts.map(({ space }) => space.members),
        (...lists) => lists.flat(),
      ),
    [parts],
  );
  const blocked = useBlocked(useSpace());
  const names = useShown(everyone, (members) =>
    members
      .filter(({ id }) => !blocked.has(id))
      .filter(({ typingIn, isMe }) => parts.some(({ id }) => id === typingIn) && !isMe)
      .map(({ name }) => name),
  );
  return (
    <div className="typing">
      <p className="typing-names" aria-live="polite">
        {typingText(names)}
      </p>
      <RetentionHint channel={channel} />
    </div>
  );
}

function Skeleton() {
  const late = useLate();
  return (
    <div className="conversation" aria-busy="true">
      <div className="log-skeleton" aria-hidden="true">
        {late &&
          ["70%", "45%", "62%", "30%"].map((width) => <span key={width} style={{ width }} />)}
      </div>
    </div>
  );
}
