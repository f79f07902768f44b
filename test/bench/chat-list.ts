/** The time from navigation until a phone paints its chat list with previews, in alternating runs. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { freePort } from "../support/free-port.ts";
import { openBrowser, startRelay } from "./chat/history.ts";
import { prepare } from "./company/prepare.ts";
import type { Bench, Figure } from "./figure.ts";

interface Inbox {
  /** Includes each space's *general* channel. The others are private channels. */
  readonly chats: number;
  readonly spaces: number;
}

/** The last is the reference. */
const inboxes: readonly Inbox[] = [
  { chats: 100, spaces: 10 },
  { chats: 100, spaces: 1 },
  { chats: 5, spaces: 1 },
];
const shortInboxes: readonly Inbox[] = [
  { chats: 4, spaces: 2 },
  { chats: 2, spaces: 1 },
];

export const chatListBench: Bench = {
  name: "chat-list",
  about: "a phone's list of 100 chats, in ten spaces and in one, beside a list of five",
  async run(say, isShort) {
    const folder = await mkdtemp(join(tmpdir(), "skein-bench-chat-list-"));
    const port = await freePort();
    const relay = await startRelay(folder, port);
    try {
      await using browser = await openBrowser(folder);
      const devices = [];
      for (const { chats, spaces } of isShort ? shortInboxes : inboxes) {
        const name = `${chats} chats in ${spaces === 1 ? "one space" : `${spaces} spaces`}`;
        say(`creating ${name}`);
        const company = { conversations: chats - spaces, spaces, members: 0 };
        const origin = `http://localhost:${port}`;
        const channel = await prepare(browser, origin, `with${chats}in${spaces}`, company);
        const address = channel.replace(/\/c\/.*/, "/channels");
        devices.push({ name, spaces, address, times: [] as number[] });
      }
      const page = await browser.newPage();
      await page.setViewportSize({ width: 390, height: 844 });
      for (let round = 0; round < (isShort ? 1 : 15); round++) {
        for (const { address, spaces, times } of devices) {
          times.push(await paintedMs(page, address));
          const named = new Set(await page.locator(".chat-space").allTextContents());
          if (spaces > 1 && named.size < 2) throw new Error("the list shows only one space");
        }
      }
      const reference = median(devices.pop()?.times ?? []);
      return devices.map(({ name, times }): Figure => ({
        figure: `navigation to ${name} painted, warm, p50`,
        unit: "ms",
        value: median(times),
        reference,
        goal: isShort ? null : "<= 1.5 ×",
      }));
    } finally {
      await relay.kill("SIGTERM");
      await rm(folder, { recursive: true, force: true });
    }
  },
};

const median = (times: readonly number[]): number =>
  times.toSorted((a, b) => a - b)[times.length >> 1] ?? Number.NaN;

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
