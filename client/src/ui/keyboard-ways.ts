/** What helps people around who go by keys, in the whole page. The first paint does without it. */
import { watchLostFocus } from "./lost-focus.ts";
import { watchRegions } from "./regions.ts";

export function watchKeyboardWays(): void {
  watchRegions();
  watchLostFocus();
}
