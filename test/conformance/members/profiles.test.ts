/** Members' photos, the name and picture of a space, the channel order, and presence privacy. */
import { expect, it } from "vitest";
import { decodePicture, encodePicture } from "@skein/client/model/files/profile-picture.ts";
import { pictureKey } from "@skein/client/runtime/profiles/picture-key.ts";
import { hideLocationKey } from "@skein/client/engine/api/blocking.ts";
import { encodeSetting } from "@skein/shared/space/setting.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  spaceOf,
  talking,
} from "../../support/app-people.ts";
import { chatUntilPruneCommand } from "../../support/archive-suite.ts";
import { ArchiveWorld, eagerSnapshots, onlyConfirming } from "../../support/archive-world.ts";
import { idle } from "../../support/chatting.ts";
import { jpegHeader } from "../../support/jpeg-header.ts";
import { alsoOn } from "../../support/second-device.ts";

const [first, second] = [jpegHeader(1), jpegHeader(2)];

async function expectPictures(
  { tab }: Pick<Person, "tab">,
  urls: Record<string, string>,
): Promise<void> {
  const { pictures } = await tab.app.profiles();
  await expect.poll(() => Object.fromEntries(pictures.get()), eventually).toEqual(urls);
}

it("shows a reader's photo in all their spaces, until another device removes it", async () => {
  const world = ArchiveWorld.inMemory();
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { me } = ben.space.core;
  const phone = await alsoOn(world, ben);
  await ana.space.setRole(me, "reader");
  await idle(ana, ben, phone);
  await ben.tab.app.setOffline(true);
  await (await ben.tab.app.profiles()).setPhoto(first.bytes);
  await expectPictures(ben, { [me]: first.url });
  await ben.tab.app.setOffline(false);
  const cleo = await arrive(world, "Cleo");
  const choir = spaceOf(cleo.tab, await cleo.tab.app.createSpace("Choir"));
  await joined(ben.tab, await inviteFrom(choir, "reader"));
  for (const person of [ana, phone, cleo]) await expectPictures(person, { [me]: first.url });

  const moderation = await ana.space.moderation();
  await moderation.setBlocked(me, true);
  await expectPictures(ana, {});
  await moderation.setBlocked(me, false);
  await expectPictures(ana, { [me]: first.url });

  await idle(ben, phone);
  await ben.tab.app.setOffline(true);
  await (await phone.tab.app.profiles()).setPhoto(undefined);
  for (const person of [ana, phone, cleo]) await expectPictures(person, {});
});

it("a member who joins after pruning sees profile photos, the space's picture and its new name", async () => {
  const world = ArchiveWorld.inMemory();
  world.snapshots = eagerSnapshots;
  const [ana] = await talking(world, "Ana");
  world.snapshots = onlyConfirming;
  const ben = await world.join("Ben", ana.space);
  const { tag, me } = ana.space.core;
  const profiles = await ana.tab.app.profiles();
  await profiles.setPhoto(first.bytes);
  await profiles.setSpacePicture(tag, second.bytes);
  await profiles.renameSpace(tag, "Orchard");
  await world.settle(ana.space, ben.space);
  await chatUntilPruneCommand(world, ana, "Ana");
  await world.idle(45);

  const hers = spaceOf(await ana.browser.tab(), tag);
  const cleo = await world.join("Cleo", hers);
  await expectPictures(cleo, { [me]: first.url, [tag]: second.url });
  expect(cleo.tab.app.spaces.get()).toMatchObject([{ name: "Orchard" }]);
  expect(cleo.space.renames.get()).toMatchObject([{ by: me, name: "Orchard" }]);
  expect(cleo.space.renames.get()[0]?.atMs).toBeLessThan(world.env.clock.now() - 44 * 86_400_000);
});

it("ignores an editor's name and picture for the space", async () => {
  const [ana, ben] = await talking(ArchiveWorld.inMemory(), "Ana", "Ben");
  const { core, tag } = ben.space;
  const profiles = await ana.tab.app.profiles();
  await profiles.renameSpace(tag, "Orchard");
  await profiles.setSpacePicture(tag, first.bytes);
  await idle(ana, ben);
  await expect((await ben.tab.app.profiles()).renameSpace(tag, "Mine")).rejects.toThrow(
    "Only an owner",
  );
  await core.appendMembership({ kind: "name", spaceName: "Mine" });
  const value = new TextEncoder().encode(encodePicture(9, second.bytes));
  await core.rules.append(() => [encodeSetting({ key: pictureKey, value })]);
  await idle(ana, ben);
  for (const person of [ana, ben]) {
    expect(person.space.name.get()).toBe("Orchard");
    expect(person.space.renames.get()).toMatchObject([{ name: "Orchard" }]);
    await expectPictures(person, { [tag]: first.url });
  }
});

it.each([
  jpegHeader(30_000).url.split(",")[1],
  btoa("<svg/>"),
  "https://example.com/a.jpg",
  "A",
  "A===",
])("does not display the picture %s", (text) => {
  expect(decodePicture(`1 1 ${text}`)?.url).toBeUndefined();
});

it.each([false, true])(
  "only owners can reorder channels (announcement-only: %s)",
  async (isRestricted) => {
    const [ana, ben] = await talking(ArchiveWorld.inMemory(), "Ana", "Ben");
    const seeds = await ana.space.catalog.createChannel("seeds");
    const tools = await ana.space.catalog.createChannel("tools");
    await idle(ana, ben);
    await (await ana.space.moderation()).setAnnouncementOnly(seeds, isRestricted);
    await ana.space.catalog.moveChannel(seeds, { after: tools });
    await expect(ben.space.catalog.moveChannel(tools, "last")).rejects.toThrow("Only owners");
    await idle(ana, ben);
    expect(ben.space.chat.channels.get().map(({ name }) => name)).toEqual([
      "general",
      "tools",
      "seeds",
    ]);
  },
);

it.each(["turning on the privacy setting", "a block"])(
  "others do not see a member's current channel, typing or cursor after %s",
  async (cause) => {
    const [ana, ben] = await talking(ArchiveWorld.inMemory(), "Ana", "Ben");
    const id = await ana.space.catalog.createNote("Plan");
    const hide = async (isOn: boolean): Promise<void> =>
      cause === "a block"
        ? (await ana.space.moderation()).setBlocked(ben.space.core.me, isOn)
        : ana.tab.app.setSetting(hideLocationKey, isOn ? "1" : "");
    const seen = () => ben.space.members.get().find(({ isMe }) => !isMe);
    const where = ana.channel.id;
    ana.channel.typing();
    await expect.poll(seen, eventually).toMatchObject({ where, typingIn: where });

    await hide(true);
    ana.channel.typing();
    await expect.poll(() => seen()?.where, eventually).toBe(ana.space.core.documents.settings);
    expect(seen()).toMatchObject({ presence: "online", typingIn: undefined });
    const [hers, his] = [await ana.space.notes.open(id), await ben.space.notes.open(id)];
    const hasCursor = (): boolean => his.awareness.getStates().has(hers.awareness.clientID);
    hers.awareness.setLocalState({ cursor: 1 });
    his.awareness.setLocalState({ cursor: 1 });
    await expect.poll(() => hers.awareness.getStates().size, eventually).toBe(2);
    await idle(ana, ben);
    expect(hasCursor()).toBe(false);

    await hide(false);
    hers.awareness.setLocalState({ cursor: 2 });
    await expect.poll(hasCursor, eventually).toBe(true);
    await expect.poll(seen, eventually).toMatchObject({ where });
    await Promise.all([hers.close(), his.close()]);
  },
);
