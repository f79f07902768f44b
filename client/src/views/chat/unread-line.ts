/** Tracks whether the line above the first unread message is off screen, until it is seen. */
import { type RefObject, useCallback, useEffect, useRef, useState } from "react";
import type { VirtualizerHandle } from "virtua";
import { attention } from "../../ui/attention.ts";
import { useObservable } from "../../ui/observable.ts";
import type { Row } from "./rows.ts";

/** The line counts as visible only if this much of the list shows below it. */
const seenPx = 40;
/** How long the line must be visible to count as seen. Passing it during a jump does not count. */
const seenAfterMs = 1_000;

export interface UnreadLine {
  /** The direction of the line. Undefined if it is visible or has been seen. */
  readonly away: "above" | "below" | undefined;
  /** Updates `away`. Call it after every scroll. */
  readonly look: () => void;
  /** Pixels that the line is above the viewport if it scrolled out unwatched, otherwise 0. */
  readonly missed: () => number;
}

export function useUnreadLine(
  firstUnread: string | undefined,
  rows: readonly Row[],
  scroller: RefObject<HTMLElement | null>,
  list: RefObject<VirtualizerHandle | null>,
): UnreadLine {
  const index = rows.findIndex(({ kind }) => kind === "unread");
  const [place, setPlace] = useState<"above" | "here" | "below">();
  const [seen, setSeen] = useState<string>();
  const looking = useObservable(attention);

  const top = useCallback((): number | undefined => {
    const [element, handle] = [scroller.current, list.current];
    if (element === null || handle === null || index < 0) return undefined;
    const fill = element.firstElementChild?.clientHeight ?? 0;
    return fill + handle.getItemOffset(index) - element.scrollTop;
  }, [scroller, list, index]);

  /**
   * The first unread message, if its line scrolled off the top while the user was looking. The list
   * then never scrolls back to it automatically.
   */
  const passed = useRef<string>(undefined);
  const look = useCallback(() => {
    const [from, height] = [top(), scroller.current?.clientHeight ?? 0];
    if (from !== undefined && attention.get()) passed.current = from < -1 ? firstUnread : undefined;
    if (from === undefined || from < -1) setPlace("above");
    else setPlace(from > height - seenPx ? "below" : "here");
  }, [top, scroller, firstUnread]);
  useEffect(() => {
    if (place !== "here" || !looking) return;
    const timer = setTimeout(() => setSeen(firstUnread), seenAfterMs);
    return () => clearTimeout(timer);
  }, [place, looking, firstUnread]);

  const missed = useCallback(
    () => (attention.get() || passed.current === firstUnread ? 0 : Math.max(0, -(top() ?? 0))),
    [top, firstUnread],
  );

  const isOver = firstUnread === undefined || firstUnread === seen || place === "here";
  return { away: isOver ? undefined : place, look, missed };
}
