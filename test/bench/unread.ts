/** Opens *Unread* and a note in the built app in Chromium, after another member has changed many. */
import type { Page } from "@playwright/test";
import type { FullSpace } from "@skein/client/sdk/index.ts";
import { SdkDevices } from "../browser/harness/sdk-devices.ts";
import { DeviceTab } from "../browser/harness/device.ts";
import type { Bench } from "./figure.ts";
import { inImportDialog } from "./import.ts";
import { open, vault } from "./tasks.ts";

const rounds = 5;
const line = ".away-note";

export const unreadBench: Bench = {
  name: "unread",
  about: "opening Unread after others have changed a tenth of the notes, beside opening a note",
  run: (say, isShort) =>
    inImportDialog(async (page) => {
      const notes = isShort ? 300 : 5_000;
      const changed = notes / 10;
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
      const note = new URL(page.url()).hash;
      const space = note.replace(/\/n\/.*/, "");

      say(`changing ${changed} notes`);
      const link = await new DeviceTab(page).invite();
      await page.goto(new URL(`${space}/unread`, page.url()).href);
      {
        await using devices = new SdkDevices();
        await changeNotes(await (await devices.open(new URL(link), "Ben")).join(link), notes);
        await untilListed(page, changed);
      }

      const runs: Record<"note" | "unread" | "reload", number>[] = [];
      for (let round = 1; round <= rounds; round++) {
        say(`round ${round} of ${rounds}`);
        await restart(page, space);
        const [noteMs = Number.NaN] = (await open(page, note, ".ProseMirror li")).ms;
        await restart(page, space);
        const [unreadMs = Number.NaN] = (await open(page, `${space}/unread`, line)).ms;
        await untilListed(page, changed);
        await page.reload();
        await page.locator(line).first().waitFor();
        const reload = await page.evaluate(() => performance.now());
        runs.push({ note: noteMs, unread: unreadMs, reload });
      }
      const median = (what: keyof (typeof runs)[number]): number =>
        runs.map((run) => run[what]).sort((a, b) => a - b)[rounds >> 1] ?? Number.NaN;
      return [
        {
          figure: `Unread with ${changed} of ${notes} notes changed, beside a note`,
          value: median("unread"),
          unit: "ms",
          reference: median("note"),
          goal: "<= 2 ×",
        },
        {
          figure: "  from reloading the page",
          value: median("reload"),
          unit: "ms",
          reference: null,
          goal: null,
        },
      ];
    }),
};

/** Another member adds a line to every tenth note. */
async function changeNotes(ben: FullSpace, notes: number): Promise<void> {
  while ((await ben.notes()).length < notes) await new Promise((done) => setTimeout(done, 500));
  const chosen = (await ben.notes()).filter(({ title }) => /^Bed \d*7$/.test(title));
  for (const { id } of chosen) await ben.updateNote(id, (text) => `${text}\n\nMoved the hives.`);
}

const untilListed = (page: Page, count: number): Promise<unknown> =>
  page.waitForFunction(
    ([selector, expected]) => {
      const rest = /\((\d+)\)/.exec(
        document.querySelector(".away-notes > button")?.textContent ?? "",
      );
      return document.querySelectorAll(selector).length + Number(rest?.[1] ?? 0) === expected;
    },
    [line, count] as const,
  );

/** Leaves nothing in memory. The sidebar's marks load the list in the pause, as they do for a user. */
async function restart(page: Page, space: string): Promise<void> {
  await page.goto(new URL(`${space}/saved`, page.url()).href);
  await page.waitForTimeout(1_000);
  await page.reload();
  await page.getByRole("heading", { name: "Saved" }).waitFor();
  await page.waitForTimeout(1_500);
}
