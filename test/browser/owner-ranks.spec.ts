/** The primary owner and restricted inviting, between two browsers. */
import { expect } from "@playwright/test";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("the primary owner restricts invites, appoints an owner and transfers primary ownership", async ({
  browser,
  relay,
}) => {
  const { tab: ana } = await arrive(browser, relay, "Ana");
  await ana.createSpace("Garden");
  const { tab: ben } = await arrive(browser, relay, "Ben");
  await ben.join(await ana.invite());
  const invite = { name: "Invite", exact: true };

  await test.step("an editor can no longer invite", async () => {
    await expect(ben.page.getByRole("button", invite).first()).toBeVisible();
    await ana.page.getByRole("button", invite).first().click();
    await ana.page.getByRole("button", { name: "Options", exact: true }).click();
    await ana.page.getByText("Only owners can invite").click();
    await expect(ana.page.getByRole("switch")).toBeChecked();
    await ana.page.keyboard.press("Escape");
    await expect(ben.page.getByRole("button", invite)).toHaveCount(0);
  });

  await test.step("an owner cannot remove the primary owner", async () => {
    await ana.members.getByRole("button", { name: "Ben" }).click();
    await ana.page.getByRole("button", { name: "Options for Ben" }).click();
    await ana.page.getByRole("menuitem", { name: "Make owner" }).click();
    await expect(ben.page.getByRole("button", invite).first()).toBeVisible();
    await ben.members.getByRole("button", { name: "Ana" }).click();
    await expect(ben.page.locator(".member", { hasText: "Primary owner" })).toContainText("Ana");
    await ben.page.getByRole("button", { name: "Options for Ana" }).click();
    await expect(ben.page.getByRole("menuitem", { name: "Compare safety number" })).toBeVisible();
    await expect(ben.page.getByRole("menuitem", { name: /Remove|Make/ })).toHaveCount(0);
    await ben.page.keyboard.press("Escape");
  });

  await test.step("the new primary owner removes the founder", async () => {
    await ana.page.getByRole("button", { name: "Options for Ben" }).click();
    await ana.page.getByRole("menuitem", { name: "Make primary owner" }).click();
    await ana.page.getByRole("button", { name: "Hand over" }).click();
    await expect(ben.page.locator(".member", { hasText: "Primary owner" })).toContainText("Ben");
    await ben.page.getByRole("button", { name: "Options for Ana" }).click();
    await ben.page.getByRole("menuitem", { name: "Remove from the space" }).click();
    await expect(ben.page.getByText("Ana could undo this removal")).toBeVisible();
    await ben.page.getByRole("button", { name: "Remove", exact: true }).click();
    await expect(ben.page.getByRole("button", { name: "Restore access for Ana" })).toBeVisible();
  });
});
