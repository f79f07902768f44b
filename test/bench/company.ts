/**
 * Somebody who is in many conversations, beside somebody who is in none. Each conversation is a space of its own,
 * with a log, members and keys: what is done for every space is done that many times.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BrowserContext, expect, type Page } from "@playwright/test";
import { DeviceTab } from "../browser/harness/device.ts";
import { freePort } from "../support/free-port.ts";
import { openBrowser, startRelay } from "./chat/history.ts";
import { openingMs, said, Thread, watchPaints } from "./chat/watching.ts";
import type { Bench, Figure } from "./figure.ts";

interface Measured {
  readonly openMs: number;
  readonly listedMs: number;
  readonly settleMs: number;
  readonly ownMs: number;
  readonly messageMs: number;
  readonly heap: number;
}

export const conversationsBench: Bench = {
  name: "conversations",
  about: "a browser of somebody who is in many conversations, beside one who is in none",
  async run(say, isShort) {
    const [count, rounds] = isShort ? [3, 2] : [40, 9];
    const folder = await mkdtemp(join(tmpdir(), "skein-bench-conversations-"));
    const port = await freePort();
    const relay = await startRelay(folder, port);
    try {
      await using browser = await openBrowser(folder);
      await browser.addInitScript(watchPaints);
      say(`somebody begins ${count} conversations`);
      const people = [];
      for (const conversations of [count, 0]) {
        const address = await begin(browser, `http://localhost:${port}`, conversations);
        people.push({ address, conversations, rounds: [] as Measured[] });
      }
      say("opening a channel, and writing in it");
      const page = await browser.newPage();
      const thread = await Thread.of(page);
      for (let round = 0; round < rounds; round++) {
        for (const person of people) person.rounds.push(await measure(page, thread, person));
      }
      const [many, none] = people.map((person) => person.rounds);
      const figure = (name: string, of: keyof Measured, unit: string): Figure => ({
        ...{ figure: name, unit, goal: null },
        ...{ value: median(many, of), reference: median(none, of) },
      });
      return [
        figure(`in ${count}: navigation to newest messages painted, warm, p50`, "openMs", "ms"),
        figure("until all conversations are listed", "listedMs", "ms"),
        figure("processor time until it is connected, and a second more", "settleMs", "ms"),
        figure("key to own message painted", "ownMs", "ms"),
        figure("processor time for a message, until it is sent", "messageMs", "ms"),
        figure("heap", "heap", "MB"),
      ];
    } finally {
      await relay.kill("SIGTERM");
      await rm(folder, { recursive: true, force: true });
    }
  },
};

/** A device of its own in the browser. Resolves with the address of its first channel. */
async function begin(browser: BrowserContext, origin: string, count: number): Promise<string> {
  const page = await browser.newPage();
  await page.goto(`${origin}/?replica=in${count}`);
  const tab = new DeviceTab(page);
  await tab.introduce("Ana");
  await tab.createSpace("Garden");
  for (let number = 0; number < count; number++) {
    await tab.newChannel(`bed ${number}`, { isPrivate: true });
    await tab.say("who waters it?");
  }
  await tab.openChannel();
  await expect(tab.composer).toHaveAccessibleName("Message to general");
  for (let number = 0; number < 30; number++) await tab.say(`pear ${number}.`);
  await tab.keptForOffline();
  const address = page.url();
  await page.close();
  return address;
}

async function measure(
  page: Page,
  thread: Thread,
  { address, conversations }: { readonly address: string; readonly conversations: number },
): Promise<Measured> {
  const tab = new DeviceTab(page);
  const openMs = await openingMs(page, address);
  const listedMs = await page.evaluate(async (count) => {
    const listed = () => document.querySelectorAll('[aria-label="Channels"] .row-link').length;
    while (listed() <= count) await new Promise(requestAnimationFrame);
    return performance.now();
  }, conversations);
  await tab.syncPill.filter({ hasText: /Up to date|nobody else/ }).waitFor();
  await page.waitForTimeout(1_000);
  const settleMs = await thread.taken();
  const own: { readonly ms: number }[] = [];
  for (let number = 0; number < 7; number++) {
    const text = `plum ${Date.now()}`;
    await tab.composer.fill(text);
    const shown = said(page, text);
    await tab.composer.press("Enter");
    const { at, keyAt } = await shown;
    own.push({ ms: at - keyAt });
    await page.waitForTimeout(150);
  }
  const messageMs = ((await thread.taken()) - settleMs) / own.length;
  const ownMs = median(own, "ms");
  return { openMs, listedMs, settleMs, ownMs, messageMs, heap: await thread.heap() };
}

function median<Key extends string>(all: readonly Record<Key, number>[] = [], of: Key): number {
  return all.map((each) => each[of]).toSorted((a, b) => a - b)[all.length >> 1] ?? Number.NaN;
}
