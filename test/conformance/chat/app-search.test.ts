import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import * as Y from "yjs";
import type { Space } from "@skein/client/engine/space.ts";
import { SpaceSearch } from "@skein/client/runtime/search/space-search.ts";
import {
  another,
  eventually,
  openGeneral,
  spaceOf,
  talking,
  together,
  untilKept,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type Tab } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function founded(): Promise<{ tab: Tab; other: Space; space: Space }> {
  const [ana] = await together(world, "Ana");
  return { ...ana, other: (await another(ana)).space };
}

async function excerpts(space: Space, typed: string): Promise<string[] | undefined> {
  const found = await space.search(wordsAlone(typed));
  return found?.texts.map(({ excerpt }) => excerpt);
}

it("every tab finds messages by their current text until they are deleted", async () => {
  const { space, other } = await founded();
  const channel = await openGeneral(space);
  await channel.post("Plums on Saturday");
  await expect.poll(() => excerpts(space, "plums"), eventually).toEqual(["Plums on Saturday"]);
  await channel.post("No **plums** any more");
  await expect
    .poll(() => excerpts(space, "plum"), eventually)
    .toEqual(["No plums any more", "Plums on Saturday"]);
  await expect
    .poll(() => excerpts(other, "saturday plum"), eventually)
    .toEqual(["Plums on Saturday"]);

  const found = await other.search(wordsAlone("saturday"));
  const [text] = found?.texts ?? [];
  if (text?.kind !== "message") throw new Error("no message");
  expect(text).toMatchObject({ document: channel.id, authorName: "Ana" });
  const key = await channel.reach(text.message);
  expect(channel.messages.get().find((each) => each.key === key)?.text).toBe("Plums on Saturday");

  await channel.edit(key ?? "", "Pears on Sunday");
  await expect.poll(() => excerpts(space, "sunday"), eventually).toEqual(["Pears on Sunday"]);
  await expect.poll(() => excerpts(space, "saturday"), eventually).toEqual([]);
  channel.remove(key ?? "");
  space.removals.finish();
  await expect.poll(() => excerpts(space, "sunday"), eventually).toEqual([]);
  await expect.poll(() => excerpts(space, "plums"), eventually).toEqual(["No plums any more"]);
});

it("a search with 51 matches is flagged as cut short, and a search with one match is not", async () => {
  const { space } = await founded();
  const channel = await openGeneral(space);
  await Promise.all(Array.from({ length: 51 }, (_, number) => channel.post(`plum ${number}`)));
  await expect.poll(() => excerpts(space, "plum 50"), eventually).toEqual(["plum 50"]);
  expect(await space.search(wordsAlone("plum 50"))).toMatchObject({ isCut: false });
  expect(await space.search(wordsAlone("plum"))).toMatchObject({ isCut: true });
});

it("a search started before the app is first drawn completes, and repeating it finds an edited message", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.channel.post("Plums on Saturday");
  await untilKept(ana.space, ana.space);
  await ana.channel.edit(ana.channel.messages.get()[0]?.key ?? "", "Pears on Sunday");
  await untilKept(ana.space, ana.space);
  ana.tab.close();
  const shown = Promise.withResolvers<void>();
  const tab = await ana.browser.tab({ first: { space: ana.space.tag, shown: shown.promise } });
  const space = spaceOf(tab, ana.space.tag);
  const found = excerpts(space, "pears");
  shown.resolve();
  expect(await found).toBeDefined();
  await expect.poll(() => excerpts(space, "pears"), eventually).toEqual(["Pears on Sunday"]);
});

it("deletes a space's search index when the space leaves the device", async () => {
  const [ana] = await talking(world, "Ana");
  expect(await excerpts(ana.space, "plums")).toEqual([]);
  const closing = vi.spyOn(SpaceSearch.prototype, "close");
  onTestFinished(() => closing.mockRestore());
  await ana.tab.app.putAway(ana.space.tag);
  await vi.waitFor(() => expect(closing).toHaveBeenCalledOnce(), eventually);
});

it("finds notes by their text, including later edits", async () => {
  const { space } = await founded();
  const note = await space.notes.open(await space.catalog.createNote("Orchard"));
  const write = (words: string) => {
    const paragraph = new Y.XmlElement("paragraph");
    paragraph.insert(0, [new Y.XmlText(words)]);
    note.doc.getXmlFragment(note.fragment).push([paragraph]);
  };
  write("Prune in winter");
  await expect.poll(() => excerpts(space, "winter"), eventually).toEqual(["Prune in winter"]);
  write("Harvest in autumn");
  await expect
    .poll(() => excerpts(space, "autumn"), eventually)
    .toEqual(["Prune in winter Harvest in autumn"]);
  const [picture, link] = [new Y.XmlElement("file"), new Y.XmlElement("noteLink")];
  picture.setAttribute("name", "map.png");
  picture.setAttribute("caption", "Behind the shed");
  link.setAttribute("title", "Compost");
  note.doc.getXmlFragment(note.fragment).push([picture, link]);
  for (const words of ["shed", "map", "compost"]) {
    await expect.poll(() => excerpts(space, words), eventually).toHaveLength(1);
  }
  await note.close();
});

/** A note of one paragraph. */
async function noteOf(space: Space, ...children: readonly (Y.XmlElement | Y.XmlText)[]) {
  const id = await space.catalog.createNote("Orchard");
  const note = await space.notes.open(id);
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.insert(0, [...children]);
  note.doc.getXmlFragment(note.fragment).push([paragraph]);
  await note.close();
  return id;
}

it("finds a note despite many trashed notes or a forged one", async () => {
  const { space } = await founded();
  for (let count = 0; count < 10; count++) {
    await space.catalog.trashNote(await noteOf(space, new Y.XmlText("plums")), true);
  }
  const link = new Y.XmlElement<{ title: object }>("noteLink");
  link.setAttribute("title", { toString: 1 });
  await noteOf(space, link as unknown as Y.XmlElement);
  // The structure of a line that was split and joined again.
  await noteOf(space, new Y.XmlText("We dry plu"), new Y.XmlText("ms in the sun"));
  await expect
    .poll(() => excerpts(space, "plums"), eventually)
    .toEqual(["We dry plums in the sun"]);
});

it("has:link finds everything rendered as a link, and notes are found by link target", async () => {
  const { space } = await founded();
  const words = new Y.XmlText();
  words.insert(0, "the forecast", { link: { href: "https://weather.example/" } });
  await noteOf(space, words);
  await (await openGeneral(space)).post("www.plums.example");
  await expect
    .poll(() => excerpts(space, "has:link"), eventually)
    .toEqual(["the forecast", "www.plums.example"]);
  expect(await excerpts(space, "weather")).toEqual(["the forecast"]);
});

it("search reports a conversation that it could not search", async () => {
  const { tab, space } = await founded();
  await tab.app.conversations.start(space.tag, { kind: "private", name: "plums", others: [] });
  await expect.poll(() => space.conversations.rows.get(), eventually).toHaveLength(1);
  const found = { texts: [], isCut: false, isReading: false, partial: [] };
  const { conversations: inner } = spaceOf(tab, space.tag);
  const answer = await inner.search(Promise.resolve(found), () => Promise.resolve(undefined));
  expect(answer?.failed).toEqual(space.conversations.rows.get().map(({ channel }) => channel));
});

it("finds notes that contain another note's title as plain text, turns that text into a link, and can undo it", async () => {
  const { space, other } = await founded();
  const bees = await space.catalog.createNote("Bees");
  const write = async (title: string, ...children: readonly (Y.XmlElement | Y.XmlText)[]) => {
    const note = await space.notes.open(await space.catalog.createNote(title));
    const paragraph = new Y.XmlElement("paragraph");
    paragraph.insert(0, [...children]);
    note.doc.getXmlFragment(note.fragment).push([paragraph]);
    return note;
  };
  const link = new Y.XmlElement("noteLink");
  link.setAttribute("note", bees);
  link.setAttribute("title", "Bees");
  const linking = await write("Honey", new Y.XmlText("From "), link);
  const naming = await write("Spring", new Y.XmlText("The bees fly, and bees sleep"));
  await write("Wax", new Y.XmlText("Of beeswax"));

  const mentions = await other.openMentions(bees);
  const found = () => {
    const now = mentions.mentions.get();
    if (now.kind !== "found") return now.kind;
    const ids = (all: readonly { readonly note: string }[]) => all.map(({ note }) => note);
    return [ids(now.found.linked).toSorted(), ids(now.found.unlinked)];
  };
  await expect.poll(found, eventually).toEqual([[linking.id], [naming.id]]);
  const linked = await mentions.linkIn(naming.id);
  if (linked.kind !== "linked") throw new Error(linked.kind);
  const both = [linking.id, naming.id].toSorted();
  // Its other mentions of bees are not linked yet.
  await expect.poll(found, eventually).toEqual([both, [naming.id]]);
  expect((await mentions.linkIn(naming.id)).kind).toBe("linked");
  await expect.poll(found, eventually).toEqual([both, []]);
  expect((await mentions.linkIn(naming.id)).kind).toBe("gone");
  await linked.takeBack();
  await expect.poll(found, eventually).toEqual([both, [naming.id]]);
  await space.notes.rename(bees, "Wax");
  await expect.poll(found, eventually).toEqual([both, []]);
  mentions.close();
});
