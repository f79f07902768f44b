import { openAsBlob } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { BlobReader, TextWriter, ZipReader } from "@zip.js/zip.js";
import { pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

/** Exports from the open dialog, and returns the paths of the files that contain "secret". */
async function exportSecrets(page: Page): Promise<string[]> {
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Export", exact: true }).click(),
  ]);
  await page.getByRole("dialog").getByText("Close", { exact: true }).click();
  const archive = new ZipReader(new BlobReader(await openAsBlob(await saved.path())));
  const paths: string[] = [];
  for (const entry of await archive.getEntries()) {
    const text = entry.directory ? "" : await entry.getData(new TextWriter());
    if (text.includes("A secret")) paths.push(entry.filename);
  }
  return paths.toSorted();
}

test("a member chooses to export private conversations, with files", async ({ browser, relay }) => {
  const { ana, ben } = await pairUp(browser, relay);
  const { page } = ana.tab;
  await ben.tab.page.getByRole("button", { name: "New conversation" }).click();
  await ben.tab.page.getByRole("dialog").getByText("Ana", { exact: true }).click();
  await ben.tab.page.getByRole("button", { name: "Start conversation" }).click();
  await expect(ben.tab.composer).toHaveAccessibleName("Message to Ana");
  await ben.tab.page
    .getByLabel("Files to send", { exact: true })
    .setInputFiles({ name: "key.txt", mimeType: "text/plain", buffer: Buffer.from("A secret") });
  await expect(ben.tab.page.getByRole("list", { name: "Files to send" })).toBeVisible();
  await ben.tab.say("A secret for Ana");
  await expect(ben.tab.tick("A secret")).toHaveAccessibleName(/Delivered/);
  await ana.tab.newChannel("board", { isPrivate: true });
  await ana.tab.say("A secret plan");
  await expect(ana.tab.tick("A secret")).toHaveAccessibleName(/Sent/);

  await page
    .getByRole("main")
    .getByRole("button", { name: /^Options for/ })
    .click();
  await page.getByRole("menuitem", { name: "Export" }).click();
  expect(await exportSecrets(page)).toEqual([
    "board/channels/board.md",
    "board/skein-conversation.json",
  ]);

  // A new page has not opened its conversations.
  await ana.tab.openChannel();
  await page.reload();
  await expect(ana.tab.composer).toBeVisible();
  const openDialog = async (): Promise<void> => {
    await page.keyboard.press("Control+k");
    await page.getByRole("dialog").locator("input").fill("export");
    await page.getByRole("dialog").getByText("Export this space").click();
  };
  await openDialog();
  expect(await exportSecrets(page)).toEqual([]);
  await openDialog();
  await page.getByText("Include my private channels").click();
  expect(await exportSecrets(page)).toEqual([
    "Garden/private/Ben/channels/Ben.md",
    "Garden/private/Ben/files/Ben/key.txt",
    "Garden/private/Ben/skein-conversation.json",
    "Garden/private/board/channels/board.md",
    "Garden/private/board/skein-conversation.json",
  ]);
});
