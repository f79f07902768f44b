/** What Playwright lacks where it drives a Firefox as people have it, by WebDriver BiDi. */
import type { Browser, BrowserContext } from "@playwright/test";
import { inputAsPeopleDo } from "../../support/firefox-input.ts";

/**
 * Of the windows of one Firefox only one has the focus, and people side by side each have theirs. So every context
 * that is asked of `browser` is a Firefox of its own, which ends with it.
 */
export function giveEachItsFirefox(browser: Browser): void {
  const open = new Set<BrowserContext>();
  browser.contexts = () => [...open];
  browser.newContext = async (options) => {
    const own = await browser.browserType().launch();
    const context = await own.newContext(options);
    await context.addInitScript(inputAsPeopleDo);
    const close = context.close.bind(context);
    context.close = async () => {
      open.delete(context);
      try {
        await close();
      } finally {
        await own.close();
      }
    };
    open.add(context);
    return context;
  };
}
