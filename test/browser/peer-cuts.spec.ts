/**
 * Direct connections between three devices are interrupted while no relay is available. They
 * recover without data loss or a reload.
 */
import { expect } from "@playwright/test";
import { openTab } from "./harness/device.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";
import { UdpProxy } from "./harness/udp-proxy.ts";

let relay: RelayProcess;
let proxy: UdpProxy;
test.beforeEach(async () => {
  relay = await RelayProcess.start();
  proxy = new UdpProxy();
});
test.afterEach(async () => {
  await proxy.close();
  await relay.remove();
});

test("direct connections recover automatically from outages of 3, 8 and 20 s", async ({
  browser,
  browserName,
}) => {
  test.slow();
  const arrive = async (name: string) => {
    const context = await browser.newContext();
    await proxy.stand(context);
    const tab = await openTab(context, relay.origin);
    await tab.introduce(name);
    return tab;
  };
  const [ana, ben, eva] = [await arrive("Ana"), await arrive("Ben"), await arrive("Eva")];
  await ana.createSpace("Garden");
  const link = await ana.invite();
  for (const tab of [ben, eva]) await tab.join(link);
  for (const tab of [ana, ben, eva]) {
    await expect(tab.members).toContainText("Eva");
    await tab.openChannel();
    await tab.syncPill.click();
    await expect(tab.page.getByText(/^Directly connected with 2 devices/)).toBeVisible();
  }
  await relay.down("SIGKILL");
  await ana.say("before");
  await expect(ben.message("before")).toBeVisible();

  const said = ["before"];
  for (const seconds of [3, 8, 20]) {
    // Firefox sends a consent check every 4 to 6 s and gives up after 30 s without a response (RFC
    // 7675, section 5.1). It sees outages with no check between them as one.
    if (browserName === "firefox") await ana.page.waitForTimeout(7_000);
    proxy.isCut = true;
    await ana.say(`Ana, cut for ${seconds} s`);
    await ben.say(`Ben, cut for ${seconds} s`);
    await ana.page.waitForTimeout(seconds * 1_000);
    await expect(ben.message(`Ana, cut for ${seconds} s`)).toHaveCount(0);
    proxy.isCut = false;
    const healedAtMs = performance.now();
    await expect(ben.message(`Ana, cut for ${seconds} s`)).toBeVisible();
    await expect(ana.message(`Ben, cut for ${seconds} s`)).toBeVisible();
    const backAfterMs = Math.round(performance.now() - healedAtMs);
    console.log(`cut for ${seconds} s: everything there ${backAfterMs} ms after`);
    said.push(`Ana, cut for ${seconds} s`, `Ben, cut for ${seconds} s`);
  }
  for (const tab of [ana, ben]) {
    expect((await tab.messages()).toSorted()).toEqual(said.toSorted());
  }
});
