/** A change that is cancelled between a database read and its rendering does not reappear. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Message } from "@skein/client/runtime/chat/api.ts";
import { namesBeside } from "@skein/client/engine/core/beside-database.ts";
import { firstPage } from "@skein/client/runtime/chat/channel-pages.ts";
import { noteRemoval } from "@skein/client/runtime/chat/left-removals.ts";
import type { ReadModels } from "@skein/shared/read-models/read-models.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import {
  eventually,
  openGeneral,
  postTogether,
  talking,
  type Talker,
  textsIn,
  untilAlone,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
let ana: Talker;
/** The id of the only message that has left her device. */
let question: string;
/** In the channel. */
let applied: ReadyEntry[];

beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana] = await talking(world, "Ana");
  applied = [];
  ana.space.core.onApplied.on((entries) => {
    applied.push(...entries.filter(({ document }) => document === ana.channel.id));
  });
  await ana.space.core.untilSent(await written(ana.channel.post("question")));
  question = ana.channel.nameOf(keyOf("question")) ?? "";
  await ana.tab.app.setOffline(true);
  await untilAlone(ana);
});
afterEach(() => world.end());

const keyOf = (words: string): string =>
  ana.channel.messages.get().find(({ text }) => text === words)?.key ?? "";

/** The seq of its entry, once that is applied. */
async function written(writing: Promise<unknown>): Promise<number> {
  await writing;
  await untilKept(ana.space, ana.space);
  return ana.space.core.head.get();
}

async function takeBack(seq: number): Promise<void> {
  const { kind } = await ana.space.outbox.takeBack(`${ana.space.core.log}:${seq}`);
  expect(kind).toBe("taken back");
}

/** Delays the results of that kind of database query until `meanwhile` finishes. */
async function overtaken<T>(
  asked: Exclude<keyof ReadModels, "documents">,
  reading: () => Promise<T>,
  meanwhile: () => Promise<unknown>,
): Promise<T> {
  const { queries } = ana.space.core.device;
  const ask = queries[asked].bind(queries) as (...given: unknown[]) => Promise<never>;
  const [answered, done] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const spy = vi.spyOn(queries, asked).mockImplementation(async (...given: unknown[]) => {
    const answer = await ask(...given);
    answered.resolve();
    await done.promise;
    return answer;
  });
  const read = reading();
  await answered.promise;
  spy.mockRestore();
  await meanwhile();
  done.resolve();
  return read;
}

const open = () => openGeneral(ana.space);
const openThread = async (): Promise<readonly Message[] | undefined> =>
  (await ana.space.chat.openThread(ana.channel.id, question))?.messages.get();
const anew = async () => ana.space.core.onAnew.emit();
const aPage = Array.from({ length: firstPage }, (_, at) => `plum ${at}`);

it.each([
  ["a message", "messagesBefore", () => ana.channel.post("regretted")],
  ["an answer", "besideMessages", () => ana.channel.post("regretted", question)],
  ["an edit", "besideMessages", () => ana.channel.edit(question, "regretted")],
  ["a reaction", "besideMessages", () => ana.channel.react(keyOf("question"), "👍", true)],
  ["a pin", "pins", () => ana.channel.pin(keyOf("question"), true)],
] as const)("%s cancelled while a channel is opening is not shown", async (_, asked, write) => {
  const before = (await open()).messages.get();
  const seq = await written(write());
  const channel = await overtaken(asked, open, () => takeBack(seq));
  expect(channel.messages.get()).toEqual(before);
});

it("a reply does not quote an older message that is cancelled while the quote loads", async () => {
  const seq = await written(ana.channel.post("regretted"));
  await postTogether(ana, aPage);
  await written(ana.channel.post("about that", keyOf("regretted")));
  const channel = await overtaken("message", open, () => takeBack(seq));
  expect(channel.messages.get().at(-1)?.answers).toMatchObject({ state: "gone", text: "" });
});

it("a reply does not quote a nearby message that is cancelled while the channel loads", async () => {
  const seq = await written(ana.channel.post("regretted"));
  await written(ana.channel.post("about that", keyOf("regretted")));
  const channel = await overtaken("messagesBefore", open, () => takeBack(seq));
  expect(channel.messages.get().at(-1)?.answers).toMatchObject({ state: "gone", text: "" });
});

it("a channel shows earlier messages if all the newest ones are cancelled while it loads", async () => {
  const seqs: number[] = [];
  for (const text of aPage) seqs.push(await written(ana.channel.post(text)));
  const channel = await overtaken("messagesBefore", open, async () => {
    for (const seq of seqs) await takeBack(seq);
  });
  expect(textsIn(channel)).toEqual(["question"]);
});

it("a message cancelled during the reload after a leader tab's crash is not shown", async () => {
  const seq = await written(ana.channel.post("regretted"));
  const { core } = ana.space;
  // They are read last.
  const pins = vi.spyOn(core.device.queries, "pins");
  const readAgain = () => {
    core.onMissed.emit();
    return vi.waitFor(() => expect(pins).toHaveBeenCalled(), eventually);
  };
  await overtaken("messagesBefore", readAgain, () => takeBack(seq));
  expect(textsIn(ana.channel)).toEqual(["question"]);
});

it("a thread does not open if its first message is cancelled while it loads", async () => {
  const seq = await written(ana.channel.post("regretted"));
  const name = ana.channel.nameOf(keyOf("regretted")) ?? "";
  const opening = () => ana.space.chat.openThread(ana.channel.id, name);
  expect(await overtaken("message", opening, () => takeBack(seq))).toBeUndefined();
});

it("a reply that is added and removed while its thread loads is not shown", async () => {
  const messages = await overtaken("answersAfter", openThread, async () =>
    takeBack(await written(ana.channel.post("regretted", question))),
  );
  expect(messages).toMatchObject([{ text: "question", answered: 0 }]);
});

it("a channel discards the messages and pins it was loading when the device starts rebuilding its data from the logs", async () => {
  await written(ana.channel.pin(keyOf("question"), true));
  const pinless = await overtaken("pins", open, anew);
  ana.space.core.onApplied.emit(applied.slice(0, 1));
  expect(pinless.messages.get()).toMatchObject([{ text: "question", isPinned: false }]);
  const channel = await overtaken("messagesBefore", open, anew);
  expect([textsIn(channel), channel.hasOlder.get()]).toEqual([[], false]);
});

it("editing a message fails if the message is cancelled while it is being loaded", async () => {
  const seq = await written(ana.channel.post("regretted"));
  const name = ana.channel.nameOf(keyOf("regretted")) ?? "";
  await written(postTogether(ana, aPage));
  const channel = await open();
  const editing = overtaken(
    "besideMessages",
    () => channel.edit(name, "even more"),
    () => takeBack(seq),
  );
  await expect(editing).rejects.toThrow("not here any more");
});

it("a message deletion left pending by another tab is kept while the device rebuilds its data from the logs", async () => {
  const { core } = ana.space;
  const channel = await ana.space.chat.open(ana.channel.id);
  noteRemoval(core, { channel: channel.id, message: question });
  await overtaken("message", () => channel.removeLeft(question), anew);
  expect(namesBeside(core, "deleted ")).toHaveLength(1);
});

it("a draft edit is kept while the device rebuilds its data from the logs", async () => {
  const edit = { message: question, text: "a better question" };
  ana.channel.changeDraft({ edit });
  ana.channel.close();
  const channel = await overtaken("message", open, anew);
  expect(channel.draft.get().edit).toEqual(edit);
  ana.space.core.onApplied.emit([...applied]);
  await expect.poll(() => channel.draftAbout.get()?.text, eventually).toBe("question");
});

it("a thread opened while the device rebuilds its data from the logs finds its first message", async () => {
  await written(ana.channel.post("answer", question));
  const name = ana.channel.nameOf(keyOf("answer")) ?? "";
  const thread = await overtaken(
    "besideMessages",
    () => ana.space.chat.openThread(ana.channel.id, name),
    anew,
  );
  ana.space.core.onApplied.emit([...applied]);
  const texts = () => thread?.messages.get().map(({ text }) => text);
  await expect.poll(texts, eventually).toEqual(["question", "answer"]);
});
