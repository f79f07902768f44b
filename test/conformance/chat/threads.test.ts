/**
 * Threads: replies, and replies to those.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import { nameOfStamp } from "@skein/client/runtime/messages/message-views.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { readUnsentMarker } from "@skein/shared/device/unsent-marker.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import {
  another,
  eventually,
  postTogether,
  talking,
  type Talker,
  textsIn,
  untilAlone,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const keyOf = (channel: OpenChannel, text: string): string =>
  channel.messages.get().find((message) => message.text === text)?.key ?? "";

const untilThere = (channel: OpenChannel, text: string) =>
  vi.waitFor(() => expect(textsIn(channel)).toContain(text), eventually);

const answer = (message: Stamp): RawOperation => encodeAmendment({ kind: "answer", message });

function postOf(text: string): RawOperation {
  const draft = draftPost(text, Date.now());
  if (draft.kind === "refused") throw new Error(draft.reason);
  return draft.operation;
}

async function write({ space, channel }: Talker, operations: RawOperation[]): Promise<Stamp> {
  const { head, lamport, index } = await space.core.append(channel.id, () => operations);
  return { id: { replica: head.replica, seq: head.to, index }, lamport };
}

const say = (who: Talker, text: string, answers?: Stamp): Promise<Stamp> =>
  write(who, [postOf(text), ...(answers ? [answer(answers)] : [])]);

it("a thread opens from any of its messages, updates, and accepts replies to messages outside the page", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [mine, theirs] = [ana.channel, ben.channel];
  await mine.post("Plums?");
  await untilThere(theirs, "Plums?");
  await theirs.post("On Saturday", keyOf(theirs, "Plums?"));
  await theirs.post("Something else");
  await untilThere(mine, "Something else");
  await mine.post("Good", keyOf(mine, "On Saturday"));
  await untilThere(theirs, "Good");
  const answered = () => theirs.messages.get().map((message) => message.answered);
  expect(answered()).toEqual([1, 1, 0, 0]);

  const name = theirs.nameOf(keyOf(theirs, "Good")) ?? "";
  const thread = await ben.space.chat.openThread(theirs.id, name);
  const texts = () => thread?.messages.get().map(({ text }) => text);
  expect(texts()).toEqual(["Plums?", "On Saturday", "Good"]);
  const first = thread?.nameOf(thread.messages.get()[0]?.key ?? "");
  await theirs.post("With cake", first);
  const last = () => mine.messages.get().at(-1);
  await vi.waitFor(() => expect(last()).toMatchObject({ text: "With cake" }), eventually);
  await vi.waitFor(() => expect(last()?.answers?.text).toBe("Plums?"), eventually);
  await vi.waitFor(() => expect(texts()?.at(-1)).toBe("With cake"), eventually);
  mine.remove(keyOf(mine, "Good"));
  ana.space.removals.finish();
  mine.close();
  await vi.waitFor(() => expect(thread?.messages.get()[2]?.isDeleted).toBe(true), eventually);
  thread?.close();
  expect(await ben.space.chat.openThread(theirs.id, "7@00:1:0")).toBeUndefined();
});

it("a thread shows two messages that reply to each other once each", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { core } = ana.space;
  const { id, lamport } = await say(ana, "before");
  await vi.waitFor(() => expect(core.vector.get().get(id.replica)).toBe(id.seq), eventually);
  // A real app could not know the next message's id yet.
  const foretold = { id: { ...id, seq: id.seq + 2, index: 0 }, lamport: lamport + 2 };
  const egg = await say(ana, "egg", foretold);
  expect(await say(ana, "hen", egg)).toEqual(foretold);

  await untilThere(ben.channel, "hen");
  expect(textsIn(ben.channel)).toEqual(["before", "egg", "hen"]);
  const quoted = () => ben.channel.messages.get().at(-1)?.answers?.text;
  await vi.waitFor(() => expect(quoted()).toBe("egg"), eventually);
  for (const text of ["egg", "hen"]) {
    const name = ben.channel.nameOf(keyOf(ben.channel, text)) ?? "";
    const thread = await ben.space.chat.openThread(ben.channel.id, name);
    expect(thread?.messages.get().map((message) => message.text)).toEqual(["egg", "hen"]);
    thread?.close();
  }
});

it("a message with 10,000 combining accents is refused as too long, and one with 8,000 arrives unchanged", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const heap = (marks: number) => `e${"\u0301".repeat(marks)}`;
  const tooLong = { kind: "refused", reason: "too long", bytes: 20_001 };
  expect(await ana.channel.post(heap(10_000))).toMatchObject(tooLong);
  expect((await ana.channel.post(heap(8_000))).kind).toBe("posted");
  await untilThere(ben.channel, heap(8_000));
  expect(textsIn(ana.channel)).toEqual([heap(8_000)]);
});

it("a thread omits cancelled messages", async () => {
  const [{ browser, space, channel }, ben] = await talking(world, "Ana", "Ben");
  await channel.post("Plums?");
  await untilThere(ben.channel, "Plums?");
  browser.online.set(false);
  const { core } = space;
  await vi.waitFor(async () => {
    expect(core.isAlone()).toBe(true);
    expect(await readUnsentMarker(core.device.kv, core.tag)).toBeDefined();
  }, eventually);
  const key = keyOf(channel, "Plums?");
  const thread = await space.chat.openThread(channel.id, channel.nameOf(key) ?? "");
  const said = () => thread?.messages.get()[0]?.text;
  await channel.edit(key, "Pears?");
  await vi.waitFor(() => expect(said()).toBe("Pears?"), eventually);
  await space.outbox.takeBack(`${core.log}:${core.head.get()}`);
  expect(said()).toBe("Plums?");
});

async function threadAt({ space, channel }: Talker, text: string) {
  await untilThere(channel, text);
  const thread = await space.chat.openThread(
    channel.id,
    channel.nameOf(keyOf(channel, text)) ?? "",
  );
  const texts = () => thread?.messages.get().map((message) => message.text);
  const shows = (...all: string[]) => vi.waitFor(() => expect(texts()).toEqual(all), eventually);
  return { texts, shows, isCut: thread?.isCut.get() };
}

/** The leader tab applies it, and closes before notifying the other tabs. */
async function untold(leader: Talker, author: Talker, writing: () => Promise<unknown>) {
  leader.browser.muted.add(leader.tab.number);
  await writing();
  await untilKept(leader.space, author.space);
  leader.tab.die();
}

it("an open thread picks up a new reply and an edit even if its tab was never told about them", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("Plums?");
  await untilKept(ana.space, ben.space);
  const thread = await threadAt(await another(ana), "Plums?");
  await untold(ana, ben, async () => {
    await ben.channel.post("Or pears", keyOf(ben.channel, "Plums?"));
    await ben.channel.post("Something else");
    await ben.channel.edit(keyOf(ben.channel, "Plums?"), "Plums!");
  });
  expect(thread.texts()).toEqual(["Plums?"]);
  await thread.shows("Plums!", "Or pears");
});

it("an open thread drops replies and edits that are gone after the device rebuilds its data from the logs", async () => {
  const [ana] = await talking(world, "Ana");
  const { channel, space } = ana;
  const { core } = space;
  const entries: ReadyEntry[] = [];
  core.onApplied.on((applied) =>
    entries.push(...applied.filter(({ document }) => document === channel.id)),
  );
  await channel.post("Plums?");
  await untilKept(space, space);
  await channel.post("Yes", keyOf(channel, "Plums?"));
  await untilKept(space, space);
  const again = entries.splice(0);
  await channel.post("No", keyOf(channel, "Yes"));
  await channel.edit(keyOf(channel, "Plums?"), "Pears?");
  await untilKept(space, space);
  const thread = await threadAt(ana, "No");
  await thread.shows("Pears?", "Yes", "No");
  core.onAnew.emit();
  core.onApplied.emit(again);
  expect(thread.texts()).toEqual(["Plums?", "Yes"]);
});

it("a thread drops expired messages, and survives the expiry of the one it was opened from", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { space, channel } = ben;
  await channel.post("Plums?");
  await space.catalog.setStays(channel.id, 1);
  await untilKept(space, space);
  await channel.post("For a day", keyOf(channel, "Plums?"));
  await space.catalog.setStays(channel.id, 0);
  await untilKept(ana.space, space);
  const thread = await threadAt(await another(ana), "For a day");
  expect(thread.texts()).toEqual(["Plums?", "For a day"]);
  world.aheadMs += 2 * dayMs;
  for (const each of [ana, ben]) each.space.network.syncNow();
  await thread.shows("Plums?");
  await untold(ana, ben, () => channel.post("Yes", keyOf(channel, "Plums?")));
  await thread.shows("Plums?", "Yes");
});

it("a thread drops its expired first message without being notified of the expiry", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { space, channel } = ben;
  await space.catalog.setStays(channel.id, 1);
  await untilKept(space, space);
  await channel.post("For a day");
  await space.catalog.setStays(channel.id, 0);
  await untilKept(space, space);
  await channel.post("Plums?", keyOf(channel, "For a day"));
  await untilKept(ana.space, space);
  const thread = await threadAt(await another(ana), "Plums?");
  expect(thread.texts()).toEqual(["For a day", "Plums?"]);
  await untold(ana, ben, async () => {
    world.aheadMs += 2 * dayMs;
    for (const each of [ana, ben]) each.space.network.syncNow();
    const { queries } = ana.space.core.device;
    const count = async () => (await queries.channel(space.tag, channel.id))?.count;
    await expect.poll(count, eventually).toBe(1);
    await channel.post("Yes", keyOf(channel, "Plums?"));
  });
  await expect.poll(() => thread.texts()?.slice(-2), eventually).toEqual(["Plums?", "Yes"]);
});

it("a thread stays together after its first message expires", async () => {
  const [{ space, channel }] = await talking(world, "Ana");
  const untilApplied = async (texts: readonly string[]) => {
    await vi.waitFor(() => expect(space.core.pending).toBe(0), eventually);
    await space.core.untilApplied(space.core.head.get());
    await vi.waitFor(() => expect(textsIn(channel)).toEqual(texts), eventually);
  };
  await space.catalog.setStays(channel.id, 7);
  await channel.post("Plums?");
  await untilApplied(["Plums?"]);
  await space.core.untilSent(space.core.head.get());
  world.aheadMs += 3 * dayMs;
  const answers = ["Yes", "No", "Maybe"];
  for (const text of answers) await channel.post(text, keyOf(channel, "Plums?"));
  await untilApplied(["Plums?", ...answers]);
  world.aheadMs += 5 * dayMs;
  space.network.syncNow();
  const { device, tag } = space.core;
  const count = async () => (await device.queries.channel(tag, channel.id))?.count;
  await vi.waitFor(async () => expect(await count()).toBe(3), eventually);
  const thread = await space.chat.openThread(channel.id, channel.nameOf(keyOf(channel, "No"))!);
  expect(thread?.messages.get().map(({ text }) => text)).toEqual(answers);
});

it("a thread shows a message as deleted during the undo period, as the channel does", async () => {
  const [{ space, channel }] = await talking(world, "Ana");
  await channel.post("Plums?");
  const name = await vi.waitUntil(() => channel.nameOf(keyOf(channel, "Plums?")), eventually);
  await space.core.untilApplied(space.core.head.get());
  const thread = await space.chat.openThread(channel.id, name);
  const undo = channel.remove(keyOf(channel, "Plums?"));
  expect(thread?.messages.get()).toMatchObject([{ isDeleted: true, text: "" }]);
  undo();
  expect(thread?.messages.get()).toMatchObject([{ isDeleted: false, text: "Plums?" }]);
});

it("a thread over the size limit includes the message it was opened from and its replies", async () => {
  const [ana] = await talking(world, "Ana");
  const question = await say(ana, "Who comes?");
  const hundred = Array.from({ length: 100 }, () => [postOf("I do"), answer(question)]).flat();
  for (let turn = 0; turn < 10; turn++) await write(ana, hundred);
  await say(ana, "A pity", await say(ana, "I do not", question));
  await untilKept(ana.space, ana.space);
  const { texts, isCut } = await threadAt(ana, "I do not");
  expect(texts()?.filter((text) => text !== "I do")).toEqual(["Who comes?", "I do not", "A pity"]);
  expect([texts()?.length, isCut]).toEqual([503, true]);
});

it("a reply chain is followed upwards only to a maximum depth", async () => {
  const [ana] = await talking(world, "Ana");
  ana.channel.close();
  let last = await say(ana, "0");
  for (let number = 1; number <= 210; number++) last = await say(ana, `${number}`, last);
  await untilKept(ana.space, ana.space);
  const thread = await ana.space.chat.openThread(ana.channel.id, nameOfStamp(last));
  const texts = thread?.messages.get().map(({ text }) => text);
  expect([texts?.length, texts?.at(-1), thread?.isCut.get()]).toEqual([200, "210", true]);
});

it("a thread shows a valid reply that follows 600 malformed ones, and omits replies to malformed ones", async () => {
  const [ana] = await talking(world, "Ana");
  const question = await say(ana, "Plums?");
  await say(ana, "Pears", await write(ana, [answer(question), answer(question)]));
  const wordless = Array.from({ length: 200 }, () => answer(question));
  for (let turn = 0; turn < 3; turn++) await write(ana, wordless);
  await say(ana, "Yes", question);
  await untilKept(ana.space, ana.space);
  expect((await threadAt(ana, "Plums?")).texts()).toEqual(["Plums?", "Yes"]);
});

/**
 * A parent message and two replies, with enough messages between and after them that no two share a
 * page.
 */
async function farApart(ana: Talker): Promise<Stamp> {
  const question = await say(ana, "Plums?");
  for (const text of ["Yes", "No"]) {
    await postTogether(ana, Array<string>(200).fill("plum"));
    await say(ana, text, question);
  }
  await postTogether(ana, Array<string>(200).fill("plum"));
  return question;
}

async function answersCounted({ channel }: Talker, message: Stamp) {
  const key = await channel.reach(nameOfStamp(message));
  return () => channel.messages.get().find((each) => each.key === key)?.answered;
}

it("a message's reply count includes replies on other pages", async () => {
  const [ana] = await talking(world, "Ana");
  const question = await farApart(ana);
  await ana.tab.app.setOffline(true);
  await untilAlone(ana);
  const other = await another(ana);
  const count = await answersCounted(other, question);
  expect([count(), textsIn(other.channel).includes("Yes")]).toEqual([2, false]);
  const { id } = await say(ana, "Maybe", question);
  await expect.poll(count, eventually).toBe(3);
  await ana.space.outbox.takeBack(`${id.replica}:${id.seq}`);
  await expect.poll(count, eventually).toBe(2);
  expect((await answersCounted(await another(ana), question))()).toBe(2);
});

it("an old thread is complete despite many later replies to other messages", async () => {
  const [ana] = await talking(world, "Ana");
  ana.channel.close();
  const question = await say(ana, "Plums?");
  const other = await say(ana, "Pears?");
  const many = Array<RawOperation>(250).fill(answer(other));
  await Promise.all(Array.from({ length: 125 }, () => write(ana, many)));
  await say(ana, "At last", await say(ana, "Yes", question));
  await untilKept(ana.space, ana.space);
  const thread = await ana.space.chat.openThread(ana.channel.id, nameOfStamp(question));
  const texts = thread?.messages.get().map(({ text }) => text);
  expect([texts, thread?.isCut.get()]).toEqual([["Plums?", "Yes", "At last"], false]);
});

it.each([
  ["here", 0, 0],
  ["gone", 0, 1],
  ["not here", 1_000, 0],
])(
  "a new reply's quote shows as loading until the quoted message is looked up and found to be %s",
  async (state, seq, index) => {
    const [ana] = await talking(world, "Ana");
    const { id, lamport } = await farApart(ana);
    const { channel } = await another(ana);
    const states = new Set<string | undefined>();
    channel.messages.subscribe(() => {
      const last = channel.messages.get().at(-1);
      if (last?.text === "Late") states.add(last.answers?.state);
    });
    await say(ana, "Late", { id: { ...id, seq: id.seq + seq, index: id.index + index }, lamport });
    await expect.poll(() => [...states], eventually).toEqual(["awaited", state]);
  },
);

it("a reply that was seen in its thread is read, and its author's earlier message in the channel is not", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const root = await say(ben, "Plums?");
  await untilThere(ana.channel, "Plums?");
  await say(ana, "Yes", root);
  await say(ana, "In the channel");
  await say(ana, "On Saturday", root);
  await untilThere(ben.channel, "On Saturday");
  const unread = () => ben.space.chat.news.get().find(({ channel }) => channel === ben.channel.id);
  const levelOf = (text: string) => ana.channel.receipt(keyOf(ana.channel, text)).get().level;
  await vi.waitFor(() => expect(unread()?.count).toBe(3), eventually);

  const thread = await ben.space.chat.openThread(ben.channel.id, nameOfStamp(root));
  for (const { key } of thread?.messages.get() ?? []) thread?.markRead(key);
  thread?.close();
  const first = ben.channel.nameOf(keyOf(ben.channel, "In the channel"));
  await vi.waitFor(() => expect(unread()).toMatchObject({ count: 1, first }), eventually);
  await vi.waitFor(() => expect(levelOf("Yes")).toBe("read"), eventually);
  expect(levelOf("In the channel")).not.toBe("read");

  await ben.channel.markUnread(keyOf(ben.channel, "In the channel"));
  await vi.waitFor(() => expect(unread()?.count).toBe(2), eventually);
});
