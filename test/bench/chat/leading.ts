/** Measures jumps within a channel: to a date, a thread or the first unread message. */
import type { Page } from "@playwright/test";
import { isoDay } from "@skein/client/ui/time-text.ts";
import { led, ledToUnread, openingMs, threadShown } from "./watching.ts";

/**
 * Times a jump to a date from the confirming key press, and also returns the timestamp of the
 * message reached. An `atMs` of 0 jumps to the first message.
 */
export async function dayMs(page: Page, address: string, atMs: number) {
  await openingMs(page, address);
  await page
    .getByRole("main")
    .getByRole("button", { name: /^Options for/ })
    .click();
  await page.getByRole("menuitem", { name: "Jump to date" }).click();
  await page.getByLabel("Date", { exact: true }).fill(isoDay(atMs));
  const go = page.getByRole("button", { name: "Jump", exact: true });
  const [ms] = await Promise.all([led(page), go.press("Enter")]);
  const written = await page.locator(".message-sought time").getAttribute("datetime");
  const writtenMs = Date.parse(written ?? "");
  if (atMs > 0 && isoDay(writtenMs) !== isoDay(atMs)) throw new Error(`led to ${written}`);
  return { ms, writtenMs };
}

/** Times opening the newest message's thread, from the key press. */
export async function threadMs(page: Page, messages: number): Promise<number> {
  await page.locator("[data-message]").last().hover();
  await page
    .getByRole("toolbar", { name: "Message actions" })
    .getByRole("button", { name: /^More/ })
    .click();
  const show = page.getByRole("menuitem", { name: "View thread" });
  const [ms] = await Promise.all([threadShown(page, messages), show.press("Enter")]);
  await page.getByRole("button", { name: "Close thread" }).click();
  return ms;
}

/**
 * Times from navigation, pressing *First unread* as soon as it appears. Messages from the day of
 * `atMs` onwards are marked unread first, and marked read afterwards.
 */
export async function firstUnreadMs(page: Page, address: string, atMs: number): Promise<number> {
  const { writtenMs } = await dayMs(page, address, atMs);
  const link = page.getByRole("region", { name: "Channels" }).locator("a[aria-current]");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("u");
  await link.filter({ hasText: /unread/ }).waitFor();
  await page.goto("about:blank");
  await page.goto(address, { waitUntil: "commit" });
  const ms = await ledToUnread(page);
  const shown = await page.locator(".message-sought time").getAttribute("datetime");
  if (Date.parse(shown ?? "") !== writtenMs) {
    // Each run adds messages, and the app searches only about 8,000.
    throw new Error(`led to a message of ${shown}; after many runs, delete the bench's folder`);
  }
  // Wait for the channel to be marked as read.
  await page.waitForTimeout(2_000);
  await link.filter({ hasNotText: /unread/ }).waitFor();
  return ms;
}
