/**
 * Measures keystroke latency in a long note, alone and while others type. Uses a real browser, a
 * real relay and five headless devices. The baseline is a plain page with the same text and the
 * same rate of inserted characters.
 */
import { setTimeout as pause } from "node:timers/promises";
import { chromium, type Page } from "@playwright/test";
import { headlessLaunchOptions } from "../../scripts/chromium.ts";
import { openTab } from "../browser/harness/device.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import { Thread } from "./chat/watching.ts";
import type { Bench, Figure } from "./figure.ts";
import { NoteWriter } from "./note-writer.ts";
import { recorded } from "./recorded.ts";

const writersCount = 5;
const title = "Long";
/** A single author's session, with 212,489 characters inserted and 155,720 deleted. */
const session = recorded("seph-blog1");
/** The keystroke interval of a fast typist. */
const keyEveryMs = 120;

export const typingBench: Bench = {
  name: "typing",
  about: "what a key costs in a long note in a browser, while five others write in it",
  async run(say, isShort) {
    const edits = session.edits.slice(0, isShort ? 5_000 : undefined);
    const keys = isShort ? 50 : 300;
    const relay = await RelayProcess.start({ SKEIN_LIMITS: "off" });
    const writers: NoteWriter[] = [];
    const browser = await chromium.launch({ ...headlessLaunchOptions(), headless: true });
    try {
      say(`typing a note of ${edits.length.toLocaleString("en-GB")} edits`);
      const first = await NoteWriter.open(relay.origin);
      writers.push(first);
      const link = await first.found(title);
      await first.retype(edits);
      await first.untilSent();
      say(`${writersCount - 1} others open it`);
      while (writers.length < writersCount) {
        const writer = await NoteWriter.open(relay.origin);
        writers.push(writer);
        await writer.join(link, title, first.lines);
      }

      say("a browser opens it");
      const tab = await openTab(await browser.newContext(), relay.origin);
      await tab.introduce("Ana");
      await tab.join(link);
      await tab.openNote(title);
      const { page } = tab;
      const length = first.letters;
      await page.waitForFunction(
        (letters) => (document.querySelector(".prose")?.textContent.length ?? 0) >= letters,
        length,
        { timeout: 300_000 },
      );
      await page
        .locator(".prose p")
        .nth(first.lines / 2)
        .click();
      await page.evaluate(watchKeys);
      const thread = await Thread.of(page);
      say("typing alone");
      const alone = await typed(page, keys, thread);
      say("typing while the others write");
      const stop = writers.map((writer, at) =>
        writer.write(Math.floor((first.lines * (at + 1)) / (writersCount + 1)), keyEveryMs),
      );
      const together = await typed(page, keys, thread);
      for (const each of stop) each();
      say("typing the same in a page with nothing else");
      const bare = await bareCopy(page);
      await page.close();
      const bareThread = await Thread.of(bare);
      const bareAlone = await typed(bare, keys, bareThread);
      await bare.evaluate(writeOn, writersCount);
      const bareTogether = await typed(bare, keys, bareThread);
      return [
        figure("key to the letter in the text, p95, alone", alone.text, bareAlone.text, "<= 2 ×"),
        figure("… others writing", together.text, bareTogether.text, "<= 2 ×"),
        figure("processor for a key, alone", alone.taken, bareAlone.taken, "<= 2.5 ×"),
        figure("… with what others write", together.taken, bareTogether.taken, "<= 2.5 ×"),
        figure("key to the next frame, p95, alone", alone.frame, bareAlone.frame, null),
        figure("… others writing", together.frame, bareTogether.frame, null),
      ];
    } finally {
      await browser.close();
      for (const writer of writers) await writer.close();
      await relay.remove();
    }
  },
};

const figure = (name: string, value: number, reference: number, goal: string | null): Figure => ({
  ...{ figure: name, value, unit: "ms", reference, goal },
});

/** Copies the rendered note into a plain page that uses the browser's native editing. */
async function bareCopy(page: Page): Promise<Page> {
  const text = await page.evaluate(() => {
    const prose = document.querySelector<HTMLElement>(".prose");
    if (prose === null) throw new Error("no note");
    const { font, width } = getComputedStyle(prose);
    return { html: prose.innerHTML, style: `width: ${width}; font: ${font}` };
  });
  const bare = await page.context().newPage();
  await bare.setContent(
    `<div contenteditable style="${text.style.replaceAll('"', "'")}; white-space: break-spaces"></div>`,
  );
  await bare.evaluate(watchKeys);
  await bare.evaluate((html) => {
    const root = document.querySelector("[contenteditable]");
    if (root !== null) root.innerHTML = html;
  }, text.html);
  const lines = bare.locator("[contenteditable] p");
  await lines.nth(Math.floor((await lines.count()) / 2)).click();
  return bare;
}

/**
 * Runs in the page. Inserts as much text as the other writers, at the app's maximum redraw rate.
 */
function writeOn(writers: number): void {
  const lines = [...document.querySelectorAll("[contenteditable] p")];
  setInterval(() => {
    for (let writer = 1; writer <= writers; writer++) {
      lines[Math.floor((lines.length * writer) / (writers + 1))]?.append("ab");
    }
  }, 250);
}

/** Runs in the page. Times each key press until its character appears, and until the next frame. */
export function watchKeys(): void {
  const times: { text: number; frame: number }[] = [];
  const afterwards = new MessageChannel();
  const waiting: (() => void)[] = [];
  afterwards.port1.onmessage = () => waiting.shift()?.();
  const soon = (run: () => void) => {
    waiting.push(run);
    afterwards.port2.postMessage(0);
  };
  addEventListener(
    "keydown",
    ({ timeStamp }) => {
      const time = { text: 0, frame: 0 };
      times.push(time);
      // The key's default action inserts the character before the next task.
      soon(() => (time.text = performance.now() - timeStamp));
      requestAnimationFrame(() => soon(() => (time.frame = performance.now() - timeStamp)));
    },
    { capture: true },
  );
  Object.assign(globalThis, { typedTimes: () => times.splice(0) });
}
declare const typedTimes: () => { readonly text: number; readonly frame: number }[];

export async function typed(page: Page, keys: number, thread: Thread) {
  await page.evaluate(() => typedTimes());
  const before = await thread.taken();
  for (let key = 0; key < keys; key++) {
    await page.keyboard.press(key % 6 === 5 ? "Space" : String.fromCharCode(97 + (key % 26)));
    await pause(keyEveryMs);
  }
  const taken = ((await thread.taken()) - before) / keys;
  const times = await page.evaluate(() => typedTimes());
  const p95 = (values: readonly number[]) =>
    values.toSorted((a, b) => a - b)[Math.floor(values.length * 0.95)] ?? Number.NaN;
  return {
    taken,
    text: p95(times.map(({ text }) => text)),
    frame: p95(times.map(({ frame }) => frame)),
  };
}
