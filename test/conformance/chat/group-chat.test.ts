/**
 * Polls, forwarding, saved messages and mentions between whole apps.
 *
 * @module-tag slow
 */
import { voterCount } from "@skein/client/model/chat/poll-results.ts";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { bookmarkKey, bookmarkValue } from "@skein/client/model/settings/bookmarks.ts";
import type { Message, OpenChannel } from "@skein/client/runtime/chat/api.ts";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import { forward } from "@skein/client/runtime/api/forward.ts";
import { savedMessages } from "@skein/client/runtime/export/saved-messages.ts";
import { Element, Text } from "@skein/client/model/content/content.ts";
import { LiveContent } from "@skein/client/model/content/live-content.ts";
import { noteMarkdown } from "@skein/client/model/export/note-markdown.ts";
import { withPlainMentions } from "@skein/client/model/export/plain-mentions.ts";
import { mentionAddress } from "@skein/client/model/note/mention-address.ts";
import { importSavedMessages } from "@skein/client/runtime/import/saved-messages.ts";
import { newsIn } from "@skein/client/runtime/unread/new-messages.ts";
import { messageOf } from "@skein/client/sdk/channels.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { notesFacade } from "@skein/client/sdk/notes.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { pollText, withPollFooter } from "@skein/shared/chat/poll.ts";
import {
  eventually,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
  textsIn,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const stored = (channel: OpenChannel, start: string): Promise<Message> =>
  vi.waitUntil(
    () => channel.messages.get().find(({ text, pending }) => text.startsWith(start) && !pending),
    eventually,
  );
const exported = ({ space, channel }: Talker) =>
  savedMessages(space.core, channel.id, () => Promise.reject(new Error("no files")));

it("counts one vote per person, also when two of their devices vote offline", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const all = [ana, ben, phone];
  const react = async ({ channel }: Talker, emoji: string, given = true) =>
    channel.react((await stored(channel, "📊")).key, emoji, given);
  const tally = ({ channel }: Talker) =>
    channel.messages
      .get()[0]
      ?.reactions.flatMap(({ emoji, names }) => names.map((name) => `${name} ${emoji}`))
      .sort();
  const untilTally = (expected: unknown[]) =>
    vi.waitFor(() => {
      expect(tally(ana)).toEqual(expected);
      expect([tally(ben), tally(phone)]).toEqual([tally(ana), tally(ana)]);
    }, eventually);
  await ana.channel.post(pollText("When?", ["Friday", "Saturday", "Sunday"]));
  for (const { channel } of all) await stored(channel, "📊");
  for (const { tab } of all) await tab.app.setOffline(true);
  await react(ana, "1️⃣");
  await react(ana, "3️⃣");
  await react(ben, "1️⃣");
  await react(ben, "👍");
  await react(phone, "2️⃣");
  await react(phone, "🌱");
  for (const { tab } of all) await tab.app.setOffline(false);
  await untilTally(["Ana 3️⃣", expect.stringMatching(/^Ben [12]/), "Ben 🌱", "Ben 👍"]);
  await expect.poll(async () => (await exported(ana))[0]?.reactions, eventually).toHaveLength(4);

  // Withdrawing the counted vote must not uncover the other one.
  await react(phone, tally(phone)![1]!.slice("Ben ".length), false);
  await untilTally(["Ana 3️⃣", "Ben 🌱", "Ben 👍"]);
});

it("a poll counts multiple choices and offline votes, but no votes after it closes", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post(pollText("When, @Ben?", ["Fri", "Sat", "Sun"], { allowsSeveral: true }));
  const [anas, bens] = [await stored(ana.channel, "📊"), await stored(ben.channel, "📊")];
  await untilIdle(ana.browser, ben.browser);
  await ben.tab.app.setOffline(true);
  await ben.channel.react(bens.key, "1️⃣", true);
  for (const emoji of ["1️⃣", "2️⃣"]) await ana.channel.react(anas.key, emoji, true);
  const mode = { allowsSeveral: true, isClosed: true };
  await ana.channel.edit(anas.key, withPollFooter(anas.text, mode));
  await ben.tab.app.setOffline(false);
  await untilIdle(ana.browser, ben.browser);
  // The vote stays, so it can be withdrawn again.
  for (let count = 0; count < 2; count++) await ben.channel.react(bens.key, "1️⃣", false);
  for (const emoji of ["3️⃣", "👍"]) await ben.channel.react(bens.key, emoji, true);
  await untilIdle(ana.browser, ben.browser);

  for (const { channel } of [ana, ben]) {
    const row = await stored(channel, "📊");
    expect(row).toMatchObject({ text: anas.text, poll: mode, earlier: [] });
    expect(voterCount(row)).toBe(2);
    expect(row.hasLateVote === true).toBe(channel === ben.channel);
    expect(row.reactions.map(({ emoji, names }) => emoji + names.toSorted().join())).toEqual([
      "1️⃣Ana,Ben",
      "2️⃣Ana",
      "👍Ben",
    ]);
  }
  expect(await exported(ben)).toMatchObject([{ poll: true, ...mode }]);
});

it("blocking a member hides their reactions, but their poll vote still counts", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post(pollText("When?", ["Friday", "Saturday"]));
  const { key } = await stored(ben.channel, "📊");
  for (const emoji of ["1️⃣", "😂", "👍"]) await ben.channel.react(key, emoji, true);
  await untilIdle(ana.browser, ben.browser);
  await ana.channel.react((await stored(ana.channel, "📊")).key, "👍", true);
  const shown = () =>
    ana.channel.messages.get()[0]?.reactions.map(({ emoji, names }) => emoji + names.join());
  const moderation = await ana.space.moderation();
  await moderation.setBlocked(ben.space.core.me, true);
  await expect.poll(shown, eventually).toEqual(["1️⃣Ben", "👍Ana"]);
  await moderation.setBlocked(ben.space.core.me, false);
  await expect.poll(shown, eventually).toEqual(["1️⃣Ben", "😂Ben", "👍Ben,Ana"]);
});

it("a poll's fallback text for older apps is hidden, and a forwarded poll shows its results", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const poll = pollText("Which day, @Ben?", ["Friday", "Saturday"]);
  await ana.channel.post(poll);
  // As older versions forward and import one.
  for (const header of ["*Forwarded from Cleo*\n", "Cleo: "]) await ana.channel.post(header + poll);
  await untilIdle(ana.browser, ben.browser);
  const news = await newsIn(ben.space.core, ben.channel.id, new Map(), { countMax: 10 });
  const { key } = await stored(ben.channel, "📊");
  await ben.channel.react(key, "2️⃣", true);
  await ben.channel.post("Either", key);
  const message = await stored(ben.channel, "📊");
  const { signal } = new AbortController();
  await forward({ from: ben.space, to: ben.space, message, channel: ben.channel.id, signal });
  await untilIdle(ana.browser, ben.browser);

  const rows = ben.channel.messages.get();
  expect(rows.at(-1)?.text).toBe(
    "*Forwarded from Ana*\n📊 Which day, @Ben?\n1️⃣ Friday (0 votes)\n2️⃣ Saturday (1 vote)",
  );
  expect(rows.map((row) => messageOf(ben.channel, row).poll?.question)).toEqual([
    "Which day, @Ben?",
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
  const found = (await ben.space.search(wordsAlone("Saturday")))?.texts;
  for (const each of [rows, news.messages.map(({ text }) => text), found, await exported(ben)]) {
    expect(JSON.stringify(each)).toContain("Saturday");
    expect(JSON.stringify(each)).not.toContain("Poll:");
  }
  expect((await ben.space.search(wordsAlone("react")))?.texts).toEqual([]);

  const other = await ben.space.catalog.createChannel("copy");
  const messages = (await exported(ben)).slice(0, 1);
  await importSavedMessages(ben.space.core, other, {
    messages,
    notes: new Map(),
    namesAuthors: false,
    keep: async () => undefined,
  });
  expect((await stored(await ben.space.chat.open(other), "📊")).poll).toEqual(message.poll);
});

it("a typed numbered list that looks like a poll keeps ordinary reactions", async () => {
  const [{ channel }] = await talking(world, "Ana");
  await channel.post("📊 Best sellers\n1️⃣ Kale\n2️⃣ Leeks");
  const { key } = await stored(channel, "📊");
  for (const emoji of ["1️⃣", "2️⃣"]) await channel.react(key, emoji, true);
  await expect.poll(() => channel.messages.get()[0]?.reactions, eventually).toHaveLength(2);
});

// The note is "Water @Ben today" and "Weed @Ben today", for two members who are now One and Two.
it.each([
  ["rewords", "Water **@One** soon\n\nWeed beds, @Two\n"],
  ["moves and converts", "- Weed @Two today\n\n# Water @One today\n"],
  ["joins", "Weed @Two and Water @One today\n"],
  ["deletes", "Weed @Two soon\n"],
  ["adds", "Cook @Ben\n\nWater @One soon\n\nWeed @Two today\n"],
  ["replaces", "Water @Ben Lee today\n\nWeed `@Ben` @Benno today\n\n```\n@Ben\n```\n"],
])(
  "mentions of two members with the same name still point to the right one when a program %s lines of a note",
  async (_, expected) => {
    const [{ space }] = await talking(world, "Ben Lee");
    const [one, two] = ["1".repeat(32), "2".repeat(32)];
    const line = (task: string, member: string) =>
      new Element("paragraph", {}, [
        new Text([
          { text: `${task} `, marks: {} },
          { text: "@Ben", marks: { link: { href: mentionAddress({ member, name: "Ben" }) } } },
          { text: " today", marks: {} },
        ]),
      ]);
    const id = await space.catalog.createNote("Rota");
    const note = await space.notes.open(id);
    const live = new LiveContent(note.doc.getXmlFragment(note.fragment));
    live.put([line("Water", one), line("Weed", two)], undefined);
    const notes = notesFacade(space, Object.assign(new Lifetime(), { catchUpMs: 0 }));
    await expect
      .poll(() => notes.readNote(id), eventually)
      .toBe("Water @Ben today\n\nWeed @Ben today\n");
    await notes.updateNote(id, expected.replaceAll(/One|Two/g, "Ben"));
    const shown = () =>
      withPlainMentions(live.content, (member) => (member === one ? "One" : "Two"));
    await expect
      .poll(() => noteMarkdown("", shown(), { note: String, file: String }), eventually)
      .toBe(expected);
  },
);

it("a mention written offline follows a rename, and never reaches the name's new holder", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await ana.tab.app.setOffline(true);
  await ana.channel.post("@Ben lock the gate");
  await ben.tab.app.rename("Bruno");
  await cleo.tab.app.rename("Ben");
  await ana.tab.app.setOffline(false);
  const text = "@Bruno lock the gate";
  for (const { channel } of [ana, ben, cleo])
    await expect.poll(() => textsIn(channel), eventually).toEqual([text]);
  await expect
    .poll(() => ben.space.chat.news.get(), eventually)
    .toMatchObject([{ count: 1, mentions: [{ excerpt: text }] }]);
  await expect
    .poll(() => cleo.space.chat.news.get(), eventually)
    .toMatchObject([{ count: 1, mentions: [] }]);
  expect(await exported(cleo)).toMatchObject([{ text }]);
  await expect
    .poll(async () => (await cleo.space.search(wordsAlone("Bruno")))?.texts, eventually)
    .toMatchObject([{ excerpt: text }]);
});

it("saved messages sync between a user's devices, show edits and are deleted with their message", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  await ana.channel.post("Code 1234");
  const message = ben.channel.nameOf((await stored(ben.channel, "Code")).key)!;
  const place = { space: ben.space.tag, channel: ben.channel.id, message };
  await ben.tab.app.setSetting(bookmarkKey(place), bookmarkValue(1));
  const list = await phone.tab.app.openSaved(phone.space.tag);
  const texts = () => list.rows.get()?.map((row) => row.message.text);
  await expect.poll(texts, eventually).toEqual(["Code 1234"]);
  expect(ana.tab.app.bookmarks.get()).toEqual([]);
  const { key } = await stored(ana.channel, "Code");
  await ana.channel.edit(key, "Code 5678");
  await expect.poll(texts, eventually).toEqual(["Code 5678"]);
  ana.channel.remove(key);
  await expect.poll(texts, eventually).toEqual([]);
  await expect.poll(() => ben.tab.app.bookmarks.get(), eventually).toEqual([]);
  list.close();
});

it.each(["it expires", "its conversation is left"])(
  "a bookmarked message disappears from the saved list when %s",
  async (event) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const { app } = ana.tab;
    const tag = await app.conversations.start(ana.space.tag, {
      kind: "private",
      name: "gate",
      others: [ben.space.core.me],
    });
    const home = spaceOf(ana.tab, tag);
    const channel = await openGeneral(home);
    await home.catalog.setStays(channel.id, 7);
    await channel.post("Code 1234");
    const message = channel.nameOf((await stored(channel, "Code")).key)!;
    await app.setSetting(
      bookmarkKey({ space: tag, channel: channel.id, message }),
      bookmarkValue(1),
    );
    const list = await app.openSaved(ana.space.tag);
    const texts = () => list.rows.get()?.map((row) => row.message.text);
    await untilIdle(ana.browser, ben.browser);
    await expect.poll(texts, eventually).toEqual(["Code 1234"]);
    if (event === "it expires") {
      world.aheadMs += 8 * dayMs;
      home.network.syncNow();
    } else await app.leave(tag);
    await expect.poll(texts, eventually).toEqual([]);
    list.close();
  },
);

it("forwards a file into another space, and posts nothing if that cannot be finished", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { signal } = new AbortController();
  const files = await ana.space.files();
  const object = await files.keep(new Blob(["plums"]), () => {}, signal);
  const attached = [{ name: "list.txt", object, preview: undefined }];
  await files.say(attached);
  await ana.channel.post("For @Ben", undefined, attached);
  const message = await stored(ben.channel, "For");
  const to = spaceOf(ben.tab, await ben.tab.app.createSpace("Home"));
  await untilIdle(ana.browser, ben.browser);
  const target = await openGeneral(to);
  const job = { from: ben.space, message, to, channel: target.id, signal };

  await ben.tab.app.setOffline(true);
  expect(await forward(job)).toBe("file missing");
  await ben.tab.app.setOffline(false);
  expect(await forward({ ...job, message: { ...message, text: "x".repeat(16_384) } })).toBe(
    "too long",
  );
  await expect(forward({ ...job, signal: AbortSignal.abort() })).rejects.toThrow(/abort/);
  expect(await createFileDownloader()(await ben.space.files(), object)).toBe(true);
  expect(await forward(job)).toBe("posted");
  const [copy] = (await stored(target, "*Forwarded")).files;
  expect(textsIn(target)).toEqual(["*Forwarded from Ana*\nFor @Ben"]);
  expect(copy?.object.chunks).not.toEqual(object.chunks);
  expect(await (await (await to.files()).open(copy!.object, ""))?.text()).toBe("plums");
});
