/** The access and invite links of a member who was removed and readmitted. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  talking,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function removeAndReadmit(owner: Person, { space, tab, browser }: Person): Promise<void> {
  await untilIdle(owner.browser, browser);
  await owner.space.removeMember(space.core.me);
  await vi.waitUntil(() => space.isRemoved.get(), eventually);
  await owner.space.setRole(space.core.me, "editor");
  tab.app.connectNow();
  await vi.waitUntil(() => !space.isRemoved.get() && !space.core.hasLeft, eventually);
  await untilIdle(owner.browser, browser);
}

/** Whether each of the author's invites is revoked, as the viewer sees them. */
const revocations = (viewer: Person, author: Person): boolean[] =>
  viewer.space.core.membership
    .get()
    .invites.flatMap(({ by, revoked }) => (by === author.space.core.me ? revoked : []));

it("a readmitted member's app regains access within a minute while it is in use", async () => {
  const [ana, { space }] = await talking(world, "Ana", "Ben");
  await ana.space.removeMember(space.core.me);
  await vi.waitUntil(() => space.isRemoved.get(), eventually);
  await sleep(60_000);
  await ana.space.setRole(space.core.me, "editor");
  await sleep(60_000);
  expect([space.isRemoved.get(), space.sync.get().network.kind]).toEqual([false, "connected"]);
}, 600_000);

it("a readmitted member's unattended app regains access within an hour, without a restart or a retry", async () => {
  const [ana, { space, tab }] = await talking(world, "Ana", "Ben");
  tab.active.set(false);
  await ana.space.removeMember(space.core.me);
  await vi.waitUntil(() => space.isRemoved.get(), eventually);
  await sleep(60_000);
  await ana.space.setRole(space.core.me, "editor");
  await sleep(60_000);
  expect(space.isRemoved.get()).toBe(true);
  world.aheadMs += 3_600_000;
  await sleep(60_000);
  expect([space.isRemoved.get(), space.sync.get().network.kind]).toEqual([false, "connected"]);
}, 600_000);

it("stops offering a link that a void removal has deleted at the relay", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await ana.space.setRole(cleo.space.core.me, "owner");
  await untilIdle(ana.browser, ben.browser, cleo.browser);
  await ana.tab.app.setOffline(true);
  await ana.space.setRole(cleo.space.core.me, "editor");
  await cleo.space.removeMember(ben.space.core.me);
  await sleep(10_000);
  const links = ana.space.invites.rows.get().flatMap(({ url }) => url ?? []);
  await ana.tab.app.setOffline(false);
  await sleep(120_000);

  expect(ana.space.members.get()).toHaveLength(3);
  const { app } = (await arrive(world, "Dan")).tab;
  const admits = await Promise.all(
    links.map(async (url) => (await app.readInvite(url)).kind === "invite"),
  );
  expect(admits).toContain(false);
  expect(ana.space.invites.rows.get().map(({ revoked }) => !revoked)).toEqual(admits);
}, 600_000);

it.each(["editor", "reader"] as const)(
  "a readmitted member's invite link admits a new %s, even after the owner who had removed that member posts again",
  async (role) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    await removeAndReadmit(ana, ben);
    const link = await inviteFrom(ben.space, role);
    await untilIdle(ana.browser, ben.browser);
    await ana.channel.post("Welcome");
    const cleo = await joined((await arrive(world, "Cleo")).tab, link);
    for (const space of [ana.space, ben.space, cleo]) await untilMembers(space, 3);
    expect(ana.space.core.membership.get().members.get(cleo.core.me)?.role).toBe(role);
  },
);

it("each removal of a member revokes the invite links that they created before it", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await inviteFrom(ben.space);
  await removeAndReadmit(ana, ben);
  await inviteFrom(ben.space);
  await expect.poll(() => revocations(ana, ben), eventually).toEqual([true, false]);
  await removeAndReadmit(ana, ben);
  expect(revocations(ana, ben)).toEqual([true, true]);
});

it("treats an invite link as revoked if a readmitted member created it with an outdated app", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await removeAndReadmit(ana, ben);
  await ben.space.core.appendMembership({
    kind: "invite",
    publicKey: new Uint8Array(32).fill(1),
    codeHash: new Uint8Array(16).fill(2),
    role: "editor",
    expiresMs: undefined,
    uses: undefined,
  });
  await expect.poll(() => revocations(ana, ben), eventually).toEqual([true]);
});

it("a readmitted member's invite link works although the owner's device has never published its features", async () => {
  const silent = vi.spyOn(OwnRegisterStore.prototype, "setItems").mockReturnValue(false);
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await removeAndReadmit(ana, ben).finally(() => silent.mockRestore());
  await joined((await arrive(world, "Cleo")).tab, await inviteFrom(ben.space));
  await expect.poll(() => ana.space.members.get(), eventually).toHaveLength(3);
});
