/** Makes Escape press the header's back arrow, if the screen has one and nothing else uses the key. */
import { isCovered } from "./attention.ts";
import { isComposing, isPlain } from "./keys.ts";

/** Returns a function that stops watching. */
export function watchEscapeBack(): () => void {
  let wasCovered = false;
  // An overlay that closes on this key is gone by the time the key has bubbled.
  const onCapture = (): void => {
    wasCovered = isCovered();
  };
  const onBubble = (event: KeyboardEvent): void => {
    if (event.key !== "Escape" || event.repeat || !isPlain(event)) return;
    if (wasCovered || isUsed(event)) return;
    document.querySelector<HTMLElement>(".bar-back")?.click();
  };
  const quit = new AbortController();
  addEventListener("keydown", onCapture, { capture: true, signal: quit.signal });
  addEventListener("keydown", onBubble, { signal: quit.signal });
  return () => quit.abort();
}

function isUsed(event: KeyboardEvent): boolean {
  const { target } = event;
  // The composer, a note and its title store their text. A small field, such as a tag's, does not.
  if (isComposing(event) || target instanceof HTMLInputElement) return true;
  // ProseMirror cancels every Escape, so the editor's lists stop the key's propagation instead.
  return event.defaultPrevented && !(target instanceof HTMLElement && target.isContentEditable);
}
