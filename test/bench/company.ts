/**
 * The browser of somebody who is in many conversations, or in a space of many members, beside that of somebody who
 * is alone. What is done for every space, or for every device, is done that many times.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import { join } from "node:path";
import { type BrowserContext, expect, type Page } from "@playwright/test";
import { DeviceTab } from "../browser/harness/device.ts";
import { freePort } from "../support/free-port.ts";
import { openBrowser, openDevice, spaceOf, startRelay, until } from "./chat/history.ts";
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

interface Company {
  /** Each is a space of its own. */
  readonly conversations: number;
  /** Besides this person. Each has written a message, and read those before it. */
  readonly members: number;
}

const alone: Company = { conversations: 0, members: 0 };

export const conversationsBench: Bench = {
  name: "conversations",
  about: "a browser of somebody who is in 40 conversations, beside one who is in none",
  run: (say, isShort) => compare({ ...alone, conversations: isShort ? 3 : 40 }, say, isShort),
};

export const membersBench: Bench = {
  name: "members",
  about: "a browser in a space with 200 others, beside one in a space with none",
  run: (say, isShort) => compare({ ...alone, members: isShort ? 10 : 200 }, say, isShort),
};

async function compare(
  company: Company,
  say: (words: string) => void,
  isShort: boolean,
): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), "skein-bench-company-"));
  const port = await freePort();
  const relay = await startRelay(folder, port);
  try {
    await using browser = await openBrowser(folder);
    await browser.addInitScript(watchPaints);
    say(`${company.conversations} conversations begin, ${company.members} members come`);
    const people = [];
    for (const [replica, its] of Object.entries({ many: company, none: alone })) {
      const address = await begin(browser, `http://localhost:${port}/?replica=${replica}`, its);
      people.push({ ...its, address, rounds: [] as Measured[] });
    }
    say("opening a channel, and writing in it");
    const page = await browser.newPage();
    const thread = await Thread.of(page);
    for (let round = 0; round < (isShort ? 2 : 9); round++) {
      for (const person of people) person.rounds.push(await measure(page, thread, person));
    }
    const [many, none] = people.map((person) => person.rounds);
    const figure = (name: string, of: keyof Measured, unit: string): Figure => ({
      ...{ figure: name, unit, goal: null },
      ...{ value: median(many, of), reference: median(none, of) },
    });
    return [
      figure("navigation to newest messages painted, warm, p50", "openMs", "ms"),
      figure("until the sidebar lists everything", "listedMs", "ms"),
      figure("processor time until it is connected, and a second more", "settleMs", "ms"),
      figure("key to own message painted", "ownMs", "ms"),
      figure("processor time for a message, until it is sent", "messageMs", "ms"),
      figure("heap", "heap", "MB"),
    ];
  } finally {
    await relay.kill("SIGTERM");
    await rm(folder, { recursive: true, force: true });
  }
}

/** A device of its own in the browser. Resolves with the address of its first channel. */
async function begin(browser: BrowserContext, address: string, company: Company): Promise<string> {
  const page = await browser.newPage();
  await page.goto(address);
  const tab = new DeviceTab(page);
  await tab.introduce("Ana");
  await tab.createSpace("Garden");
  for (let number = 0; number < company.conversations; number++) {
    await tab.newChannel(`bed ${number}`, { isPrivate: true });
    await tab.say("who waters it?");
  }
  if (company.members > 0) {
    const link = await tab.invite({ uses: "No limit" });
    for (let before = 0; before < company.members; before += 10) {
      await Promise.all(Array.from({ length: 10 }, (_, at) => comeBy(link, before, before + at)));
    }
    await expect(page).toHaveTitle(new RegExp(`^\\(${company.members}\\)`));
    await page
      .getByRole("link", { name: /general/ })
      .first()
      .hover();
    await page.getByRole("button", { name: "Options for #general" }).click();
    await page.getByRole("menuitem", { name: "Mark as read" }).click();
    await expect(page).not.toHaveTitle(/^\(/);
  }
  await tab.openChannel();
  await expect(tab.composer).toHaveAccessibleName("Message to general");
  for (let number = 0; number < 30; number++) await tab.say(`pear ${number}.`);
  await tab.keptForOffline();
  const channel = page.url();
  await page.close();
  return channel;
}

const registersOutMs = 1_500;

/** Somebody joins, reads what the `before` others have said, says something and goes. */
async function comeBy(link: string, before: number, number: number): Promise<void> {
  const app = await openDevice(new URL(link).origin, `Member${number}`);
  const tag = await app.join(link);
  if (typeof tag !== "string") throw new Error(tag.reason);
  const space = spaceOf(app, tag);
  const { core } = space;
  await until(() => core.isIntroduced && space.members.get().length > before);
  const channel = await space.openChannel(core.documents.general);
  await channel.markAllRead();
  await channel.post(`hello from ${number}`);
  await pause(registersOutMs);
  await core.untilSent(core.head.get());
  channel.close();
  app.close();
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
