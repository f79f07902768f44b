/** Keeps the keyboard focus in the channel list when the focused channel is removed from it. */
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { wasFocusedByPointer } from "../../ui/pointer.ts";

/** @param leaving an id that occurs in the link of the removed channel. */
export function focusChannels(leaving: string): void {
  if (wasFocusedByPointer()) return;
  // Prefer the header button: on another channel, a second Delete would archive that too.
  const other = `:is(.chat-section:has([data-section="channels"]), .chats) :is(.list-head .icon-button, .row-link:not([href*="${leaving}"]))`;
  focusWhenFree(() => document.querySelector(other));
}
