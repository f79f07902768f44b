/**
 * Disappearing messages in whole apps: they leave every device, list and log.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { textQuery } from "@skein/client/model/search/text-query.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { nextExpiryMs } from "@skein/shared/read-models/expiry-queue.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { newestSeqsMax } from "@skein/shared/device/snapshot/channel-format.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { lastSeq } from "@skein/shared/log/entry.ts";
import type { LogStore } from "@skein/shared/log/store.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  talking,
  type Talker,
  textsIn,
  untilKept,
} from "../../support/app-people.ts";
import { decodeParts, draftOf } from "@skein/client/runtime/chat/draft-form.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { recoverableOnDevice } from "../../support/recoverable.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const shows = (person: Talker, words: readonly string[]) =>
  vi.waitFor(() => expect(textsIn(person.channel)).toEqual(words), eventually);

async function setStays({ space, channel }: Talker, days: number, others: readonly Talker[]) {
  await space.catalog.setStays(channel.id, days);
  for (const other of others) {
    await vi.waitFor(() => {
      const row = other.space.chat.channels.get().find(({ id }) => id === channel.id);
      expect(row?.stays).toMatchObject({ days, setBy: space.core.me });
    }, eventually);
  }
}

async function newcomer(name: string, link: string): Promise<Talker> {
  const { browser, tab } = await arrive(world, name);
  const space = await joined(tab, link);
  return { browser, tab, space, channel: await openGeneral(space) };
}

const keyOf = ({ channel }: Talker, words: string): string =>
  channel.messages.get().find(({ text }) => text === words)?.key ?? "";

/** The entry bodies that a device or relay stores, across all logs of the space. */
async function bodiesIn(
  store: LogStore,
  { tag }: Pick<Space, "tag">,
): Promise<{ encrypted: number; erased: number }> {
  const count = { encrypted: 0, erased: 0 };
  for (const { replica, from, to } of await store.heads(tag)) {
    for (let seq = from; seq <= to;) {
      const batch = await store.read(tag, replica, seq, 1_000_000);
      if (batch === undefined) throw new Error("a log with a gap");
      for (const { body } of batch.entries) count[body.kind]++;
      seq = lastSeq(batch) + 1;
    }
  }
  return count;
}

const bodiesOf = ({ space }: Talker) => bodiesIn(space.core.device.store, space);

/** Advances all clocks, and notifies every device. */
function daysLater(days: number, ...people: readonly Talker[]): void {
  world.aheadMs += days * dayMs;
  for (const { space } of people) space.network.syncNow();
}

it("an expired message disappears with its edits, reactions and pins, and other messages stay", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("for ever");
  await shows(ben, ["for ever"]);
  await setStays(ana, 7, [ben]);
  await ana.channel.post("for a week");
  await shows(ben, ["for ever", "for a week"]);
  await ben.channel.post("an answer", keyOf(ben, "for a week"));
  await ben.channel.react(keyOf(ben, "for a week"), "👍", true);
  await ben.channel.react(keyOf(ben, "for ever"), "👍", true);
  await ben.channel.pin(keyOf(ben, "for a week"), true);
  await vi.waitFor(() => {
    const [, message] = ana.channel.messages.get();
    expect(message).toMatchObject({ isPinned: true, reactions: [{ names: ["Ben"] }] });
    const inDays = ((message?.expiresMs ?? 0) - Date.now()) / dayMs;
    expect(Math.round(inDays)).toBe(7);
  }, eventually);
  await ana.channel.edit(keyOf(ana, "for a week"), "for seven days");
  await shows(ben, ["for ever", "for seven days", "an answer"]);
  // A later change of the setting does not affect existing messages.
  await setStays(ben, 0, [ana]);
  await ben.channel.post("for ever again");
  await shows(ana, ["for ever", "for seven days", "an answer", "for ever again"]);
  const found = (words: string) =>
    ana.space
      .search(textQuery(words, { members: [], documents: [] }))
      .then((answer) => answer?.texts.length);
  await vi.waitFor(async () => expect(await found("seven")).toBe(1), eventually);

  daysLater(6, ana, ben);
  await ana.channel.post("a week later, nearly");
  await shows(ben, [...textsIn(ana.channel)]);
  expect(textsIn(ben.channel)).toHaveLength(5);
  const before = await Promise.all([ana, ben].map(bodiesOf));
  daysLater(2, ana, ben);
  for (const person of [ana, ben]) {
    await shows(person, ["for ever", "for ever again", "a week later, nearly"]);
    expect(person.channel.pinned.get()).toEqual([]);
    expect(person.channel.messages.get()[0]?.reactions).toHaveLength(1);
    // The message, the reply, the reaction, the pin and the edit.
    const { erased = 0 } = before[person === ana ? 0 : 1] ?? {};
    await vi.waitFor(
      async () => expect(await bodiesOf(person)).toMatchObject({ erased: erased + 5 }),
      eventually,
    );
    const { device, tag } = person.space.core;
    expect((await device.queries.channel(tag, person.channel.id))?.count).toBe(3);
  }
  expect(await found("seven")).toBe(0);
  expect(await found("ever")).toBe(2);
  await vi.waitFor(
    async () => expect(await bodiesIn(relay.store, ana.space)).toEqual(await bodiesOf(ana)),
    eventually,
  );
  for (const { space } of [ana, ben]) {
    const { kv } = space.core.device;
    const all = { from: [space.tag], before: [`${space.tag}\0`] };
    const rows = () => kv.read([stores.expiries], (tx) => tx.range(stores.expiries, all));
    await vi.waitFor(async () => expect(await rows()).toEqual([]), eventually);
  }
});

it.each(["open", "closed"])(
  "an unsent edit of a disappearing message is discarded when the message expires, with the channel %s",
  async (state) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    await setStays(ana, 7, [ana]);
    await ana.channel.post("for a week");
    await shows(ben, ["for a week"]);
    const key = keyOf(ana, "for a week");
    await vi.waitFor(() => expect(ana.channel.receipt(key).get().delivered).toBe(1), eventually);
    const edit = { message: ana.channel.nameOf(key) ?? "", text: "for a week!" };
    ana.channel.changeDraft({ text: "half a sen", edit });
    if (state === "closed") ana.channel.close();
    const { device, tag } = ana.space.core;
    const kept = () => device.queries.draft(tag, ana.channel.id);
    await vi.waitFor(async () => expect(await kept()).toContain("for a week!"), eventually);
    daysLater(8, ana);
    await vi.waitFor(async () => expect(await kept()).not.toContain("for a week"), eventually);
    expect(decodeParts(await kept())).toMatchObject([{ field: "text", text: "half a sen" }]);
    const shown = state === "open" ? ana.channel : await openGeneral(ana.space);
    await vi.waitFor(() => expect(shown.draft.get()).toEqual({ text: "half a sen" }), eventually);
  },
);

it("ending an edit in one tab keeps another tab's newer draft", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.channel.post("Plums");
  await shows(ana, ["Plums"]);
  const key = keyOf(ana, "Plums");
  await vi.waitFor(() => expect(ana.channel.nameOf(key)).toBeDefined(), eventually);
  ana.channel.changeDraft({ edit: { message: ana.channel.nameOf(key) ?? "", text: "Plums!" } });
  const { device, tag } = ana.space.core;
  const kept = () => device.queries.draft(tag, ana.channel.id);
  await vi.waitFor(async () => expect(await kept()).toContain("Plums!"), eventually);
  await device.queries.changeDraft(tag, ana.channel.id, () => "a long letter");
  ana.channel.remove(key);
  await vi.waitFor(() => expect(ana.channel.draft.get().edit).toBeUndefined(), eventually);
  expect(draftOf(decodeParts(await kept()))).toEqual({ text: "a long letter" });
});

it("undoing a message's deletion restores its draft edit", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.channel.post("Plums");
  await shows(ana, ["Plums"]);
  const key = keyOf(ana, "Plums");
  await vi.waitFor(() => expect(ana.channel.nameOf(key)).toBeDefined(), eventually);
  const edit = { message: ana.channel.nameOf(key) ?? "", text: "Plums!" };
  ana.channel.changeDraft({ edit });
  const undo = ana.channel.remove(key);
  expect(ana.channel.draft.get().edit).toBeUndefined();
  expect(undo()).toBe(true);
  expect(ana.channel.draft.get().edit).toEqual(edit);
});

it("a draft edit is kept even if the device does not have the edited message yet", async () => {
  const [ana] = await talking(world, "Ana");
  const { device, tag } = ana.space.core;
  const edit = { message: `99@${"ab".repeat(16)}:7:0`, text: "Plums!" };
  ana.channel.changeDraft({ edit });
  ana.channel.close();
  const kept = () => device.queries.draft(tag, ana.channel.id);
  await vi.waitFor(async () => expect(await kept()).toContain("Plums!"), eventually);
  expect((await openGeneral(ana.space)).draft.get().edit).toEqual(edit);
});

it("attachments expire with their message unless another message uses them", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await setStays(ana, 1, [ben]);
  const files = await ana.space.files();
  const keep = async (name: string) => {
    const object = await files.keep(new Blob([name]), () => {}, new AbortController().signal);
    return { name, object, preview: undefined };
  };
  const [letter, plan] = [await keep("letter"), await keep("plan")];
  await files.say([letter, plan]);
  await ana.channel.post("both", undefined, [letter, plan]);
  await shows(ben, ["both"]);
  await setStays(ana, 0, [ben]);
  await ben.channel.post("I need this one", undefined, [plan]);
  await shows(ana, ["both", "I need this one"]);
  const { device, tag, onErased } = ana.space.core;
  const kept = async () =>
    (await new DeviceFileStore(device.kv, tag).all()).map(({ object }) => nameOfObject(object));
  expect(await kept()).toHaveLength(2);
  // A tab that crashes right after the message expires leaves no orphaned file.
  const left = new Promise((resolve) => onErased.on(() => resolve(kept())));
  daysLater(2, ana, ben);
  await shows(ana, ["I need this one"]);
  expect(await left).toEqual([nameOfObject(plan.object)]);
});

it("an ordinary member's device erases only their own expired messages from the relay, and the owner's erases the rest", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await setStays(ana, 1, [ben]);
  await ana.channel.post("Ana's");
  await ben.channel.post("Ben's");
  for (const person of [ana, ben]) {
    await vi.waitFor(() => expect(textsIn(person.channel)).toHaveLength(2), eventually);
  }
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  const { erased } = await bodiesIn(relay.store, ana.space);
  const atRelay = (more: number) =>
    vi.waitFor(
      async () => expect((await bodiesIn(relay.store, ana.space)).erased).toBe(erased + more),
      eventually,
    );
  // An editor's command covers only their own entries.
  ana.tab.close();
  daysLater(2, ben);
  await shows(ben, []);
  await atRelay(1);
  relay.stop();
  const back = await another(ana);
  await vi.waitFor(async () => {
    const { device, tag } = back.space.core;
    expect(await device.queries.channel(tag, back.channel.id)).toBeUndefined();
  }, eventually);
  relay.start();
  await atRelay(2);
  await back.channel.post("they go on");
  await shows(ben, ["they go on"]);
  const cleo = await newcomer("Cleo", await inviteFrom(back.space));
  await shows(cleo, ["they go on"]);
});

it("the relay erases expired messages while no member connects, so a newcomer receives none", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const link = await inviteFrom(ana.space);
  await ana.channel.post("for ever");
  await setStays(ana, 7, [ben]);
  for (const text of ["first", "second"]) {
    await ana.channel.post(text);
    await untilIdle(ana.browser, ben.browser);
  }
  ana.tab.close();
  relay.stop();
  await ben.channel.post("sent after a restart");
  await untilIdle(ben.browser);
  ben.tab.close();
  relay.start();
  const back = await another(ben);
  await vi.waitFor(() => expect(back.space.sync.get().equal).toBe(true), eventually);
  await untilIdle(ben.browser);
  back.tab.close();

  const sweep = () => relay.store.eraseExpired(world.env.clock.now(), 64);
  daysLater(6);
  expect(await sweep()).toBe(0);
  const cleo = await newcomer("Cleo", link);
  await shows(cleo, ["for ever", "first", "second", "sent after a restart"]);
  cleo.tab.close();
  daysLater(2);
  expect(await sweep()).toBe(3);
  const dan = await newcomer("Dan", link);
  await untilIdle(dan.browser);
  await shows(dan, ["for ever"]);
});

it("search and export omit an expired message before it is erased", async () => {
  const [ana] = await talking(world, "Ana");
  await setStays(ana, 1, []);
  await ana.channel.post("for a day");
  const query = textQuery("day", { members: [], documents: [] });
  const found = async () => (await ana.space.search(query))?.texts.length;
  const exported: unknown[] = [];
  const write = async (_: string, content: unknown) => void exported.push(content);
  await vi.waitFor(async () => expect(await found()).toBe(1), eventually);
  // A device keeps its own messages until another party has them.
  await vi.waitFor(() => expect(ana.space.sync.get().waiting).toBe(0), eventually);
  // No device is notified that time has passed.
  world.aheadMs += 2 * dayMs;
  expect(await found()).toBe(0);
  await exportSpace(ana.space, { write });
  expect(exported.join("\n")).toContain("# general");
  expect(exported.join("\n")).not.toContain("for a day");
});

it("a restarted device neither shows expired messages nor counts them as unread", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await setStays(ana, 1, [ben]);
  ben.channel.close();
  await ana.channel.post("nobody reads it");
  const unread = () => ben.space.chat.channels.get()[0]?.unread;
  await vi.waitFor(() => expect(unread()).toBe(1), eventually);
  ana.tab.close();
  daysLater(2, ben);
  await vi.waitFor(() => expect(unread()).toBe(0), eventually);

  const back = await another(ana);
  // This holds from the start, before the device has erased the message.
  expect(textsIn(back.channel)).toEqual([]);
  await back.channel.post("somebody reads it");
  await vi.waitFor(() => expect(unread()).toBe(1), eventually);
  await vi.waitFor(async () => {
    const { device, tag } = back.space.core;
    expect((await device.queries.channel(tag, back.channel.id))?.count).toBe(1);
  }, eventually);
});

it("marking all as read works when an author's newest messages have expired", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("for ever");
  await setStays(ana, 1, [ben]);
  for (let number = 0; number < newestSeqsMax; number++) await ana.channel.post(`${number}`);
  await untilKept(ben.space, ana.space);
  daysLater(2, ana, ben);
  await shows(ben, ["for ever"]);
  const unread = () => ben.space.chat.channels.get()[0]?.unread;
  await vi.waitFor(() => expect(unread()).toBe(1), eventually);
  await ben.channel.markAllRead();
  await vi.waitFor(() => expect(unread()).toBe(0), eventually);
  await ana.channel.post("news");
  await vi.waitFor(() => expect(unread()).toBe(1), eventually);
});

it("a one-day disappearing message sent after three days offline still reaches its recipient, and expires afterwards", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await setStays(ana, 1, [ben]);
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  relay.stop();
  ben.tab.close();
  await ana.channel.post("from the mountains");
  const next = () => nextExpiryMs(ana.space.core.device.kv, ana.space.tag);
  await vi.waitFor(async () => expect(await next()).toBeDefined(), eventually);
  daysLater(3, ana);
  const body = async () => {
    const { device, log, head, tag } = ana.space.core;
    return (await device.store.read(tag, log, head.get(), 1))?.entries[0]?.body.kind;
  };
  const looked = () =>
    vi.waitFor(async () => {
      const { clock } = ana.space.core.device.env;
      expect((await next()) ?? Infinity).toBeGreaterThan(clock.now());
    }, eventually);
  await looked();
  expect([textsIn(ana.channel), await body()]).toEqual([["from the mountains"], "encrypted"]);
  relay.start();
  await ana.space.core.untilSent(ana.space.core.head.get());
  daysLater(0.5, ana);
  await looked();
  ana.tab.close();
  const back = await another(ben);
  await shows(back, ["from the mountains"]);
  daysLater(2, back);
  await shows(back, []);
});

it("a message that crossed its author's demotion expires, and does not appear when they can write again", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await setStays(ana, 7, [ben]);
  await untilIdle(ana.browser, ben.browser);
  await ana.tab.app.setOffline(true);
  await ana.space.setRole(ben.space.core.me, "reader");
  await ben.channel.post("too late");
  await ben.space.core.untilSent(ben.space.core.head.get());
  await ana.tab.app.setOffline(false);
  await untilIdle(ana.browser, ben.browser);
  const holdsText = async () => (await recoverableOnDevice(ana.space.core)).includes("too late");
  daysLater(6, ana, ben);
  await untilIdle(ana.browser, ben.browser);
  expect([textsIn(ana.channel), await holdsText()]).toEqual([[], true]);
  daysLater(2, ana, ben);
  await vi.waitFor(async () => expect(await holdsText()).toBe(false), eventually);

  await ana.space.setRole(ben.space.core.me, "editor");
  await vi.waitFor(() => expect(ben.space.core.mayWrite).toBe(true), eventually);
  await untilIdle(ana.browser, ben.browser);
  await ben.channel.post("back again");
  await shows(ana, ["back again"]);
  expect(await holdsText()).toBe(false);
});

it("the warning of a demoted member offers a message of an undone channel, until it expires", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.tab.app.setOffline(true);
  await ana.space.setRole(ben.space.core.me, "reader");
  const id = await ben.space.catalog.createChannel("seeds");
  await ben.space.catalog.setStays(id, 7);
  await (await ben.space.chat.open(id)).post("too late");
  await untilIdle(ben.browser);
  await ana.tab.app.setOffline(false);
  const { unfinished } = await ben.tab.app.devices.workJournal();
  const offered = () => unfinished.get().map(({ text }) => text);
  await expect.poll(offered, { timeout: 60_000 }).toEqual(["too late"]);
  await untilIdle(ana.browser, ben.browser);
  daysLater(9, ana, ben);
  await expect.poll(offered, eventually).toEqual([undefined]);
  expect([...ben.browser.marks.values()].join()).not.toContain("too late");
});

it("a message sent just before its expiry lasts one more day", async () => {
  const [ana] = await talking(world, "Ana");
  await setStays(ana, 1, []);
  const { core } = ana.space;
  await ana.tab.app.setOffline(true);
  await ana.channel.post("from the mountains");
  const next = () => nextExpiryMs(core.device.kv, core.tag);
  await vi.waitFor(async () => expect(await next()).toBeDefined(), eventually);
  const isThere = async (days: number) => {
    daysLater(days, ana);
    const nowMs = core.device.env.clock.now();
    await vi.waitFor(
      async () => expect((await next()) ?? Infinity).toBeGreaterThan(nowMs),
      eventually,
    );
    return (await next()) !== undefined;
  };
  world.aheadMs += 0.95 * dayMs;
  await ana.tab.app.setOffline(false);
  await core.untilSent(core.head.get());
  ana.channel.close();
  const channel = await openGeneral(ana.space);
  const leftMs = (channel.messages.get()[0]?.expiresMs ?? 0) - core.device.env.clock.now();
  expect(leftMs / dayMs).toBeCloseTo(1, 1);
  expect(await isThere(0.5)).toBe(true);
  expect(await isThere(0.4)).toBe(true);
  expect(await isThere(0.2)).toBe(false);
});

it("a reply does not quote the text of an expired message", async () => {
  const [ana] = await talking(world, "Ana");
  await setStays(ana, 1, []);
  await ana.channel.post("the question");
  await shows(ana, ["the question"]);
  await setStays(ana, 0, []);
  await ana.channel.post("the answer", keyOf(ana, "the question"));
  const isKept = () => ana.channel.messages.get().every(({ pending }) => !pending);
  await vi.waitFor(() => expect(isKept()).toBe(true), eventually);
  ana.tab.close();
  world.aheadMs += 2 * dayMs;
  const back = await another(ana);
  const messages = () => back.channel.messages.get();
  await vi.waitFor(() => expect(messages()).toHaveLength(1), eventually);
  expect(messages().map(({ answers }) => answers?.text)).toEqual([""]);
});

it("messages expire even if their author's clock is years ahead", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const writtenMs = Date.now() + 3_000 * dayMs;
  const post = draftPost("From the future", writtenMs);
  if (post.kind === "refused") throw new Error(post.reason);
  const operations = [post.operation, encodeAmendment({ kind: "expire", writtenMs, days: 7 })];
  await ana.space.core.append(ana.channel.id, () => operations, { disappears: true });
  await shows(ben, ["From the future"]);
  await untilKept(ben.space, ana.space);
  world.aheadMs += 8 * dayMs;
  ben.tab.app.connectNow();
  await expect.poll(async () => (await bodiesOf(ben)).erased, eventually).toBe(1);
});

it("a conversation stays listed after all its messages have expired", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
  const hers = await openGeneral(spaceOf(ana.tab, tag));
  await spaceOf(ana.tab, tag).catalog.setStays(hers.id, 1);
  await hers.post("Burn this");
  const names = ({ space }: Talker) => space.conversations.rows.get().map(({ name }) => name);
  await vi.waitFor(() => expect(ben.space.conversations.rows.get()[0]?.unread).toBe(1), eventually);
  const his = spaceOf(ben.tab, tag);
  daysLater(2, { ...ben, space: his });
  const { queries } = his.core.device;
  await vi.waitFor(async () => expect((await queries.channels(tag)).size).toBe(0), eventually);
  ben.tab.close();
  const back = await another(ben);
  await vi.waitFor(() => expect(names(back)).toEqual(["Ana"]), eventually);
});

/** Ana posts `early`, and three days later `late`. Messages last a week. */
async function twoTimes(early: readonly string[], late: readonly string[], isBenLooking = true) {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  ben.tab.active.set(isBenLooking);
  await setStays(ana, 7, [ben]);
  // In batches, because a busy machine cannot sign and store hundreds of entries within one wait.
  const post = async (texts: readonly string[]) => {
    for (let at = 0; at < texts.length; at += 50) {
      await Promise.all(texts.slice(at, at + 50).map((words) => ana.channel.post(words)));
      await untilKept(ben.space, ana.space);
    }
  };
  await post(early);
  await shows(ben, early);
  await untilKept(ben.space, ana.space);
  world.aheadMs += 3 * dayMs;
  for (const { space } of [ana, ben]) space.network.syncNow();
  await post(late);
  await shows(ben, [...early, ...late]);
  await untilKept(ben.space, ana.space);
  return [ana, ben] as const;
}

const numbered = (word: string, length: number) =>
  Array.from({ length }, (_, number) => `${word} ${number}`);

it("an edit of a message far back in the history expires with that message", async () => {
  const [ana, ben] = await twoTimes(["The code is 1234"], numbered("plum", 70));
  const name = ana.channel.nameOf(keyOf(ana, "The code is 1234"))!;
  // As the outbox does when a cancelled edit is to go out after all.
  const beside = await openGeneral(ana.space);
  expect(textsIn(beside)).not.toContain("The code is 1234");
  await beside.edit(name, "The code is 9876");
  await vi.waitFor(() => expect(textsIn(ben.channel)[0]).toBe("The code is 9876"), eventually);
  await untilKept(ben.space, ana.space);
  world.aheadMs += 30 * dayMs;
  for (const { space } of [ana, ben]) space.network.syncNow();
  const { device, tag } = ben.space.core;
  const left = () => device.queries.amendments(tag, ben.channel.id, 0, 1_000_000);
  await vi.waitFor(async () => expect(await left()).toEqual([]), eventually);
});

it.each(["was open", "is opened"])(
  "when the first unread message expires, the unread marker moves to the next message (the channel %s)",
  async (how) => {
    const [, ben] = await twoTimes(["first"], numbered("plum", 10), false);
    if (how === "is opened") ben.tab.close();
    world.aheadMs += 5 * dayMs;
    const back = how === "is opened" ? await another(ben) : ben;
    const isThere = () => expect(back.channel.firstUnread.get()).toBe(keyOf(back, "plum 0"));
    // Immediately, because it determines the scroll position.
    if (how === "is opened") isThere();
    back.space.network.syncNow();
    await vi.waitFor(isThere, eventually);
  },
);

it.each([55, 200])(
  "a channel scrolled back to %i old messages shows the newer ones once the old ones expire",
  async (count) => {
    const [, ben] = await twoTimes(numbered("old", count), numbered("new", 100));
    const oldest = ben.channel.nameOf(keyOf(ben, "old 0"))!;
    await ben.channel.markAllRead();
    ben.channel.close();
    const channel = await openGeneral(ben.space);
    await channel.reach(oldest);
    expect(textsIn(channel)).not.toContain("new 0");
    world.aheadMs += 5 * dayMs;
    ben.space.network.syncNow();
    await vi.waitFor(() => expect(textsIn(channel)[0]).toBe("new 0"), eventually);
  },
);
