import { expect } from "@playwright/test";
import { faultsOf } from "./harness/accessibility.ts";
import { pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";
import { chooseFor } from "./harness/group-chat.ts";

test("tasks can be assigned, given a due date, listed, completed and created from messages", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  const { page, editor } = ana.tab;
  await ana.tab.newNote("Spring");
  await ana.tab.type("/");
  await page.getByRole("option", { name: "Tasks" }).click();
  await page.keyboard.type("Sow leeks @Ben /due");
  await page.getByRole("option", { name: "Due date" }).click();
  await page.getByLabel("Due on").fill("2020-03-05");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(editor).toBeFocused();
  await page.keyboard.type("\nOil the gate");
  await expect(editor.locator("li p")).toHaveText(["Sow leeks @Ben 📅 2020-03-05", "Oil the gate"]);

  const list = ben.tab.page.getByRole("main");
  await ben.tab.page.getByRole("link", { name: /^Unread/ }).click();
  await list.getByRole("button", { name: /Ana assigned you a task in Spring.*Sow leeks/ }).click();
  await expect(ben.tab.editor.locator("[data-date='due Mar 5, 2020']")).toBeVisible();
  await expect(ben.tab.page.getByRole("link", { name: "Unread", exact: true })).toBeVisible();
  await ben.tab.page.getByRole("link", { name: "Tasks", exact: true }).click();
  await expect(list.getByRole("list", { name: "Overdue" })).toContainText("Sow leeks @Ben");
  await list.getByRole("button", { name: "Everyone’s" }).click();
  await list
    .getByRole("listitem")
    .filter({ hasText: "Oil the gate" })
    .getByRole("button", { name: "Add date" })
    .click();
  await ben.tab.page.getByRole("button", { name: "Tomorrow" }).click();
  await expect(list.getByRole("list", { name: "Next 7 days" })).toContainText("Oil the gate");
  await expect(editor).toContainText("Oil the gate 📅");
  for (const checked of [true, false]) {
    await list.getByRole("checkbox", { name: "Sow leeks" }).setChecked(checked);
    await expect(editor.getByRole("checkbox").first()).toBeChecked({ checked });
  }
  expect(await faultsOf(ben.tab.page)).toEqual([]);
  await list.getByRole("button", { name: "Mine" }).click();
  await expect(list.getByRole("checkbox")).toHaveCount(1);

  await list.getByRole("checkbox", { name: "Sow leeks" }).check();
  await list.getByRole("button", { name: "Show finished" }).click();
  await expect(list.getByRole("list", { name: "Finished" })).toContainText("Mar 5, 2020");

  await ana.tab.type("\nBins 🔁 every week 📅 2020-01-01");
  await editor.getByRole("checkbox").last().click();
  await expect(editor.locator("li p").last()).toHaveText("Bins 🔁 every week 📅 2020-01-08");

  await ana.tab.newChannel("board", { isPrivate: true });
  await page
    .getByLabel("Files to send", { exact: true })
    .setInputFiles({ name: "lease.txt", mimeType: "text/plain", buffer: Buffer.from("Terms") });
  await expect(page.getByRole("list", { name: "Files to send" })).toBeVisible();
  await ana.tab.say("Renew the lease");
  const message = ana.tab.message("Renew the lease");
  await chooseFor(message, "Create task");
  const create = page.getByRole("button", { name: "Create task" });
  await page.getByLabel("Assign to").selectOption("Ana");
  await page.getByLabel("Add to note").selectOption("Spring");
  await expect(page.getByText("People who cannot read this message")).toBeVisible();
  await expect(create).toBeDisabled();
  await page.getByLabel("Add to note").selectOption({ index: 0 });
  await create.click();
  await page.getByRole("link", { name: "Tasks", exact: true }).click();
  const row = page.getByRole("listitem").filter({ hasText: "Renew the lease @Ana" });
  await expect(row).toContainText("To do · board");
  await row.getByRole("link", { name: "message" }).click();
  await expect(message).toBeVisible();
  await ana.tab.openNote("To do");
  await expect(ana.tab.editor.locator("li .note-file")).toContainText(/lease\.txt.*5 bytes/);
  await expect(page.getByRole("button", { name: "Find and replace" })).toBeInViewport({ ratio: 1 });
  await ana.tab.editor.focus();
  await page.getByRole("button", { name: "Table", exact: true }).click();
  await expect(editor.getByRole("row")).toHaveCount(3);
});
