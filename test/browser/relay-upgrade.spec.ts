/** A page of an earlier release stays open while its relay is upgraded. */
import { join } from "node:path";
import { type Browser, expect } from "@playwright/test";
import { type FullSpace, openSkein } from "@skein/client/sdk/index.ts";
import manifest from "../../package.json" with { type: "json" };
import { commits } from "../upgrade/fixture.ts";
import { buildRelease } from "../upgrade/release.ts";
import type { DeviceTab } from "./harness/device.ts";
import { stopWorkerThatDelaysUpdate } from "./harness/offline-cache.ts";
import { arrive } from "./harness/people.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

const repository = join(import.meta.dirname, "../..");
const unsent = "Written during the upgrade";
const draft = "Half a thought";

// The first run builds the release.
test.setTimeout(600_000);

test("an open 0.6.0 page syncs with the new relay, and keeps its draft when it updates", async ({
  browser,
}) => {
  const release =
    process.env["SKEIN_RELEASE"] ?? (await buildRelease(repository, commits["0.6.0"]));
  await using cleanup = new AsyncDisposableStack();
  const { tab, link } = await upgradeUnderPage(browser, release, cleanup);
  const { page } = tab;

  await lookForUpdate(tab);
  await expect(tab.tick(unsent)).toHaveAccessibleName(/Sent/);
  const bens = await joinAsBen(link, cleanup);
  await bens.send("general", "From the new version");
  await expect(tab.message("From the new version")).toBeVisible();

  await expect(page.getByText("Update ready")).toBeVisible({ timeout: 90_000 });
  const reloaded = page.waitForEvent("load", { timeout: 60_000 });
  await page.getByRole("status").getByRole("button", { name: "Reload" }).click();
  await stopWorkerThatDelaysUpdate(page);
  await reloaded;
  await expect(tab.message("From the new version")).toBeVisible();
  await expectUpdated(tab);
});

test("an open 0.5.0 page ends on the new app, delivers its unsent message and keeps its draft", async ({
  browser,
}) => {
  // The last release with an older protocol version.
  const release = await buildRelease(repository, commits["0.5.0"]);
  await using cleanup = new AsyncDisposableStack();
  const { tab, link } = await upgradeUnderPage(browser, release, cleanup);
  const { page } = tab;

  await test.step("the refused page is offline, and does not report lost access", async () => {
    const refused = page
      .waitForEvent("websocket")
      .then((socket) =>
        socket.waitForEvent("framereceived", ({ payload }) => payload.includes("Update Skein")),
      );
    await lookForUpdate(tab);
    await refused;
    await expect(page.getByText("Update ready")).toBeVisible({ timeout: 90_000 });
    await expect(page.getByText("You can no longer sync")).toHaveCount(0);
    await expect(tab.syncPill).toContainText(/Reconnecting|Connecting/);
    await expect(tab.tick(unsent)).toHaveAccessibleName(/^Waiting/);
  });

  await stopWorkerThatDelaysUpdate(page);
  const isWaiting = () =>
    page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null);
  await expect.poll(isWaiting).toBe(false);
  await page.reload();
  await expect(tab.tick(unsent)).toHaveAccessibleName(/Sent/);
  await expectUpdated(tab);
  await joinAsBen(link, cleanup);
});

/** Ana sends a message and starts a draft while the relay is down for its upgrade. */
async function upgradeUnderPage(
  browser: Browser,
  release: string,
  cleanup: AsyncDisposableStack,
): Promise<{ readonly tab: DeviceTab; readonly link: string }> {
  const relay = await RelayProcess.startRelease(release);
  cleanup.defer(() => relay.remove());
  const { tab } = await arrive(browser, relay, "Ana", { serviceWorkers: "allow" });
  await tab.createSpace("Garden");
  const link = await tab.invite();
  await tab.openChannel();
  await tab.keptForOffline();

  await relay.down("SIGTERM");
  await tab.say(unsent);
  await tab.composer.fill(draft);
  await relay.up();
  return { tab, link };
}

/** The page reconnects and looks for an update after this event, and otherwise once an hour. */
async function lookForUpdate({ page }: DeviceTab): Promise<void> {
  await page.evaluate(() => dispatchEvent(new Event("online")));
}

async function expectUpdated(tab: DeviceTab): Promise<void> {
  await expect(tab.composer).toHaveValue(draft);
  await expect(tab.page.getByText("Update ready")).toBeHidden();
  await tab.openSettings("Devices and recovery");
  await expect(tab.page.getByText(`Skein ${manifest.version}`)).toBeVisible();
}

/** Joins with the current SDK, and reads Ana's message. */
async function joinAsBen(link: string, cleanup: AsyncDisposableStack): Promise<FullSpace> {
  const ben = await openSkein({
    data: test.info().outputPath("ben"),
    name: "Ben",
    relayOnly: true,
  });
  cleanup.defer(() => ben.close());
  const space = await ben.join(link);
  expect((await space.messages("general")).map(({ text }) => text)).toEqual([unsent]);
  return space;
}
