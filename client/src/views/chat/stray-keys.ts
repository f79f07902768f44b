/**
 * Redirects typing to the composer. Users often click a message or reaction and keep typing, and
 * those keys would otherwise act as shortcuts: "see you" would edit a message. Shortcuts still work
 * if the user reached the message by keyboard.
 */
import { type RefObject, useEffect } from "react";
import { hasMod, isInOverlay, isTyping, letterOf } from "../../ui/keys.ts";
import { wasFocusedByPointer } from "../../ui/pointer.ts";

/** Focuses the field during keydown, so that the browser types or pastes into it. */
export function useStrayKeys(field: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const { target } = event;
      if (!(target instanceof Element) || isTyping(target) || isInOverlay(target)) return;
      // A thread's composer is outside the conversation, and leaves these keys to the channel's.
      const conversation = field.current?.closest(".conversation");
      const isNowhere = target === document.body || target.matches('main, [role="log"]');
      if (!conversation || !(isNowhere || conversation.contains(target))) return;
      const isPasting = hasMod(event) && letterOf(event) === "v";
      if (!isPasting && !(isWriting(event) && (isNowhere || wasFocusedByPointer()))) return;
      field.current?.focus({ preventScroll: true });
      // Focusing fails while a dialog is open. Leave the event alone in that case.
      if (document.activeElement === field.current) event.stopPropagation();
    };
    addEventListener("keydown", press, { capture: true });
    return () => removeEventListener("keydown", press, { capture: true });
  }, [field]);
}

/** Whether the key types a character, other than Space (press or scroll) and "?" (help). */
const isWriting = (event: KeyboardEvent): boolean =>
  /^(?:[^\s?]|Dead|Process)$/u.test(event.key) &&
  (!(event.ctrlKey || event.metaKey) || event.getModifierState("AltGraph"));
