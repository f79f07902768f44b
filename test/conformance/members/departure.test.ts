/** Deleting or leaving a space keeps private notes and other devices' unsent changes. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { isOnDevice } from "@skein/client/runtime/audiences/api.ts";
import { exportWithPrivate } from "@skein/client/runtime/api/export-private.ts";
import { encodeOwnSpace, ownSpaceKey } from "@skein/shared/space/own-space.ts";
import { PersonalSettings } from "@skein/client/engine/core/settings.ts";
import { setSigned } from "@skein/client/engine/devices/signed-settings.ts";
import { leave } from "@skein/client/engine/keys/key-change.ts";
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
  untilNewKeys,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost, type Tab } from "../../support/app-world.ts";
import { alsoOn, linked } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const kept = "Garden (private notes)";
const settle = () => new Promise((done) => setTimeout(done, 15_000));
const names = ({ app }: Tab) => app.spaces.get().map(({ name }) => name);

async function writePrivately({ tab, space }: Talker, text: string) {
  const own = spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
  const open = await own.notes.open(await own.catalog.createNote("Diary"));
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.insert(0, [new Y.XmlText(text)]);
  open.doc.getXmlFragment(open.fragment).push([paragraph]);
  await open.close();
  return own.tag;
}

/** The text of an export of every listed space. */
async function exported(tab: Tab) {
  let all = "";
  const write = async (_: string, content: string | AsyncIterable<Uint8Array>) => {
    if (typeof content === "string") all += content;
    else for await (const chunk of content) all += new TextDecoder().decode(chunk);
  };
  for (const { tag } of tab.app.spaces.get())
    await exportWithPrivate(tab.app, spaceOf(tab, tag), { write }, {});
  return all;
}

/** Lists a space as left, as another of the user's devices would. */
async function listAsLeft({ tab, space }: Talker, tag = space.tag) {
  const set = vi.spyOn(PersonalSettings.prototype, "set");
  await tab.app.setSetting("test", tag);
  const personal = set.mock.contexts[
    set.mock.calls.findIndex(([key]) => key === "test")
  ] as PersonalSettings;
  set.mockRestore();
  await setSigned(
    personal,
    space.core.identity(),
    ownSpaceKey(tag),
    encodeOwnSpace({ state: "left" }),
  );
}

async function deleteForAll(owner: Talker, ...others: Talker[]) {
  await owner.space.setEnding(true);
  await settle();
  world.aheadMs += 8 * dayMs;
  for (const { tab } of [owner, ...others]) tab.app.connectNow();
  await settle();
}

it("keeps private notes as a separate space after their workspace is deleted, until their author leaves it", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [phone, otherTab] = [await alsoOn(world, ben), await another(ben)];
  const notes = await writePrivately(ben, "Plums");
  await ana.tab.app.conversations.onlyMe(ana.space.tag);
  await deleteForAll(ana, ben, phone);
  expect(names(ana.tab)).toEqual([]);
  const later = await linked(ben.tab, world.browser("Ben’s third"));
  await settle();
  const tabs = [ben.tab, otherTab.tab, phone.tab, later];
  for (const tab of tabs) {
    expect(names(tab)).toEqual([kept]);
    expect(await exported(tab)).toContain("Plums");
    expect(tab.app.troubles.get()).toEqual([]);
  }
  const commands = await relay.store.dueCommands(world.env.clock.now() + 365 * dayMs, 10);
  expect(commands.map(({ space }) => space)).not.toContain(notes);

  await spaceOf(otherTab.tab, notes).catalog.createNote("Afterwards");
  await settle();
  expect(spaceOf(later, notes).catalog.notes.get()).toHaveLength(2);
  await ben.tab.app.leave(notes);
  await settle();
  expect(tabs.flatMap(names)).toEqual([]);
}, 120_000);

it("tells views that a deleted space is gone as soon as it leaves the list of spaces", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await writePrivately(ben, "Plums");
  const { app } = ben.tab;
  const isHere = isOnDevice(app, ben.space);
  const reports: { isHere: boolean; isOpen: boolean }[] = [];
  isHere.subscribe(() =>
    reports.push({ isHere: isHere.get(), isOpen: app.space(ben.space.tag) !== undefined }),
  );
  await deleteForAll(ana, ben);
  expect(reports.find((report) => !report.isHere)).toEqual({ isHere: false, isOpen: true });
}, 120_000);

it.each(["leaves", "is removed and leaves", "is removed and deletes the space here"])(
  "keeps private notes on all devices when their author %s",
  async (how) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const [phone, otherTab] = [await alsoOn(world, ben), await another(ben)];
    const notes = await writePrivately(ben, "Plums");
    await settle();
    if (how !== "leaves") await ana.space.removeMember(ben.space.core.me);
    await settle();
    const isHereOnly = how.endsWith("here");
    await (isHereOnly ? ben.tab.app.putAway(ben.space.tag) : ben.tab.app.leave(ben.space.tag));
    await settle();
    await spaceOf(phone.tab, notes).catalog.createNote("Afterwards");
    await settle();
    expect(names(phone.tab)).toEqual(isHereOnly ? ["Garden", kept] : [kept]);
    for (const { tab } of [ben, otherTab]) expect(names(tab)).toEqual([kept]);
    for (const { tab } of [ben, otherTab, phone]) {
      expect(await exported(tab)).toContain("Plums");
      expect(spaceOf(tab, notes).catalog.notes.get()).toHaveLength(2);
    }
    expect(ben.tab.app.troubles.get()).toEqual([]);
  },
  120_000,
);

it("keeps private notes that are all in the trash when their author leaves, but no empty ones", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const own = spaceOf(ben.tab, await ben.tab.app.conversations.onlyMe(ben.space.tag));
  await own.catalog.trashNote(await own.catalog.createNote("Diary"), true);
  await cleo.tab.app.conversations.onlyMe(ana.space.tag);
  await settle();
  for (const { tab } of [ben, cleo]) await tab.app.leave(ana.space.tag);
  await settle();
  expect([names(ben.tab), names(cleo.tab)]).toEqual([[kept], []]);
}, 120_000);

it("keeps private notes when their author leaves on a device that knows nothing of private notes", async () => {
  const [, ben] = await talking(world, "Ana", "Ben");
  await writePrivately(ben, "Plums");
  await settle();
  // This is all that `skein/browser` tells the user's other devices.
  await listAsLeft(ben);
  await settle();
  expect(names(ben.tab)).toEqual([kept]);
  expect(await exported(ben.tab)).toContain("Plums");
}, 120_000);

it.each(["first", "further"])(
  "keeps a user's %s private notes written on an offline device while their workspace was deleted",
  async (which) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const phone = await alsoOn(world, ben);
    if (which === "further") await writePrivately(ben, "Plums");
    await settle();
    phone.browser.online.set(false);
    await writePrivately(phone, "Quinces");
    await deleteForAll(ana, ben);
    phone.browser.online.set(true);
    await settle();
    for (const { tab } of [ben, phone]) {
      expect(names(tab)).toEqual([kept]);
      expect(await exported(tab)).toContain("Quinces");
    }
  },
  120_000,
);

it("a deleted workspace's private notes can be restored on a device that had already removed its copy of the workspace", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const tag = await writePrivately(ben, "Plums");
  await settle();
  await phone.tab.app.putAway(ana.space.tag);
  await deleteForAll(ana, ben, phone);
  expect(phone.tab.app.away.get()).toEqual([{ tag, name: kept }]);
  await phone.tab.app.joining.bringBack(tag);
  await settle();
  expect(await exported(phone.tab)).toContain("Plums");
}, 120_000);

/** Ben's phone has synced changes of each kind, and has just gone offline. */
async function withPhone() {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const others = [ana.space.core.me];
  const tag = await phone.tab.app.conversations.start(ben.space.tag, {
    kind: "private",
    name: "jam",
    others,
  });
  await writePrivately(phone, "Synced");
  await settle();
  const conversation = spaceOf(phone.tab, tag);
  const jam = await openGeneral(conversation);
  for (const channel of [jam, phone.channel]) await channel.post("Synced");
  await settle();
  phone.browser.online.set(false);
  const leaveAndReconnect = async (left = ben.space.tag) => {
    await ben.tab.app.leave(left);
    await settle();
    phone.browser.online.set(true);
    await settle();
  };
  return { ana, ben, phone, conversation, jam, leaveAndReconnect };
}

it.each(["channel", "conversation"])(
  "when the user leaves a space on one device, another device keeps its copy if it has an unsent change in a %s",
  async (where) => {
    const { ben, phone, jam, leaveAndReconnect } = await withPhone();
    await (where === "channel" ? phone.channel : jam).post("Quinces");
    await leaveAndReconnect();
    expect(phone.tab.app.troubles.get()).toEqual([]);
    phone.tab.close();
    const tab = await phone.browser.tab();
    await settle();
    expect([names(ben.tab), names(tab)]).toEqual([[kept], ["Garden", kept]]);
    expect(spaceOf(tab, ben.space.tag).isLeftElsewhere.get()).toBe(true);
    expect(await exported(tab)).toContain("Quinces");

    const { core, innerSpaces } = spaceOf(tab, ben.space.tag);
    const inner = innerSpaces.get();
    await tab.app.leave(core.tag);
    await settle();
    for (const tag of [core.tag, ...inner.map(({ space }) => space)])
      expect(await core.device.store.heads(tag)).toEqual([]);
  },
  120_000,
);

it("a private note written on a phone survives when the user leaves the space on another device that never received the note", async () => {
  const { ben, phone } = await withPhone();
  ben.browser.online.set(false);
  phone.browser.online.set(true);
  await writePrivately(phone, "Quinces");
  await settle();
  await ben.tab.app.leave(ben.space.tag);
  ben.browser.online.set(true);
  await settle();
  for (const { tab } of [ben, phone]) expect(await exported(tab)).toContain("Quinces");
}, 120_000);

it("a device with an unsent message keeps a conversation that the user left on another device", async () => {
  const { phone, conversation, jam, leaveAndReconnect } = await withPhone();
  await jam.post("Quinces");
  await leaveAndReconnect(conversation.tag);
  expect(phone.space.conversations.rows.get()).toMatchObject([{ name: "jam" }]);
  expect([conversation, phone.space].map((each) => each.isLeftElsewhere.get())).toEqual([
    true,
    false,
  ]);
}, 120_000);

it.each([
  ["text", true],
  ["a file", true],
  ["only spaces", false],
])(
  "a device whose draft has %s keeps a space that the user left elsewhere: %s",
  async (what, isKept) => {
    const { phone, leaveAndReconnect } = await withPhone();
    const { channel, space } = phone;
    const files = await space.files();
    if (what === "a file") {
      const object = await files.keep(
        new Blob(["Quinces"]),
        () => {},
        new AbortController().signal,
      );
      await files.intoDraft(channel.id, { name: "a.txt", object, preview: undefined }, 0);
    } else channel.changeDraft({ text: what === "text" ? "Quinces" : "  " });
    await leaveAndReconnect();
    expect(names(phone.tab)).toEqual(isKept ? ["Garden", kept] : [kept]);
    if (!isKept) return;
    expect(space.isLeftElsewhere.get()).toBe(true);
    await phone.tab.app.leave(space.tag);
    await settle();
    expect(names(phone.tab)).toEqual([kept]);
  },
  120_000,
);

it("leaves a space without confirmation once all changes are sent", async () => {
  const { ana, phone, leaveAndReconnect } = await withPhone();
  // No owner changes the keys.
  ana.browser.online.set(false);
  await phone.channel.post("Quinces");
  await leaveAndReconnect();
  expect(names(phone.tab)).toEqual([kept]);
  ana.browser.online.set(true);
  await expect.poll(() => textsIn(ana.channel), eventually).toContain("Quinces");
}, 120_000);

it("a message left unsent when the user left the space on another device is sent once they rejoin", async () => {
  const { ana, ben, phone, leaveAndReconnect } = await withPhone();
  await phone.channel.post("Quinces");
  await leaveAndReconnect();
  await untilNewKeys(ana.space, 2);
  await joined(ben.tab, await inviteFrom(ana.space));
  await settle();
  expect(textsIn(ana.channel)).toContain("Quinces");
  expect(phone.space.isLeftElsewhere.get()).toBe(false);
}, 120_000);

it.each(["no", "empty", "other"])(
  "private notes written offline reach a device that left the space with %s private notes, and stay after rejoining",
  async (known) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const phone = await alsoOn(world, ben);
    if (known === "empty") await phone.tab.app.conversations.onlyMe(phone.space.tag);
    if (known === "other") await writePrivately(phone, "Synced");
    await settle();
    phone.browser.online.set(false);
    const notes = await writePrivately(phone, "Quinces");
    await ben.tab.app.leave(ben.space.tag);
    await settle();
    phone.browser.online.set(true);
    await settle();
    for (const { tab } of [ben, phone]) {
      expect(names(tab)).toEqual([kept]);
      expect(await exported(tab)).toContain("Quinces");
    }

    await joined(ben.tab, await inviteFrom(ana.space));
    await writePrivately({ ...ben, space: spaceOf(ben.tab, ana.space.tag) }, "Plums");
    await settle();
    for (const { tab } of [ben, phone]) {
      expect(names(tab).sort()).toEqual(["Garden", kept]);
      expect(await exported(tab)).toMatch(/Quinces.*Plums|Plums.*Quinces/s);
      expect(spaceOf(tab, notes).sync.get()).toMatchObject({ waiting: 0, isLeftElsewhere: false });
    }
  },
  120_000,
);

it("private notes written on a device that was offline while the user left and rejoined reach the other device", async () => {
  const { ana, ben, phone } = await withPhone();
  await writePrivately(phone, "Quinces");
  await ben.tab.app.leave(ben.space.tag);
  await settle();
  await joined(ben.tab, await inviteFrom(ana.space));
  await settle();
  phone.browser.online.set(true);
  await settle();
  expect(await exported(ben.tab)).toContain("Quinces");
  expect(phone.space.sync.get().isLeftElsewhere).toBe(false);
}, 120_000);

it("a rejoined space reports kept private notes until they are deleted, if their log ends the membership in them", async () => {
  const { ana, ben, phone, leaveAndReconnect } = await withPhone();
  const notes = await writePrivately(phone, "Quinces");
  // Up to 0.4.0, leaving a space wrote this, and deleted the private notes.
  await leave(spaceOf(ben.tab, notes).core);
  await listAsLeft(ben, notes);
  await expect.poll(() => ben.tab.app.space(notes), eventually).toBeUndefined();
  await leaveAndReconnect();
  await joined(ben.tab, await inviteFrom(ana.space));
  await writePrivately({ ...ben, space: spaceOf(ben.tab, ana.space.tag) }, "Plums");
  await settle();
  expect(await exported(ben.tab)).not.toContain("Quinces");
  const { kind, isLeftElsewhere } = spaceOf(phone.tab, notes);
  expect([kind.get(), isLeftElsewhere.get()]).toEqual(["private notes", true]);
  expect(phone.space.sync.get().isLeftElsewhere).toBe(true);

  await phone.tab.app.leave(notes);
  await settle();
  expect(phone.space.sync.get().isLeftElsewhere).toBe(false);
  expect(await exported(phone.tab)).toContain("Plums");
}, 120_000);
