/** Installs the page-wide aids for keyboard navigation and page translation. */
import { watchEscapeBack } from "./escape-back.ts";
import { isComposing } from "./keys.ts";
import { watchLostFocus } from "./lost-focus.ts";
import { watchPageTranslation } from "./page-translation.ts";
import { watchRegions } from "./regions.ts";

export function watchKeyboardNavigation(): void {
  watchRegions();
  watchLostFocus();
  watchPageTranslation();
  watchEscapeBack();
  addEventListener("keydown", leaveEscapeToInputMethod, { capture: true });
}

/** Escape cancels a composition. It must not also close the bar, panel or dialog around the field. */
function leaveEscapeToInputMethod(event: KeyboardEvent): void {
  if (event.key === "Escape" && isComposing(event)) event.stopImmediatePropagation();
}
