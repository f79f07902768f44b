/**
 * Compares a browser with many conversations, or with a space of many members, against a single
 * user's. This exposes work that is repeated per space or per device.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, type Page } from "@playwright/test";
import { DeviceTab } from "../browser/harness/device.ts";
import { freePort } from "../support/free-port.ts";
import { openBrowser, startRelay } from "./chat/history.ts";
import { openingMs, said, Thread, watchPaints } from "./chat/watching.ts";
import { type Company, prepare } from "./company/prepare.ts";
import type { Bench, Figure } from "./figure.ts";

interface Measured {
  readonly openMs: number;
  readonly ticksMs: number;
  readonly loadedMs: number;
  readonly writtenMs: number;
  readonly listedMs: number;
  readonly settleMs: number;
  readonly ownMs: number;
  readonly messageMs: number;
  readonly heap: number;
}

const alone: Company = { conversations: 0, members: 0 };

type Goals = Partial<Record<keyof Measured, Figure["goal"]>>;

interface Size {
  readonly count: number;
  readonly goals: Goals;
}

export const conversationsBench: Bench = benchOf("conversations", 3, [
  { count: 40, goals: { settleMs: "<= 1.5 ×" } },
  { count: 400, goals: { settleMs: "<= 3 ×" } },
]);

export const membersBench: Bench = benchOf("members", 10, [
  { count: 200, goals: { openMs: "<= 1.25 ×" } },
  { count: 1_000, goals: { openMs: "<= 1.5 ×", ticksMs: "<= 1.5 ×", writtenMs: "<= 1.5 ×" } },
]);

/** Results for the larger size include that size in their names. */
function benchOf(name: keyof Company, shortCount: number, sizes: readonly Size[]): Bench {
  const parts = sizes.map(({ count }) => String(count));
  return {
    name,
    parts,
    about: `a browser in a space with ${parts.join(" or ")} ${name}, beside one with none`,
    async run(say, isShort, part) {
      if (isShort) return compare({ ...alone, [name]: shortCount }, {}, say, true);
      const figures: Figure[] = [];
      for (const [at, { count, goals }] of sizes.entries()) {
        if (part !== undefined && part !== String(count)) continue;
        const suffix = at === 0 ? "" : `, ${count} ${name}`;
        const its = await compare({ ...alone, [name]: count }, goals, say, false);
        figures.push(...its.map((each) => ({ ...each, figure: each.figure + suffix })));
      }
      return figures;
    },
  };
}

async function compare(
  company: Company,
  goals: Goals,
  say: (words: string) => void,
  isShort: boolean,
): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), "skein-bench-company-"));
  const port = await freePort();
  const metricsPort = await freePort();
  const relay = await startRelay(folder, port, { SKEIN_ADMIN_PORT: String(metricsPort) });
  try {
    await using browser = await openBrowser(folder);
    await browser.addInitScript(watchPaints);
    say(`${company.conversations} conversations begin, ${company.members} members come`);
    const people = [];
    for (const [replica, its] of Object.entries({ many: company, none: alone })) {
      const address = await prepare(browser, `http://localhost:${port}`, replica, its);
      people.push({ ...its, address, rounds: [] as Measured[] });
    }
    say("opening a channel, and writing in it");
    const page = await browser.newPage();
    const thread = await Thread.of(page);
    for (let round = 0; round < (isShort ? 2 : 9); round++) {
      for (const person of people)
        person.rounds.push(await measure(page, thread, person, metricsPort));
    }
    const [many, none] = people.map((person) => person.rounds);
    const figure = (name: string, of: keyof Measured, unit: string): Figure => ({
      ...{ figure: name, unit, goal: goals[of] ?? null },
      ...{ value: median(many, of), reference: median(none, of) },
    });
    return [
      figure("navigation to newest messages painted, warm, p50", "openMs", "ms"),
      figure("until ticks are drawn", "ticksMs", "ms"),
      figure("until members are listed", "loadedMs", "ms"),
      figure("until a message written at once is saved", "writtenMs", "ms"),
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

async function measure(
  page: Page,
  thread: Thread,
  { address, conversations }: { readonly address: string; readonly conversations: number },
  metricsPort: number,
): Promise<Measured> {
  const tab = new DeviceTab(page);
  const openMs = await openingMs(page, address);
  const listing = page.evaluate(async (count) => {
    const listed = () => document.querySelectorAll('[aria-label="Channels"] .row-link').length;
    while (listed() <= count) await new Promise(requestAnimationFrame);
    return performance.now();
  }, conversations);
  const shownMs = (selector: string): Promise<number> =>
    page.evaluate(async (sought) => {
      while (document.querySelector(sought) === null) await new Promise(requestAnimationFrame);
      return performance.now();
    }, selector);
  const [listedMs, ticksMs, loadedMs] = await Promise.all([
    listing,
    shownMs(".tick"),
    shownMs('[aria-label="Members"] .row-link'),
  ]);
  await tab.syncPill.filter({ hasText: /Up to date|nobody else/ }).waitFor();
  // The sync indicator does not wait for idle conversations. The two extra rooms are the space and
  // the personal space.
  await expect
    .poll(() => roomsAt(metricsPort), { timeout: 60_000, intervals: [50] })
    .toBe(conversations + 2);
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
  const heap = await thread.heap();
  const writtenMs = await firstWriteMs(page, address);
  return { openMs, ticksMs, loadedMs, writtenMs, listedMs, settleMs, ownMs, messageMs, heap };
}

async function firstWriteMs(page: Page, address: string): Promise<number> {
  const { composer } = new DeviceTab(page);
  const text = `fig ${Date.now()}`;
  await openingMs(page, address);
  await composer.fill(text);
  await page.keyboard.press("Enter");
  return page.evaluate(async (sought) => {
    const isSaved = (): boolean =>
      [...document.querySelectorAll("[data-message]:has(.tick:not(.tick-saving))")].some((row) =>
        row.textContent.includes(sought),
      );
    while (!isSaved()) await new Promise(requestAnimationFrame);
    return performance.now();
  }, text);
}

async function roomsAt(metricsPort: number): Promise<number> {
  const metrics = await fetch(`http://127.0.0.1:${metricsPort}/metrics`);
  return Number(/^skein_rooms (\d+)/m.exec(await metrics.text())?.[1]);
}

function median<Key extends string>(all: readonly Record<Key, number>[] = [], of: Key): number {
  return all.map((each) => each[of]).toSorted((a, b) => a - b)[all.length >> 1] ?? Number.NaN;
}
