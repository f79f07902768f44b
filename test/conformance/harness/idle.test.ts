/** `untilIdle`, which the common set-up relies on. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { FileKeeper } from "@skein/client/engine/blobs/file-keeper.ts";
import { ownSpaceKey } from "@skein/shared/space/own-space.ts";
import { another, arrive, eventually, talking, textsIn } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { ObjectSocket } from "../../support/object-socket.ts";
import { pendingWork, untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

it("the untilIdle test helper waits for a write that a timer has yet to start", async () => {
  const { browser, tab } = await arrive(world, "Ana");
  await untilIdle(browser);
  const tag = await tab.app.createSpace("Garden");
  await untilIdle(browser);
  expect(tab.app.setting(ownSpaceKey(tag)).get()).toBeDefined();
});

it("no background write happens after the shared test setup returns", async () => {
  // Lease renewal is periodic maintenance. It would start during this test if set-up took ten seconds.
  vi.spyOn(FileKeeper.prototype, "connected").mockImplementation(() => {});
  const people = await talking(world, "Ana", "Ben", "Cleo");
  const writes = people.map(({ space }) => vi.spyOn(space.core.device.kv, "write"));
  // Longer than the slowest debounce, so that a timer missing from the report fires here.
  await sleep(1_500);
  expect(writes.flatMap(({ mock }) => mock.calls.map(([stores]) => stores))).toEqual([]);
});

it("waits until a follower tab's message is stored on another device's slow disk", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { channel, space } = await another(ana);
  ben.browser.slowMs = 200;
  const posting = channel.post("Plums");
  await untilIdle(ana.browser, ben.browser);
  expect(textsIn(ben.channel)).toEqual(["Plums"]);
  expect(ben.space.core.vector.get()).toEqual(space.core.vector.get());
  await posting;
});

it("reports both devices as busy while a sent message has not arrived", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  vi.spyOn(ObjectSocket.prototype, "deliver").mockImplementation(() => {});
  await ana.channel.post("Plums");
  await expect
    .poll(() => pendingWork(ana.browser, ben.browser), eventually)
    .toEqual(expect.arrayContaining(["device 1: awaiting acknowledgement", "device 2: receiving"]));
});

it("does not wait for messages that an offline device cannot send", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.tab.app.setOffline(true);
  await ana.channel.post("Plums");
  await untilIdle(ana.browser, ben.browser);
  expect(ana.space.outbox.items.get()).toHaveLength(1);
  expect(textsIn(ben.channel)).toEqual([]);
});
