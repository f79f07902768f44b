/** Opens, edits, sorts and filters a small and a large list in the built app in Chromium. */
import type { Locator, Page } from "@playwright/test";
import { importCsv, volunteersCsv } from "../browser/harness/lists.ts";
import type { Bench, Figure } from "./figure.ts";
import { inImportDialog } from "./import.ts";
import { open, restart } from "./tasks.ts";

const rounds = 5;
const firstRow = '.base-line[data-kind="row"][aria-rowindex="2"]';
const complete = '.base-status[data-complete="true"]';

type Times = Readonly<Record<"note" | "list" | "edit" | "sort" | "filter", number>>;

export const listsBench: Bench = {
  name: "lists",
  about: "opening a large list beside a note, and changing it beside a small list",
  async run(say, isShort) {
    const rows = isShort ? 200 : 5_000;
    const few = await measure(say, rows / 10);
    const many = await measure(say, rows);
    const figure = (name: string, value: number, reference: number): Figure => ({
      figure: name,
      value,
      unit: "ms",
      reference,
      goal: "<= 2 ×",
    });
    return [
      figure(`painting a list of ${rows} rows, beside a note`, many.list, many.note),
      figure(`editing a cell, beside ${rows / 10} rows`, many.edit, few.edit),
      figure(`sorting, beside ${rows / 10} rows`, many.sort, few.sort),
      figure(`filtering, beside ${rows / 10} rows`, many.filter, few.filter),
    ];
  },
};

/** Each size has a space of its own, so that the small list does not pay for the large one. */
const measure = (say: (words: string) => void, rows: number): Promise<Times> =>
  inImportDialog(async (page) => {
    say(`importing ${rows} rows`);
    page.setDefaultTimeout(900_000);
    await importCsv(page, "Volunteers", volunteersCsv(rows));
    const addressOf = async (name: string): Promise<string> =>
      (await page.getByRole("link", { name }).first().getAttribute("href")) ?? "";
    const [list, note] = [await addressOf("Volunteers"), await addressOf("Welcome")];
    const space = note.replace(/\/n\/.*/, "");
    await open(page, list, complete);
    await page.getByTestId("note-level").getByText("Sent").waitFor();

    const runs: Times[] = [];
    for (let round = 1; round <= rounds; round++) {
      say(`round ${round} of ${rounds}`);
      await restart(page, space);
      const [noteMs = Number.NaN] = (await open(page, note, ".ProseMirror p")).ms;
      await restart(page, space);
      const [listMs = Number.NaN] = (await open(page, list, firstRow, complete)).ms;
      await page.getByText(`${rows.toLocaleString("en")} rows`, { exact: true }).waitFor();
      runs.push({ note: noteMs, list: listMs, ...(await changeList(page, rows, round)) });
    }
    const median = (what: keyof Times): number =>
      runs.map((run) => run[what]).sort((a, b) => a - b)[rounds >> 1] ?? Number.NaN;
    return {
      note: median("note"),
      list: median("list"),
      edit: median("edit"),
      sort: median("sort"),
      filter: median("filter"),
    };
  });

/** Leaves the view as it was, apart from one cell. */
async function changeList(page: Page, rows: number, round: number) {
  const button = (name: string | RegExp): Locator =>
    page.getByRole("button", { name, exact: true });
  const reset = async (setting: RegExp): Promise<void> => {
    await button(setting).click();
    await button("Remove").click();
    await timed(button("Apply"), "click", `${firstRow} .base-name`, "Volunteer 1");
  };
  const hours = `${firstRow} [data-type="number"]`;
  await page.locator(hours).dblclick();
  await page.getByRole("textbox", { name: "Hours" }).fill(`${100 + round}`);
  const edit = await timed(page.locator(".base-editor"), "Enter", `${hours} bdi`, `${100 + round}`);

  await button("Sort").click();
  await page.getByRole("combobox", { name: "Order" }).selectOption("Descending");
  const sort = await timed(button("Apply"), "click", `${firstRow} .base-name`, `Volunteer ${rows}`);
  await reset(/^Sort/);

  await button("Filter").click();
  await page.getByRole("combobox", { name: "Column" }).selectOption("Team");
  await page.getByRole("combobox", { name: "Value" }).selectOption("Kitchen");
  const filter = await timed(button("Apply"), "click", `${firstRow} .base-name`, "Volunteer 2");
  await reset(/^Filter/);
  return { edit, sort, filter };
}

/** From the input until the frame after `selector` has `text`. */
const timed = (
  control: Locator,
  input: "click" | "Enter",
  selector: string,
  text: string,
): Promise<number> =>
  control.evaluate(
    async (element: HTMLElement, wanted) => {
      await new Promise((settled) => setTimeout(settled, 500));
      const startMs = performance.now();
      if (wanted.input === "click") element.click();
      else element.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
      while (document.querySelector(wanted.selector)?.textContent !== wanted.text)
        await new Promise(requestAnimationFrame);
      await new Promise((painted) => setTimeout(painted));
      return performance.now() - startMs;
    },
    { input, selector, text },
  );
