import { expect } from "@playwright/test";
import { untilIdle } from "../../support/idle.ts";
import { type DeviceTab, keepToRelays, openTab } from "../harness/device.ts";
import { arrive, keepsApp } from "../harness/people.ts";
import { test } from "./test.ts";

/** Types with real keys, because React does not notice Playwright's `fill` in Firefox. */
async function typeMessage(tab: DeviceTab, text: string): Promise<void> {
  await tab.composer.click();
  await tab.page.keyboard.type(text);
  await tab.page.keyboard.press("Enter");
  await expect(tab.message(text)).toBeVisible();
}

async function sendAttachment({ page }: DeviceTab): Promise<void> {
  const chosen = page.getByRole("list", { name: "Files to send" });
  await expect(chosen.locator("[aria-busy=false]")).toHaveCount(1);
  await page.getByRole("button", { name: "Send", exact: true }).click();
}

async function sendVoiceMessage(tab: DeviceTab): Promise<void> {
  await tab.page.getByRole("button", { name: "Record voice" }).click();
  await expect(tab.page.getByRole("timer")).toContainText(/0:0[3-9]|0:[1-5]/);
  await tab.page.getByRole("button", { name: "Stop and attach" }).click();
  await sendAttachment(tab);
}

async function playVoiceMessage({ page }: DeviceTab, index: number): Promise<void> {
  await page
    .getByRole("button", { name: /^Play Voice message/ })
    .nth(index)
    .click();
  const secondsPlayed = (): Promise<number> =>
    page
      .locator("audio")
      .evaluate(({ played }: HTMLAudioElement) =>
        played.length > 0 ? played.end(0) - played.start(0) : 0,
      );
  await expect.poll(secondsPlayed).toBeGreaterThan(1);
}

test("a Firefox member and a Chromium member share a space", async ({
  browser,
  firefox,
  relay,
}) => {
  const { tab: ana } = await arrive(browser, relay, "Ana");
  await ana.createSpace("Garden");
  const context = await firefox.newContext(keepsApp);
  await keepToRelays(context);
  const fay = await openTab(context, await ana.invite());
  const { page } = fay;

  await test.step("joining", async () => {
    await page.getByLabel("Your name").click();
    await page.keyboard.type("Fay");
    await page.getByRole("button", { name: /^Join/ }).click();
    await expect(ana.members).toContainText("Fay");
    await fay.openChannel();
  });

  await test.step("chat and ticks", async () => {
    await typeMessage(fay, "Hello Ana");
    await expect(fay.tick("Hello Ana")).toHaveAccessibleName(/^Delivered to everyone/);
    await ana.openChannel();
    await expect(fay.tick("Hello Ana")).toHaveAccessibleName(/^Read by everyone/);
    await ana.say("Hello Fay");
    await expect(fay.message("Hello Fay")).toBeVisible();
    await expect(ana.tick("Hello Fay")).toHaveAccessibleName(/^Read by everyone/);
  });

  await test.step("a photo in each direction", async () => {
    for (const [sender, reader, name] of [
      [fay, ana, "bed.jpg"],
      [ana, fay, "shed.jpg"],
    ] as const) {
      const path = test.info().outputPath(name);
      await ana.page.screenshot({ path, clip: { x: 0, y: 0, width: 200, height: 100 } });
      await sender.page.getByLabel("Files to send").setInputFiles(path);
      await sendAttachment(sender);
      const photo = reader.page.getByRole("button", { name: `Image ${name}` });
      await expect(photo.locator("img").last()).toHaveJSProperty("naturalWidth", 200);
    }
  });

  await test.step("a voice message in each direction", async () => {
    await sendVoiceMessage(fay);
    await playVoiceMessage(ana, 0);
    // Firefox itself writes neither a duration nor an index.
    const share = await ana.page.locator("audio").evaluate(async (media: HTMLAudioElement) => {
      media.pause();
      media.currentTime = media.duration / 2;
      await new Promise((done) => media.addEventListener("seeked", done));
      return media.currentTime / media.duration;
    });
    expect(share).toBeCloseTo(0.5);
    await sendVoiceMessage(ana);
    await playVoiceMessage(fay, 1);
  });

  const lines = ["Beans in May", "Peas in March"];
  await test.step("editing a note together", async () => {
    await ana.newNote("Seeds");
    await ana.type("Beans\nPeas");
    await fay.openNote("Seeds");
    await expect.poll(() => fay.lines()).toEqual(["Beans", "Peas"]);
    await fay.caretAtEndOf(0);
    await Promise.all([page.keyboard.type(" in May"), ana.page.keyboard.type(" in March")]);
    for (const tab of [ana, fay]) await expect.poll(() => tab.lines()).toEqual(lines);
  });

  await test.step("offline reload", async () => {
    await fay.keptForOffline();
    await untilIdle(ana, fay);
    await relay.down();
    await page.reload();
    await expect.poll(() => fay.lines()).toEqual(lines);
    await Promise.all([ana.openChannel(), fay.openChannel()]);
    await typeMessage(fay, "Written offline");
    await expect(fay.tick("Written offline")).toHaveAccessibleName(/^Waiting/);
    await relay.up();
    // Firefox delays a socket for up to a minute after failed attempts.
    await expect(ana.message("Written offline")).toBeVisible({ timeout: 90_000 });
  });
});
