/** What the system shows of a browser's pages, and a click on it: no page can do that, its service worker can. */
import { type BrowserContext, expect, type Page } from "@playwright/test";
import type { DeviceTab } from "./device.ts";

/** Their titles. */
export const notificationsOf = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const shown = await (await navigator.serviceWorker.ready).getNotifications();
    return shown.map(({ title }) => title);
  });

export async function clickNotification(context: BrowserContext): Promise<void> {
  // One before it may not have come to the end of its install.
  const worker = context.serviceWorkers().at(-1);
  // As text: these tests know no types of workers.
  await worker?.evaluate(`registration.getNotifications().then(([notification]) => {
    dispatchEvent(new NotificationEvent("notificationclick", { notification }));
  })`);
}

/**
 * The browser tells every page that it is the one in use, which suits all other tests. Here another tab
 * of the same window lies before it, as it does when somebody reads something else.
 */
export async function attentionOf({ page }: DeviceTab) {
  const devtools = await page.context().newCDPSession(page);
  const isUsed = () => page.evaluate(() => document.hasFocus());
  return {
    away: async () => {
      await devtools.send("Emulation.setFocusEmulationEnabled", { enabled: false });
      const other = await page.context().newPage();
      await other.bringToFront();
      await expect.poll(isUsed).toBe(false);
    },
    back: async () => {
      await page.bringToFront();
      await expect.poll(isUsed).toBe(true);
    },
  };
}
