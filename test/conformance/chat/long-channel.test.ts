/** A channel too long for memory: the loaded window moves, and can reach every message. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import { ChannelAmendments } from "@skein/client/runtime/messages/channel-amendments.ts";
import { openGeneral, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const eventually = { timeout: 10_000, interval: 10 };
const dayMs = 86_400_000;
const beginMs = Date.UTC(2024, 0, 1, 12);
const perDay = 100;
const days = 12;
const newest = `${days - 1}/99`;

let world: AppWorld | undefined;
afterEach(() => world?.end());

/** A hundred messages, one of them from a clock that is ten years ahead. */
const aDay = (day: number): RawOperation[] =>
  Array.from({ length: perDay }, (_, number) => {
    const aheadMs = number === 50 ? 3_650 * dayMs : 0;
    const draft = draftPost(`${day}/${number}`, beginMs + day * dayMs + number + aheadMs);
    if (draft.kind !== "ready") throw new Error(draft.reason);
    return draft.operation;
  });

async function longChannel(): Promise<OpenChannel> {
  world = new AppWorld();
  world.relay();
  const { app } = await world.browser("ana").tab();
  await app.introduce("Ana");
  const space = app.space(await app.createSpace("Garden"));
  if (space === undefined) throw new Error("no space");
  const id = await space.catalog.createChannel("years");
  for (let day = 0; day < days; day++) {
    const { head } = await space.core.append(id, () => aDay(day));
    await space.core.untilApplied(head.to, 10_000);
  }
  const channel = await space.chat.open(id);
  await channel.toNewest();
  return channel;
}

const texts = (channel: OpenChannel) => channel.messages.get().map(({ text }) => text);
const numberOf = (text = "") => {
  const [day = 0, number = 0] = text.split("/").map(Number);
  return day * perDay + number;
};
/** Without a gap, in order. */
function expectWhole(channel: OpenChannel): void {
  const numbers = texts(channel).map(numberOf);
  expect(numbers).toEqual(numbers.map((_, at) => (numbers[0] ?? 0) + at));
}

test("scrolling keeps a gapless window of messages in memory, and can return to the newest", async () => {
  const channel = await longChannel();
  while (channel.hasOlder.get()) {
    await channel.loadOlder();
    expectWhole(channel);
    expect(channel.messages.get().length).toBeLessThanOrEqual(700);
  }
  expect(texts(channel)[0]).toBe("0/0");
  expect(channel.hasNewer.get()).toBe(true);

  while (channel.hasNewer.get()) {
    await channel.loadNewer();
    expectWhole(channel);
    expect(channel.messages.get().length).toBeLessThanOrEqual(700);
  }
  expect(texts(channel).at(-1)).toBe(newest);
  expect(channel.hasOlder.get()).toBe(true);
});

test("jumps to any message, and to a date despite wrong clocks", async () => {
  const channel = await longChannel();
  const at = (key: string | undefined) => channel.messages.get().find((each) => each.key === key);
  expect(at(await channel.reachDay(beginMs + 7 * dayMs - 1_000))?.text).toBe("7/0");
  expectWhole(channel);
  await channel.pin(channel.messages.get()[0]?.key ?? "", true);

  expect(at(await channel.reachDay(0))?.text).toBe("0/0");
  expect(at(await channel.reachDay(Date.UTC(2050, 0)))?.text).toBe(newest);
  await vi.waitFor(() => expect(channel.pinned.get()).toHaveLength(1), eventually);
  const [pinned] = channel.pinned.get();
  expect(at(await channel.reach(pinned?.key ?? ""))?.text).toBe("6/50");
});

test("a draft reply or edit keeps its target message when the channel scrolls away", async () => {
  const channel = await longChannel();
  const first = channel.nameOf((await channel.reachDay(0)) ?? "") ?? "";
  await channel.toNewest();
  expect(texts(channel)).not.toContain("0/0");
  await channel.post("to the very first", first);
  const answered = () => channel.messages.get().at(-1)?.answers?.text;
  await vi.waitFor(() => expect(answered()).toBe("0/0"), eventually);
  await channel.edit(first, "zero");
  await vi.waitFor(() => expect(answered()).toBe("zero"), eventually);
});

test("posting while scrolled back in the history jumps to the end of the channel and shows the new message once", async () => {
  const channel = await longChannel();
  await channel.reachDay(beginMs);
  expect(channel.hasNewer.get()).toBe(true);
  await channel.post("here I am");
  await vi.waitFor(
    () => expect(texts(channel).slice(-2)).toEqual([newest, "here I am"]),
    eventually,
  );
  expect(channel.hasNewer.get()).toBe(false);
  await vi.waitFor(() => expect(channel.messages.get().at(-1)?.pending).toBe(false), eventually);
  expect(texts(channel).filter((text) => text === "here I am")).toHaveLength(1);
});

test("opens at the first unread message when thousands are unread", async () => {
  world = new AppWorld();
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const [{ id } = { id: undefined }] = ben.space.chat.channels.get();
  if (id === undefined) throw new Error("no channel");
  for (let day = 0; day < 20; day++) await ben.space.core.append(id, () => aDay(day));
  await vi.waitFor(() => expect(ana.space.chat.channels.get()[0]?.unread).toBe(999), eventually);
  const channel = await openGeneral(ana.space);
  await vi.waitFor(() => expect(channel.firstUnread.get()).toBeDefined(), eventually);
  await vi.waitFor(() => expect(texts(channel).at(-1)).toBe("19/99"), eventually);
  const first = await channel.reach(channel.firstUnread.get() ?? "");
  expect(channel.messages.get().find(({ key }) => key === first)?.text).toBe("0/0");
});

test("deletes a message even if the channel scrolls away during the undo period", async () => {
  const channel = await longChannel();
  const first = (await channel.reachDay(0)) ?? "";
  const name = channel.nameOf(first) ?? "";
  channel.remove(first);
  await channel.post("that was nonsense", name);
  await vi.waitFor(() => expect(texts(channel).at(-2)).toBe(newest), eventually);
  await sleep(10_000);
  await channel.reachDay(0);
  await vi.waitFor(() => expect(channel.messages.get()[0]?.isDeleted).toBe(true), eventually);
});

test("a scrolled-back channel does not accumulate changes to new messages in memory", async () => {
  world = new AppWorld();
  world.relay();
  const [{ space }] = await together(world, "Ana", "Ben");
  const append = async (operations: RawOperation[]) => {
    const { head, lamport, index } = await space.core.append(
      space.core.documents.general,
      () => operations,
    );
    await space.core.untilApplied(head.to);
    return { id: { replica: head.replica, seq: head.to, index }, lamport };
  };
  await append(aDay(0));
  const channel = await openGeneral(space);
  await channel.reachDay(beginMs);
  const adding = vi.spyOn(ChannelAmendments.prototype, "addEntry");
  onTestFinished(() => adding.mockRestore());
  const message = await append(aDay(1));
  await append([encodeAmendment({ kind: "react", message, emoji: "👍" })]);
  const [cache] = adding.mock.contexts as ChannelAmendments[];
  const cached = () => cache?.of({ ...message, text: "", timeMs: 0 }).amendments;
  await expect.poll(cached, eventually).toHaveLength(1);

  for (let day = 2; day < days; day++) await append(aDay(day));
  await expect.poll(cached, eventually).toHaveLength(0);
  const key = await channel.reachDay(beginMs + dayMs - 1_000);
  expect(channel.messages.get().find((each) => each.key === key)?.reactions).toHaveLength(1);
});
