/** Follows the lifecycle of a page that belongs to another application. */
import { type BrowserPage, browserPage } from "../../platform/browser-page.ts";

let shared: BrowserPage | undefined;

/** All devices share it, because its event listeners last as long as the page. */
export function hostPage(): BrowserPage {
  if (shared === undefined || shared.left.aborted) shared = browserPage({ blanksWhenLeft: false });
  return shared;
}
