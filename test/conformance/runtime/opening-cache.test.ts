/** A large space opens without repeating its signature checks, and never shows what the cache alone says. */
import { afterEach, expect, it, vi } from "vitest";
import { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { eventually, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const world = new AppWorld();
afterEach(() => world.end());

it("reopening a space skips membership signatures that are already verified, and still shows a later removal and rename", async () => {
  world.relay();
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo", "Dan", "Eve");
  const live = ana.space.core;
  const reopen = async () => {
    const verify = vi.fn<typeof live.device.suite.verify>((...all) =>
      live.device.suite.verify(...all),
    );
    const device = { ...live.device, suite: { ...live.device.suite, verify } };
    const core = await SpaceCore.open(device, live.tag, live.record.get(), live.identity);
    await core.ready;
    core.close();
    return { core, checks: verify.mock.calls.length };
  };
  expect((await reopen()).checks).toBeGreaterThan(0);
  await expect.poll(async () => (await reopen()).checks, eventually).toBe(0);

  await cleo.tab.app.rename("Cleopatra");
  await expect.poll(() => live.nameOf(cleo.space.core.me), eventually).toBe("Cleopatra");
  await ana.space.removeMember(ben.space.core.me);
  await live.untilApplied(live.head.get());
  const { core } = await reopen();
  expect(core.membership.get().members.get(ben.space.core.me)?.hasLeft).toBe(true);
  expect(core.membership.get().members).toEqual(live.membership.get().members);
  expect(core.nameOf(cleo.space.core.me)).toBe("Cleopatra");
});
