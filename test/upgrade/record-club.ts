/**
 * Records the `club-` fixtures: a large space in which the formats since 0.6.0 are in use. Whole apps
 * write it in Node. main.ts runs it with Vitest, which the helpers in test/support need.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { AppWorld } from "../support/app-world.ts";
import * as Y from "yjs";
import { reportedSeenMs } from "@skein/client/engine/devices/last-seen.ts";
import { agendaEntries } from "@skein/client/views/events/calendar-export.ts";
import { storableCrypto } from "@skein/client/node/value-bytes.ts";
import { announceTask } from "@skein/client/runtime/api/announce-task.ts";
import { NoteFiles } from "@skein/client/runtime/files/note-files.ts";
import { eraseUnusedFiles } from "@skein/client/runtime/erasure/unused-files.ts";
import { changeStorageSettings } from "@skein/client/runtime/files/storage-settings-api.ts";
import { SpaceSearch } from "@skein/client/runtime/search/space-search.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { type SnapshotPolicy, snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import {
  another,
  arrive,
  inviteFrom,
  joined,
  openGeneral,
  postTogether,
  spaceOf,
  type Talker,
  talking,
  untilAlone,
  wordsAlone,
} from "../support/app-people.ts";
import { sentFile } from "../support/attachments.ts";
import { conversationOf, idle, keyOf, newcomer, remove } from "../support/chatting.ts";
import { openRelayStore } from "../support/filled-store.ts";
import { restart } from "../support/hosting.ts";
import { append, edit, paragraph, sharingOf, written } from "../support/note-places.ts";
import { recoverableAtRelay } from "../support/recoverable.ts";
import { serveStorage } from "../support/relay-storage-routes.ts";
import { alsoOn } from "../support/second-device.ts";
import { rotate } from "../support/turnover.ts";
import { commentsIn } from "../support/typist.ts";
import {
  anasPasskey,
  chairs,
  type ClubFacts,
  crowd,
  importFair,
  importWax,
  notesOf,
  sideChannels,
} from "./club.ts";
import { type Files, readFiles, zip } from "./fixture.ts";
import { saveStoredDevice } from "./stored-device.ts";
import { documentsOf } from "./team.ts";

const target = process.env["SKEIN_TEST_FIXTURES"]!;
const folder = mkdtempSync(join(tmpdir(), "skein-club-"));
const until = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: 60_000, interval: 200 });

const world = new AppWorld({ crypto: storableCrypto() });
const store = await openRelayStore({ SKEIN_DATA: folder });
const relay = restart(world.relay(), { store });
serveStorage(world, relay);
let ana: Talker, ben: Talker, cleo: Talker, dan: Talker;

test("records the club fixtures", { timeout: 900_000 }, async () => {
  world.aheadMs = -2 * dayMs;
  [ana, ben, cleo, dan] = await talking(world, "Ana", "Ben", "Cleo", "Dan");
  await eraseRemovedFile();
  await rotateWithoutDan();
  await addMessages();
  const direct = await addMovedNotes();
  await addOfflineEdits();
  await addImports();
  await addEvent();
  await markNotesRead();
  const benny = await replaceBen();
  const file = await documentsOf(ana).addFile(new File(["3 by 4"], "sizes.txt"));
  const facts: ClubFacts = {
    space: ana.space.tag,
    direct,
    benny,
    file: file.id,
    ...(await addPhoneAndPasskey()),
    danLink: await linkFor(dan),
    invite: await inviteFrom(ana.space),
  };
  await idle(ana, cleo);
  await crashDuringWork();
  await addCrowd(facts.invite);
  await fillCaches();

  await expect(world.end()).resolves.toBeUndefined();
  await store.close();
  await save("club-sqlite", readFiles(folder));
  writeFileSync(join(target, "club-facts.json"), JSON.stringify(facts));
  rmSync(folder, { recursive: true });
});

/** A note's file is erased once no text has had it for a day. The clocks then show the real time. */
async function eraseRemovedFile(): Promise<void> {
  const { note } = await written(ana, ana.space, "Papers", "No scans");
  const files = await ana.space.files();
  const object = await files.keep(new Blob(["scan"]), () => {}, new AbortController().signal);
  const file = { name: "passport.pdf", object, preview: undefined };
  await files.say([file]);
  await new NoteFiles(ana.space.core, note).attach([file]);
  await idle(ana, ben, cleo, dan);
  expect(await recoverableAtRelay(ana.space.core, store)).toContain(file.name);
  await eraseUnusedFiles(ana.space.core, () => false);
  world.aheadMs = 0;
  await eraseUnusedFiles(ana.space.core, () => false);
  await until(async () =>
    expect(await recoverableAtRelay(ana.space.core, store)).not.toContain(file.name),
  );
  await idle(ana, ben, cleo, dan);
}

/** Twelve rotations make Ana leave a skip command, once the threshold is lowered for so few members. */
async function rotateWithoutDan(): Promise<void> {
  dan.tab.close();
  await saveDevice("club-absent", dan);
  await reopenAna({ ...snapshotPolicy, retireBytes: 6_000 });
  await rotate(ana.space, 12);
  await idle(ana, ben, cleo);
  await reopenAna(undefined);
}

async function reopenAna(policy: SnapshotPolicy | undefined): Promise<void> {
  ana.tab.close();
  world.snapshots = policy;
  ana = await another(ana);
  await idle(ana, ben, cleo);
}

/** Reposts, a deleted file, a message that expires, and Cleo's read marks. */
async function addMessages(): Promise<void> {
  await postTogether(ben, ["Quinces", "Swordfish", "Medlars"]);
  await remove(ben, "Swordfish");
  await until(async () =>
    expect(await recoverableAtRelay(ana.space.core, store)).not.toContain("Swordfish"),
  );
  for (const name of sideChannels) {
    const id = await ana.space.catalog.createChannel(name);
    if (name === sideChannels[0]) await ana.space.catalog.setStays(id, 7);
    await (await ana.space.chat.open(id)).post(`Sow ${name}`);
    await idle(ana, cleo);
    await (await cleo.space.chat.open(id)).markAllRead();
  }
  const shed = {
    ...ana,
    channel: await ana.space.chat.open(await ana.space.catalog.createChannel("shed")),
  };
  const file = await sentFile(shed);
  await shed.channel.post("The same file", undefined, [file]);
  await remove(shed, "The same file");
  // A device with few files lists them all, and records no check.
  for (let count = 0; count < 20; count++) await sentFile(shed);
  await idle(ana, ben, cleo);
}

/** A locked note, a note that becomes private, and a list that moves without a removed column from the returned conversation. */
async function addMovedNotes(): Promise<SpaceTag> {
  const { space, tab } = ana;
  await (await space.notes.locks()).lock((await written(ana, space, "Rules", "No dogs")).note);

  const pay = await written(ana, space, "Pay", "Ten coins");
  await idle(ana, ben);
  await edit(ben, pay, () => [paragraph("Twelve coins")]);
  const comments = await ben.space.comments.open(pay.note);
  await comments.add("Agreed", undefined);
  comments.close();
  await idle(ana, ben, cleo);
  await (await sharingOf(ana, pay)).move(await tab.app.conversations.onlyMe(space.tag));

  const direct = await tab.app.conversations.start(space.tag, {
    kind: "direct",
    others: [cleo.space.core.me],
  });
  const lists = await spaceOf(tab, direct).lists();
  const created = await lists.create({
    title: "Staff",
    columns: [
      { label: "Salary", type: "text" },
      { label: "Job", type: "choice", choices: ["Dig", "Sow"] },
    ],
    rows: [
      { title: "Kim", cells: { "note.Salary": "Walnuts", "note.Job": "Dig" } },
      { title: "Lou", cells: { "note.Job": "Sow" } },
    ],
  });
  assert(created.kind === "saved");
  await lists.change({ note: created.list }, { kind: "remove column", column: "note.Salary" });
  await idle(ana, cleo);
  await (await sharingOf(ana, { space: direct, note: created.list })).move(space.tag);
  await idle(ana, ben, cleo);
  return direct;
}

/**
 * Cleo and Eve edit offline a note and a document that Ana deletes. Cleo also edits a sentence that
 * Ana changes, and comes back. Eve's device is saved before it learns of anything.
 */
async function addOfflineEdits(): Promise<void> {
  const { id: hall } = await notesOf(ana).createNote("Hall", chairs(20));
  const contacts = await written(ana, ana.space, "Contacts", "Treasurer");
  await appendToDocument(ana, "map", "North");
  const eve = await newcomer(world, "Eve", ana);
  await idle(ana, ben, cleo, eve);
  for (const person of [cleo, eve]) {
    await person.tab.app.setOffline(true);
    await untilAlone(person);
    await append(person, contacts, "Secretary");
    await appendToDocument(person, "map", " gate");
  }
  await notesOf(cleo).updateNote(hall, () => chairs(35));
  await idle(eve);
  eve.tab.close();
  await saveDevice("club-late", eve);

  await notesOf(ana).updateNote(hall, () => chairs(30));
  await ana.space.catalog.trashNote(contacts.note, true);
  await ana.space.deletion.request([contacts.note]);
  await documentsOf(ana).deleteDocument("map");
  await appendToDocument(ana, "map", "South");
  await idle(ana, ben);
  await cleo.tab.app.setOffline(false);
  await until(async () => {
    for (const person of [ana, cleo]) await notesOf(person).readNote(hall);
    const { id } = ana.space.catalog.notes.get().find(({ title }) => title === "Hall")!;
    expect(await commentsIn(ana.space, id)).toHaveLength(1);
    expect(await documentsOf(cleo).lateEdits()).toHaveLength(1);
  });
  await idle(ana, ben, cleo);
}

/** Also a program's base of a note, which Cleo then changes. */
async function addImports(): Promise<void> {
  await importWax(ana.space, "Melt it slowly");
  await importFair(ana.space, 10, 3);
  const events = await ana.space.events();
  const [note, { when }] = [...(await events.readAll())][0]!;
  const move = { kind: "move", scope: "all", key: "2090-03-10" } as const;
  await events.change(note, { ...move, when: { ...when, start: "2090-03-10T11:00" } });
  await agendaEntries(ana.space.audiences.get());
  await events.change(note, { ...move, when });

  const { id } = await notesOf(ana).createNote("Order", "Oak\n\nGlue\n");
  await notesOf(ana).readNote(id);
  await idle(ana, cleo);
  await notesOf(cleo).updateNote(id, (text) => `${text}\nNails\n`);
  await idle(ana, ben, cleo);
}

/** An event's card, and the statement that it has moved. */
async function addEvent(): Promise<void> {
  const events = await ana.space.events();
  const when = { start: "2090-05-01T19:00", minutes: 90, zone: "UTC" };
  const note = await events.create({ title: "Choir", place: "Hall", when });
  const channel = await ana.space.catalog.createChannel("choir");
  expect(await events.invite(note, "2090-05-01", channel)).toBe(true);
  await idle(ana, cleo);
  const cleos = await cleo.space.chat.open(channel);
  await cleos.react(cleos.messages.get()[0]!.key, "1️⃣", true);
  await idle(ana, cleo);
  const later = { ...when, start: "2090-05-02T19:00" };
  await events.change(note, { kind: "move", scope: "all", key: "2090-05-01", when: later });
  await until(() => expect(cleos.messages.get()).toHaveLength(2));
  await idle(ana, ben, cleo);
}

/** Of Cleo's three new notes, only the last is unread for Ana. */
async function markNotesRead(): Promise<void> {
  const unread = await ana.space.unreadNotes();
  await unread.read();
  await written(cleo, cleo.space, "Seen", "Beans");
  await idle(ana, cleo);
  await unread.dismissAll();
  await unread.setMuted((await written(cleo, cleo.space, "Muted", "Peas")).note, true);
  await written(cleo, cleo.space, "Unseen", "Leeks");
  await idle(ana, ben, cleo);
}

/** Ben comes back as Benny, and dismisses the notice. Ana dismisses the offer to add him to their chat. */
async function replaceBen(): Promise<MemberId> {
  const [direct] = await conversationOf("direct", ana, ben);
  await idle(ana, ben);
  ben.tab.close();
  const { browser, tab } = await arrive(world, "Benny");
  const space = await joined(tab, await linkFor(ben));
  const benny = { browser, tab, space, channel: await openGeneral(space) };
  await until(() => expect(space.people.isBack.get()).toBe(true));
  await space.people.acknowledgeReturn();
  await ana.tab.app.setSetting(`returned/${direct.space.tag}/${space.core.me}`, "1");
  await idle(ana, benny, cleo);
  tab.close();
  await saveDevice("club-successor", benny);
  return space.core.me;
}

async function addPhoneAndPasskey(): Promise<Pick<ClubFacts, "phone" | "phoneSeenMs">> {
  const phone = await alsoOn(world, ana, "phone");
  expect(await (await ana.tab.app.devices.passkeys()).add(anasPasskey)).toBe(true);
  await idle(ana, phone);
  // A device reports the time when it connects.
  for (const isOffline of [true, false]) await phone.tab.app.setOffline(isOffline);
  const [{ replica }] = phone.tab.app.held.personalSpace();
  const [core] = ana.tab.app.held.personalSpace();
  await until(() => expect(reportedSeenMs(core, replica)).toBeGreaterThan(0));
  await idle(ana, phone);
  phone.tab.close();
  return { phone: replica, phoneSeenMs: reportedSeenMs(core, replica) };
}

/** Cleo's page crashes with a draft, while she deletes a message and assigns a task. */
async function crashDuringWork(): Promise<void> {
  const { browser, space, channel } = cleo;
  await channel.post("Regretted");
  const parent = channel.nameOf(await keyOf(cleo, "Quinces"))!;
  channel.changeDraft({ text: "Half a thought", threads: { [parent]: "Half a reply" } });
  const { id } = space.catalog.notes.get().find(({ title }) => title === "Unseen")!;
  await idle(ana, cleo);
  channel.remove(await keyOf(cleo, "Regretted"));
  await until(() => expect([...browser.marks.keys()].join()).toContain("delet"));
  browser.full = true;
  announceTask(space, id, "Sow @Ana", [ana.space.core.me]).catch(() => {});
  // Unlike a crash, closing ends the undo period.
  const marks = new Map(browser.marks);
  cleo.tab.die();
  expect([...marks.keys()].join()).toContain("assigning");
  await saveDevice("club-crashed", { browser: { disks: browser.disks, marks } });
}

async function addCrowd(invite: string): Promise<void> {
  const id = await ana.space.catalog.createChannel("crowd");
  const channel = await ana.space.chat.open(id);
  for (const name of crowd) {
    const { browser, tab } = await arrive(world, name);
    const space = await joined(tab, invite);
    const member = { browser, tab, space, channel: await until(() => space.chat.open(id)) };
    await member.channel.post(`From ${name}`);
    await keyOf({ ...ana, channel }, `From ${name}`);
    await idle(ana, member);
    tab.close();
  }
  await channel.markAllRead();
  await idle(ana);
}

/** Ana's device derives each of its caches. */
async function fillCaches(): Promise<void> {
  await changeStorageSettings(ana.tab.app, () => ({
    budgetBytes: 5_000_000,
    keptOffline: [ana.space.tag],
  }));
  // The index of notes is stored in batches.
  for (let count = 1; count <= 32; count++)
    await written(ana, ana.space, `Plot ${count}`, "Fallow");
  await idle(ana);
  const rows = ["own receipts 1", "opened 1", "ticks 1", "bundles 1", '"tasks"', "chunks indexed"];
  const first = { space: ana.space.tag, isChannel: true, shown: Promise.resolve() };
  ana.tab.close();
  ana = await another(ana, { first });
  await ana.channel.post("Welcome");
  ana.channel.receipt(await keyOf(ana, "Welcome")).subscribe(() => {});
  await (await ana.space.events()).readAll();
  const search = new SpaceSearch(ana.space.core, 4);
  await until(async () => expect((await search.find(wordsAlone("member"))).isReading).toBe(false));
  search.close();
  const missing = async (wanted: readonly string[]): Promise<string[]> => {
    const stored = await saveStoredDevice(ana.browser);
    return wanted.filter((row) => !stored.includes(row));
  };
  await until(async () => expect(await missing(rows)).toEqual([]));
  // A device checks its files when it reconnects.
  await until(async () => {
    for (const isOffline of [true, false]) await ana.tab.app.setOffline(isOffline);
    await idle(ana);
    expect(await missing(["checked files"])).toEqual([]);
  });
  await idle(ana);
  ana.tab.close();
  await saveDevice("club-owner", ana);
}

async function appendToDocument(person: Talker, name: string, text: string): Promise<void> {
  const provider = documentsOf(person).connect(name, new Y.Doc());
  await provider.whenLoaded;
  provider.doc.getText().insert(provider.doc.getText().length, text);
  await provider.waitFor("saved");
  provider.doc.destroy();
}

async function linkFor(lost: Talker): Promise<string> {
  const link = await ana.space.people.inviteSuccessor(lost.space.core.me);
  assert(link.kind === "link");
  return link.url;
}

async function saveDevice(
  name: string,
  { browser }: { readonly browser: Parameters<typeof saveStoredDevice>[0] },
): Promise<void> {
  await save(name, { "browser.json": Buffer.from(await saveStoredDevice(browser)) });
}

async function save(name: string, files: Files): Promise<void> {
  writeFileSync(join(target, `${name}.zip`), await zip(files));
}
