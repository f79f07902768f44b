/**
 * Focuses an element after a menu or dialog closes. The page is inert until React commits that
 * change, and the target may not be rendered yet. No event signals either, so this retries on every
 * frame. React Aria restores the focus to the trigger only if nothing has it, so the order of the
 * two does not matter.
 */

/** Give up after this many frames, so that a late element cannot steal the focus. */
const framesMax = 60;

export function focusWhenFree(find: () => HTMLElement | null, frames = framesMax): void {
  requestAnimationFrame(() => {
    const element = find();
    element?.focus();
    if (document.activeElement !== element && frames > 1) focusWhenFree(find, frames - 1);
  });
}
