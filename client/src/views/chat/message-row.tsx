/** One message in the list, with its quote, text, files, reactions and delivery status. */
import { memo, useContext, useEffect, useId, useMemo, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import { withByline } from "../../model/chat/byline.ts";
import { isCallMessage } from "../../model/chat/call-messages.ts";
import { importedText } from "../../model/chat/imported.ts";
import { reactionsBesideVotes } from "../../model/chat/reactions.ts";
import { noticeIn } from "../../model/chat/statements.ts";
import type { Message, MessageChannel } from "../../runtime/chat/api.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { hueClass, hueSeed } from "../../ui/hue.ts";
import { Failure } from "../../ui/failure.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useLate, useObservable } from "../../ui/observable.ts";
import { wasFocusedByPointer } from "../../ui/pointer.ts";
import { Shape } from "../../ui/shape.tsx";
import { clockTime } from "../../ui/time-text.ts";
import { AuthorButton } from "./author-button.tsx";
import { Disappears } from "./channel-retention.tsx";
import { MessageQuote, textOrFileNames } from "./message-quote.tsx";
import { MessageReactions } from "./message-reactions.tsx";
import { MentionContext, MessageText } from "./message-content.tsx";
import { removeMessage, showThread } from "../common/writing.ts";
import type { ReadWatch } from "./read-watch.ts";
import { tickOf } from "../common/tick.ts";
import { deletedText, UnlessBlocked } from "../common/moderating.tsx";
import { NoticeUpdate } from "../events/lazy-chat-events.ts";
import { MessageActions } from "./message-actions.tsx";
import { MessagePoll } from "./message-poll.tsx";
import "./message-row.css";

const MessageFiles = later(async () => (await import("../files/message-files.tsx")).MessageFiles);

export interface MessageRowProps {
  readonly channel: MessageChannel;
  readonly message: Message;
  readonly opensRun: boolean;
  /** Whether this message is the list's single tab stop. The arrow keys move the stop. */
  readonly isStop: boolean;
  /** Whether the user just jumped to this message, which highlights it. */
  readonly isSought: boolean;
  readonly isFirstUnread: boolean;
  /** Whether this is the user's newest message, whose tick has words. */
  readonly isNewestOwn?: boolean;
  /** The text of its time, if the time of day is not enough. */
  readonly time?: string;
  readonly watch: ReadWatch;
  readonly onFocus: (key: string) => void;
}

export const MessageRow = memo(function MessageRow({
  channel,
  message,
  opensRun,
  isStop,
  isSought,
  isFirstUnread,
  isNewestOwn = false,
  time = clockTime(message.atMs),
  watch,
  onFocus,
}: MessageRowProps) {
  const element = useRef<HTMLElement>(null);
  const { key, isMine, author, authorName, atMs } = message;
  useEffect(() => {
    if (isMine || element.current === null) return;
    return watch.watch(element.current, key);
  }, [watch, key, isMine]);
  const [isHoveredOrFocused, setHoveredOrFocused] = useState(false);
  const [isOpen, setOpen] = useState(false);
  const hasFocus = useRef(false);
  const hasMouse = useRef(false);
  const isRefocusing = useRef(false);
  useEffect(() => {
    // If the focused menu or reaction was removed, focus the row so the list's keys still work.
    if (hasFocus.current && document.activeElement === document.body) {
      isRefocusing.current = true;
      element.current?.focus({ preventScroll: true });
      isRefocusing.current = false;
    }
  }, [message]);
  useEffect(() => {
    if (!isHoveredOrFocused || isOpen) return;
    // React treats the menu's portal as part of the row, and a closing menu fires no leave or blur
    // event. Check the real state instead.
    const checkFocus = () => {
      const isHeld = element.current?.matches(
        hasMouse.current ? ":hover, :focus-within" : ":focus-within",
      );
      // If the body has the focus, it is about to return to the menu's button.
      if (isHeld === false && document.activeElement !== document.body) setHoveredOrFocused(false);
    };
    checkFocus();
    document.addEventListener("focusin", checkFocus);
    return () => document.removeEventListener("focusin", checkFocus);
  }, [isHoveredOrFocused, isOpen]);
  const { setSide, show } = useAppNavigation();
  const { namesakes } = useContext(MentionContext);
  const textId = useId();
  const { poll } = message;
  const notice = noticeIn(message.statement);
  const reactions = reactionsBesideVotes(message);
  // A call's outcome is stored as an edit, which the user did not make.
  const isEdited = message.earlier.some(
    ({ text }) => !isCallMessage(text) || !isCallMessage(message.text),
  );
  const imported = importedText(message.text);
  // An imported author never gets a member's picture or card, even with a member's name.
  const pictured = imported ? hueSeed(imported.author) : author;
  const looksMine = isMine && !imported;
  const { text, mentions, authorName: byline } = useMemo(() => withByline(message), [message]);
  const namesake = author && namesakes[author];
  return (
    // Focus events tell the list which message is active.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <article
      ref={element}
      className={`message${opensRun ? " message-opens" : ""}${looksMine ? " message-mine" : ""}${
        isSought ? " message-sought" : ""
      }`}
      translate="no"
      data-message={key}
      aria-label={`${isFirstUnread ? `${t("First unread")}. ` : ""}${looksMine ? t("You") : byline}, ${time}`}
      {...(text === "" && !message.isDeleted && message.isBlocked !== true
        ? { "aria-description": textOrFileNames({ ...message, text }) }
        : { "aria-describedby": textId })}
      // The row is focusable, as in the ARIA feed pattern.
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={isStop ? 0 : -1}
      onFocus={({ target, currentTarget }) => {
        hasFocus.current = true;
        // A tap on a photo, player or other control must not put the toolbar over the message above.
        const isForActions =
          target === currentTarget
            ? !isRefocusing.current
            : isOpen || target.closest(".message-actions") !== null;
        setHoveredOrFocused(isForActions || hasMouse.current || !wasFocusedByPointer());
        onFocus(key);
      }}
      onBlur={({ currentTarget, relatedTarget }) => {
        hasFocus.current = false;
        const isUnderMouse = hasMouse.current && currentTarget.matches(":hover");
        if (!isUnderMouse && !currentTarget.contains(relatedTarget)) setHoveredOrFocused(false);
      }}
      onPointerEnter={({ pointerType }) => {
        hasMouse.current = pointerType === "mouse";
        if (hasMouse.current) setHoveredOrFocused(true);
      }}
      onPointerLeave={({ currentTarget, pointerType }) => {
        hasMouse.current = false;
        if (pointerType === "mouse" && !currentTarget.contains(document.activeElement)) {
          setHoveredOrFocused(false);
        }
      }}
    >
      {opensRun && (
        <AuthorButton
          member={imported ? undefined : author}
          className="message-picture"
          aria-hidden
          excludeFromTabOrder
        >
          <Avatar id={pictured} name={imported?.author ?? authorName} size={36} />
        </AuthorButton>
      )}
      {!opensRun && isHoveredOrFocused && (
        <time
          className="message-time message-time-aside"
          aria-live="off"
          dateTime={new Date(atMs).toISOString()}
        >
          {time}
        </time>
      )}
      {opensRun && (
        <p className={`message-head${pictured === undefined ? "" : ` ${hueClass(pictured)}`}`}>
          {imported && <bdi className="message-author">{imported.author}</bdi>}
          <AuthorButton
            member={author}
            className={imported ? "message-importer" : "message-author"}
            excludeFromTabOrder={!isStop}
          >
            {imported ? (
              t("imported from {app} by {name}", {
                app: imported.source,
                name: authorName || t("Somebody"),
              })
            ) : (
              <bdi className="truncated">{authorName || t("Somebody")}</bdi>
            )}
          </AuthorButton>
          {namesake !== undefined && (
            <BareButton
              className="message-keys"
              excludeFromTabOrder={!isStop}
              onPress={() => show({ kind: "compare", member: author })}
            >
              {namesake === "here" ? t("another {name}", { name: authorName }) : t("keys changed")}
            </BareButton>
          )}
          <time className="message-time" dateTime={new Date(atMs).toISOString()}>
            {time}
          </time>
          {message.expiresMs !== undefined && <Disappears />}
        </p>
      )}
      <div className="message-body">
        <UnlessBlocked message={message} id={textId} isStop={isStop}>
          {(message.answers || message.isDeleted || text !== "") && (
            <div className="message-bubble">
              {message.answers && (
                <MessageQuote channel={channel.id} quote={message.answers} isStop={isStop} />
              )}
              {message.isDeleted ? (
                <p className="message-gone" id={textId}>
                  {deletedText(message)}
                  {isMine && <ChangeWaiting channel={channel} message={key} />}
                </p>
              ) : poll ? (
                <Failure title={t("The poll could not be shown")}>
                  <Meanwhile fallback={<MessageText id={textId} text={message.text} />}>
                    <MessagePoll
                      id={textId}
                      channel={channel}
                      message={message}
                      poll={poll}
                      isStop={isStop}
                    />
                  </Meanwhile>
                </Failure>
              ) : (
                text !== "" && (
                  <MessageText
                    id={textId}
                    text={text}
                    mentions={mentions}
                    mayMentionEveryone={message.mayMentionEveryone}
                  />
                )
              )}
              {notice && (
                <Failure title={t("This event could not be read on this device.")}>
                  <Meanwhile fallback={null}>
                    <NoticeUpdate notice={notice} />
                  </Meanwhile>
                </Failure>
              )}
            </div>
          )}
          {message.files.length > 0 && (
            <Failure title={t("The attachments could not be shown")}>
              <Meanwhile fallback={<div className="message-files-coming" />}>
                <MessageFiles
                  channel={message.isBlocked || message.isRefused ? undefined : channel.id}
                  attached={message.files}
                  author={message.author}
                  isStop={isStop}
                />
              </Meanwhile>
            </Failure>
          )}
          {isMine && message.files.length > 0 && (
            <FilesWaiting channel={channel} message={message} isStop={isStop} />
          )}
          {/* Closing a poll or adding text to a files-only message leaves no earlier version, so it needs its own indicator. */}
          {isMine && (poll || message.files.length > 0) && message.earlier.length === 0 && (
            <ChangeWaiting channel={channel} message={key} />
          )}
          {(isEdited || message.isPinned || message.answered > 0) && (
            <p className="message-marks">
              {message.isPinned && t("Pinned")}
              {isEdited && (
                <BareButton
                  className="message-edited"
                  excludeFromTabOrder={!isStop}
                  onPress={() => setSide({ kind: "message", message: key })}
                >
                  {t("edited")}
                  <span className="visually-hidden">. {t("Earlier versions")}</span>
                </BareButton>
              )}
              {isEdited && isMine && <ChangeWaiting channel={channel} message={key} />}
              {message.answered > 0 && (
                <BareButton
                  className="message-edited"
                  excludeFromTabOrder={!isStop}
                  onPress={() => showThread(channel, key, setSide)}
                >
                  {t("{count, plural, one {# reply} other {# replies}}", {
                    count: message.answered,
                  })}
                  <span className="visually-hidden">. {t("View thread")}</span>
                </BareButton>
              )}
            </p>
          )}
          {message.refusedEdit !== undefined && (
            <p className="message-marks">
              {t("Your edit was not applied, because only owners can edit here: “{text}”", {
                text: message.refusedEdit,
              })}
            </p>
          )}
          {message.refusedPin !== undefined && (
            <p className="message-marks">
              {message.refusedPin === "pin"
                ? t("Not pinned, because only owners can change pins here.")
                : t("Not unpinned, because only owners can change pins here.")}
            </p>
          )}
          {reactions.length > 0 && (
            <MessageReactions
              channel={channel}
              message={{ ...message, reactions }}
              isStop={isStop}
            />
          )}
        </UnlessBlocked>
        {(looksMine || isNewestOwn) && (
          <TickButton channel={channel} message={key} isStop={isStop} hasWords={isNewestOwn} />
        )}
      </div>
      {(isHoveredOrFocused || isOpen) && !message.isDeleted && !message.pending && (
        <Failure
          title={t("This menu could not be shown")}
          onClose={() => setHoveredOrFocused(false)}
        >
          <MessageActions channel={channel} message={message} onOpenChange={setOpen} />
        </Failure>
      )}
    </article>
  );
});

const useReceipt = (channel: MessageChannel, message: string) =>
  useObservable(useMemo(() => channel.receipt(message), [channel, message]));

interface TickButtonProps {
  readonly channel: MessageChannel;
  readonly message: string;
  readonly isStop: boolean;
  readonly hasWords: boolean;
}

/**
 * Shows that an edit or deletion has not left this device. The delivery tick covers only the
 * original message and never regresses.
 */
function ChangeWaiting({ channel, message }: Pick<TickButtonProps, "channel" | "message">) {
  const { waitsFor } = useReceipt(channel, message);
  return waitsFor === "change" ? <OnlyHere /> : null;
}

type FilesProps = Pick<MessageRowProps, "channel" | "message" | "isStop">;

function FilesWaiting({ channel, message, isStop }: FilesProps) {
  const { waitsFor } = useReceipt(channel, message.key);
  return waitsFor === "file" ? (
    <StopSending channel={channel} message={message} isStop={isStop} />
  ) : null;
}

/** The button is delayed, because small files finish uploading before it could be pressed. */
function StopSending({ channel, message, isStop }: FilesProps) {
  const mayWrite = useMayWrite();
  if (!useLate(1_000) || !mayWrite) return null;
  return (
    <p className="message-marks">
      <BareButton
        className="message-edited message-stop"
        excludeFromTabOrder={!isStop}
        onPress={() => removeMessage(channel, message)}
      >
        {t("Stop sending and delete the message")}
      </BareButton>
    </p>
  );
}

/** The label is delayed, because it would only flash while a relay is connected. */
function OnlyHere() {
  if (!useLate()) return null;
  return (
    <span className="message-waiting">
      <Shape of="clock" /> {t("waiting to be sent")}
    </span>
  );
}

function TickButton({ channel, message, isStop, hasWords }: TickButtonProps): React.ReactNode {
  const { setSide } = useAppNavigation();
  const receipt = useReceipt(channel, message);
  if (receipt.isUnknown) return null;
  const { glyph, label, sentence } = tickOf(receipt);
  const isLabelled = hasWords || glyph === "alert";
  return (
    <BareButton
      className={`tick tick-${glyph.replace(" ", "-")}${isLabelled ? " tick-labelled" : ""}`}
      excludeFromTabOrder={!isStop}
      // Hidden text would be laid out for every own message and be copied, so use aria-label.
      aria-label={`${sentence.replace(/[.。।]$/, "")}. ${t("Message info")}`}
      tip={{ words: sentence }}
      onPress={() => setSide({ kind: "message", message })}
    >
      {isLabelled && (
        <span className="tick-label" aria-hidden="true">
          {label}
        </span>
      )}
      <Shape of={glyph} />
    </BareButton>
  );
}
