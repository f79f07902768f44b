/** Compares the cost of a keystroke in tables of 2,000 and 20 cells. */
import { chromium } from "@playwright/test";
import { headlessLaunchOptions } from "../../scripts/chromium.ts";
import { openTab } from "../browser/harness/device.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import { Thread } from "./chat/watching.ts";
import type { Bench, Figure } from "./figure.ts";
import { typed, watchKeys } from "./typing.ts";

type Round = Awaited<ReturnType<typeof typed>>;

const columns = 10;
const keysPerCell = 30;

export const tableBench: Bench = {
  name: "table",
  about: "what a key costs in a table of 2,000 cells in a browser, beside one of 20",
  async run(say, isShort) {
    const relay = await RelayProcess.start({ SKEIN_LIMITS: "off" });
    try {
      await using browser = await chromium.launch({ ...headlessLaunchOptions(), headless: true });
      const tables = [];
      for (const cells of [isShort ? 200 : 2_000, 20]) {
        say(`pasting ${cells} cells`);
        const tab = await openTab(await browser.newContext(), relay.origin);
        const { page } = tab;
        await tab.introduce("Ana");
        await tab.createSpace("Garden");
        await tab.newNote("Harvest");
        await page.locator(".prose").click();
        await page.locator(".prose").evaluate(paste, tableHtml(cells / columns));
        await page
          .locator(".prose td")
          .nth(cells - 1)
          .waitFor();
        await tab.keptForOffline();
        await page.evaluate(watchKeys);
        tables.push({ page, cells, thread: await Thread.of(page), rounds: [] as Round[] });
      }
      say("typing in the middle row of each in turn");
      for (let round = 0; round < (isShort ? 1 : 7); round++) {
        for (const { page, cells, thread, rounds } of tables) {
          await page
            .locator(".prose td p")
            .nth(cells / 2 + round)
            .click();
          await page.keyboard.press("End");
          await page.keyboard.press("Space");
          rounds.push(await typed(page, keysPerCell, thread));
        }
      }
      const [large = [], small = []] = tables.map(({ rounds }) => rounds);
      const figure = (name: string, of: keyof Round): Figure => ({
        ...{ figure: name, unit: "ms", goal: null },
        ...{ value: median(large, of), reference: median(small, of) },
      });
      return [
        figure("processor for a key", "taken"),
        figure("key to the next frame, p95", "frame"),
      ];
    } finally {
      await relay.remove();
    }
  },
};

const median = (rounds: readonly Round[], of: keyof Round): number =>
  rounds.map((round) => round[of]).toSorted((a, b) => a - b)[rounds.length >> 1] ?? Number.NaN;

function tableHtml(rows: number): string {
  const row = (y: number): string =>
    Array.from({ length: columns }, (_, x) => `<td>${y * columns + x}</td>`).join("");
  return `<table>${Array.from({ length: rows }, (_, y) => `<tr>${row(y)}</tr>`).join("")}</table>`;
}

/** Runs in the page. */
function paste(editor: Element, html: string): void {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/html", html);
  editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
}
