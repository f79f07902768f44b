import { expect } from "@playwright/test";
import { pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("comments are read on a phone too, also one that is longer than the screen", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  const [{ tab: a }, { tab: b }] = [ana, ben];
  for (const tab of [a, b]) await tab.openNote("Welcome");
  await b.page.setViewportSize({ width: 390, height: 700 });
  await a.page.getByRole("button", { name: "Note options" }).click();
  await a.page.getByRole("menuitem", { name: "Comments" }).click();
  await a.page
    .getByLabel("Comment on the whole note")
    .fill(`@Ben, look${"\nand so on".repeat(80)}`);
  await a.page.keyboard.press("Control+Enter");
  await expect(b.page).toHaveTitle(/^\(1\)/);
  await b.page.getByRole("button", { name: "Note options" }).click();
  await b.page.getByRole("menuitem", { name: "Comments (1 new)" }).click();
  await expect(b.page.getByRole("list", { name: "Open comments" })).toContainText("look");
  await expect(b.page).toHaveTitle(/^Welcome/);
});
