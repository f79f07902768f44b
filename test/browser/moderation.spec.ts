import { expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import type { DeviceTab } from "./harness/device.ts";
import { chooseInChannelMenu, chooseInMemberMenu, deleteMessage } from "./harness/menus.ts";
import { pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

/** Includes the time for Undo. */
const afterUndo = { timeout: 30_000 };

async function setOffline(tab: DeviceTab, isOffline: boolean): Promise<void> {
  const toggle = tab.page.getByText("Work offline", { exact: true });
  if (!(await toggle.isVisible())) await tab.syncPill.click();
  await toggle.click();
  await expect(tab.page.getByRole("switch", { name: "Work offline" })).toBeChecked({
    checked: isOffline,
  });
  await untilIdle(tab);
}

test("an owner deletes others' messages and restricts a channel, and a member blocks someone, including while offline", async ({
  browser,
  relay,
}) => {
  const pair = await pairUp(browser, relay);
  const [ana, ben] = [pair.ana.tab, pair.ben.tab];
  for (const tab of [ana, ben]) await tab.openChannel();
  await ana.say("Welcome, all");
  await ben.say("Win a free cruise");
  await expect(ana.message("Win a free cruise")).toBeVisible();
  await expect(ben.message("Welcome, all")).toBeVisible();

  await test.step("two members delete messages offline and reconnect within the undo period", async () => {
    for (const tab of [ana, ben]) await setOffline(tab, true);
    await deleteMessage(ana, "Win a free cruise");
    await setOffline(ana, false);
    await ben.say("The password is tulip");
    await ben.say("Cheap watches");
    await deleteMessage(ben, "The password is tulip");
    await ben.page.getByText("Work offline", { exact: true }).click();
    await expect(ana.message("Cheap watches")).toBeVisible(afterUndo);
    expect(
      await ana
        .message("tulip")
        .or(ana.page.getByRole("article").getByText("Message deleted"))
        .count(),
    ).toBe(0);
    await expect(
      ben.page.getByRole("article").getByText("Message removed by an owner"),
    ).toBeVisible(afterUndo);
  });

  await test.step("an offline member blocks someone and posts to a channel that was restricted meanwhile", async () => {
    await setOffline(ben, true);
    await ben.say("Written offline");
    await chooseInChannelMenu(ben, "Name and topic");
    await ben.page.getByRole("dialog").getByLabel("Topic").fill("AGM cancelled");
    await ben.page.getByRole("button", { name: "Save", exact: true }).click();
    await ben.page.locator(".composer-field").fill("A long draft");
    await ben.page.getByRole("button", { name: "Members (2)" }).click();
    await chooseInMemberMenu(ben, "Ana", "Block");
    await expect(ben.message("Welcome, all")).toHaveCount(0);
    await chooseInChannelMenu(ana, "Make announcement-only");
    await expect(ana.page.getByText("Only owners can post in #general now.").first()).toBeVisible();
    await untilIdle(ana);
    await setOffline(ben, false);
    await expect(ben.tick("Written offline")).toHaveAccessibleName(/^Not sent.*announcement-only/);
    await expect(ben.page.getByText("Only owners can post in this channel.")).toBeVisible();
    await expect(ben.page.getByText(/not applied: your topic “AGM cancelled”/)).toBeVisible();
    const draft = ben.page.getByRole("region", { name: "Unsent draft" });
    await expect(draft.getByRole("textbox")).toHaveValue("A long draft");
    await ben.page.getByRole("button", { name: "Dismiss", exact: true }).first().click();
    await draft.getByRole("button", { name: "Discard" }).click();
    await expect(draft).toHaveCount(0);
    for (const tab of [ana, ben]) await expect(tab.page.getByText("AGM cancelled")).toHaveCount(0);
    await ben.page.getByRole("button", { name: "Members (2)" }).click();
    await ben.page
      .getByRole("article")
      .getByText("Blocked message")
      .getByRole("button", { name: "Show" })
      .click();
    await expect(ben.message("Welcome, all")).toBeVisible();
    await ben.page.getByRole("button", { name: "Unblock Ana" }).click();
    await expect(ben.page.getByRole("article").getByText("Blocked message")).toHaveCount(0);
  });

  await test.step("an owner is offered Delete on a member's comment", async () => {
    for (const tab of [ana, ben]) {
      await tab.openNote("Welcome");
      await tab.page.getByRole("button", { name: "Note options" }).click();
      await tab.page.getByRole("menuitem", { name: "Comments" }).click();
    }
    await ben.page.getByLabel("Comment on the whole note").fill("Cheap flights");
    await ben.page.keyboard.press("Enter");
    await ana.page.getByRole("button", { name: "Comment options" }).click();
    await expect(ana.page.getByRole("menuitem")).toHaveText(["Delete"]);
    await ana.page.getByRole("menuitem").click();
    await expect(ana.page.getByText("Cheap flights")).toHaveCount(0);
  });

  await test.step("removing a member deletes their messages", async () => {
    await ana.openChannel();
    await ana.page.getByRole("button", { name: "Members (2)" }).click();
    await chooseInMemberMenu(ana, "Ben", "Remove from the space");
    await ana.page.getByText("Details and options").click();
    await ana.page.getByText("Also delete their messages").click();
    await ana.page.getByRole("button", { name: "Remove and delete messages" }).click();
    await expect(
      ana.page.getByRole("article").getByText("Message removed by an owner"),
    ).toHaveCount(2);
    await expect(ana.message("Written offline")).toHaveCount(0);
  });
});
