/**
 * Lists and clicks system notifications. Clicks go through the service worker, because a page
 * cannot make them.
 */
import { type BrowserContext, expect, type Page } from "@playwright/test";
import type { DeviceTab } from "./device.ts";

/** The titles of the visible notifications. */
export const notificationsOf = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const shown = await (await navigator.serviceWorker.ready).getNotifications();
    return shown.map(({ title }) => title);
  });

export async function clickNotification(context: BrowserContext): Promise<void> {
  // An earlier worker may not have finished installing.
  const worker = context.serviceWorkers().at(-1);
  // Passed as a string, because these tests have no service worker types.
  await worker?.evaluate(`registration.getNotifications().then(([notification]) => {
    dispatchEvent(new NotificationEvent("notificationclick", { notification }));
  })`);
}

/**
 * By default every page is told that it has the focus, which suits the other tests. This lets a
 * test put the page in the background, behind another tab of the same window.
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
