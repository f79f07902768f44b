/**
 * What browsers do not tell buttons and links, or not all of them alike, for all of them at once:
 * `data-hovered` while a mouse is on one, for CSS's `:hover` stays where a finger has tapped; and the focus goes to
 * a link or a plain button that is clicked, which Safari leaves out, so that it can come back there when a dialog closes.
 */
import { isInOverlay } from "./keys.ts";

const pressable = "button:enabled, a[href]";
const movesFocus = /^(?:Tab|F6|Arrow\w+|Home|End)$/u;
let isPointing = false;

/** Whether it was a pointer that led to where the focus is. `:focus-visible` forgets that with the first key. */
export const isLedByPointer = (): boolean => isPointing;

/** Begins to watch; once, when the app starts. */
export function watchPointer(): void {
  addEventListener("pointerdown", () => (isPointing = true), { capture: true });
  addEventListener(
    "keydown",
    ({ key, target }) => {
      // A menu gives the focus back to where it was; what is chosen in Find leads elsewhere.
      const isFound = key === "Enter" && target instanceof Element && target.role === "combobox";
      if (isFound || (movesFocus.test(key) && !isInOverlay(target))) isPointing = false;
    },
    { capture: true },
  );
  let hovered: Element | null = null;
  const hover = (element: Element | null) => {
    if (element === hovered) return;
    hovered?.removeAttribute("data-hovered");
    element?.setAttribute("data-hovered", "true");
    hovered = element;
  };
  document.addEventListener("pointerover", ({ target, pointerType }) => {
    hover(pointerType === "mouse" && target instanceof Element ? target.closest(pressable) : null);
  });
  document.documentElement.addEventListener("pointerleave", () => hover(null));
  document.addEventListener(
    "click",
    ({ target }) => {
      const button = target instanceof Element ? target.closest<HTMLElement>(pressable) : null;
      // Elsewhere it has it already, or is not to have it.
      if (document.activeElement === document.body) button?.focus({ preventScroll: true });
    },
    { capture: true },
  );
}
