import { expect } from "@playwright/test";
import {
  arriveWithTone,
  type CallProbe,
  expectTones,
  expectVideos,
  installProbe,
  inUse,
  press,
  startCall,
} from "../harness/calls.ts";
import { openTab } from "../harness/device.ts";
import { test } from "./test.ts";

declare const callProbe: CallProbe;

test("a Firefox member and a Chromium member hear and see each other", async ({
  browser,
  firefox,
  relay,
}) => {
  const { tab: ana } = await arriveWithTone(browser, relay.origin, "Ana", 400, {
    // As in a real call, Chromium then gives its addresses instead of mDNS names.
    permissions: ["microphone"],
  });
  await ana.createSpace("Garden");
  const context = await firefox.newContext();
  await context.addInitScript(installProbe, 700);
  const fay = await openTab(context, await ana.invite());
  await fay.page.getByLabel("Your name").click();
  await fay.page.keyboard.type("Fay");
  await fay.page.getByRole("button", { name: /^Join/ }).click();
  await expect(ana.members).toContainText("Fay");
  for (const tab of [ana, fay]) await tab.openChannel();

  // Random ids decide which side makes the offer, and the browsers differ most in their offers.
  const parts = new Set<string>();
  while (parts.size < 2) {
    const [caller, joiner] = parts.size === 0 ? [ana, fay] : [fay, ana];
    await startCall(caller, "Video call");
    await press(joiner.page, "Join call");
    await expectTones(ana, 700);
    await expectTones(fay, 400);
    await press(joiner.page, "Turn camera on");
    await Promise.all([expectVideos(ana, 1), expectVideos(fay, 1)]);
    parts.add(
      await fay.page.evaluate(() => callProbe.connections().at(-1)!.localDescription!.type),
    );
    for (const tab of [joiner, caller]) {
      await press(tab.page, "Hang up");
      await expect.poll(() => inUse(tab)).toEqual({ tracks: 0, connections: 0 });
    }
  }
});
