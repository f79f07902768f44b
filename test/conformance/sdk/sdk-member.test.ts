/** A program does what a member does, and another one follows the changes. */
import type { Change, FullSpace } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { expect, it, vi } from "vitest";
import { collect, patience, sdkPair } from "../../support/sdk-world.ts";

vi.setConfig({ testTimeout: 90_000 });

function follow(space: FullSpace): () => Promise<Change> {
  const changes = collect(space.changes());
  return () => vi.waitUntil(() => changes.shift(), patience);
}

it("edits, reacts to and deletes messages", async () => {
  const { ana, bot } = await sdkPair();
  const next = follow(bot);
  const sent = await ana.send("general", "Helo");
  expect(await ana.editMessage(sent, "Hello")).toEqual({ ...sent, text: "Hello", isEdited: true });
  expect(await next()).toMatchObject({
    kind: "message-edited",
    message: { id: sent.id, text: "Hello" },
  });
  await expect(ana.editMessage(sent, " ")).rejects.toMatchObject({ code: "invalid-input" });
  await expect(bot.editMessage(sent, "Mine")).rejects.toMatchObject({ code: "refused" });
  await expect(bot.deleteMessage(sent)).rejects.toMatchObject({ code: "refused" });
  await ana.react(sent, "👍");
  expect(await next()).toMatchObject({
    kind: "reaction-added",
    member: { name: "Ana" },
    message: { reactions: [{ emoji: "👍", count: 1, isMine: false }] },
  });
  await ana.unreact(sent, "👍");
  expect(await next()).toMatchObject({ kind: "reaction-removed", emoji: "👍" });
  const spam = await bot.send("general", "Spam");
  await bot.waitFor(spam, "delivered");
  for (const { id, channel } of [sent, spam]) {
    await ana.deleteMessage({ id, channel });
    expect(await next()).toEqual({ kind: "message-deleted", message: { id, channel } });
  }
  expect([await ana.messages("general"), await bot.messages("general")]).toEqual([[], []]);
});

it("pages through history, reads threads and searches", async () => {
  const { ana } = await sdkPair();
  const { id } = await ana.createChannel("#wood");
  await expect(ana.createChannel("Wood")).rejects.toMatchObject({ code: "invalid-input" });
  const parent = await ana.send(id, "Oak or ash?");
  const other = await ana.send(id, "Lunch");
  const reply = await ana.send("wood", "Ash", { replyTo: parent.id });
  expect(await ana.thread(reply)).toEqual([parent, reply]);
  expect(await ana.messages(id, { before: reply.id, limit: 1 })).toEqual([other]);
  await ana.deleteMessage(other);
  for (const before of [other.id, reply.id])
    expect(await ana.messages(id, { before })).toEqual([parent]);
  expect(await ana.messages(id, { before: parent.id })).toEqual([]);

  const notes = [await ana.createNote("Oak table"), await ana.createNote("Shopping", "Buy oak")];
  await ana.trashNote((await ana.createNote("Old", "More oak")).id);
  expect(await ana.search("oak")).toMatchObject([
    ...notes.map((note) => ({ note })),
    { message: parent },
  ]);
  expect(await ana.search("in:wood ash")).toMatchObject([{ message: reply }, { message: parent }]);
});

it("renames, moves, trashes and restores notes", async () => {
  const { ana, bot } = await sdkPair();
  const changes = collect(bot.changes());
  const { id } = await ana.createNote("Plan", "Dig");
  await expect
    .poll(() => changes.slice(0, 2).map(({ kind }) => kind), patience)
    .toEqual(["note-created", "note-edited"]);
  const note = { id, title: "Beds", folder: ["Garden", "2027"] };
  await ana.renameNote("Plan", "Beds");
  await ana.moveNote("Beds", note.folder);
  await ana.trashNote("Beds");
  expect([await ana.notes(), await ana.trashedNotes()]).toEqual([[], [note]]);
  await expect.poll(() => changes.at(-1), patience).toEqual({ kind: "note-trashed", note });
  await bot.restoreNote("Beds");
  await expect.poll(() => ana.notes(), patience).toEqual([note]);
  expect(
    changes
      .slice(1)
      .map(({ kind }) => kind)
      .filter((kind) => kind !== "note-edited"),
  ).toEqual(["note-renamed", "note-moved", "note-trashed", "note-restored"]);
});

it("refuses to start a conversation with a member whom the user has blocked", async () => {
  const { ana, bot } = await sdkPair();
  await (await runtimeOf(bot).space.moderation()).setBlocked(runtimeOf(ana).space.core.me, true);
  await expect(bot.startConversation(["Ana"])).rejects.toMatchObject({ code: "invalid-input" });
});

it("conversations reach a member after the program that started them has exited", async () => {
  const { ana, anaDevice, bot, botDevice, open } = await sdkPair();
  ana.subscribe({ name: "inbox" });
  await anaDevice.close();
  const direct = await bot.startConversation(["Ana"]);
  expect(await bot.startConversation(["Ana", "Bot"])).toEqual({
    id: direct.id,
    name: "Ana",
    kind: "direct",
  });
  const secret = await bot.createChannel("secret", { members: ["Ana"] });
  for (const { id, kind } of [direct, secret]) await bot.waitFor(await bot.send(id, kind), "sent");
  await botDevice.close();
  const heard = collect((await open("Ana")).space().subscribe({ name: "inbox" }));
  await expect
    .poll(() => heard.map(({ text }) => text).sort(), patience)
    .toEqual(["direct", "private"]);
});

it("keeps the private notes that the member wrote in the app when a program leaves", async () => {
  const { bot, botDevice } = await sdkPair();
  const { app, space } = runtimeOf(bot);
  await app.space(await app.conversations.onlyMe(space.tag))?.catalog.createNote("Diary");
  await bot.leave();
  expect(await botDevice.space("Workshop (private notes)").notes()).toMatchObject([
    { title: "Diary" },
  ]);
});

it("changes roles, removes members and leaves", async () => {
  const { ana, bot, botDevice, open } = await sdkPair();
  const next = follow(ana);
  const guest = await (await open("Guest")).join(await ana.invite());
  expect(await next()).toMatchObject({ kind: "member-joined", member: { name: "Guest" } });
  await expect(bot.removeMember("Ana")).rejects.toMatchObject({ code: "refused" });
  await ana.setRole("Guest", "reader");
  expect(await next()).toMatchObject({ kind: "member-changed", member: { role: "reader" } });
  await ana.removeMember("Guest");
  expect(await ana.members()).toHaveLength(2);
  expect(await next()).toMatchObject({ kind: "member-left", member: { name: "Guest" } });
  await vi.waitFor(() => expect(guest.sync()).rejects.toMatchObject({ code: "refused" }), patience);

  await ana.waitFor(await ana.send("general", "New keys"), "delivered");
  const waiting = bot.subscribe()[Symbol.asyncIterator]().next();
  await bot.leave();
  expect([botDevice.spaces(), (await waiting).done]).toEqual([[], true]);
  await expect(bot.notes()).rejects.toMatchObject({ code: "not-found" });
  await botDevice.close();
  expect(await next()).toMatchObject({ kind: "member-left", member: { name: "Bot" } });
});

it("the SDK does not list the internal spaces that hold private notes and guest links", async () => {
  const { ana, anaDevice } = await sdkPair();
  const { app, space } = runtimeOf(ana);
  const note = await ana.createNote("Plan", "Dig");
  const sharing = await app.sharing.open(space.tag, note.id as DocumentId);
  await sharing.createLink("reader");
  sharing.close();
  await app.space(await app.conversations.onlyMe(space.tag))?.catalog.createNote("Dig alone");
  expect(space.conversations.all.get()).toHaveLength(2);
  expect(anaDevice.spaces()).toHaveLength(1);
  expect(await ana.channels()).toMatchObject([{ name: "general" }]);
  expect(await ana.notes()).toEqual([note]);
  expect(await ana.search("dig")).toMatchObject([{ note }]);
});
