/**
 * Restores the focus when the focused element disappears, such as a trashed note or a closed
 * dialog's button. Otherwise a screen reader goes silent and Tab may restart at the top (WCAG
 * 2.4.3). Views that know a better target use `Fleeting`.
 *
 * The focus moves to the nearest remaining region, never to a sibling, which a repeated key press
 * would act on too. Elements that are disabled, or removed while scrolled out of view, are not
 * detected.
 */
import { afterFrames } from "./frames.ts";
import { isInOverlay } from "./keys.ts";

const parts = 'main, section, [role="dialog"], [role="log"], [data-region]';

/** Starts watching. Returns a function that stops it. */
export function watchLostFocus(): () => void {
  /**
   * Only keyboard users need this. For touch users, focusing a field would open the on-screen
   * keyboard.
   */
  let isByKeys = false;
  /** The last focused element and its enclosing regions, recorded while it is still in the page. */
  let inOverlay: readonly HTMLElement[] = [];
  let inPage: readonly HTMLElement[] = [];

  const rescue = (): void => {
    if (!isByKeys || document.activeElement !== document.body) return;
    // The element was only scrolled out of view. It lost the focus on purpose, and would capture
    // the scroll keys.
    if ((inOverlay[0] ?? inPage[0])?.getClientRects().length) return;
    [...inOverlay, ...inPage, ...document.querySelectorAll("main")].some(takesFocus);
  };
  // No event reports that an element was removed or hidden, and this observer costs nothing during
  // typing.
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

/** The element and its enclosing regions, innermost first. */
function withParts(element: HTMLElement): readonly HTMLElement[] {
  const around = element.parentElement?.closest<HTMLElement>(parts);
  return around ? [element, ...withParts(around)] : [element];
}

/**
 * Tries to focus the element. It fails if that is removed, hidden or behind a dialog. A region gets
 * a temporary tabindex until it loses the focus.
 */
export function takesFocus(element: HTMLElement): boolean {
  const isLent = element.matches(parts) && !element.hasAttribute("tabindex");
  if (isLent) element.tabIndex = -1;
  element.focus({ preventScroll: true });
  const giveBack = (): void => {
    // Blur also fires when the window loses the focus. Keep the tabindex in that case.
    if (document.activeElement === element)
      element.addEventListener("blur", giveBack, { once: true });
    else element.removeAttribute("tabindex");
  };
  if (isLent) giveBack();
  return document.activeElement === element;
}
