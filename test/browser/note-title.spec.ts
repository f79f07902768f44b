import { expect } from "@playwright/test";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("a note's newly typed title shows “Saving”, and closing the tab asks for confirmation, until the title is stored", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  await page.getByLabel("Name of the space").fill("Garden");
  await page.getByRole("button", { name: "Create space" }).click();
  await tab.editor.click();
  await page.keyboard.type("Seeds");
  await expect(tab.noteLevel).toHaveText("Sent");
  const title = page.getByRole("textbox", { name: "Title of the note" });
  // One task, so that the title cannot be saved between typing and looking.
  const stateAfterTyping = (text: string) =>
    title.evaluate(async (field: HTMLTextAreaElement, typed) => {
      field.focus();
      field.select();
      // oxlint-disable-next-line typescript/no-deprecated -- the only synchronous way to type
      if (typed !== "") document.execCommand("insertText", false, typed);
      await Promise.resolve();
      return {
        level: document.querySelector(".note-level")?.textContent,
        asksBeforeClosing: !dispatchEvent(new Event("beforeunload", { cancelable: true })),
      };
    }, text);

  expect(await stateAfterTyping("Spring plan")).toEqual({
    level: "Saving",
    asksBeforeClosing: true,
  });
  await expect(tab.noteLevel).not.toHaveText(/Saving/);
  expect(await stateAfterTyping("")).toMatchObject({ asksBeforeClosing: false });
  await page.reload();
  await expect(title).toHaveValue("Spring plan");

  await expect(tab.noteLevel).toHaveText("Sent");
  await relay.down();
  try {
    await stateAfterTyping("Summer plan");
    await expect(tab.noteLevel).toHaveText(/Saved, waiting to send/);
  } finally {
    await relay.up();
  }
  await expect(tab.noteLevel).toHaveText("Sent");

  // One task again, so that no frame passes between Enter and the next key.
  await title.evaluate((field: HTMLTextAreaElement) => {
    field.focus();
    field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
    // oxlint-disable-next-line typescript/no-deprecated -- the only synchronous way to type
    document.execCommand("insertText", false, "§");
  });
  await expect(tab.editor).toContainText("§");
  await expect(title).toHaveValue("Summer plan");
});
