/** The time from navigation until a phone paints its chat list with previews, in alternating runs. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { freePort } from "../support/free-port.ts";
import { openBrowser, startRelay } from "./chat/history.ts";
import { prepare } from "./company/prepare.ts";
import type { Bench } from "./figure.ts";

export const chatListBench: Bench = {
  name: "chat-list",
  about: "a phone's chat list with 100 conversations, beside one with five",
  async run(say, isShort) {
    const folder = await mkdtemp(join(tmpdir(), "skein-bench-chat-list-"));
    const port = await freePort();
    const relay = await startRelay(folder, port);
    try {
      await using browser = await openBrowser(folder);
      const devices = [];
      for (const conversations of isShort ? [2, 1] : [100, 5]) {
        say(`creating ${conversations} conversations`);
        const company = { conversations, members: 0 };
        const channel = await prepare(
          browser,
          `http://localhost:${port}`,
          `with${conversations}`,
          company,
        );
        devices.push({ address: channel.replace(/\/c\/.*/, "/channels"), times: [] as number[] });
      }
      const page = await browser.newPage();
      await page.setViewportSize({ width: 390, height: 844 });
      for (let round = 0; round < (isShort ? 1 : 15); round++) {
        for (const { address, times } of devices) times.push(await paintedMs(page, address));
      }
      const [value = Number.NaN, reference = Number.NaN] = devices.map(
        ({ times }) => times.toSorted((a, b) => a - b)[times.length >> 1],
      );
      const figure = "navigation to chat list painted, warm, p50";
      return [{ figure, unit: "ms", value, reference, goal: isShort ? null : "<= 1.5 ×" }];
    } finally {
      await relay.kill("SIGTERM");
      await rm(folder, { recursive: true, force: true });
    }
  },
};

async function paintedMs(page: Page, address: string): Promise<number> {
  await page.goto("about:blank");
  await page.goto(address, { waitUntil: "commit" });
  const ms = await page.evaluate(async () => {
    while (!document.querySelector(".chats")?.textContent.includes("who waters it?"))
      await new Promise(requestAnimationFrame);
    // A task that is queued in a frame's callback runs after that frame is painted.
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now();
  });
  // Lets the connections settle, so that their work does not fall into the next run.
  await page.waitForTimeout(1_000);
  return ms;
}
