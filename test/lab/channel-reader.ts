/** Reads a virtualised message list, which only ever draws the rows near its viewport. */
import { expect, type Page } from "@playwright/test";

const withinMs = 60_000;

/** A channel opens at the first unread message or the last reading position, not at its end. */
export async function scrollToNewest(page: Page): Promise<void> {
  await expect(async () => {
    await page.getByRole("log").evaluate(async (log) => {
      log.scrollTop = log.scrollHeight;
      await new Promise(requestAnimationFrame);
    });
    expect(await page.getByRole("button", { name: /^(Newest|\d+ new)$/ }).count()).toBe(0);
  }).toPass({ timeout: withinMs });
}

/** The text of every message in the open channel, in no particular order. */
export async function readWholeChannel(page: Page): Promise<string[]> {
  await scrollToNewest(page);
  return page.getByRole("log").evaluate(async (log, limitMs) => {
    const found = new Map<string | undefined, string>();
    const deadlineMs = performance.now() + limitMs;
    while (performance.now() < deadlineMs) {
      // Frames, not a timer: a busy tab runs several timers without drawing the rows it passed.
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
      for (const row of log.querySelectorAll<HTMLElement>("[data-message]")) {
        // A row is hidden until it is measured, and its innerText is empty until then.
        const text = row.querySelector(".message-text")?.textContent;
        if (text !== undefined) found.set(row.dataset["message"], text);
      }
      if (log.querySelector(".log-beginning") && log.scrollTop <= 0) return [...found.values()];
      log.scrollTop -= log.clientHeight / 2;
    }
    throw new Error("Scrolling did not reach the beginning of the channel");
  }, withinMs);
}
