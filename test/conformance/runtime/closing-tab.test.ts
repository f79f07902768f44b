import { expect, it, onTestFinished } from "vitest";
import { schedulerOf } from "@skein/client/engine/core/engine-device.ts";
import { together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

it("closing a tab cancels its pending sleep timer, while another device's timers still run", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const waiting = schedulerOf(ana.space.core.device).sleep(2_000);
  ana.tab.close();
  expect(await waiting).toBe(false);
  expect(await schedulerOf(ben.space.core.device).sleep(1)).toBe(true);
});
