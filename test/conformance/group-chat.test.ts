/** Polls, forwarding, saved messages and mentions between whole apps. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { bookmarkKey, bookmarkValue } from "@skein/client/model/settings/bookmarks.ts";
import type { Message, OpenChannel } from "@skein/client/runtime/api/chat.ts";
import { bringer } from "@skein/client/runtime/api/bring-file.ts";
import { forward } from "@skein/client/runtime/api/forward.ts";
import { savedMessages } from "@skein/client/runtime/export/saved-messages.ts";
import { pollText } from "@skein/shared/chat/poll.ts";
import {
  eventually,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
  textsIn,
  wordsAlone,
} from "../support/app-people.ts";
import { AppWorld } from "../support/app-world.ts";
import { untilIdle } from "../support/idle.ts";
import { alsoOn } from "../support/second-device.ts";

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
    .poll(() => ben.space.news.get(), eventually)
    .toMatchObject([{ count: 1, mentions: [{ excerpt: text }] }]);
  await expect
    .poll(() => cleo.space.news.get(), eventually)
    .toMatchObject([{ count: 1, mentions: [] }]);
  expect(await exported(cleo)).toMatchObject([{ text }]);
  await expect
    .poll(async () => (await cleo.space.search(wordsAlone("Bruno")))?.texts, eventually)
    .toMatchObject([{ excerpt: text }]);
});

it("saved messages follow their person's devices, show edits, and go with their message", async () => {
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
  expect(await bringer()(await ben.space.files(), object)).toBe(true);
  expect(await forward(job)).toBe("posted");
  const [copy] = (await stored(target, "*Forwarded")).files;
  expect(textsIn(target)).toEqual(["*Forwarded from Ana*\nFor @Ben"]);
  expect(copy?.object.chunks).not.toEqual(object.chunks);
  expect(await (await (await to.files()).open(copy!.object, ""))?.text()).toBe("plums");
});
