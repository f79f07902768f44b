/** Workarounds for Playwright's limitations when it drives a stock Firefox over WebDriver BiDi. */
import type { Browser, BrowserContext } from "@playwright/test";
import { inputAsPeopleDo } from "../../support/firefox-input.ts";

/**
 * Only one window of a Firefox process can have the focus, but each simulated user needs it. Each
 * new context of `browser` therefore gets its own process, which exits when the context closes.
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
