/** Makes Playwright's keyboard actions wait for a closing dialog or menu, as its clicks do. */
import type { Browser, Locator } from "@playwright/test";

const actions = ["fill", "focus", "press", "pressSequentially"] as const;
const unlessInert = "xpath=self::*[not(ancestor-or-self::*[@inert])]";

/**
 * The page stays inert for a frame after a dialog has gone. Playwright then fails to focus the
 * element, types elsewhere and reports success. This changes every locator of the process.
 */
export async function waitWhileInert(browser: Browser): Promise<void> {
  // Playwright does not export the class.
  const page = await browser.newPage();
  const prototype = Object.getPrototypeOf(page.locator("body")) as Record<
    (typeof actions)[number],
    (this: Locator, ...parameters: unknown[]) => Promise<void>
  >;
  await page.close();
  for (const name of actions) {
    const action = prototype[name];
    prototype[name] = function (...parameters) {
      return action.apply(this.locator(unlessInert), parameters);
    };
  }
}
