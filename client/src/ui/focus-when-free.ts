/**
 * Leads the focus on from a menu or a dialog that is told to close. At that moment nothing else can take it: all
 * around is inert until React has drawn the change, and the place to go may not be drawn yet either. No event tells
 * when that is over, so the element is asked with every frame. React Aria gives the focus back to the button that
 * opened it only if nothing has it, so it does not matter which of the two comes first.
 */

/** What has not come by then is not coming, and must not take the focus at some later time. */
const framesMax = 60;

export function focusWhenFree(find: () => HTMLElement | null, frames = framesMax): void {
  requestAnimationFrame(() => {
    const element = find();
    element?.focus();
    if (document.activeElement !== element && frames > 1) focusWhenFree(find, frames - 1);
  });
}
