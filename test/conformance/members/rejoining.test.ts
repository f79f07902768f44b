/**
 * A removed member opens an invite on a device that still has the space.
 *
 * @module-tag slow
 */
import { setTimeout as pause } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import type { InviteLink } from "@skein/client/engine/api/invites.ts";
import { troubleWords } from "@skein/client/runtime/api/problem-text.ts";
import { Connection } from "@skein/shared/sync/connection.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Person,
  talking,
  textsIn,
  untilMembers,
  untilNewKeys,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { changeMember } from "@skein/client/engine/keys/key-change.ts";
import { rejoin } from "@skein/client/engine/invites/rejoin.ts";
import { seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import { rotate } from "../../support/turnover.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idle = (...people: Pick<Person, "browser">[]) =>
  untilIdle(...people.map(({ browser }) => browser));
const approval = { role: "editor", expiresMs: undefined, uses: undefined, asks: true } as const;

async function remove(owner: Person, { space }: Person): Promise<void> {
  await owner.space.removeMember(space.core.me);
  await vi.waitUntil(() => space.isRemoved.get(), eventually);
}

it.each([
  ["editor", "editor"],
  ["editor", "reader"],
  ["reader", "editor"],
  ["reader", "reader"],
] as const)(
  "a removed %s can rejoin as %s through a new invite, twice in a row",
  async (before, after) => {
    const [ana] = await talking(world, "Ana");
    const device = await arrive(world, "Ben");
    const ben = { ...device, space: await joined(device.tab, await inviteFrom(ana.space, before)) };
    const channel = await openGeneral(ben.space);
    await untilMembers(ana.space, 2);
    for (const round of [1, 2]) {
      await remove(ana, ben);
      await ana.channel.post(`Meanwhile ${round}`);
      expect(await joined(ben.tab, await inviteFrom(ana.space, after))).toBe(ben.space);
      expect([ben.space.isRemoved.get(), ben.space.myRole.get()]).toEqual([false, after]);
      if (after === "editor") await channel.post(`Back ${round}`);
      await untilMembers(ana.space, 2);
      await idle(ana, ben);
      expect(textsIn(channel)).toContain(`Meanwhile ${round}`);
      expect(textsIn(ana.channel)).toEqual(textsIn(channel));
      await untilNewKeys(ana.space, round + 1);
    }
  },
);

it("a member removed while offline can rejoin through a new invite, and their unsent message is delivered", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const follower = await another(ben);
  ben.browser.online.set(false);
  await ben.channel.post("Unsent");
  await ana.space.removeMember(ben.space.core.me);
  const link = await inviteFrom(ana.space);
  ben.browser.online.set(true);
  await joined(follower.tab, link);
  await expect.poll(() => textsIn(ana.channel), eventually).toEqual(["Unsent"]);
  await idle(ana, ben);
  expect([ben.space.isRemoved.get(), follower.space.isRemoved.get()]).toEqual([false, false]);
});

it("a user whose invite was revoked before their join synced is told to ask for a new one, and rejoining sends their unsent message", async () => {
  const [ana, cat] = await talking(world, "Ana", "Cat");
  const link = await inviteFrom(cat.space);
  const device = await arrive(world, "Dan");
  await idle(ana, cat, device);
  const dropFrames = vi.spyOn(Connection.prototype, "send").mockReturnValue();
  onTestFinished(() => dropFrames.mockRestore());
  const space = await joined(device.tab, link);
  device.tab.close();
  dropFrames.mockRestore();
  await remove(ana, cat);
  await idle(ana);

  const dan = await another({ ...device, space });
  await dan.channel.post("Unsent");
  // Long enough for the owner to receive several key requests.
  await pause(30_000);
  const { troubles } = dan.tab.app;
  expect(troubles.get()).toMatchObject([{ why: "new keys" }]);
  expect(troubleWords(troubles.get()[0]!, "Club").advice).toContain(
    "your link may have ended: ask for a new one",
  );
  expect(textsIn(ana.channel)).toEqual([]);

  await joined(dan.tab, await inviteFrom(ana.space));
  await expect.poll(() => textsIn(ana.channel), eventually).toEqual(["Unsent"]);
  await idle(ana, dan);
  expect(ana.space.members.get().map(({ name }) => name)).toEqual(["Ana", "Dan"]);
  expect(textsIn(dan.channel)).toEqual(["Unsent"]);
  expect(troubles.get()).toEqual([]);
});

it("a removed member can ask to rejoin through an old link that needs approval, and is back once an owner approves", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { url } = (await ana.space.createInvite(approval)) as InviteLink;
  await idle(ana, ben);
  await remove(ana, ben);
  await idle(ana);
  expect(await ben.tab.app.joining.ask(url)).toBe("asked");
  const asker = await vi.waitUntil(() => ana.space.invites.askers.get()[0], eventually);
  expect(asker.wasHere).toBe("removed");
  await ana.space.invites.answer(asker.id, true);
  await untilMembers(ana.space, 2);
  expect(ben.space.isRemoved.get()).toBe(false);
});

it("a removed member is refused when they use an invite link created before their removal", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const known = await inviteFrom(ana.space);
  await idle(ana, ben);
  ben.browser.online.set(false);
  const unknown = await inviteFrom(ana.space);
  await ana.space.removeMember(ben.space.core.me, { endInvites: false });
  await untilNewKeys(ana.space, 2);
  await idle(ana);
  ben.browser.online.set(true);
  await vi.waitUntil(() => ben.space.isRemoved.get(), eventually);
  expect(await ben.tab.app.readInvite(known)).toMatchObject({ reason: "removed" });
  expect(await ben.tab.app.join(unknown)).toMatchObject({ reason: "removed" });
  // That link had the current keys.
  await untilNewKeys(ana.space, 3);
  expect([ben.space.isRemoved.get(), ana.space.members.get().length]).toEqual([true, 1]);
});

it("a removed member can rejoin by invite and post after the keys have changed 15 more times", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await remove(ana, ben);
  for (let count = 3; count < 18; count++) {
    await changeMember(ana.space.core, undefined, true);
    await untilNewKeys(ana.space, count);
  }
  await idle(ana);
  await joined(ben.tab, await inviteFrom(ana.space));
  await ben.channel.post("Back");
  await expect.poll(() => textsIn(ana.channel), eventually).toEqual(["Back"]);
});

it("a removed member's device rejects an invite with an unverifiable gap in its certificate chain, and keeps its own keys", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await remove(ana, ben);
  ana.browser.online.set(false);
  for (const _ of [1, 2]) await changeMember(ana.space.core, undefined, true);
  const { core } = ben.space;
  const [before, unsent] = [core.record.get(), ana.space.core.record.get()];
  const certificates = unsent.certificates.toSpliced(1, 2);
  const invited = { ...unsent, certificates, admission: before.admission };
  expect(await rejoin(core, invited, undefined)).toBe("unknown or revoked");
  expect(core.record.get()).toMatchObject({
    certificates: before.certificates,
    contentKeys: before.contentKeys,
  });
});

/** Ben opens an invite of Ana's, and she rotates the keys before he can present them. */
async function rejoinDuringRotation(ana: Person, ben: Person, link: string) {
  const held = ana.space.core.record.get();
  const inviteSeed = held.links.find(({ url }) => url === link)?.seed ?? new Uint8Array();
  await rotate(ana.space, 1);
  await idle(ana);
  const seeds = seedsForRole(held.seeds, "editor");
  const admission = { kind: "joiner", inviteSeed } as const;
  return rejoin(ben.space.core, { ...held, seeds, admission }, undefined);
}

it("a removed member can rejoin through a new invite even if the keys are rotated while they join", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await remove(ana, ben);
  // By then Ben's device has stopped asking for keys.
  await pause(20_000);
  expect(await rejoinDuringRotation(ana, ben, await inviteFrom(ana.space))).toBeUndefined();
  await ben.channel.post("Back");
  await expect.poll(() => textsIn(ana.channel), eventually).toEqual(["Back"]);
}, 90_000);

it("a removed member who uses an old invite during a key rotation stays removed, and does not get the newest keys", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const earlier = await inviteFrom(ana.space);
  await ana.space.removeMember(ben.space.core.me, { endInvites: false });
  await vi.waitUntil(() => ben.space.isRemoved.get(), eventually);
  expect(await rejoinDuringRotation(ana, ben, earlier)).toBe("removed");
  expect(ben.space.core.record.get().certificates).toHaveLength(2);
});
