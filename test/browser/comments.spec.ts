import { expect } from "@playwright/test";
import { arrive, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("comments are readable on a phone, including one longer than the screen", async ({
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
  const options = b.page.getByRole("button", { name: "Note options" });
  await expect(options).toHaveAccessibleDescription("Comments (1 new)");
  await options.click();
  await b.page.getByRole("menuitem", { name: "Comments (1 new)" }).click();
  await expect(b.page.getByRole("list", { name: "Open comments" })).toContainText("look");
  await expect(b.page).toHaveTitle(/^Welcome/);
});

test("a reader promoted to editor while comments are open can edit and resolve them", async ({
  browser,
  relay,
}) => {
  const { tab: ana } = await arrive(browser, relay, "Ana");
  await ana.createSpace("Garden");
  const { tab: ben } = await arrive(browser, relay, "Ben");
  await ben.join(await ana.invite({ role: "reader" }));
  const showComments = async ({ page }: typeof ana) => {
    await page.getByRole("button", { name: "Note options" }).click();
    await page.getByRole("menuitem", { name: /^Comments/ }).click();
  };
  for (const tab of [ana, ben]) {
    await tab.openNote("Welcome");
    await showComments(tab);
  }
  await ana.page.getByLabel("Comment on the whole note").fill("Add the beans");
  await ana.page.keyboard.press("Control+Enter");
  await expect(ben.page.getByRole("list", { name: "Open comments" })).toContainText("the beans");

  await ana.page.getByRole("button", { name: "Members (2)" }).click();
  await ana.page.getByRole("button", { name: "Options for Ben" }).click();
  await ana.page.getByRole("menuitem", { name: "Make editor" }).click();
  await expect(ben.editor).toHaveAttribute("contenteditable", "true");
  await ben.caretAtEndOf(0);
  await ben.type("Beans");
  await expect(ana.editor).toContainText("Beans");
  await ben.page.getByRole("button", { name: "Resolve", exact: true }).click();
  await showComments(ana);
  await expect(ana.page.getByRole("button", { name: "1 comment resolved" })).toBeVisible();
});
