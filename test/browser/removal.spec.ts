/** Removing a member revokes the invites with which they could rejoin. */
import { expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { openTab } from "./harness/device.ts";
import { arrive, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("a removed member cannot return by any earlier link, even under a new name, but can by a new link", async ({
  browser,
  relay,
}) => {
  const { ana, ben, link: bensWayIn } = await pairUp(browser, relay);
  const { page } = ana.tab;
  const cleosWayIn = await ana.tab.invite();
  const cleo = await arrive(browser, relay, "Cleo");
  await cleo.tab.join(cleosWayIn);
  const posted = await ben.tab.invite();
  for (const { tab } of [ana, ben, cleo]) await tab.openChannel();
  await ana.tab.say("Welcome");
  await ben.tab.say(`Bring friends: ${posted}`);
  await cleo.tab.say("Thanks");
  for (const { tab } of [ana, ben, cleo]) await expect.poll(() => tab.messages()).toHaveLength(3);
  await untilIdle(ana.tab, ben.tab, cleo.tab);
  await ben.tab.page.close();

  await page.getByRole("button", { name: "Members (3)" }).click();
  await page.getByRole("button", { name: "Options for Cleo" }).click();
  await page.getByRole("menuitem", { name: "Remove from the space" }).click();
  await expect(page.getByRole("switch", { name: "End all open links" })).toBeChecked();
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  await page.getByRole("button", { name: "Create a new link" }).click();
  const fresh = await page.getByLabel("Invite link", { exact: true }).inputValue();
  await page.getByRole("button", { name: "Options", exact: true }).click();
  await expect(
    page.getByRole("region", { name: "Existing invites" }).getByRole("listitem"),
  ).toHaveText([/Ana.*\d:\d\d.*revoked/, /Ana.*revoked/, /Ben.*revoked/, /Ana.*expires/]);
  await page.keyboard.press("Escape");
  await ana.tab.say("Without Cleo");
  // The creator of the posted link returns, and must not renew it.
  const bensTab = await openTab(ben.context, relay.origin);
  await bensTab.openChannel();
  await expect(bensTab.message("Without Cleo")).toBeVisible();
  await untilIdle(ana.tab, bensTab);

  const told = cleo.tab.page.getByText("To return, ask for a new invite link");
  await expect(told).toBeVisible();
  const renamed = await arrive(browser, relay, "Clara");
  for (const link of [bensWayIn, cleosWayIn, posted]) {
    for (const { tab } of [cleo, renamed]) {
      await tab.page.goto(link);
      await expect(tab.page.getByLabel("Invite link")).toHaveValue(link);
      await expect(tab.page.getByText("This invite is no longer valid")).toBeVisible();
    }
  }
  await cleo.tab.page.getByRole("button", { name: "Not now" }).click();
  await cleo.tab.page.getByRole("link", { name: "general" }).click();
  await expect.poll(() => cleo.tab.messages()).toHaveLength(3);
  await expect(page.getByRole("button", { name: "Members (2)" })).toBeVisible();

  await cleo.tab.page.goto(fresh);
  await cleo.tab.page.getByRole("button", { name: "Join Garden" }).click();
  await cleo.tab.say("Back again");
  await expect(bensTab.message("Back again")).toBeVisible();
  await expect(told).toHaveCount(0);
});
