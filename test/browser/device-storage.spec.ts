import { expect } from "@playwright/test";
import { faultsOf } from "./harness/accessibility.ts";
import { keepsApp, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("a member keeps a space's files offline in Settings, and frees them again", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay, { ofBen: keepsApp });
  await ana.tab.openChannel();
  await ana.tab.page
    .getByLabel("Files to send")
    .setInputFiles({ name: "seeds.txt", mimeType: "text/plain", buffer: Buffer.alloc(50_000) });
  await ana.tab.page.getByRole("button", { name: "Send", exact: true }).click();

  const { page } = ben.tab;
  await ben.tab.openSettings("Devices and recovery");
  await page.getByRole("button", { name: "Storage on this device" }).click();
  const space = page.getByRole("dialog", { name: "Storage on this device" }).getByRole("group");
  const free = space.getByRole("button", { name: "Free up space" });
  await expect(space).toContainText("0 bytes");
  await space.getByRole("switch", { name: "Keep offline" }).press("Space");
  await expect(space).toContainText("50 KB");
  await expect(free).toBeDisabled();
  expect(await faultsOf(page)).toEqual([]);

  await space.getByRole("switch", { name: "Keep offline" }).press("Space");
  await free.click();
  await page.getByRole("button", { name: "Remove all local copies" }).click();
  await expect(page.getByText("Freed 50 KB.")).toBeVisible();

  // A file that only this device has cannot be removed, until it is uploaded.
  await page.keyboard.press("Escape");
  await ben.tab.openChannel();
  await ben.tab.keptForOffline();
  await relay.down();
  await page
    .getByLabel("Files to send")
    .setInputFiles({ name: "plan.txt", mimeType: "text/plain", buffer: Buffer.alloc(20_000, 1) });
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await ben.tab.openSettings("Devices and recovery");
  await page.getByRole("button", { name: "Storage on this device" }).click();
  await free.click();
  const files = page.getByRole("dialog", { name: "Files on this device" });
  const removing = files.getByRole("button", { name: /^Remove/ });
  await expect(files.getByRole("listitem")).toContainText("Not uploaded yet");
  await expect(removing).toHaveCount(0);
  await relay.up();
  await expect(removing).toHaveCount(2);

  // A removed member keeps what they have, and can download nothing.
  await ana.tab.page.getByRole("button", { name: "Members (2)" }).click();
  await ana.tab.page.getByRole("button", { name: "Options for Ben" }).click();
  await ana.tab.page.getByRole("menuitem", { name: "Remove from the space" }).click();
  await ana.tab.page.getByRole("button", { name: "Remove", exact: true }).click();
  await expect(files.getByRole("listitem")).toContainText("you no longer have access");
  await expect(removing).toHaveCount(0);
  await page.keyboard.press("Escape");
  await page
    .getByRole("button", { name: /seeds\.txt/ })
    .first()
    .click();
  await expect(page.getByRole("log")).toContainText(
    "Cannot be downloaded: you no longer have access",
  );
});
