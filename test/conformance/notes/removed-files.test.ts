/** A file that was removed from a note is erased once no kept version has it. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { type AttachedFile, encodeFile } from "@skein/shared/chat/file.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { memoryFile } from "@skein/client/model/import/note-source.ts";
import { NoteFiles } from "@skein/client/runtime/files/note-files.ts";
import {
  another,
  compared,
  eventually,
  type Talker,
  talking,
  untilAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { hashOf, looked } from "../../support/attachments.ts";
import { idle, newcomer } from "../../support/chatting.ts";
import { asText, recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";

const hourMs = 3_600_000;
let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
  serveStorage(world, relay);
  // The versions of one test fall into one slot of the history.
  world.aheadMs += 28 * dayMs - (world.env.clock.now() % (28 * dayMs));
});
afterEach(() => world.end());

async function stored({ space }: Talker, name: string): Promise<AttachedFile> {
  const files = await space.files();
  const object = await files.keep(new Blob(["scan"]), () => {}, new AbortController().signal);
  const file = { name, object, preview: undefined };
  await files.say([file]);
  return file;
}

/** Replaces the note's text. */
async function show({ space }: Talker, note: DocumentId, ...files: AttachedFile[]) {
  const open = await space.notes.open(note);
  const text = open.doc.getXmlFragment(open.fragment);
  const elements = files.map(({ object }) => {
    const element = new Y.XmlElement("file");
    element.setAttribute("file", nameOfObject(object));
    return element;
  });
  open.doc.transact(() => {
    text.delete(0, text.length);
    text.push([new Y.XmlElement("paragraph"), ...elements]);
  });
  await open.close();
}

async function noteWith(person: Talker, ...files: AttachedFile[]): Promise<DocumentId> {
  const note = await person.space.catalog.createNote("Papers");
  await new NoteFiles(person.space.core, note).attach(files);
  await show(person, note, ...files);
  return note;
}

async function passDays(days: number, ...people: Talker[]) {
  for (let day = 0; day < days; day++) {
    world.aheadMs += dayMs + hourMs;
    for (const { space } of people) space.network.syncNow();
    await sleep(12_000);
    await idle(...people);
  }
}

/** The names of the files whose key is on the device, or at the relay. */
async function readable(files: AttachedFile[], { space }: Talker, where?: "relay") {
  const all = await (where
    ? recoverableAtRelay(space.core, relay.store)
    : recoverableOnDevice(space.core));
  return files
    .filter(({ name, object }) => all.includes(asText(object.key)) || all.includes(name))
    .map(({ name }) => name);
}

it("erases a removed file from members, the relay, snapshots and newcomers, and keeps those that a version or another note has", async () => {
  world.snapshots = { ...snapshotPolicy, idleAfterMs: 100, spreadMs: 0, publishEntries: 8 };
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const all: AttachedFile[] = [];
  for (const name of ["passport", "shown", "pasted", "named", "earlier"])
    all.push(await stored(ben, `${name}.pdf`));
  const [passport, shown, pasted, named, earlier] = all;
  const note = await noteWith(ben, named);
  await idle(ana, ben);
  const history = await ben.space.history.open(note);
  await history.name(history.versions.get()[0].key, "Signed");
  history.close();
  await new NoteFiles(ben.space.core, note).attach([passport, shown, pasted]);
  await show(ben, note, passport, shown, pasted);
  const [other, changed] = [await noteWith(ben), await noteWith(ben, earlier)];
  world.aheadMs += 600_000;
  await show(ben, note, shown);
  await show(ben, other, pasted);
  world.aheadMs += hourMs;
  await show(ben, changed);
  await vi.waitFor(
    () => expect(ana.space.core.board.snapshots.size).toBeGreaterThan(0),
    eventually,
  );

  await passDays(1, ana, ben);
  expect(await readable(all, ana, "relay")).toContain("passport.pdf");
  await passDays(1, ana, ben);
  world.snapshots = { ...world.snapshots, worthEntries: 5 };
  const cleo = await newcomer(world, "Cleo", ana);
  await idle(ana, ben, cleo);
  const kept = ["shown.pdf", "pasted.pdf", "named.pdf", "earlier.pdf"];
  for (const person of [ana, ben, cleo]) expect(await readable(all, person)).toEqual(kept);
  expect(await readable(all, ana, "relay")).toEqual(kept);
  expect(await new DeviceFileStore(ben.space.core.device.kv, ben.space.tag).all()).toHaveLength(4);
  expect(await looked(cleo.space, pasted)).toBe(hashOf(Buffer.from("scan")));
  expect((await compared(ana.space)).devices).toMatchObject([
    { verdict: "same" },
    { verdict: "same" },
  ]);

  // The history keeps one version a day after a week, and the relay deletes unused chunks after 30 days.
  world.aheadMs += 30 * dayMs;
  await passDays(2, ana, ben, cleo);
  expect(await readable(all, ana, "relay")).toEqual(kept.slice(0, 3));
  expect(await relay.store.blob(ana.space.tag, passport.object.chunks[0])).toBeUndefined();
});

it("keeps a file that an offline member put back while it was erased", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const file = await stored(ana, "passport.pdf");
  const note = await noteWith(ana, file);
  await idle(ana, ben);
  await ben.tab.app.setOffline(true);
  await untilAlone(ben);
  const copy = await noteWith(ben);
  await show(ben, copy, file);
  await show(ana, note);
  await passDays(2, ana);
  expect(await readable([file], ana, "relay")).toEqual([]);

  await ben.tab.app.setOffline(false);
  await passDays(2, ana, ben);
  const found = await new NoteFiles(ana.space.core, copy).find(nameOfObject(file.object));
  expect(found).toEqual(file);
  expect(await looked((await another(ana)).space, file)).toBe(hashOf(Buffer.from("scan")));
});

it("erases one of an import's files, also if an earlier version wrote them into one entry", async () => {
  const [ana] = await talking(world, "Ana");
  const { core } = ana.space;
  const files = Object.entries({ "A.md": "![[a.pdf]] ![[b.pdf]]", "a.pdf": "a", "b.pdf": "b" }).map(
    ([path, text]) => memoryFile(path, new Blob([text])),
  );
  const options = { signal: new AbortController().signal, onProgress: () => {}, fileBytesMax: 99 };
  await ana.space.importNotes({ name: "Vault", files, leftOut: [] }, options);
  await idle(ana);
  const entries = await core.device.queries.files(
    core.tag,
    ana.space.catalog.notes.get().find(({ title }) => title === "A")!.id,
    0,
    1e9,
  );
  expect(entries.map(({ id }) => id.index)).toEqual([0, 0]);

  const [first, second] = [await stored(ana, "first.pdf"), await stored(ana, "second.pdf")];
  const note = await ana.space.catalog.createNote("Old");
  await core.append(note, () =>
    [first, second].map((file) => encodeFile({ ...file, back: 1, standsIn: false })),
  );
  await show(ana, note, second);
  await passDays(2, ana);
  const ben = await newcomer(world, "Ben", ana);
  await idle(ana, ben);
  const known = new NoteFiles(ben.space.core, note);
  const found = await Promise.all(
    [first, second].map(({ object }) => known.find(nameOfObject(object))),
  );
  expect(found).toEqual([undefined, second]);
});
