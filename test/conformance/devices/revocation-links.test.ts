/** A revoked device may have read any earlier link, so those that need no approval end. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { InviteLink } from "@skein/client/engine/api/invites.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  together,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { sharingOf, written } from "../../support/note-places.ts";
import { untilIdle } from "../../support/idle.ts";
import { revoke, untilProgress } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const approval = { role: "editor", expiresMs: undefined, uses: undefined, asks: true } as const;

it.each(["editor", "reader"] as const)(
  "when a space's %s revokes a device, other members' earlier links end, unless they need approval",
  async (role) => {
    const [ana, cleo] = await together(world, "Ana", "Cleo");
    const arrived = await arrive(world, "Ben");
    const ben = { ...arrived, space: await joined(arrived.tab, await inviteFrom(ana.space, role)) };
    const phone = await alsoOn(world, ben);
    const links = [await inviteFrom(ana.space), await inviteFrom(cleo.space)] as const;
    const { url } = (await ana.space.createInvite(approval)) as InviteLink;
    await joined((await arrive(world, "Dan")).tab, links[0]);
    await untilIdle(ana.browser, ben.browser, cleo.browser, phone.browser);
    cleo.browser.online.set(false);
    await revoke(ben.tab, phone);
    await sleep(30_000);

    const { tab } = await arrive(world, "Eve");
    for (const link of links)
      expect(await tab.app.readInvite(link)).toMatchObject({ reason: "unknown or revoked" });
    expect(await tab.app.readInvite(url)).toMatchObject({ kind: "invite" });
    await joined(tab, await inviteFrom(ana.space));
    await untilMembers(ana.space, 5);
  },
  120_000,
);

it("a revocation ends other members' guest links and published notes, and so does its key change for those made meanwhile", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const phone = await alsoOn(world, ben);
  const plan = await written(cleo, cleo.space, "Plan", "Dig");
  const sharing = await sharingOf(cleo, plan);
  const { tab } = await arrive(world, "Eve");
  const share = async (): Promise<string[]> => {
    await cleo.space.publishing.publish(plan.note, undefined);
    return [await sharing.createLink("reader"), await inviteFrom(cleo.space)];
  };
  const open = async (links: readonly string[]): Promise<boolean[]> => {
    await sleep(20_000);
    const previews = await Promise.all(links.map((link) => tab.app.readInvite(link)));
    const isPublished = cleo.space.catalog.notes.get()[0]?.published !== undefined;
    return [isPublished, ...previews.map(({ kind }) => kind === "invite")];
  };
  const before = await share();
  await untilIdle(ana.browser, ben.browser, cleo.browser, phone.browser);
  ana.browser.online.set(false);
  await revoke(ben.tab, phone);
  expect(await open(before)).toEqual([false, false, false]);

  const meanwhile = await share();
  expect(await open(meanwhile)).toEqual([true, true, true]);
  ana.browser.online.set(true);
  expect(await open(meanwhile)).toEqual([false, false, false]);
  expect(await open(await share())).toEqual([true, true, true]);
}, 180_000);

it("a revocation reaches a space that was deleted from the revoking device", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  await ben.tab.app.putAway(ben.space.tag);
  await expect.poll(() => ben.tab.app.away.get(), eventually).toHaveLength(1);
  phone.browser.online.set(false);
  await revoke(ben.tab, phone);
  await untilProgress(ben.tab, phone, { Garden: "done" });
  expect(ana.space.people.hasRevokedDevices.get()).toBe(true);
});

it("an owner's link that is created right after their revocation stays open", async () => {
  const [ana] = await together(world, "Ana");
  await revoke(ana.tab, await alsoOn(world, ana));
  const link = await inviteFrom(ana.space);
  await sleep(20_000);
  expect(await ana.tab.app.readInvite(link)).toMatchObject({ kind: "invite" });
});
