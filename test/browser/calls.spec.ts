/** Real media between browsers. conformance/calls checks ringing, limits and refusals. */
import { expect } from "@playwright/test";
import { untilIdle } from "../support/idle.ts";
import { faultsOf } from "./harness/accessibility.ts";
import {
  arriveWithTone,
  type CallProbe,
  expectTones,
  expectVideos,
  inUse,
  press,
  startCall,
} from "./harness/calls.ts";
import { startDirect } from "./harness/conversations.ts";
import { startHosts } from "./harness/hosts.ts";
import { fakeMediaDevices, headlessShell } from "./harness/launch.ts";
import { test } from "./harness/test.ts";

declare const callProbe: CallProbe;

// The machine may have no network apart from loopback.
test.use({
  launchOptions: headlessShell(...fakeMediaDevices, "--allow-loopback-in-peer-connection"),
  actionTimeout: 25_000,
});
test.skip(({ browserName }) => browserName !== "chromium", "the mock devices are Chromium's");

const nothing = { tracks: 0, connections: 0 };

test("three members hear and see each other in a channel, until one is removed", async ({
  browser,
  relay,
}) => {
  const { tab: ana } = await arriveWithTone(browser, relay.origin, "Ana", 400);
  await ana.createSpace("Garden");
  const link = await ana.invite();
  const { tab: ben } = await arriveWithTone(browser, relay.origin, "Ben", 700);
  const { tab: cleo } = await arriveWithTone(browser, relay.origin, "Cleo", 1_100);
  for (const tab of [ben, cleo]) await tab.join(link);
  for (const tab of [ana, ben, cleo]) await tab.openChannel();
  await untilIdle(ana, ben, cleo);

  await test.step("Ana starts a call, and the others join it", async () => {
    await startCall(ana, "Video call");
    await expect(ben.message("Video call")).toBeVisible();
    await expect(ben.page.getByText(/In a call: .?Ana/)).toBeVisible();
    await expect(ben.page.getByRole("link", { name: /general.*call in progress/ })).toBeVisible();
    expect(await inUse(ben)).toEqual(nothing);
    for (const { page } of [ben, cleo]) {
      await press(page, "Join call");
      await press(page, "Turn camera on");
    }
    await expectTones(ana, 700, 1_100);
    await expectTones(ben, 400, 1_100);
    await expectTones(cleo, 400, 700);
    for (const tab of [ana, ben, cleo]) await expectVideos(tab, 2);
    await expect(ana.page.getByLabel("Speaking", { exact: true })).toHaveCount(2);
  });

  await test.step("the buttons leave the pictures whole on a phone that is held sideways", async () => {
    const size = cleo.page.viewportSize()!;
    await cleo.page.setViewportSize({ width: 720, height: 340 });
    const picture = cleo.page.locator(".call-tile").last();
    const buttons = cleo.page.locator(".call-stage-buttons");
    for (const each of [picture, buttons]) await expect(each).toBeInViewport({ ratio: 0.99 });
    const [left, right] = [await picture.boundingBox(), await buttons.boundingBox()];
    expect(right!.x).toBeGreaterThanOrEqual(left!.x + left!.width - 1);
    await cleo.page.setViewportSize(size);
  });

  await test.step("muting gives silence, and a screen replaces the camera", async () => {
    await press(ben.page, "Mute microphone");
    await expectTones(ana, 1_100);
    await expect(ana.page.getByLabel("Microphone muted")).toBeVisible();
    await press(ben.page, "Share screen");
    const screen = ana.page.locator("[data-video=screen] video");
    const width = () => screen.evaluate((each: HTMLVideoElement) => each.videoWidth);
    await expect.poll(width, "the screen is wider than the camera").toBeGreaterThan(160);
    expect(await inUse(ben)).toEqual({ tracks: 2, connections: 2 });
    await press(ben.page, "Stop sharing screen");
    for (const { page } of [ana, cleo]) await press(page, "Turn camera off");
    expect(await faultsOf(ana.page, { isUnderDialog: true })).toEqual([]);
    await press(ben.page, "Unmute microphone");
  });

  await test.step("the call goes on in its bar while the relay restarts", async () => {
    for (const { page } of [ana, ben, cleo]) await press(page, "Shrink to a bar");
    await ben.openNote("Welcome");
    await relay.down();
    await press(ben.page, "Mute microphone");
    await expectTones(ana, 1_100);
    await press(ben.page, "Unmute microphone");
    await relay.up();
    await expectTones(ben, 400, 1_100);
    await expect(ben.page.getByRole("region", { name: "Current call" })).toContainText("Speaking");
  });

  await test.step("a second call asks first", async () => {
    await ana.newChannel("seeds");
    await startCall(ana, "Voice call");
    await expect(ana.page.getByRole("dialog", { name: "Leave your current call?" })).toContainText(
      "#general",
    );
    await press(ana.page, "Cancel");
    await expectTones(ana, 700, 1_100);
  });

  await test.step("a second tap on Join call does not press Hang up", async () => {
    await press(cleo.page, "Hang up");
    const join = cleo.page.getByRole("button", { name: "Join call" });
    // Looks at what a tap would hit as soon as Hang up appears.
    const tapping = cleo.page.evaluate(
      () =>
        new Promise<boolean>((resolve) => {
          const observer = new MutationObserver(() => {
            const button = document.querySelector(".call-bar .call-button-leave");
            if (button === null) return;
            observer.disconnect();
            const { x, y, width, height } = button.getBoundingClientRect();
            resolve(button.contains(document.elementFromPoint(x + width / 2, y + height / 2)));
          });
          observer.observe(document.body, { childList: true, subtree: true });
        }),
    );
    await join.click();
    expect(await tapping, "Hang up takes a tap at once").toBe(false);
    await expectTones(cleo, 400, 700);
  });

  await test.step("a removed member hears nothing, and hanging up stops every track", async () => {
    await press(ana.page, "Members (3)");
    await ana.page.getByRole("button", { name: "Options for Cleo" }).click();
    await ana.page.getByRole("menuitem", { name: "Remove from the space" }).click();
    await press(ana.page, "Remove");
    await expectTones(cleo);
    await expectTones(ana, 700);
    await expectTones(ben, 400);
    await expect.poll(() => inUse(cleo)).toEqual(nothing);
    await expect(cleo.page.getByRole("button", { name: "Start a call" })).toHaveCount(0);
    await press(ben.page, "Hang up");
    await expect.poll(() => inUse(ben)).toEqual(nothing);
    await expect.poll(() => inUse(ana)).toEqual({ tracks: 1, connections: 0 });
  });
});

test("two hosts that cannot reach each other talk through coturn, also after a change of network", async () => {
  await using hosts = await startHosts({ environment: { SKEIN_TURN_SECONDS: "3" } });
  const { first, second, relay } = hosts;
  expect(await hosts.reachability()).toEqual({
    firstToServer: true,
    secondToServer: true,
    firstToSecond: false,
    secondToFirst: false,
  });
  const { tab: ana } = await arriveWithTone(first.browser, relay.origin, "Ana", 400);
  await ana.createSpace("Garden");
  const link = await ana.invite();
  const { tab: ben } = await arriveWithTone(second.browser, relay.origin, "Ben", 700);
  await ben.join(link);
  await expect(ana.members).toContainText("Ben");
  for (const tab of [ana, ben]) {
    await tab.openSettings("Privacy");
    await tab.page.getByText("Hide my IP address").click();
    await tab.page.keyboard.press("Escape");
  }
  await ben.page.setViewportSize({ width: 390, height: 780 });
  await startDirect(ana, "Ben");
  const descriptions = (side: "localDescription" | "remoteDescription") =>
    ana.page.evaluate((name) => callProbe.connections().map((peer) => peer[name]!.sdp), side);

  await test.step("a refused microphone is explained", async () => {
    await ana.page.evaluate(() => (callProbe.isRefused = true));
    await startCall(ana, "Voice call");
    await expect(ana.page.getByText("The microphone is blocked")).toBeVisible();
    await ana.page.evaluate(() => (callProbe.isRefused = false));
  });

  await test.step("nothing is captured or connected before Ben answers", async () => {
    await startCall(ana, "Voice call");
    await expect(ben.page.getByRole("region", { name: "Incoming call" })).toContainText("Ana");
    await expect(ana.page.getByText("Ringing…")).toBeVisible();
    expect(await faultsOf(ben.page)).toEqual([]);
    expect([await inUse(ana), await inUse(ben)]).toEqual([{ tracks: 1, connections: 0 }, nothing]);
    await ben.page.keyboard.press("Control+k");
    await expect(ben.page.getByRole("dialog")).toBeVisible();
    await ben.page.keyboard.press("Control+Alt+a");
    await ben.page.keyboard.press("Escape");
    await expectTones(ana, 700);
    await expectTones(ben, 400);
    const received = (await descriptions("remoteDescription")).join();
    expect(received).toContain("typ relay");
    expect(received).not.toMatch(/typ (?:host|srflx)/);
    expect(received).not.toContain(`${second.address()} `);
  });

  await test.step("an ICE restart renews the expired credentials", async () => {
    const credentials = () =>
      ana.page.evaluate(() =>
        callProbe.connections().map((peer) => peer.getConfiguration().iceServers![0]!.username!),
      );
    const [expired] = await credentials();
    await expect.poll(() => Date.now() / 1_000).toBeGreaterThan(Number.parseInt(expired!));
    await first.changeAddress();
    await expectTones(ben);
    await expectTones(ben, 400);
    await expectTones(ana, 700);
    const renewed = await credentials();
    expect(renewed).toHaveLength(1);
    expect(renewed).not.toContain(expired);
  });

  await press(ben.page, "Hang up");
  await expect(ana.page.getByText("The call has ended.")).toBeVisible();
  await expect(ana.message("Voice call")).toContainText(/Voice call · \d:\d\d/);
  expect([await inUse(ana), await inUse(ben)]).toEqual([nothing, nothing]);
});
