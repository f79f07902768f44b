/** Removals and role changes that are requested while the app is still loading the members. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { SpaceRegisters } from "@skein/client/engine/core/space-registers.ts";
import { readEpochs } from "@skein/client/engine/keys/key-change.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { type Person, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));
const deviceOf = ({ space }: Person) => space.core.identity().deviceId;

/** Reopens the app offline, with a space that takes a second to load. */
async function reopenSlowly({ browser, tab, space }: Person): Promise<Space> {
  tab.close();
  browser.online.set(false);
  // oxlint-disable-next-line typescript/unbound-method -- It is applied to its instance below.
  const { load } = SpaceRegisters.prototype;
  const slow = vi.spyOn(SpaceRegisters.prototype, "load");
  slow.mockImplementation(async function (this: SpaceRegisters, ...options) {
    await sleep(1_000);
    return load.apply(this, options);
  });
  onTestFinished(() => slow.mockRestore());
  const reopened = spaceOf(await browser.tab(), space.tag);
  expect(reopened.core.membership.get().members.size).toBe(0);
  return reopened;
}

/** The roles that the log's first rotation or grant gives to each person's device. */
async function firstGrants({ core }: Space, ...people: Person[]) {
  await core.untilApplied(core.head.get());
  const epoch = (await readEpochs(core)).all.find(({ grants }) => grants.length > 0);
  return people.map((person) => epoch?.held.get(deviceOf(person)));
}

it("a removal gives the new keys to the remaining members", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await idle(ana, ben, cleo);
  const space = await reopenSlowly(ana);
  await space.removeMember(cleo.space.core.me, { endInvites: false });
  expect(await firstGrants(space, ana, ben, cleo)).toEqual(["owner", "editor", undefined]);
});

it("a new owner gets the owner keys with the role", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await idle(ana, ben);
  const space = await reopenSlowly(ana);
  await space.setRole(ben.space.core.me, "owner");
  expect(await firstGrants(space, ben)).toEqual(["owner"]);
});

it("an ordinary owner cannot remove the primary owner", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await ana.space.setRole(ben.space.core.me, "owner");
  await idle(ana, ben);
  const space = await reopenSlowly(ben);
  await expect(space.removeMember(ana.space.core.me)).rejects.toThrow("Only the primary owner");
});
