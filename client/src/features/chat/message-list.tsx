/**
 * The virtualised message list of a channel. It holds its position while older messages load, and
 * follows new messages if the user is at the bottom. Arrow keys move between messages.
 */
import {
  Fragment,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { ArrowDown, ArrowUp } from "lucide-react";
import { Virtualizer, type VirtualizerHandle } from "virtua";
import { t } from "../../language/t.ts";
import {
  type ConversationRow,
  loadedMessagesMax,
  type OpenChannel,
} from "../../runtime/chat/api.ts";
import { announce } from "../../ui/announce.tsx";
import { SpaceContext, useSpace, useAppNavigation } from "../common/app-context.ts";
import { attention } from "../../ui/attention.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { letterOf } from "../../ui/keys.ts";
import { formatNames } from "../../language/formatting.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useLate, useNow, useObservable } from "../../ui/observable.ts";
import { formatDay } from "../../ui/time-text.ts";
import { RetentionLine, useChannelRetention } from "./channel-retention.tsx";
import { EventLines, useSpaceEvents } from "./event-lines.tsx";
import { useFocusKept } from "./focus-kept.ts";
import { type MessageInChannel, useMessageKeys } from "./message-keys.ts";
import { MessageRow, type MessageRowProps } from "./message-row.tsx";
import { placeIn, watchPlace } from "../common/reading-place.ts";
import { rowsOf, type Row } from "./rows.ts";
import { useMoves } from "./row-moves.ts";
import { TouchGestures } from "./touch-gestures.tsx";
import { useUnreadLine } from "./unread-line.ts";
import { useReadWatch } from "./use-read-watch.ts";
import { useConversing } from "../common/writing.ts";
import { afterFrames } from "../../ui/frames.ts";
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

/** Within this distance of the bottom, the list counts as being at the bottom. */
const bottomPx = 48;
/** How much of the already read messages is shown above the unread line. */
const beforeUnreadPx = 64;
const none: readonly number[] = [];
/** The time that a programmatic scroll needs to settle, as virtua measures rows on the way. */
const placedAfterMs = 200;
const newestNotRead = t("The newest messages could not be loaded. Try again.");
/** While at the bottom, more messages load when an end of the list is within this distance. */
const nearPx = 800;
/** The same distance while the user scrolls. It is large enough to load ahead of a fling. */
const aheadPx = 2_400;

export function MessageList({ channel, name, conversation, sent, sought }: MessageListProps) {
  const { show, setSide } = useAppNavigation();
  const { tag: space } = useSpace();
  const { seek } = useConversing();
  const onMessageKey = useMessageKeys(channel.id);
  const messages = useObservable(channel.messages);
  const hasOlder = useObservable(channel.hasOlder);
  const hasNewer = useObservable(channel.hasNewer);
  const olderComing = useObservable(channel.olderComing);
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

  const scroller = useRef<HTMLDivElement>(null);
  const list = useRef<VirtualizerHandle>(null);
  const atBottom = useRef(true);
  /** The offset of the last programmatic scroll, or "pending" until a new row is measured. */
  const autoScrollTop = useRef<number | "pending">(undefined);
  const { part, shift } = useMoves(rows, () =>
    atBottom.current ? undefined : list.current?.findItemIndex(list.current.scrollOffset),
  );
  // Virtua measures from the scroller's top, and omits visible rows without the header's height.
  const [abovePx, measureAbove] = useHeight();
  // A restored position may be the result of an earlier jump, so it is treated like one.
  const [leftAt] = useState(() => placeIn(channel.id)?.message);
  const watch = useReadWatch(channel, attention, sought ? channel.nameOf(sought.message) : leftAt);

  // Scroll position

  const [far, setFar] = useState(false);
  const [away, setAway] = useState(false);
  const settled = useLate(1_000);
  const [unseen, setUnseen] = useState(0);
  // Avoid virtua's `scrollToIndex`, which keeps adjusting for a while and would pull back a user
  // who scrolls away.
  const toBottom = useCallback(() => {
    const element = scroller.current;
    if (element === null) return;
    atBottom.current = true;
    element.scrollTop = element.scrollHeight;
    autoScrollTop.current = element.scrollTop;
  }, []);
  const keepBottom = useCallback(() => {
    if (atBottom.current) toBottom();
  }, [toBottom]);

  const {
    away: lineAway,
    look: lookForLine,
    missed: missedLine,
  } = useUnreadLine(firstUnread, rows, scroller, list);
  const placed = useRef(false);
  useLayoutEffect(() => {
    if (placed.current || rows.length === 0) return;
    placed.current = true;
    const unread = rows.findIndex((row) => row.kind === "unread");
    const place = placeIn(channel.id);
    const left = place ? rows.findIndex(({ key }) => channel.nameOf(key) === place.message) : -1;
    if (left < 0 && unread < 0) return toBottom();
    atBottom.current = false;
    const [index, offset] = left < 0 ? [unread, -beforeUnreadPx] : [left, place?.abovePx ?? 0];
    list.current?.scrollToIndex(index, { align: "start", offset });
  }, [rows, channel, toBottom]);
  useLayoutEffect(() => {
    const element = scroller.current;
    return element === null ? undefined : watchPlace(channel, element, () => atBottom.current);
  }, [channel]);

  // The header grows when its events load.
  useLayoutEffect(keepBottom, [abovePx, keepBottom]);

  // Another range was loaded. Scroll to the bottom if it includes the newest message.
  useLayoutEffect(() => {
    if (part === 0) return;
    mayLoad.current = false;
    if (!channel.hasNewer.get()) toBottom();
  }, [part, channel, toBottom]);

  const lastKey = messages.at(-1)?.key;
  const newestOwnKey = hasNewer ? undefined : messages.findLast(({ isMine }) => isMine)?.key;
  const previousLast = useRef({ messages, hasNewer });
  /** The newest messages are loading for a user at the bottom, whom shifting rows must not move. */
  const isFollowing = useRef(false);
  useLayoutEffect(() => {
    const previous = previousLast.current;
    previousLast.current = { messages, hasNewer };
    const previousKey = previous.messages.at(-1)?.key;
    const wasAt = messages.findIndex(({ key }) => key === previousKey);
    // More messages arrived than the loaded range holds. Load the newest if the user is at the
    // bottom and did not jump elsewhere. Earlier messages can push the previous last one out.
    const hasOverflowed =
      messages.length >= loadedMessagesMax || (!previous.hasNewer && wasAt >= 0);
    isFollowing.current = hasNewer && hasOverflowed && atBottom.current && attention.get();
    if (isFollowing.current) {
      const reading = channel.toNewest();
      reading.catch(() => (isFollowing.current = false));
      return attempt(reading, newestNotRead);
    }
    // Messages loaded by scrolling down are not new arrivals.
    if (previousKey === lastKey || previous.hasNewer || hasNewer) return;
    // The previous last message may have been removed.
    const known = new Set(wasAt < 0 ? previous.messages.map(({ key }) => key) : []);
    const from = wasAt < 0 ? messages.findLastIndex(({ key }) => known.has(key)) : wasAt;
    const arrived = messages.slice(from + 1).filter(({ isMine }) => !isMine).length;
    const last = messages.at(-1);
    if (atBottom.current && attention.get() && last?.pending && rowIn(scroller.current, last.key)) {
      // `onResize` scrolls before the next paint. Scrolling to the estimated height first would cost an extra layout.
      autoScrollTop.current = "pending";
      // A row that was measured before causes no resize.
      void afterFrames(2).then(() => autoScrollTop.current === "pending" && keepBottom());
    } else if (atBottom.current) {
      toBottom();
      const missedPx = missedLine();
      if (missedPx > 0 && scroller.current !== null) {
        atBottom.current = false;
        scroller.current.scrollTop -= missedPx;
      }
    } else if (arrived > 0) {
      setUnseen((count) => count + arrived);
      announce(
        t("{count, plural, one {# new message} other {# new messages}} below", { count: arrived }),
      );
    }
  }, [lastKey, hasNewer, messages, channel, toBottom, keepBottom, missedLine]);

  useLayoutEffect(() => {
    if (sent === 0) return;
    // An earlier jump may still be adjusting, and would pull the list back.
    list.current?.cancelScroll();
    // If the list is already at the bottom, the effect above follows the new message.
    if (!atBottom.current) toBottom();
  }, [sent, toBottom]);

  const loading = useRef(false);
  /** False while a programmatic scroll settles, because rows loaded above would move its target. */
  const mayLoad = useRef(false);
  const loadMore = useCallback(() => {
    const element = scroller.current;
    if (!mayLoad.current || loading.current || element === null) return;
    const withinPx = atBottom.current ? nearPx : aheadPx;
    const toOlderPx = channel.hasOlder.get() ? element.scrollTop : Infinity;
    const toNewerPx = channel.hasNewer.get() ? distanceToBottom(element) : Infinity;
    if (Math.min(toOlderPx, toNewerPx) >= withinPx) return;
    // Load at the nearer end, because the other end may have nothing available yet.
    const isNearTop = toOlderPx <= toNewerPx;
    loading.current = true;
    const more = (isNearTop ? channel.loadOlder() : channel.loadNewer()).finally(() => {
      loading.current = false;
    });
    attempt(more, t("More messages could not be loaded. Scroll to try again."));
  }, [channel]);

  const onScroll = useCallback(() => {
    const element = scroller.current;
    if (element === null || isFollowing.current) return;
    // The event for a programmatic scroll arrives a frame later. If the list has grown since, the
    // user still counts as being at the bottom.
    if (autoScrollTop.current === "pending" || autoScrollTop.current === element.scrollTop)
      keepBottom();
    const below = distanceToBottom(element);
    atBottom.current = below <= bottomPx && !channel.hasNewer.get();
    setAway(!atBottom.current);
    setFar(below > element.clientHeight);
    if (atBottom.current) setUnseen(0);
    lookForLine();
    loadMore();
  }, [channel, keepBottom, lookForLine, loadMore]);
  // No scroll event fires if the list starts near the top, jumps to its current position, or fits
  // on screen. Check after a delay instead.
  useEffect(() => {
    const timer = setTimeout(() => {
      mayLoad.current = true;
      if (!atBottom.current) return onScroll();
      lookForLine();
      loadMore();
    }, placedAfterMs);
    return () => clearTimeout(timer);
  }, [rows, olderComing, sought, onScroll, loadMore, lookForLine]);

  // Keyboard navigation

  const [active, setActive] = useState<string>();
  const hasRow = (key: string | undefined) =>
    key !== undefined && rows.some((row) => row.key === key);
  // Tabbing into the list must not skip past unread messages.
  const activeKey = [active, away ? firstUnread : undefined].find(hasRow) ?? lastKey;
  const activeIndex = rows.findIndex(({ key }) => key === activeKey);
  /** The message to focus once rendered. It is also the active row, which keeps it mounted. */
  const [pendingFocus, setPendingFocus] = useState<string>();
  const focusRow = useCallback(
    (index: number, align: "nearest" | "center" = "nearest") => {
      const row = rows[index];
      if (row === undefined || row.kind !== "message") return;
      setActive(row.key);
      setPendingFocus(row.key);
      list.current?.scrollToIndex(index, { align });
    },
    [rows],
  );
  const onFocusGone = useCallback((key: string) => {
    setActive(key);
    setPendingFocus(key);
  }, []);
  const focusWatch = useFocusKept(rows, active, onFocusGone);
  const toNewest = () => {
    // The button is about to disappear, so keyboard focus has to move to a message.
    const isByKeys = document.activeElement?.matches(":focus-visible") === true;
    list.current?.cancelScroll();
    if (!hasNewer) toBottom();
    setUnseen(0);
    const arriving = (hasNewer ? channel.toNewest() : Promise.resolve()).then(() => {
      if (!isByKeys) return;
      setActive(undefined);
      setPendingFocus(channel.messages.get().at(-1)?.key);
    });
    attempt(arriving, newestNotRead);
  };
  const handledJump = useRef<MessageJump>(undefined);
  useEffect(() => {
    const index = rows.findIndex(({ key }) => key === sought?.message);
    if (index < 0 || handledJump.current === sought) return;
    handledJump.current = sought;
    atBottom.current = false;
    focusRow(index, "center");
  }, [sought, rows, focusRow]);
  useEffect(() => {
    if (pendingFocus === undefined) return;
    let frame = 0;
    // Retry, because a distant message is rendered and made visible a few frames after the scroll.
    const focus = (triesLeft: number) => {
      const row = rowIn(scroller.current, pendingFocus);
      row?.focus({ preventScroll: true });
      if (triesLeft === 0 || (row && row === document.activeElement)) setPendingFocus(undefined);
      else frame = requestAnimationFrame(() => focus(triesLeft - 1));
    };
    focus(30);
    return () => cancelAnimationFrame(frame);
  }, [pendingFocus]);
  const find = (key: string | undefined): MessageInChannel | undefined => {
    const message = messages.find((each) => each.key === key);
    return message && { message, channel: channel.partOf?.(message.key) ?? channel };
  };
  /** True after Page Up or Page Down, which scroll without moving the focus. */
  const isPaged = useRef(false);
  const onKeyDown = (event: React.KeyboardEvent) => {
    // Ignore key events that bubble through React portals from a row's popovers.
    if (!event.currentTarget.contains(event.target as Node)) return;
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const step = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity }[event.key];
    if (event.key === "PageUp" || event.key === "PageDown") isPaged.current = true;
    else if (step !== undefined) {
      event.preventDefault();
      const from =
        isPaged.current && list.current ? intoView(list.current, activeIndex, step) : activeIndex;
      isPaged.current = false;
      focusRow(nextMessage(rows, from, step));
    } else if (letterOf(event.nativeEvent) === "v" && event.shiftKey && activeKey !== undefined) {
      event.preventDefault();
      setSide({ kind: "message", message: activeKey });
    } else if (event.target instanceof HTMLElement && event.target.matches("[data-message]")) {
      const target = find(activeKey);
      if (target !== undefined) onMessageKey(event, target);
    }
  };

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
        aria-live={settled && !away ? "polite" : "off"}
        aria-relevant="additions"
        onScroll={onScroll}
        onKeyDown={onKeyDown}
        {...focusWatch}
      >
        <div className="log-fill">
          {(!hasOlder || olderComing) && (
            <div ref={measureAbove}>
              {!hasOlder && (
                <Beginning name={name} empty={messages.length === 0} conversation={conversation} />
              )}
              {!hasOlder && (
                <EventLines events={events?.get(undefined)} afterMs={nowMs} nowMs={nowMs} />
              )}
              {olderComing && <OlderComing empty={messages.length === 0} />}
            </div>
          )}
        </div>
        <Virtualizer
          key={part}
          ref={list}
          data={rows}
          shift={shift}
          scrollRef={scroller}
          startMargin={abovePx}
          keepMounted={activeIndex < 0 ? none : [activeIndex]}
          // Stay at the bottom when rows are measured, the composer grows or a keyboard opens.
          onResize={keepBottom}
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
                      onFocus={setActive}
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
      <TouchGestures list={scroller} channel={channel.id} find={find} />
      {lineAway === "above" && <div className="log-jump log-jump-up">{toFirstUnread}</div>}
      <div className="log-jump">
        {lineAway === "below" && toFirstUnread}
        {(far || hasNewer || unseen > 0) && (
          <Button size="small" icon={<ArrowDown aria-hidden />} onPress={toNewest}>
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

function Beginning({
  name,
  empty,
  conversation,
}: Pick<MessageListProps, "name" | "conversation"> & { readonly empty: boolean }) {
  const mayWrite = useMayWrite();
  const others = conversation?.others.map((other) => other.called || t("a new member"));
  return (
    <div className="log-beginning">
      <p className="log-beginning-title">
        {conversation?.kind === "direct"
          ? t("This is the beginning of your conversation")
          : t("This is the beginning of {channel}", {
              channel: conversation === undefined ? `#${name}` : name,
            })}
      </p>
      {others !== undefined && (
        <p>
          {others.length > 0
            ? t("Only you and {names} can read it.", { names: formatNames(others) })
            : t("Only you can read it.")}
        </p>
      )}
      <p>
        {empty &&
          (mayWrite
            ? t("Say hello. If you are offline, your message is sent when you reconnect.")
            : t("No messages yet."))}
      </p>
    </div>
  );
}

function OlderComing({ empty }: { readonly empty: boolean }) {
  return (
    <div className="log-beginning">
      <p>
        {empty
          ? t("Messages are still arriving. Stay connected to receive them.")
          : t("Older messages are still arriving. Stay connected to receive them.")}
      </p>
    </div>
  );
}

function nextMessage(rows: readonly Row[], here: number, step: number): number {
  if (step === -Infinity) return rows.findIndex(({ kind }) => kind === "message");
  if (step === Infinity) return rows.findLastIndex(({ kind }) => kind === "message");
  for (let index = here + step; index >= 0 && index < rows.length; index += step) {
    if (rows[index]?.kind === "message") return index;
  }
  return here;
}

/** The index from which one `step` lands on a visible row, or `index` if its row is visible. */
function intoView(list: VirtualizerHandle, index: number, step: number): number {
  const first = list.findItemIndex(list.scrollOffset);
  const last = list.findItemIndex(list.scrollOffset + list.viewportSize - 1);
  if (first <= index && index <= last) return index;
  return step < 0 ? last + 1 : first - 1;
}

const rowIn = (list: HTMLElement | null, key: string): HTMLElement | null | undefined =>
  list?.querySelector<HTMLElement>(`[data-message="${CSS.escape(key)}"]`);

const distanceToBottom = ({ scrollHeight, scrollTop, clientHeight }: HTMLElement): number =>
  scrollHeight - scrollTop - clientHeight;

/** Returns the height of an element (0 while it is unmounted) and the ref to attach to it. */
function useHeight(): readonly [number, React.RefCallback<HTMLElement>] {
  const [heightPx, setHeightPx] = useState(0);
  const ref = useCallback((element: HTMLElement) => {
    const measure = () => setHeightPx(element.offsetHeight);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => {
      observer.disconnect();
      setHeightPx(0);
    };
  }, []);
  return [heightPx, ref];
}
