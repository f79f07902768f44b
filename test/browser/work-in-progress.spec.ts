/** Pastes, files, recordings and imports through navigation, locking and closing. */
import { expect, type Page } from "@playwright/test";
import { type DeviceTab, openTab } from "./harness/device.ts";
import { holdReads } from "./harness/hold-reads.ts";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

const passphrase = "quince ladder orbit velvet";

/** Each file's content is its name. */
async function choose(page: Page, button: string, ...names: string[]): Promise<void> {
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page
      .getByRole("button", { name: button })
      .or(page.getByRole("menuitem", { name: button }))
      .click(),
  ]);
  await chooser.setFiles(
    names.map((name) => ({ name, mimeType: "text/plain", buffer: Buffer.from(name) })),
  );
}

async function command(page: Page, name: string): Promise<void> {
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").locator("input").fill(name);
  await page.getByRole("dialog").getByText(name, { exact: true }).first().click();
}

const asksBeforeClosing = (page: Page): Promise<boolean> =>
  page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

const lines = Array.from({ length: 3_000 }, (_, at) => `Row ${at} ${"beans ".repeat(10)}end`);

/** @param address a URL to navigate to immediately after pasting. */
const paste = (tab: DeviceTab, address = tab.page.url()): Promise<void> =>
  tab.editor.evaluate(
    (editor, [text, to]) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
      location.assign(to);
    },
    [lines.join("\n"), address] as const,
  );

test("pending pastes and files are added to a note after the user switches to another space", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await tab.createSpace("Orchard");
  await tab.openChannel();
  const elsewhere = page.url();
  await command(page, "New space");
  await tab.createSpace("Garden");
  await expect(page.getByRole("dialog")).toBeHidden();

  await tab.newNote("Receipts");
  const release = await holdReads(page);
  await choose(page, "Image or file", "one.txt", "slow.txt", "three.txt");
  await expect(tab.editor).toContainText("one.txt");
  await page.goto(elsewhere);
  await expect(tab.composer).toBeVisible();
  await page.goBack();
  await expect(tab.noteLevel).toHaveText("Saving");
  // The toolbar appears when one edits.
  await tab.editor.focus();
  await choose(page, "Image or file", "four.txt");
  await tab.newNote("Rows");
  expect(await asksBeforeClosing(page)).toBe(true);
  await paste(tab, elsewhere);
  await expect(tab.composer).toBeVisible();
  await release();
  await expect.poll(() => asksBeforeClosing(page)).toBe(false);

  await page.reload();
  await page.goBack();
  await expect.poll(() => tab.lines()).toEqual(lines);
  await tab.openNote("Receipts");
  await expect(tab.editor).toContainText(/one\.txt.*slow\.txt.*three\.txt.*four\.txt/su);

  await test.step("typing continues after a long paste", async () => {
    await tab.newNote("More rows");
    await paste(tab);
    await expect.poll(() => asksBeforeClosing(page)).toBe(false);
    await page.keyboard.type("ing");
    await expect(tab.editor.locator("p").last()).toHaveText(`${lines.at(-1)}ing`);

    await paste(tab);
    const title = page.getByRole("textbox", { name: "Title of the note" });
    await title.focus();
    await expect.poll(() => asksBeforeClosing(page)).toBe(false);
    await expect(title).toBeFocused();
  });
  await expect(page.locator(".trouble-serious")).toHaveCount(0);
  expect(errors).toEqual([]);
});

/** Leaves a note's file, a message with a file and an import waiting. */
async function beginSlowWork(tab: DeviceTab): Promise<() => Promise<void>> {
  const { page } = tab;
  await tab.createSpace("Garden");
  await tab.setPassphrase(passphrase);
  await tab.newNote("Receipts");
  const release = await holdReads(page);
  await choose(page, "Image or file", "one.txt", "slow-note.txt");
  await expect(tab.editor).toContainText("one.txt");
  await tab.openChannel();
  await page.getByRole("button", { name: "Add to chat" }).click();
  await choose(page, "Attach files", "slow-chat.txt");
  await expect(page.getByRole("list", { name: "Files to send" })).toBeVisible();
  await tab.composer.fill("Here it is");
  await tab.composer.press("Enter");
  await command(page, "Import notes");
  await choose(page, "Choose a zip or files", "slow-import.md");
  await expect(page.getByRole("progressbar")).toBeVisible();
  return release;
}

test("locking the app first finishes pending files, messages and imports", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  const release = await beginSlowWork(tab);
  await command(page, "Lock Skein");
  await expect(page.getByRole("heading", { name: "Saving before locking" })).toBeVisible();
  await expect(page.locator("body")).not.toContainText(/slow|Garden/u);
  await release();
  await tab.unlock(passphrase);
  await expect(tab.message("Here it is")).toContainText("slow-chat.txt");
  await expect(tab.composer).toHaveValue("");
  await tab.openNote("Receipts");
  await expect(tab.editor).toContainText(/one\.txt.*slow-note\.txt/su);
  await tab.openNote("slow-import");
  await expect(tab.editor).toContainText("slow-import.md");
  await expect(page.locator(".trouble-serious")).toHaveCount(0);
});

test("another tab reports the work that a closed tab did not save", async ({ browser, relay }) => {
  const { tab, context } = await arrive(browser, relay, "Ana");
  await beginSlowWork(tab);
  await command(tab.page, "New channel");
  await tab.page.getByRole("dialog").getByLabel("Name").fill("voices");
  await tab.page.getByRole("button", { name: "Create channel" }).click();
  await tab.page.evaluate(() => {
    navigator.mediaDevices.getUserMedia = async () =>
      new AudioContext().createMediaStreamDestination().stream;
  });
  await tab.page.getByRole("button", { name: "Record voice" }).click();
  await expect(tab.page.getByRole("timer")).toContainText("Recording");

  const other = await openTab(context, tab.page.url());
  const { page } = other;
  await other.openNote("Receipts");
  await expect(other.editor).toContainText("one.txt");
  const warnings = page.locator(".trouble-serious");
  await expect(warnings).toHaveCount(0);
  const stored = (): Promise<string> => page.evaluate(() => JSON.stringify(localStorage));
  expect(await stored()).not.toMatch(/slow|Garden/u);
  await tab.page.close();
  await expect(warnings).toHaveCount(3);

  await page.reload();
  await other.unlock(passphrase);
  const said: string[] = [];
  while (said.length < 5) {
    said.push(await warnings.first().innerText());
    await warnings.first().getByRole("button", { name: "Dismiss" }).click();
  }
  expect(said.toSorted()).toEqual([
    "Not added to “Receipts”: “slow-note.txt”.",
    "Not attached in “general”: “slow-chat.txt”.",
    expect.stringContaining("The import into “Garden” was interrupted."),
    "Your message with files in “general” was not sent. Check the draft there.",
    "Your voice recording in “voices” was not saved.",
  ]);
  expect(await stored()).not.toContain("/work/");
});
