/** Recognises a swipe and a long press on the messages of a list, with listeners on the list alone. */

export interface GestureHandlers {
  /** Returns what a gesture on the message with this key does. Undefined if it does nothing. */
  readonly swipe: (key: string) => (() => void) | undefined;
  readonly hold: (key: string) => (() => void) | undefined;
}

/** Shorter than the browsers' own long press. */
export const holdMs = 400;
/** A finger that moves less than this is at rest. */
const slopPx = 10;
/** A swipe of this length replies when it ends. */
const replyPx = 56;
const dragPxMax = 72;
/** A swipe from the edge of the screen is the system's Back gesture. */
const edgePx = 24;
/** These keep the browser's own gestures. */
// Untranslated: a selector.
const nativeTargets = "a, input, audio, video, [role=toolbar]";

interface Press {
  readonly row: HTMLElement;
  readonly key: string;
  readonly start: PointerEvent;
  readonly timer: ReturnType<typeof setTimeout>;
  /** Set once the press has become a swipe. */
  onSwiped?: (() => void) | undefined;
}

/** Returns a function that stops watching. The list needs `touch-action: pan-y`. */
export function watchGestures(list: HTMLElement, handlers: GestureHandlers): () => void {
  let press: Press | undefined;
  /** The current touch has been a gesture, so it must not also be a tap. */
  let isConsumed = false;

  const end = (): void => {
    clearTimeout(press?.timer);
    press?.row.style.removeProperty("translate");
    press?.row.removeAttribute("data-swipe");
    press = undefined;
  };
  const hold = (key: string): void => {
    end();
    const onHeld = handlers.hold(key);
    isConsumed = onHeld !== undefined;
    onHeld?.();
  };
  const onDown = (start: PointerEvent): void => {
    end();
    isConsumed = false;
    const { target, pointerType, isPrimary } = start;
    if (pointerType === "mouse" || !isPrimary || !(target instanceof Element)) return;
    const row = target.closest<HTMLElement>("[data-message]");
    const key = row?.dataset["message"];
    if (!row || key === undefined || target.closest(nativeTargets)) return;
    press = { row, key, start, timer: setTimeout(() => hold(key), holdMs) };
  };
  const onMove = ({ pointerId, clientX, clientY }: PointerEvent): void => {
    if (press?.start.pointerId !== pointerId) return;
    const { row, key, start } = press;
    const forward = list.matches(":dir(rtl)") ? -1 : 1;
    const alongPx = (clientX - start.clientX) * forward;
    const acrossPx = Math.abs(clientY - start.clientY);
    if (press.onSwiped === undefined) {
      if (Math.hypot(alongPx, acrossPx) < slopPx) return;
      clearTimeout(press.timer);
      const isAtEdge = Math.min(start.clientX, innerWidth - start.clientX) < edgePx;
      press.onSwiped = alongPx > acrossPx && !isAtEdge ? handlers.swipe(key) : undefined;
      if (press.onSwiped === undefined) return end();
      isConsumed = true;
    }
    row.style.translate = `${Math.max(0, Math.min(dragPxMax, alongPx)) * forward}px`;
    row.dataset["swipe"] = alongPx >= replyPx ? "far" : "near";
  };
  const onUp = (): void => {
    const onSwiped = press?.row.dataset["swipe"] === "far" ? press.onSwiped : undefined;
    end();
    onSwiped?.();
  };
  const onTouchEnd = (event: TouchEvent): void => {
    // Otherwise a click would follow, on whatever the gesture has put under the finger.
    if (isConsumed && event.cancelable) event.preventDefault();
    isConsumed = false;
  };
  const onContextMenu = (event: Event): void => {
    // The system's delay for a long press can be set shorter than `holdMs`.
    if (press !== undefined && press.onSwiped === undefined) hold(press.key);
    if (isConsumed) event.preventDefault();
  };

  const quit = new AbortController();
  const { signal } = quit;
  list.addEventListener("pointerdown", onDown, { signal });
  list.addEventListener("pointermove", onMove, { signal });
  list.addEventListener("pointerup", onUp, { signal });
  list.addEventListener("pointercancel", end, { signal });
  list.addEventListener("touchend", onTouchEnd, { signal });
  // After a long press, this event goes to the dialog that has opened.
  addEventListener("contextmenu", onContextMenu, { signal });
  return () => {
    quit.abort();
    end();
  };
}
