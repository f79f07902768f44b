/**
 * A reader undoes the changes that it applied before it learned that their author was removed or
 * demoted, unless a writer has applied them too.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import * as Y from "yjs";
import type { Space } from "@skein/client/engine/space.ts";
import { steadyRead } from "@skein/client/engine/core/steady-reads.ts";
import { finishUpkeep } from "@skein/client/engine/core/upkeep.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  another,
  arrive,
  compared,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Person,
  talking,
  textsIn,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));

async function settle(...people: Person[]) {
  await sleep(30_000);
  await untilIdle(...people.map(({ browser }) => browser));
}

async function type(space: Space, id: DocumentId, text: string) {
  const note = await space.notes.open(id);
  note.doc.getXmlFragment(note.fragment).push([new Y.XmlText(text)]);
  await note.close();
}

async function textOf(space: Space, id: DocumentId) {
  const note = await space.notes.open(id);
  const text = note.doc.getXmlFragment(note.fragment).toJSON();
  await note.close();
  return text;
}

async function join(host: Person, name: string, role: "reader" | "editor") {
  const { browser, tab } = await arrive(world, name);
  const space = await joined(tab, await inviteFrom(host.space, role));
  return { browser, tab, space, channel: await openGeneral(space) };
}

/** Ana owns the space, Ben edits and Cleo reads. */
async function garden(isFromSnapshot = false) {
  if (isFromSnapshot)
    world.snapshots = {
      ...snapshotPolicy,
      worthEntries: 20,
      publishEntries: 20,
      spreadMs: 0,
      idleAfterMs: 300,
    };
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const note = await ben.space.catalog.createNote("Beans");
  await type(ben.space, note, "runner");
  const posted = await ben.channel.post("Early");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  if (isFromSnapshot) {
    for (let count = 0; count < 20; count++)
      await ben.space.catalog.setNoteIcon(note, count % 2 === 0 ? "🌱" : undefined);
    await settle(ana, ben);
  }
  const cleo = await join(ana, "Cleo", "reader");
  await untilIdle(ana.browser, ben.browser, cleo.browser);
  const heads = await cleo.space.core.device.store.heads(cleo.space.tag);
  expect(heads.some(({ from }) => from > 1)).toBe(isFromSnapshot);
  return { ana, ben, cleo, note, message: posted.message };
}

describe.each([
  ["has every entry", false],
  ["joined from a snapshot", true],
])("a reader who %s", (_name, isFromSnapshot) => {
  it("undoes in every tab what a member wrote before learning of their removal, and reapplies it if they are readmitted", async () => {
    const { ana, ben, cleo, note, message } = await garden(isFromSnapshot);
    const tabs = [cleo, await another(cleo)];
    const views = await Promise.all(tabs.map(({ space }) => space.notes.open(note)));
    const expectShown = async (expected: object) => {
      for (const { space, channel } of tabs) {
        expect({
          messages: textsIn(channel),
          unread: space.summary.get().unread,
          channels: space.chat.channels.get().length,
          titles: space.catalog.notes.get().map(({ title }) => title),
          text: await textOf(space, note),
        }).toEqual(expected);
      }
    };
    const expectFound = (word: string, count: number) =>
      expect
        .poll(async () => (await cleo.space.search(wordsAlone(word)))?.texts, eventually)
        .toHaveLength(count);
    const { unread } = cleo.space.summary.get();
    const early = { messages: ["Early"], unread, channels: 1, titles: ["Beans"], text: "runner" };
    const late = {
      messages: ["Edited", "Weeds"],
      unread: unread + 1,
      channels: 2,
      titles: ["Peas"],
      text: "runner weeds",
    };

    ana.browser.online.set(false);
    await ana.space.removeMember(ben.space.core.me);
    await ben.channel.edit(message, "Edited");
    await ben.channel.post("Weeds");
    await ben.space.catalog.createChannel("seeds");
    await ben.space.notes.rename(note, "Peas");
    await type(ben.space, note, " weeds");
    await settle(ben, cleo);
    await expectShown(late);
    await expectFound("weeds", 2);

    ana.browser.online.set(true);
    await settle(ana, cleo);
    await expectShown(early);
    await expectFound("weeds", 0);
    await expectFound("early", 1);
    await expectFound("runner", 1);
    expect(cleo.space.core.vector.get()).toEqual(ana.space.core.vector.get());
    await sleep(120_000);
    expect(tabs.map(({ space }) => space.notes.rewinds.get())).toEqual([1, 1]);

    await ana.space.setRole(ben.space.core.me, "editor");
    await settle(ana, cleo);
    await expectShown(late);
    await Promise.all(views.map((view) => view.close()));
  }, 600_000);
});

it("keeps a message sent before its author learned of their removal, if a member with write access has received it", async () => {
  const { ana, ben, cleo } = await garden();
  const dev = await join(ana, "Dev", "editor");
  await untilIdle(ana.browser, dev.browser);
  ana.browser.online.set(false);
  await ana.space.removeMember(ben.space.core.me);
  await ben.channel.post("Late");
  await untilIdle(ben.browser, cleo.browser, dev.browser);
  ana.browser.online.set(true);
  await settle(ana, cleo, dev);
  for (const { channel } of [ana, cleo]) expect(textsIn(channel)).toEqual(["Early", "Late"]);
  expect(cleo.space.notes.rewinds.get()).toBe(0);
});

it("a member who posted before learning of their demotion still sees that message, but not a later one from another demoted member", async () => {
  const { ana, ben } = await garden();
  const dev = await join(ana, "Dev", "editor");
  await untilIdle(ana.browser, dev.browser);
  ana.browser.online.set(false);
  for (const { space } of [ben, dev]) await ana.space.setRole(space.core.me, "reader");
  await ben.channel.post("Ben's");
  await untilIdle(ben.browser, dev.browser);
  await dev.channel.post("Dev's");
  await expect.poll(() => textsIn(ben.channel), eventually).toContain("Dev's");
  ana.browser.online.set(true);
  await settle(ana, ben, dev);
  expect(textsIn(ana.channel)).toEqual(["Early"]);
  expect(textsIn(ben.channel)).toEqual(["Early", "Ben's"]);
  // Dev's own message depends on Ben's.
  expect(textsIn(dev.channel)).toEqual(["Early", "Dev's"]);
});

it("a message stays deleted for everyone if its author erased it at the relay before learning of their removal", async () => {
  const { ana, ben, cleo, message } = await garden();
  ana.browser.online.set(false);
  await ana.space.removeMember(ben.space.core.me);
  await ben.channel.post("Late");
  ben.channel.remove(message);
  await settle(ben, cleo);
  ana.browser.online.set(true);
  await settle(ana, cleo);
  const dev = await join(ana, "Dev", "editor");
  await settle(ana, cleo, dev);
  expect([ana, cleo, dev].map(({ channel }) => textsIn(channel))).toEqual([[""], [""], [""]]);
  const { devices } = await compared(ana.space);
  expect(devices.map(({ verdict }) => verdict)).toEqual(["same", "same"]);
}, 600_000);

/** Cleo has just learned that Ben's last message came after his removal. */
async function withLateMessage() {
  const { ana, ben, cleo } = await garden();
  ana.browser.online.set(false);
  await ana.space.removeMember(ben.space.core.me);
  await ben.channel.post("Late");
  await untilIdle(ben.browser, cleo.browser);
  ana.browser.online.set(true);
  await untilIdle(ana.browser, cleo.browser);
  return { ana, ben, cleo };
}

it("a message written after its author's removal shows as failed until they are readmitted, and earlier ones stay delivered", async () => {
  const { ana, ben, cleo } = await withLateMessage();
  const levels = () =>
    ben.channel.messages.get().map(({ key }) => ben.channel.receipt(key).get().level);
  await settle(ana, ben, cleo);
  expect(levels()).toEqual(["delivered", "failed"]);
  const { reason } = ben.channel.receipt(ben.channel.messages.get()[1]!.key).get();
  expect(reason).toEqual({ kind: "does not count", isRemoved: true });
  await ana.space.setRole(ben.space.core.me, "editor");
  await settle(ana, cleo);
  ben.tab.close();
  Object.assign(ben, await another(ben));
  await expect.poll(levels, eventually).toEqual(["delivered", "delivered"]);
}, 600_000);

it("shutdown cleanup drops a message written after its author's removal, and concurrent reads see a consistent channel", async () => {
  const { space, channel } = (await withLateMessage()).cleo;
  const { core } = space;
  const shown = async (afterMs: number) => {
    await sleep(afterMs);
    return textsIn(channel);
  };
  const before = steadyRead(core, () => shown(2_000));
  const during = new Promise((done) => {
    core.onAnew.on(() => done(steadyRead(core, async () => textsIn(channel))));
  });
  await finishUpkeep(core);
  expect(space.notes.rewinds.get()).toBe(1);
  expect([await before, await during]).toEqual([["Early", "Late"], ["Early"]]);
});

it("drops a message written after its author's removal even if that author is blocked, and keeps the block", async () => {
  const { ana, ben, cleo } = await withLateMessage();
  await (await cleo.space.moderation()).setBlocked(ben.space.core.me, true);
  await settle(ana, cleo);
  expect(cleo.space.core.vector.get()).toEqual(ana.space.core.vector.get());
  expect([...cleo.space.people.blocked.get().keys()]).toEqual([ben.space.core.me]);
});

it("a restarted device with a full disk drops a message written after its author's removal once there is room", async () => {
  const { ana, cleo } = await withLateMessage();
  cleo.tab.close();
  const { channel } = await another(cleo);
  await untilIdle(cleo.browser);
  cleo.browser.full = true;
  await sleep(15_000);
  expect(textsIn(channel)).toEqual(["Early", "Late"]);
  cleo.browser.full = false;
  await settle(ana, cleo);
  expect(textsIn(channel)).toEqual(["Early"]);
});

it("a reader promoted to editor can sync an open Yjs document that contains text rejected because its author was removed", async () => {
  const { ana, ben, cleo } = await garden();
  const connect = ({ space: { core, link, peers: notePeers } }: Person) => {
    const doc = new Y.Doc();
    documentsFacade({ core, link, peers: notePeers }, new Lifetime())
      .connect("plan", doc)
      .on("error", () => {});
    return doc.getText();
  };
  const [anas, bens, cleos] = [connect(ana), connect(ben), connect(cleo)];
  ana.browser.online.set(false);
  await ana.space.removeMember(ben.space.core.me);
  bens.insert(0, "late");
  await ben.channel.post("Late");
  await expect.poll(() => cleos.toJSON(), eventually).toBe("late");
  ana.browser.online.set(true);
  await settle(ana, cleo);
  await ana.space.setRole(cleo.space.core.me, "editor");
  await expect.poll(() => cleo.space.core.mayWrite, eventually).toBe(true);
  cleos.insert(4, " and new");
  await expect.poll(() => anas.toJSON(), eventually).toBe("late and new");
  expect(textsIn(ana.channel)).toEqual(["Early"]);
  for (const { doc } of [anas, bens, cleos]) doc?.destroy();
});
