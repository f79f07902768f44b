/** A browser profile is copied or restored, and both copies stay in use. Neither loses data. */
import { expect } from "@playwright/test";
import { arrive } from "./harness/people.ts";
import { Profile } from "./harness/profile.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

/**
 * Clients wait up to 30 seconds between reconnection attempts, and separating forked logs takes a
 * comparison.
 */
const healed = { timeout: 60_000 };

test("offline writes from two copies of a browser profile reach everyone, and both copies can keep writing", async ({
  browser,
}) => {
  test.slow();
  const relay = await RelayProcess.start();
  const first = await Profile.make();
  let second: Profile | undefined;
  try {
    const before = await first.open(relay.origin);
    await before.introduce("Ana");
    await before.createSpace("Garden");
    const link = await before.invite();
    const ben = await arrive(browser, relay, "Ben");
    await ben.tab.join(link);
    await expect(before.members).toContainText("Ben");
    await before.newNote("Harvest");
    await before.type("Plums");
    await before.openChannel();
    await before.say("before they parted");
    await expect(before.tick("before they parted")).toHaveAccessibleName(/Delivered|Read/);
    await before.keptForOffline();
    const address = before.page.url();
    await first.close();
    second = await first.copy();

    // Neither copy receives the other's writes.
    await relay.down();
    const tabs = [await first.open(address), await second.open(address)] as const;
    for (const [index, tab] of tabs.entries()) {
      await tab.say(`copy ${index} writes`);
      await tab.say(`copy ${index} goes on`);
      await tab.openNote("Harvest");
      await tab.type(index === 0 ? ", apples" : ", nuts");
      await expect(tab.noteLevel).toHaveText("Saved, waiting to send");
      await tab.openChannel();
    }
    await relay.up();
    // Reloading skips the reconnection backoff.
    for (const tab of tabs) await tab.page.reload();
    await ben.tab.page.reload();

    const texts = [0, 1].flatMap((index) => [`copy ${index} writes`, `copy ${index} goes on`]);
    const everybody = [...tabs, ben.tab];
    await ben.tab.openChannel();
    for (const tab of everybody) {
      for (const text of texts) await expect(tab.message(text)).toHaveCount(1, healed);
    }
    for (const tab of everybody) {
      await tab.openNote("Harvest");
      await expect.poll(async () => (await tab.lines()).join()).toMatch(/, nuts/);
      await expect.poll(async () => (await tab.lines()).join()).toMatch(/, apples/);
      await tab.openChannel();
    }

    // Both copies still own their earlier messages, and can send new ones.
    for (const [index, tab] of tabs.entries()) {
      await tab.say(`copy ${index} hears again`);
      await expect(tab.tick(`copy ${index} hears again`)).toHaveAccessibleName(
        /Delivered|Read/,
        healed,
      );
    }
    for (const tab of everybody) {
      for (const index of [0, 1]) {
        await expect(tab.message(`copy ${index} hears again`)).toHaveCount(1, healed);
      }
    }
    for (const tab of tabs) {
      await expect(
        tab.page.getByText("Two copies of this device are active in “Garden”"),
      ).toBeVisible();
      await expect(tab.page.getByRole("link", { name: /general/ })).not.toContainText(/[1-9]/);
    }
  } finally {
    await first.remove();
    await second?.remove();
    await relay.remove();
  }
});
