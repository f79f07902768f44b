/**
 * Read-only members: how they join, what they see, and what happens to entries that they forge.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { unsendable } from "@skein/client/views/spaces/unsendable.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { encryptRegister } from "@skein/shared/crypto/encrypt-register.ts";
import { encodeNotice, noNotice } from "@skein/shared/device/snapshot/notice.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  talking,
  textsIn,
  together,
  untilKept,
  untilMembers,
  untilNewKeys,
  withoutRanks,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

it("a read-only member is listed for everyone, receives messages and sends read receipts", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { browser, tab } = await arrive(world, "Cleo");
  const link = await inviteFrom(ana.space, "reader");
  expect(await tab.app.readInvite(link)).toMatchObject({ kind: "invite", role: "reader" });
  const space = await joined(tab, link);

  for (const each of [ana.space, ben.space, space]) {
    await untilMembers(each, 3);
    const roles = each.members.get().map(({ name, role }) => [name, role]);
    expect(roles).toEqual([
      ["Ana", "owner"],
      ["Ben", "editor"],
      ["Cleo", "reader"],
    ]);
  }
  expect(space.myRole.get()).toBe("reader");
  const cleo = () => ana.space.members.get().find(({ role }) => role === "reader");
  await vi.waitFor(() => expect(cleo()?.presence).toBe("online"), eventually);

  const [anas, cleos] = [await openGeneral(ana.space), await openGeneral(space)];
  const posted = await anas.post("Hello");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  await vi.waitFor(() => expect(textsIn(cleos)).toEqual(["Hello"]), eventually);
  cleos.markRead(cleos.messages.get()[0]?.key ?? "");
  const receipt = anas.receipt(posted.message);
  await vi.waitFor(() => expect(receipt.get()).toMatchObject({ read: 1, of: 2 }), eventually);

  await tab.app.rename("Cleopatra");
  await vi.waitFor(() => expect(cleo()?.name).toBe("Cleopatra"), eventually);
  tab.close();
  const back = await another({ browser, tab, space });
  expect(back.space.members.get()).toHaveLength(3);
  expect(textsIn(back.channel)).toEqual(["Hello"]);
});

it("every device ignores a read-only member's writes, even if a relay accepts them", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { browser, tab } = await arrive(world, "Mallory");
  const space = await joined(tab, await inviteFrom(ana.space, "reader"));
  for (const each of [ana.space, ben.space, space]) await untilMembers(each, 3);
  const { core } = space;
  const general = core.documents.general;
  await expect(core.append(general, () => [])).rejects.toThrow("Read-only members cannot write.");

  const forged: VerifiedBatch[] = [];
  core.onWritten.on(({ batch }) => forged.push(batch as VerifiedBatch));
  Object.defineProperty(core, "mayWrite", { get: () => true });
  const post = draftPost("Forged", 1);
  if (post.kind !== "ready") throw new Error(post.kind);
  await core.append(general, () => [post.operation]);
  expect(forged).toHaveLength(2);
  relay.stop();
  await relay.store.append(space.tag, forged);
  relay.start();

  for (const { tab: theirs } of [ana, ben]) {
    const told = async () =>
      expect(await theirs.app.devices.diagnostics()).toContain("without effect: 1");
    await vi.waitFor(told, eventually);
  }
  const anas = await openGeneral(ana.space);
  await anas.post("Hello");
  const bens = await openGeneral(ben.space);
  await vi.waitFor(() => expect(textsIn(bens)).toEqual(["Hello"]), eventually);
  expect(textsIn(anas)).toEqual(["Hello"]);
  expect(ana.space.members.get().map(({ role }) => role)).toEqual(["owner", "editor", "reader"]);

  const refusal = { digest: new Uint8Array(32), agrees: false };
  const plain = encodeNotice({ published: undefined, verdicts: [refusal], wants: true });
  const name = await core.keyring.registerName("snapshot");
  const register = { name, number: 99, nonce: new Uint8Array(12), plain };
  const { board } = ana.space.core;
  expect(await board.take(await encryptRegister(core.encryptor, register))).toBe(true);
  expect(board.notices.get(core.replica)).toEqual({ ...noNotice, wants: true });
  browser.closeAll();
});

it("a member promoted to editor can write, and a demoted member's earlier writes remain", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { browser, tab } = await arrive(world, "Cleo");
  const cleo = { browser, tab, space: await joined(tab, await inviteFrom(ana.space, "reader")) };
  for (const { space } of [ana, ben, cleo]) await untilMembers(space, 3);
  const idOf = (name: string) => ana.space.members.get().find((each) => each.name === name)?.id;
  const [bens, cleos] = [idOf("Ben"), idOf("Cleo")];
  if (bens === undefined || cleos === undefined) throw new Error("three members");
  const [anas, general] = [await openGeneral(ana.space), await openGeneral(ben.space)];
  await general.post("While I may");
  await vi.waitFor(() => expect(textsIn(anas)).toEqual(["While I may"]), eventually);

  await ana.space.setRole(cleos, "editor");
  await vi.waitFor(() => expect(cleo.space.myRole.get()).toBe("editor"), eventually);
  await (await openGeneral(cleo.space)).post("Now I may, too");
  const both = ["While I may", "Now I may, too"];
  await vi.waitFor(() => expect(textsIn(anas)).toEqual(both), eventually);

  await ana.space.setRole(bens, "reader");
  await vi.waitFor(() => expect(ben.space.myRole.get()).toBe("reader"), eventually);
  await anas.post("Do you read me?");
  await vi.waitFor(
    () => expect(textsIn(general)).toEqual([...both, "Do you read me?"]),
    eventually,
  );
  expect(textsIn(anas)).toEqual([...both, "Do you read me?"]);
});

async function withReader() {
  const [ana] = await together(world, "Ana");
  const { tab } = await arrive(world, "Cleo");
  const link = await inviteFrom(ana.space, "reader");
  const space = await joined(tab, link);
  for (const each of [ana.space, space]) await untilMembers(each, 2);
  return { ana, tab, space, link };
}

it("refuses a message that is posted just after a demotion, and keeps its draft", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  ben.channel.changeDraft({ text: "Too late" });
  await ana.space.setRole(ben.space.core.me, "reader");
  await vi.waitFor(() => expect(ben.space.core.mayWrite).toBe(false), eventually);
  await expect(ben.channel.post("Too late")).rejects.toThrow("Read-only members cannot write.");
  expect([textsIn(ben.channel), ben.channel.draft.get().text]).toEqual([[], "Too late"]);
});

it("a member can leave after their invite link was revoked, and the keys rotate", async () => {
  const { ana, tab, space } = await withReader();
  await ana.space.invites.revoke(ana.space.invites.rows.get()[0]?.id ?? "");
  await untilKept(space, ana.space);
  await tab.app.leave(space.tag);
  await untilMembers(ana.space, 1);
  expect(ana.space.core.membership.get().events.at(-1)?.kind).toBe("left");
  const { record } = ana.space.core;
  await vi.waitFor(() => expect(record.get().certificates).toHaveLength(2), eventually);
});

it("a user who leaves and rejoins before anyone writes is a member", async () => {
  const { ana, tab, space, link } = await withReader();
  await untilKept(space, ana.space);
  ana.tab.close();
  await tab.app.leave(space.tag);
  await vi.waitFor(() => expect(tab.app.space(space.tag)).toBeUndefined(), eventually);
  const { core } = await joined(tab, link);
  await vi.waitFor(() => expect(core.board.introductions.size).toBe(2), eventually);
  await vi.waitFor(() => expect(core.roster.replicasOf(core.me)).toHaveLength(2), eventually);
  await vi.waitFor(() => expect(core.hasLeft).toBe(false), eventually);
});

it("a reader who rejoins is a member even if their earlier departure arrives late", async () => {
  const { ana, tab, space, link } = await withReader();
  await untilKept(space, ana.space);
  ana.tab.close();
  await tab.app.leave(space.tag);
  await vi.waitFor(() => expect(tab.app.space(space.tag)).toBeUndefined(), eventually);
  const { core } = await joined(tab, link);
  const late = Promise.withResolvers<void>();
  const registered = core.registers.registered.bind(core.registers);
  vi.spyOn(core.registers, "registered").mockImplementation(async (register) => {
    if (register.replica === space.core.replica) await late.promise;
    await registered(register);
  });
  await vi.waitFor(
    () => expect(core.roster.replicasOf(core.me)).toContain(core.replica),
    eventually,
  );
  late.resolve();
  const untilBack = (observer: typeof core) =>
    vi.waitFor(() => {
      expect(observer.roster.replicasOf(core.me)).toHaveLength(2);
      expect(observer.roster.hasLeft(core.me)).toBe(false);
    }, eventually);
  await untilBack(core);
  await untilBack((await another(ana)).space.core);
});

it("an offline departure takes effect although the member was made read-only meanwhile", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  ben.browser.online.set(false);
  await ben.tab.app.leave(ben.space.tag);
  const channel = await openGeneral(ana.space);
  for (let at = 0; at < 5; at++) await channel.post("Plums");
  await ana.space.setRole(ben.space.core.me, "reader");
  await untilNewKeys(ana.space, 2);
  ben.browser.online.set(true);
  await vi.waitFor(() => expect(ben.tab.app.space(ana.space.tag)).toBeUndefined(), eventually);
  await untilMembers(ana.space, 1);
});

it("a founder who was made read-only is told why their last messages are unsent, and can leave", async () => {
  const [ana, ben] = await together(withoutRanks(world), "Ana", "Ben");
  await ana.space.setRole(ben.space.core.me, "owner");
  await vi.waitFor(() => expect(ben.space.myRole.get()).toBe("owner"), eventually);
  ana.browser.online.set(false);
  const channel = await openGeneral(ana.space);
  const posted = await channel.post("Written on the train");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  await ben.space.setRole(ana.space.core.me, "reader");
  await untilNewKeys(ben.space, 3);
  ana.browser.online.set(true);
  const failed = { level: "failed", reason: { kind: "read only" } };
  await vi.waitFor(
    () => expect(channel.receipt(posted.message).get()).toMatchObject(failed),
    eventually,
  );
  expect(ana.space.sync.get()).toMatchObject({ waiting: 1, mayOnlyRead: true });
  await ana.tab.app.leave(ana.space.tag);
  await untilMembers(ben.space, 1);
  await vi.waitFor(() => expect(ana.tab.app.space(ana.space.tag)).toBeUndefined(), eventually);
});

it("a member demoted by an offline owner is told which messages others cannot see, until they are accepted", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  // Delivery to another read-only member does not make them valid.
  const { tab } = await arrive(world, "Cleo");
  const cleo = await joined(tab, await inviteFrom(ana.space, "reader"));
  for (const each of [ana.space, ben.space, cleo]) await untilMembers(each, 3);
  const [anas, bens] = [await openGeneral(ana.space), await openGeneral(ben.space)];
  const before = await bens.post("Before");
  const note = await ben.space.notes.open(await ben.space.catalog.createNote("Beans"));
  await untilKept(ana.space, ben.space);
  ana.browser.online.set(false);
  await ana.space.setRole(ben.space.core.me, "reader");
  note.doc.getXmlFragment(note.fragment).push([new Y.XmlElement("paragraph")]);
  const posted = await bens.post("Not knowing");
  if (before.kind !== "posted" || posted.kind !== "posted") throw new Error("not posted");
  await bens.edit(before.message, "Edited");
  const levels = () => [posted, before].map(({ message }) => bens.receipt(message).get());
  const untilTheyAre = (...wanted: readonly object[]) =>
    vi.waitFor(() => expect([note.level.get(), ...levels()]).toMatchObject(wanted), eventually);
  await untilKept(cleo, ben.space);
  await untilTheyAre({ level: "delivered" }, { delivered: 1 }, {});
  ana.browser.online.set(true);
  const failed = { level: "failed", reason: { kind: "does not count" } };
  await untilTheyAre({ level: "does not count" }, failed, { waitsFor: "change" });
  expect(textsIn(anas)).toEqual(["Before"]);
  await ana.space.setRole(ben.space.core.me, "editor");
  await untilTheyAre({ level: "delivered" }, { level: "delivered" }, { level: "delivered" });
  await vi.waitFor(() => expect(textsIn(anas)).toEqual(["Edited", "Not knowing"]), eventually);
  await note.close();
});

it("a demoted member is warned that others cannot see the channel they created, until their write access is restored", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const isWarned = () => ben.space.sync.get().hasIgnoredChanges === true;
  ana.browser.online.set(false);
  await ben.space.catalog.createChannel("seeds");
  await ana.space.setRole(ben.space.core.me, "reader");
  await untilIdle(ben.browser);
  ana.browser.online.set(true);
  await expect.poll(isWarned, eventually).toBe(true);
  expect(ana.space.chat.channels.get()).toHaveLength(1);

  await ana.space.setRole(ben.space.core.me, "editor");
  await expect.poll(() => ana.space.chat.channels.get(), eventually).toHaveLength(2);
  await untilIdle(ana.browser, ben.browser);
  await ana.space.setRole(ben.space.core.me, "reader");
  await expect.poll(() => ben.space.core.mayOnlyRead, eventually).toBe(true);
  await untilIdle(ana.browser, ben.browser);
  expect(isWarned()).toBe(false);
});

it("a read-only member must confirm discarding unsendable changes to remove a space from the device", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { tag } = ben.space;
  ben.browser.online.set(false);
  await (await openGeneral(ben.space)).post("Written on the train");
  await ben.tab.app.putAway(tag);
  await ana.space.setRole(ben.space.core.me, "reader");
  await untilNewKeys(ana.space, 2);
  ben.browser.online.set(true);
  await vi.waitFor(() => expect(ben.space.sync.get().mayOnlyRead).toBe(true), eventually);
  await new Promise((done) => setTimeout(done, 1_000));
  expect(ben.tab.app.space(tag)).toBeDefined();
  ben.space.outbox.giveUp();
  await vi.waitFor(() => expect(ben.tab.app.away.get()).toHaveLength(1), eventually);
  expect(await ben.tab.app.joining.bringBack(tag)).toBe(true);
  await untilMembers(spaceOf(ben.tab, tag), 2);
});

it("the count of unsent changes that need write access includes a channel message but not a direct message", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { app } = ben.tab;
  const tag = await app.conversations.start(ben.space.tag, {
    kind: "direct",
    others: [ana.space.core.me],
  });
  await vi.waitFor(() => {
    expect(ben.space.conversations.rows.get()).toHaveLength(1);
    expect(ben.space.sync.get().waiting).toBe(0);
  }, eventually);
  ben.browser.online.set(false);
  await (await openGeneral(ben.space)).post("To all");
  const talk = await spaceOf(ben.tab, tag).chat.open(
    ben.space.conversations.rows.get()[0]!.channel,
  );
  await talk.post("To Ana");
  await vi.waitFor(() => {
    expect(ben.space.outbox.items.get()).toHaveLength(2);
    expect(ben.space.sync.get().waiting).toBe(2);
  }, eventually);
  expect(unsendable(app, ben.space)).toBe(1);
});
