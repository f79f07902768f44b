// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import type { ChannelNews, OpenChannel } from "@skein/client/runtime/chat/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { farMessages } from "@skein/client/runtime/unread/far-messages.ts";
import { levelKey, levelValue } from "@skein/client/model/settings/notify-settings.ts";
import { newsIn } from "@skein/client/runtime/unread/new-messages.ts";
import { ReadMarker } from "@skein/client/views/unread/read-marker.ts";
import {
  eventually,
  openGeneral,
  postTogether,
  spaceOf,
  together,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const textsOf = (channel: OpenChannel) => channel.messages.get().map(({ text }) => text);
const keyOf = (channel: OpenChannel, sought: string) =>
  channel.messages.get().find(({ text }) => text === sought)?.key ?? "";
const untilThere = (channel: OpenChannel, text: string) =>
  vi.waitFor(() => expect(textsOf(channel)).toContain(text), eventually);

const untilNews = (space: Space, expected: Partial<ChannelNews>) =>
  vi.waitFor(() => expect(space.chat.news.get()).toMatchObject([expected]), eventually);
const untilNone = (space: Space) =>
  vi.waitFor(() => expect(space.chat.news.get()).toEqual([]), eventually);

describe("the unread state", () => {
  it("excerpts a long message around its mention", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    await there.post(`Analysis: ${"and so on ".repeat(40)}@channel bring keys`);
    const excerpt: unknown = expect.stringMatching(/@channel bring keys$/u);
    await untilNews(ana.space, { mentions: [expect.objectContaining({ excerpt })] });
  });

  it("keeps mentions that the user jumped past until they are seen", async () => {
    const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
    const there = await openGeneral(ben.space);
    for (const text of ["@Ana, keys", "@Ana, gloves", "@Ana, seeds"]) await there.post(text);
    await untilNews(cleo.space, { count: 3 });
    await (await openGeneral(cleo.space)).post("And a spade");
    await untilNews(ana.space, { count: 4 });
    await untilKept(ana.space, ben.space);
    const news = ana.space.chat.news.get()[0]!;
    const here = await openGeneral(ana.space);
    const marking = new ReadMarker(here, ana.space.chat.news);
    marking.ledTo(news.mentions[2]!.message);
    const sees = (text: string) => marking.saw(keyOf(here, text));
    sees("@Ana, seeds");
    sees("And a spade");
    await untilNews(ana.space, { count: 3, mentions: news.mentions });
    // After a jump back to the first mention, the second still counts as skipped.
    marking.ledTo(news.mentions[0]!.message);
    sees("@Ana, keys");
    await untilNews(ana.space, { count: 2 });
    expect(ana.space.chat.news.get()[0]?.mentions).toEqual(news.mentions.slice(1));
    sees("@Ana, gloves");
    await untilNone(ana.space);
  });

  it("drops a skipped mention when everything is marked as read", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    for (const text of ["@Ana, keys", "@Ana, seeds"]) await there.post(text);
    await untilNews(ana.space, { count: 2 });
    const news = ana.space.chat.news.get()[0]!;
    const here = await openGeneral(ana.space);
    expect(news.mentions).toHaveLength(2);
    const marking = new ReadMarker(here, ana.space.chat.news);
    marking.ledTo(news.mentions[1]!.message);
    await here.markAllRead();
    await untilNone(ana.space);
    await there.post("Coming?");
    await untilNews(ana.space, { count: 1 });
    await untilThere(here, "Coming?");
    marking.saw(keyOf(here, "Coming?"));
    await untilNone(ana.space);
  });

  it("drops a skipped mention that is deleted", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    for (const text of ["@Ana, keys", "Seeds"]) await there.post(text);
    await untilNews(ana.space, { count: 2 });
    const here = await openGeneral(ana.space);
    const marking = new ReadMarker(here, ana.space.chat.news);
    marking.ledTo(here.nameOf(keyOf(here, "Seeds"))!);
    const marked = vi.spyOn(here, "markRead");
    marking.saw(keyOf(here, "Seeds"));
    expect(marked).not.toHaveBeenCalled();
    there.remove(keyOf(there, "@Ana, keys"));
    ben.space.removals.finish();
    await untilNone(ana.space);
  });

  it("clears once a skipped mention is seen, even after scrolling elsewhere", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    for (const from of [0, 150, 300]) {
      const plums = Array.from({ length: 150 }, (_, at) => `plum ${from + at}`);
      await postTogether({ ...ben, channel: there }, plums);
    }
    await untilNews(ana.space, { count: 450 });
    const before = await openGeneral(ana.space);
    await before.markAllRead();
    before.close();
    for (const text of ["@Ana, keys", "Seeds"]) await there.post(text);
    await untilNews(ana.space, { count: 2 });
    const here = await openGeneral(ana.space);
    const mention = here.nameOf(keyOf(here, "@Ana, keys"))!;
    const marking = new ReadMarker(here, ana.space.chat.news);
    marking.ledTo(here.nameOf(keyOf(here, "Seeds"))!);
    marking.saw(keyOf(here, "Seeds"));
    await here.reachDay(0);
    expect(textsOf(here)).not.toContain("Seeds");
    marking.saw(keyOf(here, "plum 0"));
    await here.reach(mention);
    marking.saw(keyOf(here, "@Ana, keys"));
    await untilNone(ana.space);
  });

  it("keeps a mention that the user jumped to but has not seen", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    for (const text of ["@Ana, keys", "Seeds"]) await there.post(text);
    await untilNews(ana.space, { count: 2 });
    const here = await openGeneral(ana.space);
    const marked = vi.spyOn(here, "markRead");
    const marking = new ReadMarker(here, ana.space.chat.news);
    marking.ledTo(here.nameOf(keyOf(here, "@Ana, keys"))!);
    marking.saw(keyOf(here, "Seeds"));
    expect(marked).not.toHaveBeenCalled();
  });

  it("follows deletions and edited mentions, and points to the first unread message", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    for (const text of ["one", "two", "three", "four"]) await there.post(text);
    await untilNews(ana.space, { count: 4, mentions: [] });
    await there.edit(keyOf(there, "three"), "three, @Ana");
    there.remove(keyOf(there, "one"));
    ben.space.removals.finish();
    there.close();
    const [bens] = ben.space.members.get().filter(({ isMe }) => isMe);
    await untilNews(ana.space, {
      count: 3,
      authors: [{ member: bens?.id, count: 3 }],
      mentions: [expect.objectContaining({ excerpt: "three, @Ana", author: bens?.id })],
    });
    expect(ana.space.chat.channels.get()[0]?.unread).toBe(3);

    const here = await openGeneral(ana.space);
    expect(here.firstUnread.get()).toBe(keyOf(here, "two"));
    const first = ana.space.chat.news.get()[0]?.first ?? "";
    expect(await here.reach(first)).toBe(keyOf(here, "two"));
    here.markRead(keyOf(here, "three, @Ana"));
    await untilNews(ana.space, { count: 1, mentions: [] });
    here.markRead(keyOf(here, "four"));
    await untilNone(ana.space);
  });

  it("clears completely on request, for all authors and for messages marked unread", async () => {
    const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
    const [bens, cleos] = [await openGeneral(ben.space), await openGeneral(cleo.space)];
    await bens.post("one");
    await cleos.post("two");
    await untilNews(ana.space, { count: 2 });
    const here = await openGeneral(ana.space);
    await here.markUnread(keyOf(here, "one"));
    await here.markAllRead();
    expect(here.firstUnread.get()).toBeUndefined();
    await untilNone(ana.space);
    await vi.waitFor(() => expect(bens.receipt(keyOf(bens, "one")).get().read).toBe(1), eventually);
    await bens.post("three");
    await untilNews(ana.space, { count: 1 });
  });

  it("is empty for a channel that the user has left, until they rejoin", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const plans = await ben.space.catalog.createChannel("plans");
    await (await ben.space.chat.open(plans)).post("@channel Saturday?");
    await untilNews(ana.space, { count: 1 });
    await ana.tab.app.setSetting(levelKey(ana.space.tag, plans), levelValue("left"));
    expect(ana.space.chat.news.get()).toEqual([]);
    await ana.tab.app.setSetting(levelKey(ana.space.tag, plans), levelValue("all"));
    await untilNews(ana.space, { count: 1 });
  });

  it.each([
    ["just above the newest gets no divider", 2, false],
    ["far above the newest gets a divider", 30, true],
    ["before all loaded messages gets a divider", 90, true],
  ])("in an open channel, a delayed message that sorts %s", async (_, since, hasLine) => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    await ben.tab.app.setOffline(true);
    await (await openGeneral(ben.space)).post("from the train");
    const first = await openGeneral(ana.space);
    for (let number = 0; number < since; number++) await first.post(`meanwhile ${number}`);
    await vi.waitFor(() => expect(first.messages.get().at(-1)?.pending).toBe(false), eventually);
    await ana.space.core.untilApplied(ana.space.core.head.get(), eventually.timeout);
    const here = await openGeneral(ana.space);
    await ben.tab.app.setOffline(false);
    await untilNews(ana.space, { count: 1 });
    const line = here.firstUnread.get();
    const led = line && (await here.reach(line));
    expect(led).toBe(hasLine ? keyOf(here, "from the train") : undefined);
  });

  it("excludes messages from before the user joined", async () => {
    const [ana] = await together(world, "Ana", "Ben");
    const here = await openGeneral(ana.space);
    for (let number = 1; number <= 12; number++) await here.post(`old ${number}`);
    await vi.waitFor(() => expect(ana.space.sync.get().waiting).toBe(0), eventually);
    const invite = await ana.space.createInvite({
      role: "editor",
      expiresMs: undefined,
      uses: undefined,
    });
    if (invite.kind !== "link") throw new Error(invite.detail);
    const tab = await world.browser("Cleo").tab();
    await tab.app.introduce("Cleo");
    const tag = await tab.app.join(invite.url);
    if (typeof tag !== "string") throw new Error(tag.reason);
    await vi.waitFor(() => expect(ana.space.members.get()).toHaveLength(3), eventually);
    await here.post("Welcome, @Cleo");
    await untilNews(spaceOf(tab, tag), { count: 1, mentions: [expect.anything()] });
    const cleos = await openGeneral(spaceOf(tab, tag));
    expect(textsOf(cleos)).toHaveLength(13);
    expect(cleos.firstUnread.get()).toBe(keyOf(cleos, "Welcome, @Cleo"));

    // Unless the user marks them unread.
    await cleos.markUnread(keyOf(cleos, "old 11"));
    await untilNews(spaceOf(tab, tag), { count: 3 });
    cleos.close();
    const again = await openGeneral(spaceOf(tab, tag));
    expect(again.firstUnread.get()).toBe(keyOf(again, "old 11"));
  });

  it("looking up unread messages by id returns those after a given position, and skips an id that does not exist", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    for (const text of ["early", "late"]) await there.post(text);
    const here = await openGeneral(ana.space);
    await untilThere(here, "late");
    await untilKept(ana.space, ben.space);
    const { core } = ana.space;
    const { messages } = await newsIn(core, here.id, new Map(), { countMax: 9 });
    const [early, late] = messages;
    if (early === undefined || late === undefined) throw new Error("nothing new");
    const far = [early, late].map(({ stored }) => stored.id);
    const gone = { replica: early.stored.id.replica, seq: 99 };
    expect(await farMessages(core, here.id, [...far, gone], orderKey(early.stored))).toEqual({
      messages: [late.stored],
      before: new Map([[gone.replica, early.stored.id.seq]]),
    });
  });
});

describe("a message that is marked unread", () => {
  it("counts as unread only for that user, until they return to it", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    const here = await openGeneral(ana.space);
    for (const text of ["one", "two", "three"]) await there.post(text);
    await untilThere(here, "three");
    here.markRead(keyOf(here, "three"));
    await untilNone(ana.space);

    await here.markUnread(keyOf(here, "two"));
    await untilNews(ana.space, { count: 2 });
    expect(here.firstUnread.get()).toBe(keyOf(here, "two"));
    // It is still on screen.
    here.markRead(keyOf(here, "three"));
    await there.post("four");
    await untilThere(here, "four");
    here.markRead(keyOf(here, "four"));
    const receipt = there.receipt(keyOf(there, "four"));
    await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);
    await untilNews(ana.space, { count: 3 });

    ana.tab.close();
    const tab = await ana.browser.tab();
    const space = spaceOf(tab, ana.space.tag);
    await untilNews(space, { count: 3 });
    const again = await openGeneral(space);
    expect(again.firstUnread.get()).toBe(keyOf(again, "two"));
    again.markRead(keyOf(again, "two"));
    await untilNone(space);
  });
});

it("a message marked unread elsewhere stays unread where its channel is open", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const [there, here] = [await openGeneral(ben.space), await openGeneral(ana.space)];
  for (const text of ["one", "two"]) await there.post(text);
  await untilThere(here, "two");
  here.markRead(keyOf(here, "two"));
  await untilNone(ana.space);
  await untilIdle(ana.browser);
  const elsewhere = await openGeneral(ana.space);
  await elsewhere.markUnread(keyOf(elsewhere, "one"));
  await there.post("three");
  await untilThere(here, "three");
  here.markRead(keyOf(here, "three"));
  const receipt = there.receipt(keyOf(there, "three"));
  await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);
  await untilNews(ana.space, { count: 3 });
});

it("a mention matches both members whose names differ only in case", async () => {
  const [ana, , alex] = await together(world, "Ana", "Alex", "alex");
  await (await openGeneral(ana.space)).post("@alex plums?");
  await untilNews(alex.space, { mentions: [expect.anything()] });
});

describe("the new-messages divider", () => {
  it("moves to messages that arrive while the user is not looking", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const there = await openGeneral(ben.space);
    const here = await openGeneral(ana.space);
    await there.post("seen");
    await untilThere(here, "seen");
    here.markRead(keyOf(here, "seen"));
    expect(here.firstUnread.get()).toBeUndefined();
    ana.tab.active.set(false);
    for (const text of ["first", "second"]) await there.post(text);
    await untilThere(here, "second");
    expect(here.firstUnread.get()).toBe(keyOf(here, "first"));
    ana.tab.active.set(true);
    here.markRead(keyOf(here, "second"));
    await there.post("third");
    await untilThere(here, "third");
    expect(here.firstUnread.get()).toBe(keyOf(here, "first"));
  });
});

it("an incoming conversation is named after its creator as soon as it opens", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
  await (await openGeneral(spaceOf(ana.tab, tag))).post("Plums?");
  await untilNews(ben.space, { count: 1 });
  ben.tab.close();
  // Unread counts start only after the page has painted its initial view.
  const tab = await ben.browser.tab({ first: { space: tag, shown: new Promise(() => {}) } });
  const talk = spaceOf(tab, tag);
  await talk.chat.open(talk.core.documents.general);
  expect(talk.conversation.get()?.kind).toBe("direct");
});
