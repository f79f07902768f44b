/** Keeps the message list's scroll position, follows new messages, and loads more near its ends. */
import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef, useState } from "react";
import type { VirtualizerHandle } from "virtua";
import { t } from "../../language/t.ts";
import { loadedMessagesMax, type Message, type OpenChannel } from "../../runtime/chat/api.ts";
import { announce } from "../../ui/announce.tsx";
import { attempt } from "../../ui/attempt.ts";
import { attention } from "../../ui/attention.ts";
import { afterFrames } from "../../ui/frames.ts";
import { useLate } from "../../ui/observable.ts";
import { placeIn, watchPlace } from "../common/reading-place.ts";
import { type Moves, useMoves } from "./row-moves.ts";
import type { Row } from "./rows.ts";
import { type UnreadLine, useUnreadLine } from "./unread-line.ts";

/** Within this distance of the bottom, the list counts as being at the bottom. */
const bottomPx = 48;
/** How much of the already read messages is shown above the unread line. */
const beforeUnreadPx = 64;
/** The time that a programmatic scroll needs to settle, as virtua measures rows on the way. */
const placedAfterMs = 200;
export const newestNotRead = t("The newest messages could not be loaded. Try again.");
/** While at the bottom, more messages load when an end of the list is within this distance. */
const nearPx = 800;
/** The same distance while the user scrolls. It is large enough to load ahead of a fling. */
const aheadPx = 2_400;

export interface ListContent {
  readonly channel: OpenChannel;
  readonly rows: readonly Row[];
  readonly messages: readonly Message[];
  readonly hasNewer: boolean;
  readonly firstUnread: string | undefined;
  readonly sought: { readonly message: string } | undefined;
}

export interface ListScroll extends Moves {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly list: RefObject<VirtualizerHandle | null>;
  readonly atBottom: RefObject<boolean>;
  readonly abovePx: number;
  readonly measureAbove: React.RefCallback<HTMLElement>;
  /** True if the user is not at the bottom. */
  readonly away: boolean;
  /** True if the bottom is more than a screen away. */
  readonly far: boolean;
  readonly settled: boolean;
  readonly lineAway: UnreadLine["away"];
  readonly unseen: number;
  readonly setUnseen: (count: number) => void;
  readonly toBottom: () => void;
  readonly keepBottom: () => void;
  readonly onScroll: () => void;
}

export function useListScroll(
  { channel, rows, messages, hasNewer, firstUnread, sought }: ListContent,
  sent: number,
  olderComing: boolean,
): ListScroll {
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
    // A page that arrived before the newest messages would end the following.
    if (isFollowing.current) return;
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

  return {
    scroller,
    list,
    atBottom,
    part,
    shift,
    abovePx,
    measureAbove,
    away,
    far,
    settled,
    lineAway,
    unseen,
    setUnseen,
    toBottom,
    keepBottom,
    onScroll,
  };
}

export const rowIn = (list: HTMLElement | null, key: string): HTMLElement | null | undefined =>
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
