/** Answers, and answers to them, as one thread. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { OpenChannel } from "@skein/client/runtime/api.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import { readUnhanded } from "@skein/shared/device/hollowing.ts";
import { eventually, talking, textsIn } from "../support/app-people.ts";
import { AppWorld } from "../support/app-world.ts";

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

it("is found from any of its messages, grows, and can be answered from far away", async () => {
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
  const thread = await ben.space.openThread(theirs.id, name);
  const texts = () => thread?.messages.get().map(({ text }) => text);
  expect(texts()).toEqual(["Plums?", "On Saturday", "Good"]);
  const first = thread?.nameOf(thread.messages.get()[0]?.key ?? "");
  await theirs.post("With cake", first);
  const last = () => mine.messages.get().at(-1);
  await vi.waitFor(() => expect(last()).toMatchObject({ text: "With cake" }), eventually);
  await vi.waitFor(() => expect(last()?.answers?.text).toBe("Plums?"), eventually);
  await vi.waitFor(() => expect(texts()?.at(-1)).toBe("With cake"), eventually);
  mine.remove(keyOf(mine, "Good"));
  mine.close();
  await vi.waitFor(() => expect(thread?.messages.get()[2]?.isDeleted).toBe(true), eventually);
  thread?.close();
  expect(await ben.space.openThread(theirs.id, "7@00:1:0")).toBeUndefined();
});

it("ends where two messages claim to answer each other, and shows both once", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { core } = ana.space;
  const say = async (text: string, answers?: Stamp) => {
    const operations = [postOf(text), ...(answers ? [answer(answers)] : [])];
    const { head, lamport, index } = await core.append(ana.channel.id, () => operations);
    return { id: { replica: head.replica, seq: head.to, index }, lamport };
  };
  const { id, lamport } = await say("before");
  await vi.waitFor(() => expect(core.vector.get().get(id.replica)).toBe(id.seq), eventually);
  // No app would know yet how the next message is called.
  const foretold = { id: { ...id, seq: id.seq + 2, index: 0 }, lamport: lamport + 2 };
  const egg = await say("egg", foretold);
  expect(await say("hen", egg)).toEqual(foretold);

  await untilThere(ben.channel, "hen");
  expect(textsIn(ben.channel)).toEqual(["before", "egg", "hen"]);
  const quoted = () => ben.channel.messages.get().at(-1)?.answers?.text;
  await vi.waitFor(() => expect(quoted()).toBe("egg"), eventually);
  for (const text of ["egg", "hen"]) {
    const name = ben.channel.nameOf(keyOf(ben.channel, text)) ?? "";
    const thread = await ben.space.openThread(ben.channel.id, name);
    expect(thread?.messages.get().map((message) => message.text)).toEqual(["egg", "hen"]);
    thread?.close();
  }
});

it("a heap of accents is refused with the reason, or is the same for everybody", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const heap = (marks: number) => `e${"\u0301".repeat(marks)}`;
  const tooLong = { kind: "refused", reason: "too long", bytes: 20_001 };
  expect(await ana.channel.post(heap(10_000))).toMatchObject(tooLong);
  expect((await ana.channel.post(heap(8_000))).kind).toBe("posted");
  await untilThere(ben.channel, heap(8_000));
  expect(textsIn(ana.channel)).toEqual([heap(8_000)]);
});

it("shows nothing that was taken back", async () => {
  const [{ browser, space, channel }, ben] = await talking(world, "Ana", "Ben");
  await channel.post("Plums?");
  await untilThere(ben.channel, "Plums?");
  browser.online.set(false);
  const { core } = space;
  await vi.waitFor(async () => {
    expect(core.isAlone()).toBe(true);
    expect(await readUnhanded(core.device.kv, core.tag)).toBeDefined();
  }, eventually);
  const key = keyOf(channel, "Plums?");
  const thread = await space.openThread(channel.id, channel.nameOf(key) ?? "");
  const said = () => thread?.messages.get()[0]?.text;
  await channel.edit(key, "Pears?");
  await vi.waitFor(() => expect(said()).toBe("Pears?"), eventually);
  await space.takeBack(`${core.log}:${core.head.get()}`);
  expect(said()).toBe("Plums?");
});
