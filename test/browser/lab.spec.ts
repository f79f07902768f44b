/**
 * The convergence lab: runs three of its scenarios, and disconnects and reconnects devices
 * manually.
 */
import { expect } from "@playwright/test";
import { openTab } from "./harness/device.ts";
import { test } from "./harness/test.ts";

const stories = [
  { name: "Train tunnel", line: "Line between Ana and the relay" },
  { name: "Ten years ahead", line: "Line between Ana and the relay" },
  { name: "Everybody tidies up", line: "Line between Ana and Ben" },
] as const;

test("/lab opens the sync demo, whether served by the relay or the service worker", async ({
  browser,
  relay,
}) => {
  const context = await browser.newContext({ serviceWorkers: "allow" });
  const { page } = await openTab(context, `${relay.origin}/lab`);
  await expect(page.getByTestId("lab-verdict")).toBeVisible();
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await page.goto(`${relay.origin}/lab/?replica=b`);
  await expect(page.getByTestId("lab-verdict")).toBeVisible();
  await expect(page).toHaveURL(`${relay.origin}/?replica=b#/lab`);
});

test("devices in the sync demo diverge when disconnected and converge when reconnected", async ({
  browser,
  relay,
}) => {
  const { page } = await openTab(await browser.newContext(), `${relay.origin}/#/lab`);
  const verdict = page.getByTestId("lab-verdict");
  const hashes = async () => new Set(await page.locator(".lab-hash").allTextContents()).size;
  for (const { name, line } of stories) {
    await page.getByRole("button", { name }).click();
    await page.getByLabel("Speed").selectOption("20");
    // When the scenario ends, all writing has stopped and all connections are restored.
    await expect(page.locator(".lab-clock")).toHaveText(/^00:(?:[3-5]\d)|^0[1-9]/);
    await expect(verdict).toContainText("All are equal");

    const cut = page.getByRole("switch", { name: line });
    await cut.click();
    if (name === "Everybody tidies up") {
      // The devices form a ring, so there is a second route to cut.
      await page.getByRole("switch", { name: "Line between Ana and Dora" }).click();
    }
    await page.getByLabel("Write as Ana").fill("underground");
    await page.getByLabel("Write as Ana").press("Enter");
    await expect(page.locator("mark", { hasText: "underground" })).toHaveCount(1);
    await expect(verdict).toContainText("2 different states");
    expect(await hashes()).toBe(2);

    await cut.click();
    await expect(verdict).toContainText("All are equal");
    expect(await hashes()).toBe(1);
    await expect(page.locator(".lab-card", { hasText: "underground" })).toHaveCount(
      await page.locator(".lab-hash").count(),
    );
  }

  await page.getByRole("button", { name: "Ana", exact: true }).click();
  await page.getByRole("combobox", { name: "Apply to" }).selectOption("Ana and Dora");
  await page.getByRole("slider", { name: "Latency" }).fill("1200");
  await page.getByRole("combobox", { name: "Apply to" }).selectOption("Ana and Ben");
  await expect(page.getByRole("slider", { name: "Latency" })).not.toHaveValue("1200");
});

test("the sync demo opens four browser tabs, closes the one that does the syncing, and reports that the other three agree", async ({
  browser,
  relay,
}) => {
  const context = await browser.newContext();
  const { page } = await openTab(context, `${relay.origin}/#/lab`);
  await page.getByRole("button", { name: "Open 4 tabs" }).click();
  const real = page.getByRole("region", { name: "Real tabs" });
  await expect(real.getByRole("status")).toHaveText(
    /^All 3 tabs show the same\. Leader tab \d was closed\.$/,
    { timeout: 90_000 },
  );
  await real.getByRole("button", { name: "Close them" }).click();
  await expect.poll(() => context.pages().length).toBe(1);
});
