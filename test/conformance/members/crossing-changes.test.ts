/** Nothing is lost or left behind when a change of membership crosses other changes. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import type { Space } from "@skein/client/engine/space.ts";
import { HandingOver } from "@skein/client/runtime/conversations/handing-over.ts";
import { finishUpkeep } from "@skein/client/engine/core/upkeep.ts";
import type { DocumentId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import {
  another,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
  textsIn,
  untilMembers,
  untilNewKeys,
  withoutRanks,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { conversationOf, expectShown, idle, newcomer, remove } from "../../support/chatting.ts";
import { recoverableOnDevice } from "../../support/recoverable.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const idOf = ({ space }: Talker): MemberId => space.core.me;

async function settle(...people: Talker[]): Promise<void> {
  await new Promise((done) => setTimeout(done, 15_000));
  await idle(...people);
}

async function type(space: Space, id: DocumentId, text: string): Promise<void> {
  const note = await space.notes.open(id);
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.insert(0, [new Y.XmlText(text)]);
  note.doc.getXmlFragment(note.fragment).push([paragraph]);
  await note.close();
}

async function shownIn(space: Space) {
  const notes: string[][] = [];
  for (const { id, title } of space.catalog.notes.get()) {
    const note = await space.notes.open(id);
    const xml = note.doc.getXmlFragment(note.fragment).toJSON();
    notes.push([title, xml.replaceAll(/(<[^>]*>)+/g, " ").trim()]);
    await note.close();
  }
  return { channels: space.chat.channels.get().length, notes };
}

async function enter(person: Talker, tag: SpaceTag): Promise<Talker> {
  const space = await vi.waitFor(() => spaceOf(person.tab, tag), eventually);
  return { ...person, space, channel: await openGeneral(space) };
}

const bySeniority = (
  { space }: Talker,
  [one, other]: readonly [Talker, Talker],
): [Talker, Talker] => {
  const ids = space.members.get().map(({ id }) => id);
  return ids.indexOf(idOf(one)) < ids.indexOf(idOf(other)) ? [one, other] : [other, one];
};

const untilGone = ({ tab }: Talker, tag: SpaceTag): Promise<void> =>
  expect.poll(() => tab.app.space(tag), eventually).toBeUndefined();

it("a reader with changes that cannot be sent erases the messages and notes that an owner deletes", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const note = await ana.space.catalog.createNote("Contacts");
  await type(ana.space, note, "treasurer");
  await cleo.channel.post("insult");
  await idle(ana, ben, cleo);
  ben.browser.online.set(false);
  await ben.channel.post("Written on the train");
  await ana.space.setRole(idOf(ben), "reader");
  await untilNewKeys(ana.space, 2);
  ben.browser.online.set(true);
  await settle(ana, ben);
  await remove(ana, "insult");
  await ana.space.catalog.trashNote(note, true);
  await ana.space.deletion.request([note]);
  await settle(ana, ben);
  expect(ben.space.sync.get().mayOnlyRead).toBe(true);
  const stored = await recoverableOnDevice(ben.space.core);
  expect(["insult", "treasurer", "train"].filter((word) => stored.includes(word))).toEqual([
    "train",
  ]);
});

it("a member who was made a reader while offline sees what the others see, and loses no text", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const note = await ana.space.catalog.createNote("Beans");
  await type(ana.space, note, "runner");
  await ana.channel.post("Early");
  await idle(ana, ben);
  ben.browser.online.set(false);
  await type(ben.space, note, "broad");
  await ben.space.notes.rename(note, "Peas");
  await ben.space.catalog.createChannel("seeds");
  await ben.channel.post("Written on the train");
  await ana.space.setRole(idOf(ben), "reader");
  await untilNewKeys(ana.space, 2);
  ben.browser.online.set(true);
  await settle(ana, ben);
  const shared = { channels: 1, notes: [["Beans", "runner"]] };
  expect([await shownIn(ana.space), await shownIn(ben.space)]).toEqual([shared, shared]);
  const { unfinished } = await ben.tab.app.devices.workJournal();
  await expect
    .poll(() => unfinished.get(), eventually)
    .toMatchObject([{ text: "Written on the train" }]);
  expect(unfinished.get()[0]?.message).toContain("private notes");

  ben.tab.close();
  const again = await another(ben);
  await type(ana.space, note, "dwarf");
  await settle(ana, again);
  expect(await shownIn(again.space)).toEqual(await shownIn(ana.space));
  const own = spaceOf(again.tab, await again.tab.app.conversations.onlyMe(ben.space.tag));
  expect((await shownIn(own)).notes).toEqual([["Peas (late edits)", "runner broad"]]);
  expect(textsIn(again.channel)).toEqual(["Early", "Written on the train"]);
  const { key } = again.channel.messages.get()[1]!;
  expect(again.channel.receipt(key).get().level).toBe("failed");

  await ana.space.setRole(idOf(ben), "editor");
  await settle(ana, again);
  expect([...ben.browser.marks.values()].join()).not.toContain("train");
  await type(again.space, note, "wax");
  await idle(ana, again);
  await expectShown([ana, again], ["Early", "Written on the train"]);
  const accepted = await shownIn(ana.space);
  expect(accepted).toEqual({ channels: 2, notes: [["Peas", expect.stringMatching(/broad.*wax/)]] });
  expect(await shownIn(again.space)).toEqual(accepted);
});

it("a program that closes right after learning of its demotion undoes its late edits, and keeps them privately", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const note = await ana.space.catalog.createNote("Beans");
  await type(ana.space, note, "runner");
  await idle(ana, ben);
  ben.browser.online.set(false);
  await type(ben.space, note, "broad");
  await ana.space.setRole(idOf(ben), "reader");
  await untilNewKeys(ana.space, 2);
  ben.browser.online.set(true);
  const { core } = ben.space;
  const isReader = () => core.membership.get().members.get(core.me)?.role === "reader";
  await vi.waitUntil(() => isReader() && core.catchUp.isInSync.get(), eventually);
  await finishUpkeep(core);
  ben.tab.close();

  ben.browser.online.set(false);
  const again = await another(ben);
  expect((await shownIn(again.space)).notes).toEqual([["Beans", "runner"]]);
  const own = spaceOf(again.tab, await again.tab.app.conversations.onlyMe(core.tag));
  await own.catalog.catchUp();
  expect((await shownIn(own)).notes).toEqual([["Beans (late edits)", "runner broad"]]);
});

it.each([
  ["leaves it", "editor"],
  ["leaves the space", "editor"],
  ["leaves the space", "reader"],
  ["deletes the space here", "editor"],
] as const)(
  "an offline member gets a conversation whose only other participant %s, as %s",
  async (action, role) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    if (role === "reader") await ana.space.setRole(idOf(ben), role);
    await idle(ana, ben);
    ana.tab.close();
    ben.browser.online.set(false);
    const { app } = ben.tab;
    const tag = await app.conversations.start(ben.space.tag, {
      kind: "direct",
      others: [idOf(ana)],
    });
    await (await enter(ben, tag)).channel.post("The key is under the pot");
    const left = action === "leaves it" ? tag : ben.space.tag;
    await (action === "deletes the space here" ? app.putAway(left) : app.leave(left));
    ben.browser.online.set(true);
    await settle(ben);
    await untilGone(ben, left);
    ben.tab.close();
    await expectShown([await enter(await another(ana), tag)], ["The key is under the pot"]);
  },
);

it("a member who was offered a group's old keys by someone who left takes a participant's newer ones", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  cleo.tab.close();
  const [anas, bens] = await conversationOf("private", ana, ben);
  const { tag } = anas.space;
  await anas.space.people.admit([idOf(cleo)]);
  await idle(ana, ben);
  await ana.tab.app.leave(tag);
  // Ben's device offers the new keys only when it next starts.
  const offering = vi.spyOn(HandingOver.prototype, "handoverOf").mockResolvedValue(undefined);
  await settle(ana, ben);
  await bens.channel.post("later");
  await idle(ben);
  ben.tab.close();
  offering.mockRestore();
  const back = await another(cleo);
  await vi.waitFor(() => spaceOf(back.tab, tag), eventually);
  back.browser.online.set(false);
  const returned = await another(ben);
  await settle(returned);
  returned.tab.close();
  back.browser.online.set(true);
  await expectShown([await enter(back, tag)], ["hello", "later"]);
});

it.each(["is void", "is followed by Restore access", "is void, but a participant also decided it"])(
  "a private channel takes a member back only if it dropped them for a void removal: it %s",
  async (outcome) => {
    const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
    await ana.space.setRole(idOf(ben), "owner");
    const [bens, cleos] = await conversationOf("private", ben, cleo);
    await idle(ana, ben, cleo);
    ana.browser.online.set(false);
    if (outcome.startsWith("is void")) await ana.space.setRole(idOf(ben), "editor");
    if (outcome.endsWith("decided it")) await bens.space.removeMember(idOf(cleo));
    await ben.space.removeMember(idOf(cleo));
    await untilMembers(bens.space, 1);
    await bens.channel.post("meanwhile");
    await idle(ben);
    ana.browser.online.set(true);
    if (outcome.endsWith("Restore access")) await ben.space.setRole(idOf(cleo), "editor");
    for (let round = 0; round < 3; round++) await settle(ana, ben);
    cleo.tab.app.connectNow();
    await settle(ana, ben, cleo);
    expect(cleo.space.isRemoved.get()).toBe(false);
    expect(textsIn(cleos.channel)).toEqual(
      outcome === "is void" ? ["hello", "meanwhile"] : ["hello"],
    );
    expect(bens.space.members.get()).toHaveLength(outcome === "is void" ? 2 : 1);
  },
);

it("new and returning devices do not accept what a member wrote after their removal", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  cleo.browser.online.set(false);
  ana.browser.online.set(false);
  await ana.space.removeMember(idOf(ben));
  await ben.channel.post("Late");
  await idle(ben);
  ana.browser.online.set(true);
  await settle(ana);
  const read = relay.store.read.bind(relay.store);
  vi.spyOn(relay.store, "read").mockImplementation(async (space, replica, ...rest) => {
    if (replica === ana.space.core.log) await new Promise((done) => setTimeout(done, 500));
    return read(space, replica, ...rest);
  });
  cleo.browser.online.set(true);
  await settle(ana, cleo);
  const dev = await newcomer(world, "Dev", ana);
  await settle(ana, cleo, dev);
  for (const { channel } of [ana, cleo, dev]) expect(textsIn(channel)).not.toContain("Late");
});

it("the remaining member can change the keys after the last two owners leave at the same time", async () => {
  const [ana, ben, cleo] = await talking(withoutRanks(world), "Ana", "Ben", "Cleo");
  await ana.space.setRole(idOf(ben), "owner");
  await idle(ana, ben, cleo);
  for (const { browser } of [ana, ben]) browser.online.set(false);
  for (const { tab, space } of [ana, ben]) await tab.app.leave(space.tag);
  await settle(ana, ben);
  for (const { browser } of [ana, ben]) browser.online.set(true);
  await expect.poll(() => cleo.space.myRole.get(), eventually).toBe("owner");
  await untilNewKeys(cleo.space, 3);
});

it("the owner role passes on if the last owner's successor has left at the same time", async () => {
  const [ana, ...others] = await talking(withoutRanks(world), "Ana", "Ben", "Cleo");
  const [heir, last] = bySeniority(ana, others);
  heir.browser.online.set(false);
  await heir.tab.app.leave(heir.space.tag);
  for (let count = 0; count < 3; count++) await ana.channel.post("Goodbye");
  await ana.tab.app.leave(ana.space.tag);
  await untilGone(ana, ana.space.tag);
  heir.browser.online.set(true);
  await untilGone(heir, heir.space.tag);
  await untilMembers(last.space, 1);
  await expect.poll(() => last.space.myRole.get(), eventually).toBe("owner");
});

it("an owner who leaves offline appoints a successor if the other owner has left meanwhile", async () => {
  const [ana, ben, ...others] = await talking(withoutRanks(world), "Ana", "Ben", "Cleo", "Dev");
  const { tag } = ana.space;
  const [heir, other] = bySeniority(ana, others);
  await ana.space.setRole(idOf(ben), "owner");
  await idle(ana, ben, ...others);
  ben.browser.online.set(false);
  await settle(ben);
  await ben.tab.app.leave(tag);
  await ana.tab.app.leave(tag);
  await untilGone(ana, tag);
  ben.browser.online.set(true);
  await untilGone(ben, tag);
  await settle(heir, other);
  await heir.space.removeMember(idOf(other));
  await idle(heir);
  await joined(ana.tab, await inviteFrom(heir.space));
  await settle(ana, heir);
  expect(heir.space.members.get().map(({ id }) => id)).toEqual([idOf(ana), idOf(heir)]);
  expect(heir.space.myRole.get()).toBe("owner");
});

it("a removal by the last owner's successor stands when that owner returns", async () => {
  const [ana, ben, cleo] = await talking(withoutRanks(world), "Ana", "Ben", "Cleo");
  const { tag } = ana.space;
  const [heir, other] = bySeniority(ana, [ben, cleo]);
  await ana.tab.app.leave(tag);
  await untilGone(ana, tag);
  await settle(ben, cleo);
  await heir.space.removeMember(idOf(other));
  await idle(heir);
  await joined(ana.tab, await inviteFrom(heir.space));
  await settle(ana, heir);
  expect(heir.space.members.get().map(({ id }) => id)).toEqual([idOf(ana), idOf(heir)]);
  expect(heir.space.myRole.get()).toBe("owner");
});

it("keeps private notes that only a lost device had, when their author leaves on another", async () => {
  const [, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  await idle(ben, phone);
  ben.browser.online.set(false);
  const own = spaceOf(phone.tab, await phone.tab.app.conversations.onlyMe(phone.space.tag));
  await own.catalog.createNote("Diary");
  await settle(phone);
  phone.tab.close();
  await ben.tab.app.leave(ben.space.tag);
  ben.browser.online.set(true);
  await settle(ben);
  expect(ben.tab.app.spaces.get().map(({ name }) => name)).toEqual([
    expect.stringMatching(/private notes/i),
  ]);
  const kept = spaceOf(ben.tab, own.tag);
  await expect.poll(() => kept.catalog.notes.get(), eventually).toMatchObject([{ title: "Diary" }]);
});
