/** Two members start a direct conversation with each other while apart. */
import { afterEach, beforeEach, expect, it } from "vitest";
import type { ConversationRow, OpenChannel } from "@skein/client/runtime/chat/api.ts";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import { openTimeline, partsOf } from "@skein/client/runtime/conversations/api.ts";
import { exportParts } from "@skein/client/runtime/api/export-private.ts";
import { channelsOf } from "@skein/client/sdk/channels.ts";
import {
  eventually,
  openGeneral,
  type Person,
  postTogether,
  spaceOf,
  type Talker,
  textsIn,
  together,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
let ana: Person;
let ben: Person;
/** Each of them in the conversation that they started. */
let hers: Talker;
let his: Talker;

async function start(person: Person, other: Person, text: string): Promise<Talker> {
  const others = [other.space.core.me];
  const tag = await person.tab.app.conversations.start(person.space.tag, {
    kind: "direct",
    others,
  });
  const space = spaceOf(person.tab, tag);
  const talker = { ...person, space, channel: await openGeneral(space) };
  await say(talker, [text]);
  return talker;
}

function say(talker: Talker, texts: readonly string[]): Promise<void> {
  world.aheadMs += 10;
  return postTogether(talker, texts);
}

const listed = ({ space }: Person): ConversationRow[] =>
  space.conversations.rows.get().filter(({ isDuplicate }) => !isDuplicate);

const timelineOf = ({ tab, space, channel }: Talker): Promise<OpenChannel> =>
  openTimeline(partsOf(tab.app, space, channel.id));

const keyOf = (channel: OpenChannel, text: string): string =>
  channel.messages.get().find((message) => message.text === text)?.key ?? "";

const untilMerged = (person: Person): Promise<void> =>
  expect.poll(() => listed(person), eventually).toMatchObject([{ parts: [{}, {}], unread: 1 }]);

beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana, ben] = await together(world, "Ana", "Ben");
  await ana.tab.app.setOffline(true);
  hers = await start(ana, ben, "Water on Sunday?");
  his = await start(ben, ana, "Away on Sunday");
  await ana.tab.app.setOffline(false);
  await Promise.all([ana, ben].map(untilMerged));
}, 90_000);
afterEach(() => world.end());

it("two concurrently started conversations appear as one, in unread counts, receipts, search and export", async () => {
  expect(listed(ben)).toMatchObject([{ name: "Ana", space: listed(ana)[0]?.space }]);
  const [here, there] = [await timelineOf(hers), await timelineOf(his)];
  await here.post("Monday then", keyOf(here, "Away on Sunday"));
  const all = ["Water on Sunday?", "Away on Sunday", "Monday then"];
  for (const each of [here, there]) await expect.poll(() => textsIn(each), eventually).toEqual(all);
  await expect.poll(() => there.messages.get()[2]?.answers?.text, eventually).toBe(all[1]);
  const unread = (): unknown[] => [listed(ben)[0]?.unread, ben.space.summary.get().unread];
  await expect.poll(unread, eventually).toEqual([2, 2]);
  for (const { key } of there.messages.get()) there.markRead(key);
  await expect.poll(unread, eventually).toEqual([0, 0]);
  for (const text of ["Water on Sunday?", "Monday then"]) {
    await expect.poll(() => here.receipt(keyOf(here, text)).get().level, eventually).toBe("read");
  }
  await expect
    .poll(async () => (await ben.space.search(wordsAlone("sunday")))?.texts, eventually)
    .toHaveLength(2);

  const files = new Map<string, unknown>();
  const target = { write: async (path: string, content: unknown) => void files.set(path, content) };
  await exportParts(ben.tab.app, his.space, target, { bring: createFileDownloader() });
  expect([...files.keys()].filter((path) => path.endsWith("channels/Ana.md"))).toHaveLength(2);
  const forPrograms = await channelsOf(ben.tab.app, ben.space);
  expect(forPrograms.map(({ name }) => name)).toEqual(["general", "Ana", "Ana (2)"]);
});

it("two duplicate direct chats shown as one share their draft, archived state and disappearing-message setting", async () => {
  const other = await openGeneral(spaceOf(ana.tab, his.space.tag));
  other.changeDraft({ text: "Half a thought" });
  const here = await timelineOf(hers);
  here.changeDraft({ answers: here.nameOf(keyOf(here, "Away on Sunday")) });
  expect([here.draft.get().text, here.draftAbout.get()?.text]).toEqual([
    "Half a thought",
    "Away on Sunday",
  ]);

  await hers.space.chat.archive(here.id, true);
  expect(listed(ana)).toMatchObject([{ archived: true }]);

  await his.space.catalog.setStays(his.channel.id, 7);
  await expect.poll(() => listed(ana)[0]?.stays?.days, eventually).toBe(7);
  await here.post("Temporary");
  await expect.poll(() => here.messages.get()[2]?.expiresMs, eventually).toBeDefined();
});

it("two duplicate conversations shown as one can be scrolled and jumped through without skipping a message", async () => {
  const all = ["Water on Sunday?", "Away on Sunday"];
  for (let batch = 0; batch < 8; batch++) {
    const texts = Array.from({ length: batch % 2 ? 40 : 200 }, (_, index) => `${batch}.${index}`);
    await say(batch % 2 ? his : hers, texts);
    all.push(...texts);
  }
  await untilIdle(ana.browser, ben.browser);
  const here = await timelineOf(hers);
  const expectNoGaps = (): void => {
    const texts = textsIn(here);
    const from = all.indexOf(texts[0] ?? "");
    expect(texts).toEqual(all.slice(from, from + Math.max(1, texts.length)));
  };
  while (here.hasOlder.get()) await here.loadOlder().then(expectNoGaps);
  expect(textsIn(here)[0]).toBe(all[0]);
  const early = here.nameOf(keyOf(here, "Away on Sunday")) ?? "";
  while (here.hasNewer.get()) await here.loadNewer().then(expectNoGaps);
  expect(textsIn(here).at(-1)).toBe(all.at(-1));
  expect(await here.reach(early)).toBe(keyOf(here, "Away on Sunday"));
  expectNoGaps();
});
