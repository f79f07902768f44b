/** The `features` register. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { outdatedDevices } from "@skein/client/runtime/core/features.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { another, eventually, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

it("an updated app announces its features once, and is no longer listed as outdated in the space or its conversations", async () => {
  const silent = vi.spyOn(OwnRegisterStore.prototype, "setItems").mockReturnValue(false);
  const [ana, ben] = await together(world, "Ana", "Ben").finally(() => silent.mockRestore());
  const { me, replica, identity } = ben.space.core;
  const tag = await ana.tab.app.converse(ana.space.tag, { kind: "direct", others: [me] });
  const cores = [ana.space.core, spaceOf(ana.tab, tag).core];
  const outdated = () => cores.flatMap((core) => outdatedDevices(core, "revocation"));
  const bens = { member: me, device: identity().deviceId };
  await vi.waitFor(() => expect(outdated()).toEqual([bens, bens]), eventually);

  for (let start = 0; start < 2; start++) {
    ben.browser.closeAll();
    await another(ben);
    await vi.waitFor(() => expect(outdated()).toEqual([]), eventually);
    await untilIdle(ana.browser, ben.browser);
    expect(cores.map(({ board }) => board.features.size)).toEqual([1, 0]);
    expect(ana.space.core.board.features.get(replica)?.number).toBe(1);
  }
});
