/**
 * Permanently deleted notes leave devices, search, snapshots, the relay and exports.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import type { DeletionStep } from "@skein/shared/catalog/note-deletion.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { queueRelayErasure } from "@skein/shared/read-models/erased-documents.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { CatalogEngine } from "@skein/client/runtime/catalog/catalog-engine.ts";
import { draftName } from "@skein/client/runtime/comments/api.ts";
import { Element } from "@skein/client/model/content/content.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { appendStep } from "@skein/client/runtime/erasure/owner-steps.ts";
import { NoteFiles } from "@skein/client/runtime/files/note-files.ts";
import { EarlierNotes } from "@skein/client/runtime/import/earlier-notes.ts";
import { storeNoteHistory } from "@skein/client/runtime/notes/past.ts";
import {
  another,
  compared,
  eventually,
  spaceOf,
  type Talker,
  talking,
  untilAlone,
  untilKept,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { conversationOf, idle, newcomer } from "../../support/chatting.ts";
import {
  append,
  attach as attachText,
  edit,
  fileText,
  linesOf,
  paragraph,
} from "../../support/note-places.ts";
import { PeerHub } from "../../support/peer-hub.ts";
import { planText } from "../../support/program-documents.ts";
import { asText, recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

const secret = "Treasurer 555 0142";
const eager = { ...snapshotPolicy, idleAfterMs: 100, spreadMs: 0, againAfterMs: 100, witnesses: 5 };

async function write({ space }: Talker, note: DocumentId, text: string) {
  const open = await space.notes.open(note);
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.insert(0, [new Y.XmlText(text)]);
  open.doc.getXmlFragment(open.fragment).push([paragraph]);
  await open.close();
}

async function noteOf(person: Talker, title: string, text: string, parent?: DocumentId) {
  const note = await person.space.catalog.createNote(title, { parent });
  await write(person, note, text);
  return note;
}

async function attach({ space }: Talker, note: DocumentId) {
  const files = await space.files();
  const object = await files.keep(new Blob(["1234"]), () => {}, new AbortController().signal);
  const file = { name: "safe.txt", object, preview: undefined };
  await files.say([file]);
  const open = await space.notes.open(note);
  await open.files.attach([file]);
  const element = new Y.XmlElement("file");
  element.setAttribute("file", nameOfObject(object));
  open.doc.getXmlFragment(open.fragment).push([element]);
  await open.close();
  return object;
}

async function destroy({ space }: Talker, note: DocumentId) {
  await vi.waitFor(() => expect(space.catalog.tree.get().get(note)).toBeDefined(), eventually);
  await space.catalog.trashNote(note, true);
  await space.deletion.request([note]);
}

async function goOffline(person: Talker) {
  await person.tab.app.setOffline(true);
  await untilAlone(person);
}

/** Of `sought`, exactly `expected` can be read on each device and at the relay. */
const expectReadable = (people: [Talker, ...Talker[]], sought: string[], expected: string[]) =>
  vi.waitFor(
    async () => {
      const stores = await Promise.all([
        ...people.map(({ space }) => recoverableOnDevice(space.core)),
        recoverableAtRelay(people[0].space.core, relay.store),
      ]);
      const found = stores.map((all) => sought.filter((text) => all.includes(text)));
      expect(found).toEqual(stores.map(() => expected));
    },
    { timeout: 20_000, interval: 200 },
  );

const expectListed = (people: readonly Talker[], titles: readonly string[]) =>
  vi.waitFor(() => {
    for (const { space } of people)
      expect(
        space.catalog.tree
          .get()
          .notes.map(({ title }) => title)
          .sort(),
      ).toEqual(titles);
  }, eventually);

const expectFound = ({ space }: Talker, count: number) =>
  vi.waitFor(async () => {
    expect(await space.search(wordsAlone("Treasurer"))).toMatchObject({
      isReading: false,
      texts: { length: count },
    });
  }, eventually);

async function exported({ space }: Talker) {
  let all = "";
  await exportSpace(space, {
    async write(path, content) {
      all += `${path} ${typeof content === "string" ? content : ""}`;
    },
  });
  return all;
}

const shelved = ({ space }: Talker) => new DeviceFileStore(space.core.device.kv, space.tag).all();

it("erases a folder's names, tags, text, history, comments and files for members, the relay and a new member", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await noteOf(ana, "Plan", "sow beans");
  const folder = await ben.space.catalog.createFolder("Committee");
  const note = await noteOf(ben, "Contacts", secret, folder);
  const file = await attach(ben, note);
  const comments = await ben.space.comments.open(note);
  await comments.add("Ask the Treasurer", undefined);
  comments.drafts.keep(draftName.note, "unsent remark");
  comments.close();
  await idle(ana, ben);
  const history = await ana.space.history.open(note);
  await history.name(history.versions.get()[0]?.key ?? "", "First draft");
  history.close();
  await storeNoteHistory(ben.space.core, note, undefined);
  await expectFound(ben, 2);
  await ana.space.notes.rename(note, "Dismissal");
  await ana.space.catalog.tagNote(note, { add: ["misconduct"] });
  await ana.space.catalog.setNoteIcon(note, "gavel");
  const names = ["Committee", "Contacts", "Dismissal", "misconduct", "gavel"];
  const sought = [
    "sow beans",
    secret,
    "Treasurer",
    "First draft",
    "safe.txt",
    asText(file.key),
    ...names,
  ];
  await expectReadable([ana, ben], sought, sought);
  expect(await recoverableOnDevice(ben.space.core)).toContain("unsent remark");

  await destroy(await another(ana), folder);
  await expectReadable([ana, ben], [...sought, "treasurer", "unsent remark"], ["sow beans"]);
  await expectFound(ben, 0);
  expect(await shelved(ben)).toEqual([]);
  const cleo = await newcomer(world, "Cleo", ana);
  await expectListed([ana, ben, cleo], ["Plan"]);
  await expectReadable([cleo], sought, ["sow beans"]);
  expect(await exported(ana)).toContain("sow beans");
  expect(await exported(ana)).not.toMatch(/Treasurer|Contacts|Committee|safe/u);
  expect(JSON.stringify(await cleo.space.catalog.activity(100))).not.toMatch(/Contacts|Committee/u);
  await idle(ana, ben, cleo);
  expect((await compared(ana.space)).devices).toMatchObject([
    { verdict: "same" },
    { verdict: "same" },
  ]);
});

it("refuses permanent deletion by editors, outside the trash, and of built-in documents", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const note = await noteOf(ana, "Contacts", secret);
  await ana.channel.post("welcome");
  await expect(ana.space.deletion.request([note])).rejects.toThrow("in the trash");
  await expect(destroy(ben, note)).rejects.toThrow("Only an owner");
  for (const step of ["request", "confirm", "erase"] as const)
    await appendStep(ben.space.core, step, [note]);
  await appendStep(ana.space.core, "erase", Object.values({ ...ana.space.core.documents }));
  await idle(ana, ben);
  await expectListed([ana, ben], ["Contacts"]);
  await expectReadable([ana, ben], [secret, "welcome"], [secret, "welcome"]);
});

it("a permanently deleted folder stays erased despite an offline member's edit and restore, but their new note in it survives", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const folder = await ana.space.catalog.createFolder("Committee");
  const note = await noteOf(ana, "Contacts", secret, folder);
  await ana.space.catalog.trashNote(folder, true);
  await idle(ana, ben);
  await goOffline(ben);
  await ben.space.catalog.trashNote(folder, false);
  await write(ben, note, "late edit");
  await ben.space.notes.rename(note, "late title");
  await noteOf(ben, "Minutes", "sow beans", folder);
  await ana.space.deletion.request([folder]);
  await expectReadable([ana], [secret], []);
  await ben.tab.app.setOffline(false);
  await idle(ana, ben);
  await expectReadable([ana], [secret, "late edit", "late title", "sow beans"], ["sow beans"]);
  await expectReadable([ben], [secret, "sow beans"], ["sow beans"]);
  expect(await recoverableOnDevice(ben.space.core, true)).not.toMatch(/late edit|late title/u);
  await expectListed([ana, ben], ["Minutes"]);
});

it("keeps what a member wrote too late in a permanently deleted note as their private note, without the rest", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const note = await noteOf(ben, "Contacts", secret);
  const place = { space: ana.space.tag, note };
  const comment = async ({ space }: Talker, text: string) => {
    const comments = await space.comments.open(note);
    await comments.add(text, undefined);
    comments.close();
  };
  const list = (...items: string[]) =>
    new Element(
      "bulletList",
      {},
      items.map((text) => new Element("listItem", {}, [paragraph(text)])),
    );
  await append(ben, place, list("early item"));
  await comment(ben, "early remark");
  await idle(ana, ben, cleo);
  await write(cleo, note, "Cleo's line");
  await idle(ana, ben, cleo);
  for (const person of [ben, cleo]) await goOffline(person);
  await edit(ben, place, (now) => now.with(1, list("early item", "late item")));
  await append(ben, place, "late line");
  const file = await attachText(ben, place, "late file");
  await comment(ben, "late remark");
  // Its erasure also erases the dependencies that show what Ana had received.
  await write(ana, note, "Ana's line");
  await destroy(ana, note);
  await expectReadable([ana], [secret], []);
  for (const { tab } of [ben, cleo]) await tab.app.setOffline(false);
  await idle(ana, ben, cleo);

  const {
    tag,
    catalog: { notes },
  } = spaceOf(ben.tab, await ben.tab.app.conversations.onlyMe(place.space));
  expect(notes.get()).toMatchObject([{ title: "Contacts (late edits)" }]);
  const kept = { space: tag, note: notes.get()[0]!.id };
  expect(await linesOf(ben, kept)).toEqual(["late item", "late line", "late remark"]);
  expect(await fileText(ben, kept, file)).toBe("late file");
  const earlier = [secret, "early item", "early remark", "Cleo's line", "Ana's line"];
  await expectReadable([ben], earlier, []);
  await expectReadable([ana, cleo], [...earlier, "late line", "late remark", "Contacts"], []);
});

it("erases a removed member's late edit with its note, although nobody applied it", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const note = await noteOf(ana, "Contacts", "Shopping");
  await untilKept(ana.space, ben.space);
  await goOffline(ana);
  await ana.space.removeMember(ben.space.core.me);
  await write(ben, note, secret);
  await expect
    .poll(() => recoverableAtRelay(ben.space.core, relay.store), eventually)
    .toContain(secret);
  await ana.tab.app.setOffline(false);
  await expectReadable([ana], [secret], [secret]);
  const { log, head } = ben.space.core;
  const applied = (): number | undefined => ana.space.core.vector.get().get(log);
  expect(applied()).toBeLessThan(head.get());
  const before = applied();

  await destroy(ana, note);
  await expectReadable([ana], [secret], []);
  expect(applied()).toBe(before);
});

it("does not delete notes that were restored or moved out while the owner was offline", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const folder = await ana.space.catalog.createFolder("Committee");
  await noteOf(ana, "Contacts", secret, folder);
  const restored = await noteOf(ana, "Minutes", "sow beans", folder);
  const moved = await noteOf(ana, "Plan", "lift leeks", folder);
  await ana.space.catalog.trashNote(folder, true);
  await idle(ana, ben);
  await goOffline(ana);
  await ana.space.deletion.request([folder]);
  await expectListed([ana], []);
  await expectFound(ana, 0);
  expect(await exported(ana)).not.toContain(secret);
  expect(await ana.space.catalog.activity(100)).toEqual([]);
  await ben.space.catalog.trashNote(restored, false);
  await ben.space.catalog.moveNote(moved, undefined, "last");
  await idle(ben);
  await ana.tab.app.setOffline(false);
  await expectReadable(
    [ana, ben],
    [secret, "sow beans", "lift leeks"],
    ["sow beans", "lift leeks"],
  );
  await ben.space.catalog.trashNote(restored, true);
  await idle(ana, ben);
  await expectListed([ana, ben], ["Minutes", "Plan"]);
});

it("a note that a member restored from the trash is not erased by an owner who deleted it while cut off from the relay", async () => {
  const peers = (world.peers = new PeerHub());
  const [ana, ben] = await talking(world, "Ana", "Ben");
  world.peers = undefined;
  const cleo = await newcomer(world, "Cleo", ana);
  const restored = await noteOf(ana, "Minutes", "sow beans");
  const notes = [restored, await noteOf(ana, "Contacts", secret)];
  for (const note of notes) await ana.space.catalog.trashNote(note, true);
  await vi.waitUntil(() => peers.openChannels > 0, eventually);
  await idle(ana, ben, cleo);
  cleo.browser.ledTo = world.relayBeside(relay);
  relay.stop();
  await cleo.space.catalog.trashNote(restored, false);
  await cleo.space.core.untilSent(cleo.space.core.head.get());

  // The status can still report a relay when the peer's acknowledgement arrives.
  const status = vi.spyOn(ana.space.core.catchUp.isInSyncWithRelay, "get").mockReturnValue(true);
  await ana.space.deletion.request(notes);
  await expectListed([ana, ben], []);
  await vi.waitUntil(() => ana.space.sync.get().equal, eventually);
  await idle(ana, ben);
  expect(ana.space.core.rules.deletions.notesAt("request")).toEqual(notes);
  status.mockRestore();
  relay.start();
  for (const { tab } of [ana, ben]) tab.app.connectNow();
  await expectReadable([ana, ben, cleo], [secret, "sow beans"], ["sow beans"]);
  await expectListed([ana, ben, cleo], ["Minutes"]);
});

it("erases a deleted note's attachment even if an SDK document mentions it, and keeps that document", async () => {
  const [ana] = await talking(world, "Ana");
  const note = await noteOf(ana, "Contacts", secret);
  const file = await attach(ana, note);
  await planText(ana.space, nameOfObject(file));
  await destroy(ana, note);
  await expectReadable([ana], [secret, asText(file.key)], []);
  await expectListed([ana], []);
  expect(await planText(ana.space)).toBe(nameOfObject(file));
});

it.each(["online", "offline"])(
  "keeps a deleted note's attachment until a duplicate of the note, made %s, is deleted too",
  async (how) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const note = await noteOf(ben, "Contacts", secret);
    const file = await attach(ben, note);
    await idle(ana, ben);
    if (how === "offline") await goOffline(ben);
    const copy = (await ben.space.notes.duplicate(note, "Copy")) ?? note;
    await write(ana, note, "original only");
    await idle(ana, ben);
    await destroy(ana, note);
    await expectReadable([ana], ["original only"], []);
    await ben.tab.app.setOffline(false);
    await untilKept(ben.space, ana.space);
    await idle(ana, ben);
    await expectReadable([ana, ben], ["original only", asText(file.key)], [asText(file.key)]);
    expect(await new NoteFiles(ana.space.core, copy).find(nameOfObject(file))).toMatchObject({
      object: file,
    });
    expect(await shelved(ben)).toHaveLength(1);
    await destroy(ana, copy);
    await expectReadable([ana, ben], [asText(file.key)], []);
    expect(await shelved(ben)).toEqual([]);
  },
);

it("erases a note at once although a device that never listed its features is away, and on that device when it returns", async () => {
  const silent = vi.spyOn(OwnRegisterStore.prototype, "setItems").mockReturnValue(false);
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const note = await noteOf(ana, "Contacts", secret);
  await idle(ana, ben);
  await goOffline(ben);
  await write(ben, note, "unsent edit");
  ben.browser.closeAll();
  await destroy(ana, note);
  await expectReadable([ana], [secret], []);

  silent.mockRestore();
  const updated = await another(ben);
  await updated.tab.app.setOffline(false);
  await expectReadable([updated, ana], [secret], []);
  await idle(updated, ana);
  await expectReadable([ana], ["unsent edit"], []);
  expect(await recoverableOnDevice(updated.space.core, true)).not.toContain("unsent edit");
});

/** Leaves a device's deletions confirmed but not erased, as if it closed between these steps. */
function stopAfterConfirming({ space }: Talker) {
  const { deletions } = space.core.rules;
  const notesAt = deletions.notesAt.bind(deletions);
  vi.spyOn(deletions, "notesAt").mockImplementation((...steps: DeletionStep[]) =>
    steps.join() === "confirm" ? [] : notesAt(...steps),
  );
}

it("hides a note whose deletion is only confirmed, and erases it when the owner's device starts again", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  stopAfterConfirming(ana);
  await destroy(ana, await noteOf(ana, "Contacts", secret));
  await expect.poll(() => ben.space.catalog.changed.get(), eventually).toMatchObject({ notes: [] });
  await idle(ana, ben);
  await expectFound(ben, 0);
  await expectReadable([ana], [secret], [secret]);
  ana.browser.closeAll();
  await expectReadable([await another(ana), ben], [secret], []);
});

it.each(["before", "after"])(
  "a note's permanent deletion stands only if it finished before the owner's demotion arrived (demotion arrives %s)",
  async (when) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const note = await noteOf(ana, "Contacts", secret);
    await ana.space.setRole(ben.space.core.me, "owner");
    await vi.waitFor(
      () => expect(ben.space.core.record.get().seeds.role).toBe("owner"),
      eventually,
    );
    await idle(ana, ben);
    const away = when === "before" ? ben : ana;
    await goOffline(away);
    await destroy(ben, note);
    if (when === "after") await expectReadable([ben], [secret], []);
    await ana.space.setRole(ben.space.core.me, "editor");
    await idle(ana, ben);
    await away.tab.app.setOffline(false);
    await vi.waitFor(() => expect(ben.space.deletion.isAllowed.get()).toBe(false), eventually);
    await idle(ana, ben);
    await expectListed([ana, ben], when === "before" ? ["Contacts"] : []);
    await expectReadable([ana, ben], [secret], when === "before" ? [secret] : []);
  },
);

it("returns notes to the trash if the owner who is deleting them is demoted before they are erased", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const folder = await ana.space.catalog.createFolder("Committee");
  const note = await noteOf(ana, "Draft", secret, folder);
  await ana.space.catalog.renameNote(note, "Contacts");
  await ana.space.catalog.tagNote(note, { add: ["old", "people"] });
  await ana.space.catalog.tagNote(note, { remove: ["old"] });
  await ana.space.setRole(ben.space.core.me, "owner");
  await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"), eventually);
  await idle(ana, ben);
  await goOffline(ana);
  stopAfterConfirming(ben);
  await destroy(ben, folder);
  await expect.poll(() => ben.space.catalog.changed.get(), eventually).toMatchObject({ notes: [] });
  await idle(ben);
  await ana.space.setRole(ben.space.core.me, "editor");
  await ana.tab.app.setOffline(false);
  await expectListed([ben, ana], ["Committee", "Contacts"]);
  expect(ben.space.catalog.notes.get()).toMatchObject([
    { id: note, trashed: true, tags: ["people"], createdBy: ana.space.core.me },
  ]);

  await ana.space.catalog.trashNote(folder, false);
  expect(ana.space.catalog.notes.get()).toMatchObject([{ trashed: false }]);
  await idle(ana, ben);
  await expectReadable([ana, ben], [secret], [secret]);
  await destroy(ana, folder);
  await expectReadable([ana, ben], [secret], []);
  await expectListed([ana, ben], []);
});

/** Ana is offline and has just ended the write access of Ben, an owner. */
async function cutOff(ana: Talker, ben: Talker, how: string) {
  await ana.space.setRole(ben.space.core.me, "owner");
  await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"), eventually);
  await idle(ana, ben);
  await goOffline(ana);
  if (how === "removed") await ana.space.removeMember(ben.space.core.me);
  else await ana.space.setRole(ben.space.core.me, "reader");
}

const settle = () => new Promise((done) => setTimeout(done, 20_000));

async function shown({ space }: Talker, note: DocumentId) {
  const [open, comments, history] = await Promise.all([
    space.notes.open(note),
    space.comments.open(note),
    space.history.open(note),
  ]);
  await new Promise((done) => setTimeout(done, 500));
  const state = {
    text: open.doc.getXmlFragment(open.fragment).toJSON(),
    comments: comments.threads.get().flatMap(({ messages }) => messages.map(({ text }) => text)),
    versions: history.versions.get().map(({ name, people }) => [name, people.length]),
  };
  comments.close();
  history.close();
  await open.close();
  return state;
}

it.each([
  ["removed", "reader"],
  ["made a reader", "reader"],
  ["removed", "editor"],
] as const)(
  "a note permanently deleted by an owner who had just been %s comes back, also for an online %s",
  async (how, role) => {
    const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
    const note = await noteOf(cleo, "Contacts", secret);
    await idle(ana, ben, cleo);
    world.aheadMs += 3_600_000;
    const file = await attach(ben, note);
    const comments = await cleo.space.comments.open(note);
    for (const text of ["Ask Dora", "Regretted"]) await comments.add(text, undefined);
    await settle();
    const thread = comments.threads.get()[1]!;
    comments.remove(thread, thread.messages[0]!.key);
    await destroy(ana, await noteOf(ana, "Old", "discarded"));
    await settle();
    comments.close();
    if (role === "reader") await ana.space.setRole(cleo.space.core.me, role);
    await cutOff(ana, ben, how);
    await write(ana, note, "written offline");
    const before = await shown(ana, note);
    expect(before.comments).toContain("Ask Dora");
    expect(before.versions.length).toBeGreaterThan(1);
    await destroy(ben, note);
    await expectReadable([ben, cleo], [secret, "Ask Dora"], []);

    await ana.tab.app.setOffline(false);
    await settle();
    const dan = await newcomer(world, "Dan", ana);
    await settle();
    for (const person of [ana, cleo, dan]) {
      // An editor makes the late changes count, including the move to the trash.
      expect(person.space.catalog.notes.get()).toMatchObject([
        { id: note, trashed: role === "editor" },
      ]);
      expect(await shown(person, note)).toEqual(before);
      expect(await new NoteFiles(person.space.core, note).find(nameOfObject(file))).toBeDefined();
    }
    await expectReadable([ana, cleo, dan], [secret, "Regretted", "discarded"], [secret]);
    const { devices } = await compared(ana.space);
    const others = devices.filter(({ replica }) => replica !== ben.space.core.replica);
    expect(others.map(({ verdict }) => verdict)).toEqual(["same", "same"]);

    await ana.space.setRole(ben.space.core.me, "editor");
    await settle();
    ben.tab.app.connectNow();
    await settle();
    for (const person of [ana, ben]) expect(await shown(person, note)).toEqual(before);
    await destroy(ana, note);
    await expectReadable([ana, ben, cleo, dan], [secret], []);
  },
  600_000,
);

it("restoring a note that a removed owner erased also creates a copy, which holds an edit that the restoring owner had not seen", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const note = await noteOf(ana, "Contacts", secret);
  await cutOff(ana, ben, "removed");
  await write(cleo, note, "unknown to Ana");
  await idle(ben, cleo);
  await goOffline(cleo);
  await destroy(ben, note);
  await expectReadable([ben], [secret], []);
  for (const { tab } of [ana, cleo]) {
    await tab.app.setOffline(false);
    await settle();
  }
  await expectListed([ana, cleo], ["Contacts", "Contacts"]);
  expect(await exported(ana)).toContain("unknown to Ana");
  await write(cleo, note, "afterwards");
  await idle(ana, cleo);
  expect((await shown(ana, note)).text).toMatch(/Treasurer.*afterwards/);
}, 600_000);

it("a restored note has the comments that the restoring owner had not seen, and not those deleted meanwhile", async () => {
  const [ana, ben, cleo, dan] = await talking(world, "Ana", "Ben", "Cleo", "Dan");
  const note = await noteOf(ana, "Contacts", secret);
  await idle(ana, cleo, dan);
  const [cleos, dans] = [await cleo.space.comments.open(note), await dan.space.comments.open(note)];
  await dans.add("Regretted", undefined);
  await settle();
  await cutOff(ana, ben, "removed");
  const [regretted] = dans.threads.get();
  dans.remove(regretted!, regretted!.messages[0]!.key);
  await settle();
  for (const text of ["Ask Dora", "Withdrawn"]) await cleos.add(text, undefined);
  await settle();
  const [asked, withdrawn] = cleos.threads.get();
  await cleos.answer(asked!, "Or Emil");
  await cleos.edit(asked!.messages[0]!.key, "Ask Dora first");
  cleos.remove(withdrawn!, withdrawn!.messages[0]!.key);
  await settle();
  for (const comments of [cleos, dans]) comments.close();
  await goOffline(cleo);
  await destroy(ben, note);
  await expectReadable([ben, dan], [secret, "Ask Dora"], []);

  for (const { tab } of [ana, cleo]) {
    await tab.app.setOffline(false);
    await settle();
  }
  const eve = await newcomer(world, "Eve", ana);
  await settle();
  for (const { space } of [ana, cleo, dan, eve]) {
    const comments = await space.comments.open(note);
    await settle();
    const threads = comments.threads.get().map(({ messages }) => messages.map(({ text }) => text));
    expect(threads).toEqual([["Ask Dora first", "Or Emil"]]);
    comments.close();
  }
  await expectReadable([ana, cleo, dan, eve], ["Regretted", "Withdrawn"], []);
}, 600_000);

it("a note erased by a removed owner is restored, also for members who joined from an earlier or later snapshot", async () => {
  const { ana, ben: cleo, note } = await withSnapshot();
  const ben = await newcomer(world, "Bob", ana);
  const dan = await newcomer(world, "Dan", ana);
  const { text, comments } = await shown(ana, note);
  await cutOff(ana, ben, "removed");
  await destroy(ben, note);
  await settle();
  for (const { space } of [cleo, dan])
    expect(await recoverableOnDevice(space.core)).not.toContain(secret);
  await ana.tab.app.setOffline(false);
  await settle();
  world.snapshots = { ...eager, worthEntries: 5 };
  const eve = await newcomer(world, "Eve", ana);
  for (let count = 0; count < 12; count++) await ana.channel.post("filler");
  await settle();
  for (const person of [ana, cleo, dan, eve]) {
    expect(await shown(person, note)).toMatchObject({ text, comments });
    expect(person.tab.app.troubles.get()).toEqual([]);
  }
}, 600_000);

it("a note erased by a removed owner comes back as a copy if the restoring device has it only from a snapshot", async () => {
  const { ana, note } = await withSnapshot();
  const ben = await newcomer(world, "Bob", ana);
  world.snapshots = { ...eager, worthEntries: 5 };
  const phone = await alsoOn(world, ana);
  await cutOff(ana, ben, "removed");
  await goOffline(phone);
  await destroy(ben, note);
  await settle();
  // Only the phone acts on the removal.
  vi.spyOn(ana.space.core.rules.deletions, "mayDelete", "get").mockReturnValue(false);
  await ana.tab.app.setOffline(false);
  await settle();
  await phone.tab.app.setOffline(false);
  await settle();
  const [copy, ...others] = ana.space.catalog.notes.get();
  expect([copy!.id === note, others]).toEqual([false, []]);
  expect((await shown(ana, copy!.id)).text).toContain(secret);
}, 600_000);

it("a note erased by a removed owner comes back as a copy if the relay skips the supplied entries", async () => {
  // A store skips the bodies that would make a batch too large.
  vi.spyOn(relay.store, "restoreBodies").mockResolvedValue();
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await ana.space.setRole(cleo.space.core.me, "reader");
  const folder = await ben.space.catalog.createFolder("Committee");
  const note = await noteOf(ben, "Contacts", secret, folder);
  const file = await attach(ben, note);
  const trashed = await noteOf(ana, "Old", "discarded");
  await ana.space.catalog.trashNote(trashed, true);
  await cutOff(ana, ben, "removed");
  await write(ana, note, "written offline");
  await ana.space.catalog.createNote("Phones", { parent: note });
  await ben.space.catalog.createNote("Late");
  for (const each of [folder, trashed]) await destroy(ben, each);
  await expectReadable([ben, cleo], [secret, "discarded"], []);

  await ana.tab.app.setOffline(false);
  await expect.poll(() => ana.space.catalog.deleted.get().size, eventually).toBe(3);
  const dan = await newcomer(world, "Dan", ana);
  await expectListed([ana, cleo, dan], ["Committee", "Contacts", "Old", "Phones"]);
  for (const person of [ana, cleo, dan]) {
    expect(await exported(person)).toMatch(/Treasurer 555 0142.*written offline/s);
    const tree = person.space.catalog.tree.get();
    const { id } = tree.childrenOf(tree.notes.find(({ kind }) => kind === "folder")!.id)[0]!;
    expect(tree.childrenOf(id)).toMatchObject([{ title: "Phones" }]);
    const found = await new NoteFiles(person.space.core, id).find(nameOfObject(file));
    expect(found).toMatchObject({ object: file });
  }
  expect(dan.space.catalog.notes.get().filter((row) => row.trashed)).toMatchObject([
    { title: "Old" },
  ]);
  await idle(ana, cleo, dan);
  const { devices } = await compared(ana.space);
  const others = devices.filter(({ replica }) => replica !== ben.space.core.replica);
  expect(others.map(({ verdict }) => verdict)).toEqual(["same", "same"]);

  await ana.space.setRole(ben.space.core.me, "editor");
  await expectListed([ana, dan], ["Committee", "Contacts", "Late", "Old", "Phones"]);
  await idle(ana, dan);
  await expectReadable([ana, dan], [secret], [secret]);
});

it("keeps notes and messages that an owner deleted after being removed, if the relay has not erased them", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const note = await noteOf(ana, "Contacts", secret);
  const trashed = await noteOf(ana, "Old", "discarded");
  await ana.space.catalog.trashNote(trashed, true);
  await ana.channel.post("Hello");
  await cutOff(ana, ben, "removed");
  const dropBodies = vi.spyOn(relay.store, "dropBodies").mockResolvedValue();
  for (const each of [note, trashed]) await destroy(ben, each);
  ben.channel.remove(ben.channel.messages.get()[0]!.key);
  await new Promise((done) => setTimeout(done, 30_000));
  expect(dropBodies).toHaveBeenCalled();
  await ana.tab.app.setOffline(false);
  await new Promise((done) => setTimeout(done, 30_000));
  expect(ana.space.catalog.deleted.get().size).toBe(0);
  expect(ana.channel.messages.get()).toMatchObject([{ text: "Hello" }]);
  await expectListed([ana], ["Contacts", "Old"]);
});

it("does not delete a note that entered the folder after the confirmation opened", async () => {
  const [ana] = await talking(world, "Ana");
  const folder = await ana.space.catalog.createFolder("Committee");
  const shown = [folder, await noteOf(ana, "Contacts", secret, folder)];
  await noteOf(ana, "Minutes", "sow beans", folder);
  await ana.space.catalog.trashNote(folder, true);
  await ana.space.deletion.request(shown, { recursive: false });
  await idle(ana);
  await expectListed([ana], ["Minutes"]);
  await expectReadable([ana], [secret, "sow beans"], ["sow beans"]);
});

it("an owner's offline deletion of a note is cancelled if someone restored the note meanwhile, even if the note list fails to reload", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const note = await noteOf(ana, "Contacts", secret);
  await ana.space.catalog.trashNote(note, true);
  await idle(ana, ben);
  await goOffline(ana);
  await ana.space.deletion.request([note]);
  await ben.space.catalog.trashNote(note, false);
  await idle(ben);
  vi.spyOn(CatalogEngine.prototype, "pull").mockRejectedValue(new Error("unreadable"));
  vi.spyOn(ana.space.core.device.troubles, "storage").mockReturnValue();
  await ana.tab.app.setOffline(false);
  const { deletions } = ana.space.core.rules;
  await vi.waitFor(() => expect(deletions.notesAt("request")).toEqual([]), eventually);
  expect(deletions.notesAt("confirm", "erase")).toEqual([]);
});

it("deleting a folder does not erase channels or comments that a member disguised as notes in it", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const comments = commentsOn(
    ana.space.core.device.suite,
    await ana.space.catalog.createNote("Plan"),
  );
  const ids = [comments, await ana.space.catalog.createChannel("seeds")];
  const parent = await ben.space.catalog.createFolder("Scraps");
  await ben.space.catalog.createNotes(ids.map((id) => ({ id, title: "Scrap", parent })));
  await expectListed([ana], ["Plan", "Scrap", "Scrap", "Scraps"]);
  await destroy(ana, parent);
  const { deletions } = ben.space.core.rules;
  await vi.waitFor(() => expect(deletions.notesAt("erase")).toContain(parent), eventually);
  expect([...deletions.byNote.get().keys()]).toEqual([parent]);
  await expectListed([ana, ben], ["Plan"]);
});

it("a demoted owner can finish erasing their own trashed note, but cannot erase another's note, a channel or a note in use", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const note = await noteOf(ana, "Contacts", secret);
  const channel = await ana.space.catalog.createChannel("seeds");
  const own = await ben.space.catalog.createNote("Draft");
  const inUse = await ben.space.catalog.createNote("Plan");
  await ana.space.catalog.trashNote(note, true);
  await ben.space.catalog.trashNote(own, true);
  for (const role of ["owner", "editor"] as const) {
    await ana.space.setRole(ben.space.core.me, role);
    await vi.waitFor(() => expect(ben.space.core.record.get().seeds.role).toBe(role), eventually);
    await idle(ana, ben, cleo);
  }
  for (const [person, document] of [
    [cleo, note],
    [ben, channel],
    [ben, inUse],
    [ben, own],
  ] as const) {
    await write(person, document, "withdrawn");
    await idle(ana, person);
    const { device, tag, log: replica } = person.space.core;
    const seq = (await device.models.document(tag, document)).updates.at(-1)?.id.seq ?? 0;
    const hashes = await device.store.hashes(tag, replica, seq, seq);
    await queueRelayErasure(
      device.kv,
      tag,
      hashes.map((hash) => ({ replica, seq, hash })),
    );
    await goOffline(person);
    await person.tab.app.setOffline(false);
  }
  await vi.waitFor(async () => {
    expect(await recoverableAtRelay(ana.space.core, relay.store)).not.toContain("withdrawn");
  }, eventually);
  await appendStep(ben.space.core, "erase", [note, channel, inUse, own]);
  const { deletions } = ana.space.core.rules;
  await vi.waitFor(() => expect(deletions.notesAt("erase")).toContain(own), eventually);
  expect(deletions.notesAt("erase")).toEqual([own]);
});

it("any participant in a private conversation can permanently delete one of its notes", async () => {
  const [ana, ben] = await conversationOf("private", ...(await talking(world, "Ana", "Ben")));
  const note = await noteOf(ana, "Contacts", secret);
  await expectReadable([ana, ben], [secret], [secret]);
  await destroy(ben, note);
  await expectReadable([ana, ben], [secret, "hello"], ["hello"]);
});

it("erases a note that only its author can see", async () => {
  const [ana] = await talking(world, "Ana");
  const own = {
    ...ana,
    space: spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag)),
  };
  const note = await noteOf(own, "Contacts", secret);
  await expectReadable([own], [secret], [secret]);
  await destroy(own, note);
  await expectReadable([own], [secret], []);
});

it("never gives an imported note the id of a deleted one", async () => {
  const [ana] = await talking(world, "Ana");
  const { core, catalog } = ana.space;
  const id = new EarlierNotes(core, catalog).newId("Chutney.md");
  await appendStep(core, "erase", [id]);
  vi.spyOn(catalog, "newNoteId").mockReturnValueOnce(id);
  expect(new EarlierNotes(core, catalog).newId("Chutney.md")).not.toBe(id);
});

/** Ana has published a snapshot and a history with the note. */
async function withSnapshot() {
  world.snapshots = { ...eager, publishEntries: 12 };
  const [ana] = await talking(world, "Ana");
  const note = await noteOf(ana, "Contacts", secret);
  world.aheadMs += 600_000;
  await write(ana, note, "second version");
  await (await ana.space.comments.open(note)).add(secret, undefined);
  for (let count = 0; count < 12; count++) await ana.channel.post("filler");
  const { board, replica } = ana.space.core;
  await vi.waitFor(() => expect(board.pasts.get(replica)?.index).toBeDefined(), eventually);
  world.snapshots = { ...eager, worthEntries: 5 };
  const ben = await newcomer(world, "Ben", ana);
  const heads = await ben.space.core.device.store.heads(ana.space.tag);
  expect(heads.some(({ from }) => from > 1)).toBe(true);
  await expectReadable([ana, ben], [secret], [secret]);
  world.snapshots = eager;
  return { ana, ben, note };
}

it("erases a deleted note from snapshots, and a new member who never saw the note verifies the new snapshot", async () => {
  const { ana, ben, note } = await withSnapshot();
  await destroy(ana, note);
  await expectReadable([ana, ben], ["filler", secret, "Contacts"], ["filler"]);
  const cleo = await newcomer(world, "Cleo", ana);
  const notice = ({ space }: Talker) => ana.space.core.board.notices.get(space.core.replica);
  await vi.waitFor(() => {
    const digest = notice(ana)?.published?.digest;
    expect(notice(cleo)?.verdicts).toContainEqual({ digest, agrees: true });
  }, eventually);
  const verdicts = [ben, cleo].flatMap((each) => notice(each)?.verdicts ?? []);
  expect(verdicts.filter(({ agrees }) => !agrees)).toEqual([]);
}, 60_000);

it("a deleted note is erased from the snapshot of a member who is now read-only", async () => {
  serveStorage(world, relay);
  world.snapshots = { ...eager, publishEntries: 40 };
  const [ana] = await talking(world, "Ana", "Cleo");
  const note = await noteOf(ana, "Contacts", secret);
  world.snapshots = { ...eager, publishEntries: 12 };
  const ben = await newcomer(world, "Ben", ana);
  for (let count = 0; count < 12; count++) await ana.channel.post("filler");
  const { board } = ana.space.core;
  await expect
    .poll(() => board.notices.get(ben.space.core.replica)?.published, eventually)
    .toBeDefined();
  await ana.space.setRole(ben.space.core.me, "reader");
  await expect.poll(() => ben.space.core.mayOnlyRead, eventually).toBe(true);
  await destroy(ana, note);
  await expectReadable([ana, ben], ["filler", secret, "Contacts"], ["filler"]);
}, 60_000);

it("an owner who joined from a snapshot erases a note at the relay, also from an absent device's snapshot and history", async () => {
  serveStorage(world, relay);
  const { ana, ben, note } = await withSnapshot();
  const { core } = ben.space;
  await ana.space.setRole(core.me, "owner");
  await vi.waitFor(() => expect(core.record.get().seeds.role).toBe("owner"), eventually);
  await goOffline(ana);
  await destroy(ben, note);
  await expectReadable([ben], ["filler", secret, "Contacts"], ["filler"]);

  world.snapshots = { ...eager, worthEntries: 5 };
  const cleo = await newcomer(world, "Cleo", ben);
  const heads = await cleo.space.core.device.store.heads(core.tag);
  expect(heads.some(({ from }) => from > 1)).toBe(true);
  await ana.tab.app.setOffline(false);
  await expectReadable([ana, ben, cleo], ["filler", secret, "Contacts"], ["filler"]);
}, 60_000);
