import { expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { keepsApp, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";
import { directList, startDirect } from "./harness/conversations.ts";

test("direct conversations started concurrently merge into one, which a member can leave and rejoin", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay, { ofAna: keepsApp });
  await ana.tab.keptForOffline();
  await ana.context.setOffline(true);
  await startDirect(ana.tab, "Ben");
  await ana.tab.say("Can you water on Sunday?");
  await ana.tab.composer.fill("Monday then");
  await startDirect(ben.tab, "Ana");
  await ben.tab.page
    .getByLabel("Files to send", { exact: true })
    .setInputFiles({ name: "dates.txt", mimeType: "text/plain", buffer: Buffer.from("Sunday") });
  await expect(ben.tab.page.getByRole("list", { name: "Files to send" })).toBeVisible();
  await ben.tab.say("I am away on Sunday");
  await expect(ben.tab.tick("I am away")).toHaveAccessibleName(/Sent/);
  await ana.context.setOffline(false);

  const said = ["Can you water on Sunday?", "I am away on Sunday"];
  for (const person of [ana, ben]) {
    await expect.poll(() => person.tab.messages()).toEqual(said);
    await expect(directList(person.tab)).toHaveCount(1);
    await expect(directList(person.tab)).toHaveAttribute("aria-current", "page");
  }
  const { page } = ana.tab;
  await expect(ana.tab.composer).toHaveValue("Monday then");
  await expect(ana.tab.composer).toBeFocused();
  await page.keyboard.press("Enter");
  said.push("Monday then");
  await expect(ana.tab.tick("Monday then")).toHaveAccessibleName(/Delivered|Read/);
  await Promise.all([
    page.waitForEvent("download"),
    ana.tab
      .message("I am away")
      .getByRole("button", { name: /dates\.txt/ })
      .click(),
  ]);
  await page.getByRole("button", { name: "Files", exact: true }).click();
  await expect(page.getByRole("region", { name: "Other files" })).toContainText("dates.txt");
  await untilIdle(ana.tab, ben.tab);
  await page.reload();
  await expect.poll(() => ana.tab.messages()).toEqual(said);

  await ben.tab.page.getByRole("main").getByRole("button", { name: "Options for Ana" }).click();
  await ben.tab.page.getByRole("menuitem", { name: "Leave" }).click();
  await ben.tab.page.getByRole("button", { name: "Leave", exact: true }).click();
  await expect(directList(ben.tab)).toHaveCount(0);
  await expect(directList(ana.tab)).toHaveText([/Ben \(left\)/]);
  await expect(ana.tab.composer).toHaveCount(0);
  await page.getByRole("button", { name: "Add Ben again" }).click();
  await expect(directList(ana.tab).filter({ hasText: "left" })).toHaveCount(0);
  await expect.poll(() => ana.tab.messages()).toEqual(said);
  await ana.tab.say("Welcome back");
  await directList(ben.tab).first().click();
  await expect.poll(() => ben.tab.messages()).toEqual([...said, "Welcome back"]);
  await expect(directList(ben.tab)).toHaveCount(1);
});
