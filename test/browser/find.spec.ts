import { expect } from "@playwright/test";
import { openTab } from "./harness/device.ts";
import { test } from "./harness/test.ts";

test("without CSS highlights, a match is still marked, also after the text reflows", async ({
  context,
  relay,
}) => {
  await context.addInitScript(() => Object.defineProperty(CSS, "highlights", { value: undefined }));
  const tab = await openTab(context, relay.origin);
  const { page } = tab;
  await tab.introduce("Óscar Núñez");
  await tab.createSpace("Workshop");
  await tab.newNote("Crème brûlée");
  await tab.type("Tomorrow after work we will all meet at the **café** for [[creme");
  await page.getByRole("option", { name: "Crème brûlée" }).click();
  await page.keyboard.press("ControlOrMeta+f");
  await page.getByRole("textbox", { name: "Find" }).fill("cafe");
  const box = page.locator('.paint-overlay[data-look="found-now"] > div');
  const distance = async () => {
    const [a, b] = [await box.boundingBox(), await tab.editor.locator("strong").boundingBox()];
    return a && b ? Math.hypot(a.x - b.x, a.y - b.y, a.width - b.width) : Infinity;
  };
  await expect.poll(distance).toBeLessThan(1);
  await page.setViewportSize({ width: 390, height: 700 });
  await expect.poll(distance).toBeLessThan(1);
  await page.getByRole("textbox", { name: "Find" }).press("Escape");
  await expect(box).toHaveCount(0);
});
