/**
 * Measures searching for an old message among a million in the built client: on a device's first
 * search, after a browser restart, and with the search already open.
 */
import { expect, type Page } from "@playwright/test";
import { Stage } from "./chat/history.ts";
import { openingMs, watchPaints } from "./chat/watching.ts";
import type { Bench, Figure } from "./figure.ts";
import { placeOf } from "@skein/client/model/places/place.ts";

export const searchBench: Bench = {
  name: "search",
  about: "an old message among a million, in a browser; beside it the first search of a device",
  async run(say, isShort) {
    const stage = await Stage.open(isShort ? 20_000 : 1_000_000, say);
    const visit = async (cache: "none" | "built while idle" | "stored") => {
      await using browser = await stage.browser();
      await browser.addInitScript(watchPaints);
      const page = await browser.newPage();
      await openingMs(page, stage.address(stage.history.long));
      await page
        .getByTestId("sync-pill")
        .filter({ hasText: /Up to date|nobody else/ })
        .waitFor();
      if (cache !== "stored") await forgetWords(page);
      const idleMs = cache === "built while idle" ? await indexingMs(page, stage) : 0;
      await page.keyboard.press("ControlOrMeta+k");
      const newestMs = await foundMs(page, "seedlings", /seedlings/);
      // Every message begins with its number, and no other number with a zero.
      // The short channels have a message 0 too.
      const oldMs = newestMs + (await foundMs(page, "in:years 0 shall", /\b0 shall/));
      await page.getByText("Still indexing").waitFor({ state: "hidden" });
      const againMs = await foundMs(page, "12345 shall", /\b12345 shall/);
      return { newestMs, oldMs, againMs, idleMs };
    };
    try {
      say("searching for the first time");
      const first = await visit("none");
      say("waiting while the idle app indexes, then searching for the first time");
      const prepared = await visit("built while idle");
      say("searching in a browser that was started anew");
      const next = await visit("stored");
      const figure = (
        name: string,
        value: number,
        unit: string,
        reference: number | null,
      ): Figure => ({
        ...{ figure: name, value, unit, reference, goal: null },
      });
      return [
        figure("first key to the newest messages found", next.newestMs, "ms", first.newestMs),
        figure("first key to the oldest message found", next.oldMs, "ms", first.oldMs),
        figure("one more question, which goes through all", next.againMs, "ms", first.againMs),
        {
          ...figure(
            "the oldest in a first search after idling, against a later one",
            prepared.oldMs,
            "ms",
            next.oldMs,
          ),
          goal: "<= 2 ×",
        },
        figure("idle time needed", prepared.idleMs / 1_000, "s", null),
      ];
    } finally {
      await stage.close();
    }
  },
};

/** Includes the dialog's debounce delay. */
async function foundMs(page: Page, typed: string, found: RegExp): Promise<number> {
  const field = page.getByRole("combobox", { name: /^Find/ });
  await field.waitFor();
  const sinceMs = performance.now();
  await field.fill(typed);
  await page.waitForFunction(
    (source) =>
      [...document.querySelectorAll(".find-excerpt")].some(({ textContent }) =>
        new RegExp(source).test(textContent),
      ),
    found.source,
    { timeout: 300_000, polling: 20 },
  );
  return performance.now() - sinceMs;
}

/** From opening the app until the cache reaches the long channel's oldest message, without any input. */
async function indexingMs(page: Page, stage: Stage): Promise<number> {
  const place = placeOf(stage.history.long);
  if (place.kind !== "channel") throw new Error("no channel");
  await openingMs(page, stage.address(stage.history.long));
  await expect
    .poll(() => page.evaluate(oldestCachedTime, [place.space, "span", place.channel]), {
      timeout: 600_000,
      intervals: [500],
    })
    .toBe(0);
  return page.evaluate(() => performance.now());
}

/** Runs in the page. */
const oldestCachedTime = (prefix: string[]): Promise<unknown> =>
  new Promise((resolve) => {
    const opening = indexedDB.open("skein");
    opening.addEventListener("success", () => {
      const spans = IDBKeyRange.bound(prefix, [...prefix, []]);
      const reading = opening.result.transaction("words").objectStore("words").get(spans);
      reading.addEventListener("success", () => resolve(reading.result));
      opening.result.close();
    });
  });

const forgetWords = (page: Page): Promise<void> =>
  page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        const opening = indexedDB.open("skein");
        opening.addEventListener("success", () => {
          const clearing = opening.result.transaction("words", "readwrite");
          clearing.objectStore("words").clear();
          clearing.addEventListener("complete", () => resolve(opening.result.close()));
        });
      }),
  );
