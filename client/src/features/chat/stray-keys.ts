/**
 * People click on a message or a reaction and type on without looking. Those letters are for the composer: where the
 * focus is they would be commands, and "see you" would edit a message. Who came there by keys means the commands.
 */
import { type RefObject, useEffect } from "react";
import { hasMod, isInOverlay, isTyping, letterOf } from "../../ui/keys.ts";
import { isLedByPointer } from "../../ui/pointer.ts";

/** Gives the field the focus while the key goes down, so that the browser writes or pastes there. */
export function useStrayKeys(field: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const { target } = event;
      if (!(target instanceof Element) || isTyping(target) || isInOverlay(target)) return;
      const isNowhere = target === document.body || target.matches('main, [role="log"]');
      if (!isNowhere && field.current?.closest(".conversation")?.contains(target) !== true) return;
      const isPasting = hasMod(event) && letterOf(event) === "v";
      if (!isPasting && !(isWriting(event) && (isNowhere || isLedByPointer()))) return;
      field.current?.focus({ preventScroll: true });
      // Not under a dialog.
      if (document.activeElement === field.current) event.stopPropagation();
    };
    addEventListener("keydown", press, { capture: true });
    return () => removeEventListener("keydown", press, { capture: true });
  }, [field]);
}

/** Not the space, which presses and scrolls, nor the question mark, which lists the keys. */
const isWriting = (event: KeyboardEvent): boolean =>
  /^(?:[^\s?]|Dead|Process)$/u.test(event.key) &&
  (!(event.ctrlKey || event.metaKey) || event.getModifierState("AltGraph"));
