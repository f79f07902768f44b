/** A revoked device stays connected until an owner replaces the keys. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it } from "vitest";
import { talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

it("a revoked device writes nothing by itself while no owner is online", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  await untilIdle(ana.browser, ben.browser, phone.browser);
  await ana.tab.app.setOffline(true);
  await phone.tab.app.setOffline(true);
  await phone.channel.post("Not seen by the revoking device");
  await (await ben.tab.app.devices.manager()).revoke(phone.tab.app.me.get()!.device);
  await sleep(5_000);
  const before = phone.space.core.head.get();
  await phone.tab.app.setOffline(false);
  await sleep(30_000);
  expect(phone.space.core.membership.get().revoked).toHaveLength(1);
  expect(phone.space.core.head.get()).toBe(before);
}, 120_000);
