import { expect } from "@playwright/test";
import { exportFrom } from "../upgrade/fixture.ts";
import { pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("an owner deletes a note permanently and empties the trash", async ({ browser, relay }) => {
  const { ana, ben } = await pairUp(browser, relay);
  const { page } = ana.tab;
  for (const title of ["Minutes", "Contacts"]) {
    await ana.tab.newNote(title);
    await ana.tab.type("Treasurer 555 0142");
    await ben.tab.openNote(title);
    await expect(ben.tab.editor).toContainText("555 0142");
    await page.getByRole("button", { name: "Note options" }).click();
    await page.getByRole("menuitem", { name: "Move to trash" }).click();
  }
  await page.getByRole("link", { name: "Trash" }).click();
  await page.getByRole("button", { name: "Empty trash" }).click();
  await expect(page.getByRole("dialog")).toContainText("2 notes");
  await page.getByRole("button", { name: "Cancel" }).click();

  await page.getByRole("button", { name: "Delete Contacts permanently" }).click();
  await page.getByRole("button", { name: "Delete permanently" }).click();
  await expect(ben.tab.page.getByText("This note was permanently deleted.")).toBeVisible();
  await ben.tab.page.getByRole("link", { name: "Trash" }).click();
  await expect(ben.tab.page.locator(".trash").getByRole("button")).toHaveText(["Restore"]);
  await expect(ben.tab.page.getByRole("button", { name: "Empty trash" })).toBeHidden();

  await page.getByRole("button", { name: "Empty trash" }).click();
  await page.getByRole("button", { name: "Delete permanently" }).click();
  await expect(ben.tab.page.getByText("The trash is empty.")).toBeVisible();
  const exported = Object.entries(await exportFrom(ben.tab.page)).join();
  expect(exported).toContain("Welcome");
  expect(exported).not.toMatch(/555 0142|Contacts|Minutes/u);

  const storedNotes = (): Promise<number> =>
    ben.tab.page.evaluate(async () => {
      const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
        new Promise((done) => request.addEventListener("success", () => done(request.result)));
      const database = await resultOf(indexedDB.open("skein"));
      const count = await resultOf(
        database.transaction("documents").objectStore("documents").count(),
      );
      database.close();
      return count;
    });
  // The catalog, its fields and the welcome note remain.
  await expect.poll(storedNotes).toBe(3);
});
