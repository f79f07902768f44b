/** Draws the virtualised message list of a channel. */
import { Fragment, useMemo, useState } from "react";
import { ArrowDown, ArrowUp } from "lucide-react";
import { Virtualizer } from "virtua";
import { t } from "../../language/t.ts";
import type { ConversationRow, OpenChannel } from "../../runtime/chat/api.ts";
import { SpaceContext, useSpace, useAppNavigation } from "../common/app-context.ts";
import { attention } from "../../ui/attention.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatDay } from "../../ui/time-text.ts";
import { RetentionLine, useChannelRetention } from "./channel-retention.tsx";
import { EventLines, useSpaceEvents } from "./event-lines.tsx";
import { Beginning, OlderComing } from "./list-beginning.tsx";
import { useListFocus } from "./list-focus.ts";
import { useListScroll } from "./list-scroll.ts";
import { useMessageKeys } from "./message-keys.ts";
import { MessageRow, type MessageRowProps } from "./message-row.tsx";
import { placeIn } from "../common/reading-place.ts";
import { rowsOf } from "./rows.ts";
import { TouchGestures } from "./touch-gestures.tsx";
import { useReadWatch } from "./use-read-watch.ts";
import { useConversing } from "../common/writing.ts";
import { partsOf } from "../../runtime/conversations/api.ts";
import "./message-list.css";

export interface MessageListProps {
  readonly channel: OpenChannel;
  readonly name: string;
  /** Set if the channel is a conversation. Used to say who can read it. */
  readonly conversation?: ConversationRow | undefined;
  /** The number of messages that the user has sent here. Each increase scrolls to the bottom. */
  readonly sent: number;
  /** The message to scroll to and highlight. */
  readonly sought: MessageJump | undefined;
}

/** A request to jump to a message. An object, so that repeating a jump gives a new value. */
export interface MessageJump {
  readonly message: string;
}

const none: readonly number[] = [];

export function MessageList({ channel, name, conversation, sent, sought }: MessageListProps) {
  const { show } = useAppNavigation();
  const { tag: space } = useSpace();
  const { seek } = useConversing();
  const onMessageKey = useMessageKeys(channel.id);
  const messages = useObservable(channel.messages);
  const hasOlder = useObservable(channel.hasOlder);
  const hasNewer = useObservable(channel.hasNewer);
  const olderComing = useObservable(channel.olderComing);
  const isAtBeginning = !hasOlder && !olderComing;
  const firstUnread = useObservable(channel.firstUnread);
  const retention = useChannelRetention(channel.id);
  const [setAtMs, isForEver] = [retention?.setMs, retention?.days === 0];
  const rows = useMemo(() => {
    const set =
      setAtMs === undefined ? undefined : { atMs: setAtMs, isForEver, hasOlder, hasNewer };
    return rowsOf(messages, firstUnread, set);
  }, [messages, firstUnread, setAtMs, isForEver, hasOlder, hasNewer]);
  // Events load after the messages. They get no rows of their own, so row indexes stay valid.
  const events = useSpaceEvents(channel);
  const nowMs = useNow(60_000);
  const newestOwnKey = hasNewer ? undefined : messages.findLast(({ isMine }) => isMine)?.key;

  // A restored position may be the result of an earlier jump, so it is treated like one.
  const [leftAt] = useState(() => placeIn(channel.id)?.message);
  const watch = useReadWatch(channel, attention, sought ? channel.nameOf(sought.message) : leftAt);

  const content = { channel, rows, messages, hasNewer, firstUnread, sought };
  const scroll = useListScroll(content, sent, olderComing);
  const { scroller, list, measureAbove, lineAway, unseen } = scroll;
  const focus = useListFocus(content, scroll, onMessageKey);
  const { activeKey, activeIndex } = focus;

  const toFirstUnread = firstUnread !== undefined && (
    <Button
      size="small"
      icon={lineAway === "above" ? <ArrowUp aria-hidden /> : <ArrowDown aria-hidden />}
      onPress={() => seek(firstUnread)}
    >
      {t("First unread")}
    </Button>
  );
  return (
    <div className="log-frame">
      {/* The list handles the arrow keys itself and moves the focus between its rows. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions */}
      <div
        ref={scroller}
        className="log"
        role="log"
        // Otherwise Firefox would make the scroller a tab stop before the active message.
        tabIndex={-1}
        aria-label={t("Messages in {channel}", { channel: name })}
        // Announce messages that arrive at the bottom, but not rows rendered by scrolling.
        aria-live={scroll.settled && !scroll.away ? "polite" : "off"}
        aria-relevant="additions"
        onScroll={scroll.onScroll}
        onKeyDown={focus.onKeyDown}
        {...focus.focusWatch}
      >
        <div className="log-fill">
          {(!hasOlder || olderComing) && (
            <div ref={measureAbove}>
              {isAtBeginning && (
                <Beginning name={name} empty={messages.length === 0} conversation={conversation} />
              )}
              {isAtBeginning && (
                <EventLines events={events?.get(undefined)} afterMs={nowMs} nowMs={nowMs} />
              )}
              {olderComing && <OlderComing empty={messages.length === 0} />}
            </div>
          )}
        </div>
        <Virtualizer
          key={scroll.part}
          ref={list}
          data={rows}
          shift={scroll.shift}
          scrollRef={scroller}
          startMargin={scroll.abovePx}
          keepMounted={activeIndex < 0 ? none : [activeIndex]}
          // Stay at the bottom when rows are measured, the composer grows or a keyboard opens.
          onResize={scroll.keepBottom}
        >
          {(row, at) => {
            switch (row.kind) {
              case "day":
                return (
                  <Fragment key={row.key}>
                    <div className="log-day">
                      {/* Not a tab stop, because the whole list is one. Keyboard users have the channel's menu. */}
                      <BareButton
                        className="log-day-button"
                        excludeFromTabOrder
                        onPress={() =>
                          show({ kind: "day", space, channel: channel.id, atMs: row.atMs })
                        }
                      >
                        {formatDay(row.atMs, nowMs)}
                        <span className="visually-hidden">. {t("Jump to date")}</span>
                      </BareButton>
                    </div>
                    <EventLines events={events?.get(row.key)} afterMs={row.atMs} nowMs={nowMs} />
                  </Fragment>
                );
              case "unread":
                return (
                  <div key={row.key} className="log-unread">
                    <span>{t("New")}</span>
                  </div>
                );
              case "stays":
                return retention ? (
                  <RetentionLine key={row.key} stays={retention} />
                ) : (
                  <div key={row.key} />
                );
              case "message":
                return (
                  <Fragment key={row.key}>
                    <RowOfPart
                      channel={channel}
                      message={row.message}
                      opensRun={row.opensRun || events?.has(rows[at - 1]?.key) === true}
                      isStop={row.key === activeKey}
                      isSought={row.key === sought?.message}
                      isFirstUnread={row.key === firstUnread}
                      isNewestOwn={row.key === newestOwnKey}
                      watch={watch}
                      onFocus={focus.setActive}
                    />
                    {events?.has(row.key) && (
                      <EventLines
                        events={events.get(row.key)}
                        afterMs={row.message.atMs}
                        nowMs={nowMs}
                      />
                    )}
                  </Fragment>
                );
            }
          }}
        </Virtualizer>
      </div>
      <TouchGestures list={scroller} channel={channel.id} find={focus.find} />
      {lineAway === "above" && <div className="log-jump log-jump-up">{toFirstUnread}</div>}
      <div className="log-jump">
        {lineAway === "below" && toFirstUnread}
        {(scroll.far || hasNewer || unseen > 0) && (
          <Button size="small" icon={<ArrowDown aria-hidden />} onPress={focus.toNewest}>
            {unseen > 0
              ? t("{count, plural, one {# new} other {# new}}", { count: unseen })
              : t("Newest")}
          </Button>
        )}
      </div>
    </div>
  );
}

/** Duplicate conversations share a list, so this gives a row the space that stores its message. */
function RowOfPart(props: MessageRowProps & { readonly channel: OpenChannel }): React.ReactNode {
  const [{ app }, shown] = [useAppNavigation(), useSpace()];
  const channel = props.channel.partOf?.(props.message.key);
  if (channel === undefined) return <MessageRow {...props} />;
  const part = partsOf(app, shown, props.channel.id).find(({ id }) => id === channel.id);
  return (
    <SpaceContext value={part?.space ?? shown}>
      <MessageRow {...props} channel={channel} />
    </SpaceContext>
  );
}
