/** Messages under a real touch. With SKEIN_SCREENSHOTS=1 it also saves each checked screen. */
import { expect, type Locator, type Page } from "@playwright/test";
import { faultsOf } from "./harness/accessibility.ts";
import { fakeMediaDevices, headlessShell } from "./harness/launch.ts";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test.use({ launchOptions: headlessShell(...fakeMediaDevices) });

async function check(page: Page, screen: string): Promise<void> {
  const isUnderDialog = await page.getByRole("dialog").first().isVisible();
  const except = '[data-overlay-container]:has(> [role="tooltip"])';
  expect(await faultsOf(page, { isUnderDialog, except }), screen).toEqual([]);
  if (process.env["SKEIN_SCREENSHOTS"] !== "1") return;
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: test.info().outputPath(`${screen}-${colorScheme}.png`) });
  }
}

/** Puts a finger on a message's text, moves it sideways, and lifts it once `until` is visible. */
async function touch(message: Locator, distancePx: number, until: Locator): Promise<void> {
  const text = message.locator(".message-text");
  await text.scrollIntoViewIfNeeded();
  const box = (await text.boundingBox())!;
  const [x, y] = [box.x + 5, box.y + 5];
  const session = await message.page().context().newCDPSession(message.page());
  await session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x, y }] });
  for (let movedPx = 30; movedPx <= distancePx; movedPx += 30) {
    const touchPoints = [{ x: x + movedPx, y }];
    await session.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints });
  }
  await expect(until).toBeVisible();
  // A finger that is lifted in motion starts a fling, and Chromium spends the next tap on ending it.
  await message.page().waitForTimeout(200);
  await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
}

test("on a phone, a swipe replies, a long press edits in a thread, and a voice message plays on", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana", { hasTouch: true, reducedMotion: "reduce" });
  const { page } = tab;
  const button = (name: string | RegExp): Locator =>
    page.getByRole("button", { name, exact: true });
  await tab.createSpace("Garden");
  await tab.openChannel();
  await page.setViewportSize({ width: 390, height: 780 });
  await page.mouse.move(0, 0);
  await tab.say("Plums on Saturday, @everyone? Bring a ladder and as many baskets as you have.");
  await tab.say("Or pears");

  await test.step("a swipe replies", async () => {
    await touch(tab.message("Plums"), 90, page.locator("[data-swipe=far]"));
    await expect(tab.composer).toBeFocused();
    await tab.say("Rpie ones");
  });

  await test.step("a long press in the thread edits the reply", async () => {
    await button(/^1 reply/).tap();
    const replies = page.getByRole("list", { name: "Thread messages" }).getByRole("article");
    const sheet = page.getByRole("dialog", { name: "Message actions" });
    await touch(replies.last(), 0, sheet);
    await check(page, "actions");
    await sheet.getByRole("button", { name: "Edit" }).tap();
    const field = page.getByRole("textbox", { name: "Edited message" });
    await expect(field).toBeFocused();
    await field.fill("Ripe ones");
    await button("Save").tap();
    await expect(replies.last()).toContainText("Ripe ones");
    await check(page, "thread");
    await button("Close thread").tap();
  });

  await test.step("a recording is heard before sending, and plays on in the chat list", async () => {
    const audio = page.locator("audio");
    await button("Record voice").tap();
    await expect(page.getByRole("timer")).toContainText(/0:0[2-9]|0:[1-5]/);
    await button("Stop and attach").tap();
    await button("Listen before sending").tap();
    await expect(audio).toHaveJSProperty("paused", false);
    await expect(button("Listen before sending")).toBeVisible();
    await check(page, "draft");
    await button("Send").tap();
    const position = page.getByRole("log").getByRole("slider");
    await position.tap();
    // The recording must outlast the following steps.
    await audio.evaluate(async (media: HTMLAudioElement) => {
      media.loop = true;
      media.playbackRate = 0.1;
      await media.play();
    });
    await expect(page.getByRole("toolbar")).toHaveCount(0);
    await check(page, "channel");
    await page.getByRole("link", { name: "Chats" }).tap();
    await expect(page.getByRole("log")).toBeHidden();
    await expect(audio).toHaveJSProperty("paused", false);
    await check(page, "chats");
    await button("Pause voice message").tap();
    await expect(audio).toHaveJSProperty("paused", true);
  });
});
