/** One member suggests a change, and two others accept it while one of them is offline. */
import { expect } from "@playwright/test";
import { faultsOf } from "./harness/accessibility.ts";
import type { DeviceTab } from "./harness/device.ts";
import { arrive, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("a suggestion that two members accept while apart appears once", async ({
  browser,
  relay,
}) => {
  const people = await pairUp(browser, relay);
  const [ana, ben] = [people.ana.tab, people.ben.tab];
  const { tab: cy } = await arrive(browser, relay, "Cy");
  await cy.join(people.link);
  await ana.newNote("Plan");
  await ana.editor.click();
  await ana.type("We sow in six weeks");
  for (const tab of [ben, cy]) await tab.openNote("Plan");
  await cy.page.setViewportSize({ width: 390, height: 700 });

  for (const _ of "six weeks") await ana.page.keyboard.press("Shift+ArrowLeft");
  await expect(ana.page.getByRole("button", { name: "Suggest a change" })).toBeVisible();
  await ana.page.keyboard.press("Control+Alt+S");
  await expect(ana.page.getByLabel("New text")).toBeFocused();
  await ana.page.keyboard.type("two months");
  await ana.page.keyboard.press("Shift+Enter");
  await ana.page.keyboard.type("Water daily");
  await ana.page.keyboard.press("Enter");
  await expect(ana.editor).toBeFocused();
  await expect(ana.page.getByRole("button", { name: "Withdraw" })).toBeVisible();
  await expect(ben.editor.locator("del")).toHaveText("six weeks");
  await expect(ben.editor.getByRole("insertion")).toBeVisible();
  await ben.page.emulateMedia({ media: "print" });
  await expect(ben.editor.getByRole("insertion")).toBeHidden();
  await ben.page.emulateMedia({ media: "screen" });

  await switchOffline(ben);
  await expect(ben.syncPill).toContainText(/offline/i);
  for (const tab of [ben, cy]) await tab.editor.getByRole("insertion").click();
  await cy.page.getByRole("textbox", { name: "Reply" }).fill("Good idea");
  await cy.page.keyboard.press("Control+Enter");
  await expect(ana.page.getByRole("list", { name: "Open comments" })).toContainText("Good idea");
  expect(await faultsOf(ana.page)).toEqual([]);

  await accept(ben).click();
  await expect(ben.editor).toContainText("two months");
  await ben.editor.press("Control+z");
  await expect(ben.editor.locator("del")).toHaveText("six weeks");
  for (const tab of [ben, cy]) await accept(tab).press("Enter");
  await expect(ben.page.getByRole("button", { name: "1 comment resolved" })).toBeFocused();
  await ben.caretAtEndOf(0);
  await ben.page.keyboard.type("!");
  await switchOffline(ben);

  for (const tab of [ana, ben])
    await expect.poll(() => tab.lines()).toEqual(["We sow in two months!", "Water daily"]);
  await ana.page.getByRole("button", { name: "1 comment resolved" }).click();
  await expect(ana.page.getByRole("list", { name: "Resolved comments" })).toContainText(
    /Accepted by (Ben|Cy)/,
  );

  // Edits that cross become a suggestion too, and both authors are told.
  await switchOffline(ben);
  await expect(ben.syncPill).toContainText(/offline/i);
  for (const [tab, word] of [
    [ana, "weekly"],
    [ben, "twice"],
  ] as const) {
    await tab.caretAtEndOf(1);
    for (const _ of "daily") await tab.page.keyboard.press("Backspace");
    await tab.page.keyboard.type(word);
  }
  await switchOffline(ben);
  const notices = [ana, ben].map(({ page }) => page.locator(".notices"));
  await Promise.all(notices.map((each) => expect(each).toContainText("at the same time as")));
  await expect(ana.page.getByRole("list", { name: "Open comments" })).toContainText(
    "version is in the note",
  );
});

const accept = ({ page }: DeviceTab) => page.getByRole("button", { name: "Accept", exact: true });

async function switchOffline(tab: DeviceTab): Promise<void> {
  await tab.openOutbox();
  await tab.page.getByRole("switch", { name: "Work offline" }).press("Space");
}
