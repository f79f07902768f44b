/** A channel leaves the list, and with it what had the focus: the keys are to go on from there, not from the top. */
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { isLedByPointer } from "../../ui/pointer.ts";

/** @param leaving in the address of the one that goes. */
export function focusChannels(leaving: string): void {
  if (isLedByPointer()) return;
  // The button above them comes first: at another channel a second Delete would archive that.
  const other = `[aria-label="Channels"] :is(.list-head button, .row-link:not([href*="${leaving}"]))`;
  focusWhenFree(() => document.querySelector(other));
}
