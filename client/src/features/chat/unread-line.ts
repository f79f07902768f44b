/** The line before new messages: where it is from here, until somebody has come to it. */
import { type RefObject, useCallback, useEffect, useRef, useState } from "react";
import type { VirtualizerHandle } from "virtua";
import { attention } from "../../ui/attention.ts";
import { useObservable } from "../../ui/observable.ts";
import type { Row } from "./rows.ts";

/** So much of the list below the line is needed to see it. */
const seenPx = 40;
/** Who is led past it on their way elsewhere has not come to it. */
const seenAfterMs = 1_000;

export interface UnreadLine {
  /** Undefined where it is in view, or was. */
  readonly away: "above" | "below" | undefined;
  /** To be called whenever the list has moved. */
  readonly look: () => void;
  /** How far above the view the line is, if nobody looked while it left. */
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

  /** The message whose line somebody has left above while they looked: nothing leads back there by itself. */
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
