import { expect, it, onTestFinished } from "vitest";
import { together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

it("closing a tab cancels its pending sleep timer, while another device's timers still run", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const waiting = ana.space.core.device.scheduler.sleep(2_000);
  ana.tab.close();
  expect(await waiting).toBe(false);
  expect(await ben.space.core.device.scheduler.sleep(1)).toBe(true);
});
