import { expect } from "@playwright/test";
import { openTab } from "./harness/device.ts";
import { test } from "./harness/test.ts";

test("two members chat, see a read receipt and matching safety numbers, and then one removes the other", async ({
  browser,
  relay,
}) => {
  const ana = await openTab(await browser.newContext(), relay.origin);
  await ana.introduce("Ana");
  await ana.createSpace("Garden");
  const link = await ana.invite();
  const ben = await openTab(await browser.newContext(), relay.origin);
  await ben.introduce("Ben");
  await ben.join(link);
  await expect(ana.members).toContainText("Ben");
  await ana.openChannel();
  await ben.openChannel();
  await ana.say("Hello Ben");
  await expect(ben.message("Hello Ben")).toBeVisible();
  await ben.say("Hello Ana");
  await expect(ana.message("Hello Ana")).toBeVisible();
  await expect(ana.tick("Hello Ben")).toHaveAccessibleName(/Read by everyone/);

  const numbers: string[] = [];
  for (const [{ page }, other] of [
    [ana, "Ben"],
    [ben, "Ana"],
  ] as const) {
    await page.getByRole("button", { name: "Members (2)" }).click();
    await page.getByRole("button", { name: `Options for ${other}` }).click();
    await page.getByRole("menuitem", { name: "Compare safety number" }).click();
    const number = page.getByTestId("safety-number");
    await expect(number).toHaveText(/^(\d{5} ?){12}$/u);
    numbers.push(await number.innerText());
  }
  expect(numbers[0]).toBe(numbers[1]);
  await ana.page.getByRole("button", { name: "Mark as verified" }).click();
  await expect(ana.page.getByText("Ben is marked as verified")).toBeVisible();

  await ana.page.keyboard.press("Escape");
  await ana.page.getByRole("button", { name: "Options for Ben" }).click();
  await ana.page.getByRole("menuitem", { name: "Remove from the space" }).click();
  await ana.page.getByRole("button", { name: "Remove", exact: true }).click();
  await expect(ben.page.getByText("Ana removed you from “Garden”")).toBeVisible();
  await expect(ana.page.getByRole("button", { name: "Restore access for Ben" })).toBeVisible();

  await ben.page.keyboard.press("Escape");
  await ben.page.getByRole("button", { name: "Close members" }).click();
  await ben.page.setViewportSize({ width: 390, height: 780 });
  const statements = ben.page.getByText(/removed|access ended/).filter({ visible: true });
  await expect(statements).toHaveText([/^Ana removed you/]);
  await ben.page.getByRole("status").getByRole("button", { name: "Close" }).click();
  await expect(statements).toHaveText([/^You were removed/]);
});
