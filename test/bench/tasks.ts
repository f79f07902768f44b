/** Opens the Tasks view and a note in the built app in Chromium, each first after a reload. */
import type { Page } from "@playwright/test";
import type { Bench } from "./figure.ts";
import { inImportDialog } from "./import.ts";
import { zipFiles } from "../support/zip.ts";

const rounds = 5;
const shown = ".tasks .task";
const checked = '.tasks[data-state="current"] .task';

export const tasksBench: Bench = {
  name: "tasks",
  about: "opening the Tasks view in a large space, beside opening a note",
  run: (say, isShort) =>
    inImportDialog(async (page) => {
      const notes = isShort ? 200 : 5_000;
      say(`importing ${notes} notes`);
      page.setDefaultTimeout(900_000);
      const choosing = page.waitForEvent("filechooser");
      await page.getByRole("button", { name: "Choose a zip or files" }).click();
      await (
        await choosing
      ).setFiles({ name: "Garden.zip", mimeType: "application/zip", buffer: await vault(notes) });
      await page.getByText(/came in\./).waitFor();
      say("waiting for the relay");
      await page.keyboard.press("Escape");
      await page.keyboard.press("Control+K");
      await page.getByRole("combobox").fill("Bed 100");
      await page.getByRole("option").getByText("Bed 100", { exact: true }).first().click();
      await page.getByTestId("note-level").getByText("Sent").waitFor();
      say("building the index");
      const note = new URL(page.url()).hash;
      const space = note.replace(/\/n\/.*/, "");
      await restart(page, space);
      const first = await open(page, `${space}/tasks`, checked);
      const runs: { readonly note: Opened; readonly tasks: Opened }[] = [];
      for (let round = 1; round <= rounds; round++) {
        say(`round ${round} of ${rounds}`);
        await restart(page, space);
        const opened = await open(page, note, ".ProseMirror li");
        await restart(page, space);
        runs.push({ note: opened, tasks: await open(page, `${space}/tasks`, shown, checked) });
      }
      await page.getByRole("button", { name: "Everyone’s" }).click();
      await page
        .getByRole("button", { name: /^Show more/ })
        .last()
        .waitFor();
      const rest = /\((\d+)\)/.exec(
        (await page.locator(".tasks > button").textContent()) ?? "",
      )?.[1];
      const listed = Number(rest) + (await page.locator(shown).count());
      if (!(listed >= (notes / 5) * 3)) throw new Error(`only ${listed} tasks are listed`);
      const median = (what: "note" | "tasks", step: number): number =>
        runs.map((run) => run[what].ms[step] ?? Number.NaN).sort((a, b) => a - b)[rounds >> 1] ??
        Number.NaN;
      const reference = median("note", 0);
      return [
        {
          figure: `Tasks view of ${listed} tasks in ${notes} notes, beside a note`,
          value: median("tasks", 0),
          unit: "ms",
          reference,
          goal: "<= 2 ×",
        },
        {
          figure: "  until it is known to be current",
          value: median("tasks", 1),
          unit: "ms",
          reference,
          goal: "<= 2 ×",
        },
        {
          figure: "  documents read, beside building the index",
          value: Math.max(...runs.map(({ tasks }) => tasks.documents)),
          unit: "documents",
          reference: first.documents,
          goal: "<= 25",
        },
        {
          figure: "  building the index, once",
          value: first.ms[0] ?? Number.NaN,
          unit: "ms",
          reference: null,
          goal: null,
        },
      ];
    }),
};

/** Every fifth note has three open tasks. */
export async function vault(notes: number): Promise<Buffer> {
  const prose = `${"Bees fly **far** for a good meadow. ".repeat(8)}\n\n`.repeat(4);
  const files = Array.from({ length: notes }, (_, at) => {
    const day = new Date(Date.UTC(2027, 0, at % 365)).toISOString().slice(0, 10);
    const tasks = `- [ ] Water bed ${at} @Ana 📅 ${day}\n- [ ] Weed it 📅 ${day}\n- [ ] Mulch it\n- [x] Dig it\n`;
    return { name: `Plot ${at % 100}/Bed ${at}.md`, input: prose + (at % 5 === 0 ? tasks : "") };
  });
  return Buffer.from(await (await zipFiles(files)).arrayBuffer());
}

/** Leaves nothing in memory. The pause ends before the index would load in the background. */
export async function restart(page: Page, space: string): Promise<void> {
  await page.goto(new URL(`${space}/unread`, page.url()).href);
  await page.waitForTimeout(1_000);
  await page.reload();
  await page.getByRole("heading", { name: "Unread" }).waitFor();
  await page.waitForTimeout(1_500);
}

export interface Opened {
  /** For each selector, until the frame after it first matches. */
  readonly ms: readonly number[];
  readonly documents: number;
}

export const open = (page: Page, address: string, ...steps: string[]): Promise<Opened> =>
  page.evaluate(
    async ({ hash, selectors }) => {
      let documents = 0;
      // oxlint-disable-next-line typescript/unbound-method -- called with its store below
      const { get } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.get = function (key) {
        // Loading a document asks for its snapshot once.
        if (this.name === "snapshots") documents++;
        return get.call(this, key);
      };
      const startMs = performance.now();
      location.hash = hash;
      const waits = selectors.map(async (selector) => {
        while (document.querySelector(selector) === null) await new Promise(requestAnimationFrame);
        await new Promise((painted) => setTimeout(painted));
        return performance.now() - startMs;
      });
      return { ms: await Promise.all(waits), documents };
    },
    { hash: address, selectors: steps },
  );
