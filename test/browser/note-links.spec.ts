import { expect } from "@playwright/test";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("a note link opens the chosen note despite duplicate titles or a rename", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page, editor } = tab;
  const find = async (text: string) => {
    await page.keyboard.press("Control+K");
    await page.getByRole("combobox").fill(text);
  };
  await tab.createSpace("Garden");
  await tab.newNote("Orders");
  await tab.type("/");
  await page.getByRole("option", { name: "Properties" }).click();
  // Its note does not exist yet, so the link has no stored target.
  await page.keyboard.type('supplier: "[[Mill nursery]]"');
  await tab.newNote("Mill nursery");
  await tab.type("Apple trees");
  await page.getByLabel("Title of the note").fill("Budget");
  await tab.openNote("Orders");
  await expect(page.getByRole("link", { name: "Budget" })).toBeVisible();
  await editor.locator(".source-link").click();
  await expect(editor).toHaveText("Apple trees");

  await tab.newNote("Budget");
  await tab.type("Glass [[Bud");
  const offered = page.getByRole("option", { name: /^Budget/ });
  const labels = [/Budget \(top level\)/, /Budget \(top level, 2\)/];
  const offersBoth = async () => {
    for (const hasText of labels) await expect(offered.filter({ hasText })).toHaveCount(1);
  };
  await offersBoth();
  await find("Budget");
  await offersBoth();
  await page.keyboard.press("Escape");
  await tab.openChannel();
  await tab.composer.fill("See [[Bud");
  await offersBoth();
  await offered.filter({ hasText: ", 2" }).click();
  await page.keyboard.press("Enter");
  await tab.message("See").getByRole("link").click();
  await expect(editor).toContainText("Glass");
});
