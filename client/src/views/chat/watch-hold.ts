/** Recognises a finger that holds a button, and may slide off it. A tap stays a click. */
import { holdMs } from "./watch-gestures.ts";

export interface HoldHandlers {
  readonly onHold: () => void;
  /** Called for each move during a hold, with whether the finger has slid away. */
  readonly onSlide: (isAway: boolean) => void;
  /** A hold is interrupted when the system takes the touch, for example to show a prompt. */
  readonly onEnd: (how: "released" | "released away" | "interrupted") => void;
}

/** A resting thumb drifts, so it must go well beyond the button. */
const awayPx = 80;

/** Returns a function that stops watching. The button needs `touch-action: none`. */
export function watchHold(button: HTMLElement, handlers: HoldHandlers): () => void {
  let start: PointerEvent | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Stays true after the release, for the touch event that follows it. */
  let isHold = false;

  const isAway = ({ clientX, clientY }: PointerEvent): boolean =>
    start !== undefined && Math.hypot(clientX - start.clientX, clientY - start.clientY) > awayPx;
  const onDown = (event: PointerEvent): void => {
    if (start !== undefined) return;
    isHold = false;
    if (event.pointerType === "mouse") return;
    start = event;
    timer = setTimeout(() => {
      isHold = true;
      handlers.onHold();
    }, holdMs);
  };
  const onMove = (event: PointerEvent): void => {
    if (event.pointerId !== start?.pointerId) return;
    if (isHold) handlers.onSlide(isAway(event));
    else if (isAway(event)) clearTimeout(timer);
  };
  const onEnd = (event: PointerEvent): void => {
    if (event.pointerId !== start?.pointerId) return;
    const release = isAway(event) ? "released away" : "released";
    clearTimeout(timer);
    start = undefined;
    if (isHold) handlers.onEnd(event.type === "pointerup" ? release : "interrupted");
  };
  const onTouchEnd = (event: TouchEvent): void => {
    // Otherwise a click would follow, on whatever the release has put under the finger.
    if (isHold && event.cancelable) event.preventDefault();
  };
  const onContextMenu = (event: Event): void => {
    if (start !== undefined) event.preventDefault();
  };

  const quit = new AbortController();
  const { signal } = quit;
  button.addEventListener("pointerdown", onDown, { signal });
  button.addEventListener("pointermove", onMove, { signal });
  button.addEventListener("pointerup", onEnd, { signal });
  button.addEventListener("pointercancel", onEnd, { signal });
  button.addEventListener("touchend", onTouchEnd, { signal });
  addEventListener("contextmenu", onContextMenu, { signal });
  return () => {
    quit.abort();
    clearTimeout(timer);
  };
}
