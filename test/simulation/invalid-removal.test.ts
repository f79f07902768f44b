/** Ben removes Eve while Cleo demotes him, so his removal does not count. The seed picks only ids and keys. */
import { describe, expect, it } from "vitest";
import { Prng } from "@skein/shared/simulated/prng.ts";
import type { Device } from "./membership-device.ts";
import { World } from "./membership.ts";

const demote = (by: Device, { person }: Device) =>
  by.keys.change({ kind: "role", member: person.member, role: "reader" });
const remove = (by: Device, { person }: Device) =>
  by.keys.change({ kind: "remove", member: person.member, cut: [] });
const isGone = (viewer: Device, { person }: Device) =>
  viewer.gate.membership.members.get(person.member)?.hasLeft;

describe.each([1, 2, 3])("seed %i", (seed) => {
  async function afterRemoval() {
    // With `tricks`, all three owners are honest.
    const world = await World.begin(new Prng(seed), { tricks: true }, new Prng(seed));
    const [ana, ben, cleo, dan, eve] = world.devices as [Device, Device, Device, Device, Device];
    // Restarting disconnects him, so the relay does not adopt his keys.
    ben.keys.restart();
    await remove(ben, eve);
    await world.stage.calm();
    /** Everyone hears of the demotion before they hear from Ben. */
    const overrule = async () => {
      await demote(cleo, ben);
      await cleo.visitRelay(1);
      for (const device of world.devices) await device.hear(cleo, 1);
      await cleo.hear(ben, 1);
      // Ben goes offline, or he would hand out the key himself.
      world.devices.splice(world.devices.indexOf(ben), 1);
      await world.settle();
    };
    return { world, ana, ben, cleo, dan, eve, overrule, key: ben.keys.current };
  }

  it("a member who is removed and then reinstated learns that someone left in the meantime", async () => {
    const { ben, eve, overrule } = await afterRemoval();
    await ben.keys.leave();
    await overrule();
    expect([isGone(eve, eve), isGone(eve, ben)]).toEqual([false, true]);
  });

  it("two members who are removed and then reinstated both learn that the owner who removed them has left", async () => {
    const { ana, ben, eve, overrule } = await afterRemoval();
    await remove(ben, ana);
    await ben.keys.leave();
    await overrule();
    expect([isGone(ana, ben), isGone(eve, ben)]).toEqual([true, true]);
  });

  it("a member who is removed and then reinstated sees someone who joined in the meantime", async () => {
    const { world, ben, cleo, eve, overrule } = await afterRemoval();
    await ben.invite("editor");
    await world.join(await world.newPerson(false), ben, world.links.at(-1));
    // The newcomer holds the key too, and goes offline.
    await ben.hear(world.devices.pop() as Device, 1);
    await overrule();
    expect(eve.gate.membership.members.size).toBe(6);
    expect(eve.drawn).toBe(cleo.drawn);
  });

  it("a validly removed member does not get the new key, even after the remover leaves", async () => {
    const { world, ana, ben, eve, key } = await afterRemoval();
    await ben.keys.leave();
    await world.settle();
    expect([isGone(ana, eve), eve.keys.opens(key)]).toEqual([true, false]);
  });

  it("a member whose removal is overruled and later becomes valid again cannot obtain the current encryption key", async () => {
    const { world, ana, ben, cleo, dan, eve, overrule, key } = await afterRemoval();
    await ben.invite("editor");
    // Ana is offline, and her demotion of Cleo will invalidate Cleo's demotion of Ben.
    world.devices.shift();
    ana.keys.restart();
    await demote(ana, cleo);
    await overrule();
    expect(eve.keys.opens(key)).toBe(true);

    world.devices.unshift(ana, ben);
    await world.settle();
    expect([isGone(ana, eve), eve.keys.isInside]).toEqual([true, false]);
    const known = await eve.keys.allWithin([...world.logs.values()].flat());
    for (const { keys } of [ana, ben, dan]) expect(known).not.toContain(keys.current);
  });
});
