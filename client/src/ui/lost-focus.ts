/**
 * What has the focus may go: a note into the trash, a list on a phone, the button of a dialog that has closed. The
 * browser then gives it to nobody; a screen reader falls silent, and Tab may begin at the top (WCAG 2.4.3). Views that
 * know where it should go see to that themselves (`Fleeting`). This is for all others: it goes to the nearest part of the page
 * that is still there. Never to a neighbour, on which the same key pressed twice would act as well.
 * It does not notice what goes while it is scrolled out of sight, nor a button that is disabled.
 */
import { afterFrames } from "./frames.ts";
import { isInOverlay } from "./keys.ts";

const parts = 'main, section, [role="dialog"], [role="log"], [data-region]';

/** Begins to watch; returns its own undo. */
export function watchLostFocus(): () => void {
  /** Who points sees where they are, and a field that took the focus would open a phone's keyboard. */
  let isByKeys = false;
  /** What had it last, and the parts around that: once it has gone nothing tells where it stood. */
  let inOverlay: readonly HTMLElement[] = [];
  let inPage: readonly HTMLElement[] = [];

  const rescue = (): void => {
    if (!isByKeys || document.activeElement !== document.body) return;
    // Only out of sight: it was left on purpose, and would get the keys that are meant to scroll.
    if ((inOverlay[0] ?? inPage[0])?.getClientRects().length) return;
    [...inOverlay, ...inPage, ...document.querySelectorAll("main")].some(takesFocus);
  };
  // No event tells that an element was taken out or hidden, and this costs nothing while people type.
  const observer = new IntersectionObserver((changes) => {
    if (changes.at(-1)?.isIntersecting === false) void afterFrames(2).then(rescue);
  });
  const follow = (): void => {
    const focused = document.activeElement;
    if (!(focused instanceof HTMLElement) || focused === document.body) return;
    if (isInOverlay(focused)) inOverlay = withParts(focused);
    else [inOverlay, inPage] = [[], withParts(focused)];
    observer.disconnect();
    observer.observe(focused);
  };

  const watching = new AbortController();
  const options = { capture: true, signal: watching.signal };
  addEventListener("keydown", () => (isByKeys = true), options);
  addEventListener("pointerdown", () => (isByKeys = false), options);
  addEventListener("focusin", follow, options);
  follow();
  return () => {
    isByKeys = false;
    watching.abort();
    observer.disconnect();
  };
}

/** From the inside out. */
function withParts(element: HTMLElement): readonly HTMLElement[] {
  const around = element.parentElement?.closest<HTMLElement>(parts);
  return around ? [element, ...withParts(around)] : [element];
}

/** Not what is gone, hidden, or behind a dialog. A part can be focused for as long as it has the focus. */
export function takesFocus(element: HTMLElement): boolean {
  const isLent = element.matches(parts) && !element.hasAttribute("tabindex");
  if (isLent) element.tabIndex = -1;
  element.focus({ preventScroll: true });
  const giveBack = (): void => {
    // Also the window may have lost it, and gets it back.
    if (document.activeElement === element)
      element.addEventListener("blur", giveBack, { once: true });
    else element.removeAttribute("tabindex");
  };
  if (isLent) giveBack();
  return document.activeElement === element;
}
