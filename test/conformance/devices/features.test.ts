/** The `features` register. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { another, eventually, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

const setItems = Object.getOwnPropertyDescriptor(OwnRegisterStore.prototype, "setItems")!
  .value as OwnRegisterStore["setItems"];

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

it("an updated app replaces the features of an earlier release with its traits, once and only in the space", async () => {
  const earlier = vi.spyOn(OwnRegisterStore.prototype, "setItems");
  earlier.mockImplementation(function (this: OwnRegisterStore, kind) {
    return setItems.call(this, kind, [new TextEncoder().encode("revocation")]);
  });
  world.advertisesCalls = true;
  const [ana, ben] = await together(world, "Ana", "Ben").finally(() => earlier.mockRestore());
  const { me, replica } = ben.space.core;
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [me],
  });
  const bens = () => ana.space.core.board.features.get(replica);
  const names = () => bens()?.items.map((item) => new TextDecoder().decode(item));
  await expect.poll(names, eventually).toEqual(["revocation"]);

  for (let start = 0; start < 2; start++) {
    ben.browser.closeAll();
    await another(ben);
    await untilIdle(ana.browser, ben.browser);
    await expect.poll(names, eventually).toEqual(["calls"]);
    expect(bens()?.number).toBe(2);
    expect(spaceOf(ana.tab, tag).core.board.features.size).toBe(0);
  }
});
