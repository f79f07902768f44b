/**
 * A removal ends every earlier link that needs no approval.
 *
 * @module-tag slow
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { InviteLink } from "@skein/client/engine/api/invites.ts";
import { publishJoinRequestKeys } from "@skein/client/engine/invites/invites.ts";
import { newLobbyKeys } from "@skein/shared/space/asking.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  together,
  untilKept,
  untilMembers,
  untilNewKeys,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { append, sharingOf, untilReads, written } from "../../support/note-places.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idle = (...people: Pick<Person, "browser">[]) =>
  untilIdle(...people.map(({ browser }) => browser));
const approval = { role: "editor", expiresMs: undefined, uses: undefined, asks: true } as const;
const remove = (owner: Person, { space }: Person) => owner.space.removeMember(space.core.me);
const invitesOf = ({ space }: Person) => space.core.membership.get().invites;
const untilClosed = (person: Person) =>
  expect
    .poll(() => invitesOf(person).filter(({ isEnded, closed }) => isEnded && !closed), eventually)
    .toEqual([]);

/** Which links the relay still serves to a stranger. */
async function served(...links: string[]): Promise<boolean[]> {
  const { tab } = await arrive(world, "Stranger");
  const previews = await Promise.all(links.map((link) => tab.app.readInvite(link)));
  return previews.map((each) => each.kind === "invite" || each.reason !== "unknown or revoked");
}

it("removing a member revokes even offline members' invite links, but not links that need approval or are created later", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const links = [await inviteFrom(ana.space), await inviteFrom(ben.space, "reader")] as const;
  const { url } = (await ana.space.createInvite(approval)) as InviteLink;
  await joined((await arrive(world, "Dan")).tab, links[1]);
  await untilMembers(ana.space, 4);
  ben.browser.online.set(false);
  await remove(ana, cleo);
  expect(await served(...links, url)).toEqual([false, false, true]);
  await untilClosed(ana);
  ben.browser.online.set(true);
  await untilNewKeys(ben.space, 2);
  await idle(ana, ben);
  await joined((await arrive(world, "Eve")).tab, await inviteFrom(ben.space));
  await untilMembers(ana.space, 4);
  expect(ben.space.invites.rows.get().filter(({ revoked }) => !revoked)).toHaveLength(2);
  await untilNewKeys(ana.space, 2);
});

it("a returning owner who closes the ended links keeps a reader whose introduction arrives after the entries", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await ana.space.setRole(ben.space.core.me, "owner");
  await idle(ana, ben);
  ben.browser.online.set(false);
  const dan = await joined((await arrive(world, "Dan")).tab, await inviteFrom(ana.space, "reader"));
  await untilMembers(ana.space, 4);
  // Ana's device is closed before it closes the links.
  const write = ana.space.core.appendMembership.bind(ana.space.core);
  vi.spyOn(ana.space.core, "appendMembership").mockImplementation((operation, more) =>
    operation.kind === "close" ? new Promise(() => {}) : write(operation, more),
  );
  await remove(ana, cleo);
  await ana.space.core.untilSent(ana.space.core.head.get());
  ana.tab.close();

  const { registers } = ben.space.core;
  const registered = registers.registered.bind(registers);
  vi.spyOn(registers, "registered").mockImplementation(async (register) => {
    if (register.replica === dan.core.replica) await sleep(10_000);
    return registered(register);
  });
  ben.browser.online.set(true);
  await untilNewKeys(ben.space, 2);
  await sleep(15_000);
  await untilClosed(ben);
  expect(ben.space.members.get().map(({ name }) => name)).toEqual(["Ana", "Ben", "Dan"]);
});

it("removing a member finishes only after invite links are revoked, although the key rotation forces a reconnect", async () => {
  world.stallsMsMax = 150;
  const [ana, ...others] = await together(world, "Ana", "Ben", "Cleo", "Dan");
  for (const other of others) {
    await remove(ana, other);
    expect(ana.space.isEndingLinks.get()).toBe(false);
  }
});

it("removing a member with endInvites set to false leaves other invite links valid", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const link = await inviteFrom(ana.space);
  await ana.space.removeMember(ben.space.core.me, { endInvites: false });
  await untilNewKeys(ana.space, 2);
  await idle(ana);
  expect(await served(link)).toEqual([true]);
});

it("after removing a member offline, an owner revokes invite links created in the meantime", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  ana.browser.online.set(false);
  await remove(ana, cleo);
  await expect
    .poll(() => ana.space.invites.rows.get(), eventually)
    .toMatchObject([{ isEnding: true }]);
  const link = await inviteFrom(ben.space);
  const { url } = (await ben.space.createInvite(approval)) as InviteLink;
  await joined((await arrive(world, "Dan")).tab, link);
  await untilMembers(ben.space, 4);
  await idle(ben);
  ben.browser.online.set(false);
  ana.browser.online.set(true);
  // The second rotation covers a link that was created with the new keys.
  await untilNewKeys(ana.space, 3);
  await untilClosed(ana);
  expect(await served(link, url)).toEqual([false, true]);
  expect(
    ana.space.members
      .get()
      .map(({ name }) => name)
      .toSorted(),
  ).toEqual(["Ana", "Ben", "Dan"]);
});

it("an invite link created after one removal is revoked when another owner's offline removal of a different member syncs", async () => {
  const [ana, ben, cleo, dan] = await together(world, "Ana", "Ben", "Cleo", "Dan");
  await ana.space.setRole(ben.space.core.me, "owner");
  await expect.poll(() => ben.space.myRole.get(), eventually).toBe("owner");
  ana.browser.online.set(false);
  await remove(ana, cleo);
  await remove(ben, dan);
  const link = await inviteFrom(ben.space);
  expect(await served(link)).toEqual([true]);
  ana.browser.online.set(true);
  for (const { space } of [ana, ben]) await untilMembers(space, 2);
  await untilClosed(ben);
  expect(await served(link)).toEqual([false]);
});

it("the primary owner's invite link for new owners is revoked when another owner removes a member", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await ana.space.setRole(ben.space.core.me, "owner");
  const link = await inviteFrom(ana.space, "owner");
  await idle(ana, ben);
  ana.browser.online.set(false);
  await remove(ben, cleo);
  expect(await served(link)).toEqual([false]);
  ana.browser.online.set(true);
  await untilClosed(ben);
});

it("removing a member revokes an invite link that someone other than its creator marked as needing approval, but not one its creator marked", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const links = [];
  for (const { space } of [ana, ben]) {
    links.push(await inviteFrom(ana.space));
    await idle(ana, ben);
    await publishJoinRequestKeys(
      space.core,
      invitesOf(ana).at(-1)!.invite,
      newLobbyKeys(world.env.random),
    );
  }
  await idle(ana, ben);
  await remove(ana, ben);
  expect(await served(...links)).toEqual([true, false]);
});

async function publish({ space }: Person, title: string): Promise<void> {
  await space.publishing.publish(await space.catalog.createNote(title), undefined);
}
const publishedOn = ({ space }: Person) =>
  space.catalog.notes.get().flatMap(({ title, published }) => (published ? title : []));

it("removing a member unpublishes notes, even those the remover has not seen, but not notes published afterwards", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await publish(ben, "Known");
  await idle(ana, ben);
  ana.browser.online.set(false);
  await publish(ben, "At the relay");
  await idle(ben);
  ben.browser.online.set(false);
  await publish(ben, "Unsent");
  expect(publishedOn(ana)).toEqual(["Known"]);
  await remove(ana, cleo);
  await expect.poll(() => publishedOn(ana), eventually).toEqual([]);
  await publish(ana, "Later");
  ana.browser.online.set(true);
  await vi.waitUntil(() => ana.space.core.record.get().endingsUnpublished, eventually);
  expect([ana.space.catalog.notes.get().length, publishedOn(ana)]).toEqual([3, ["Later"]]);
  ben.browser.online.set(true);
  await expect.poll(() => publishedOn(ben), eventually).toEqual(["Later"]);
  expect(ben.space.publishing.bridges.get().size).toBe(0);
});

it("a note stops being published when an editor leaves or becomes a reader, but not when a reader leaves", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await publish(ben, "Carried by Ben");
  await idle(ana, ben);
  await ben.tab.app.leave(ben.space.tag);
  await expect.poll(() => publishedOn(ana), eventually).toEqual([]);
  await publish(ana, "Known to Cleo");
  await ana.space.setRole(cleo.space.core.me, "reader");
  await expect.poll(() => publishedOn(ana), eventually).toEqual([]);
  await publish(ana, "Later");
  // This relay has no rooms, so both keep trying to connect, and are seldom idle at the same time.
  await untilKept(cleo.space, ana.space);
  for (const person of [ana, cleo]) await idle(person);
  await cleo.tab.app.leave(cleo.space.tag);
  await untilMembers(ana.space, 1);
  await idle(ana);
  expect(publishedOn(ana)).toEqual(["Later"]);
});

it("a removed member stops reading a note as its guest, until they are invited again", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const plan = await written(ben, ben.space, "Plan", "Dig");
  const sharing = await sharingOf(ben, plan);
  const guest = await joined(cleo.tab, await sharing.createLink("reader"));
  const copyOf = ({ tag }: Person["space"]) => ({ space: tag, note: guestNoteId(tag) });
  await untilReads(cleo, copyOf(guest), "Dig");
  await remove(ana, cleo);
  await idle(ana, ben);
  await append(ben, plan, "Secret");
  await expect.poll(() => guest.isRemoved.get(), eventually).toBe(true);
  await idle(ben, cleo);
  await untilReads(cleo, copyOf(guest), "Dig");

  const again = await joined(cleo.tab, await sharing.createLink("reader"));
  await idle(ben, cleo);
  await append(ben, plan, "Sow");
  await untilReads(cleo, copyOf(again), "Dig", "Secret", "Sow");
});

it("removing a member closes a guest link to new guests only, and its creator can replace it", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const plan = await written(ben, ben.space, "Plan", "Dig");
  const sharing = await sharingOf(ben, plan);
  const link = await sharing.createLink("reader");
  const device = await arrive(world, "Gus");
  const gus = { ...device, space: await joined(device.tab, link) };
  await idle(ana, ben, gus);
  await remove(ana, cleo);
  await untilNewKeys(gus.space, 2);
  await idle(ana, ben, gus);
  const later = [
    await sharing.renewLink(sharing.links.get()[0]!),
    await sharing.createLink("reader"),
  ];
  await append(ben, plan, "Sow");
  await untilReads(gus, { space: gus.space.tag, note: guestNoteId(gus.space.tag) }, "Dig", "Sow");
  await idle(ana, ben, gus);
  expect(await served(link, ...later)).toEqual([false, true, true]);
});

it("an existing invite link's preview shows the space's new name after a rename", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const link = await inviteFrom(ben.space);
  await ana.space.core.appendMembership({ kind: "name", spaceName: "River rowers" });
  const { tab } = await arrive(world, "Cleo");
  await expect
    .poll(() => tab.app.readInvite(link), { interval: 500, timeout: 5_000 })
    .toMatchObject({ space: "River rowers" });
});
