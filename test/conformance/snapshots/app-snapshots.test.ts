/**
 * Snapshots between whole apps. One browser creates a snapshot of notes, channels and settings,
 * another confirms it, and a new member loads it.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import { decodeManifest } from "@skein/shared/device/snapshot/manifest.ts";
import type { SnapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { SnapshotStore } from "@skein/shared/device/snapshot/stored-snapshots.ts";
import { Session } from "@skein/shared/sync/session.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { SpaceSearch } from "@skein/client/runtime/search/space-search.ts";
import { compared, spaceOf, untilKept, wordsAlone } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const minuteMs = 60_000;
const eventually = { timeout: 20_000, interval: 20 };
const eager: SnapshotPolicy = {
  worthEntries: 60,
  decideWithinMs: 5_000,
  idleAfterMs: 300,
  publishEntries: 60,
  spreadMs: 0,
  stepEntries: 50,
  witnesses: 1,
  replayEntriesMax: 10_000,
  renewEveryMs: 3_600_000,
  pruneEntries: 1_000_000,
  againAfterMs: 500,
};

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.snapshots = eager;
  world.relay();
});
afterEach(() => world.end());

async function link(space: Space): Promise<string> {
  const options = { role: "editor", expiresMs: undefined, uses: undefined } as const;
  const made = await vi.waitFor(async () => {
    const invite = await space.createInvite(options);
    if (invite.kind !== "link") throw new Error(invite.detail);
    return invite;
  }, eventually);
  return made.url;
}

async function joined(name: string, url: string) {
  const browser = world.browser(name);
  const tab = await browser.tab();
  await tab.app.introduce(name);
  const tag = await tab.app.join(url);
  if (typeof tag !== "string") throw new Error(tag.reason);
  return { browser, tab, space: spaceOf(tab, tag) };
}

const textOf = (note: OpenNote): string => note.doc.getXmlFragment(note.fragment).toJSON();

async function write(space: Space, title: string, words: readonly string[]): Promise<DocumentId> {
  const id = await space.catalog.createNote(title);
  const note = await space.notes.open(id);
  const text = new Y.XmlText();
  note.doc.getXmlFragment(note.fragment).push([text]);
  for (const word of words) text.insert(text.length, `${word} `);
  await note.close();
  return id;
}

const published = (space: Space) =>
  [...space.core.board.notices.values()].flatMap((notice) => notice.published ?? []);

async function manifestOf({ core, tag }: Space) {
  const { kv, suite } = core.device;
  const plain = await new SnapshotStore(kv, tag).checkpoint();
  const manifest = plain && decodeManifest(suite, tag, plain);
  if (manifest === undefined || isMalformed(manifest)) throw new Error("no checkpoint");
  return manifest;
}

it("a snapshot gives a new member all notes, messages and members, and syncing continues from it", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const url = await link(space);
  const ben = await joined("Ben", url);

  const roses = await write(space, "Roses", ["red", "white", "climbing"]);
  await vi.waitFor(() => expect(ben.space.catalog.notes.get()).toHaveLength(1), eventually);
  const his = await ben.space.notes.open(roses);
  await vi.waitFor(() => expect(textOf(his)).toContain("climbing"), eventually);
  world.aheadMs += 10 * minuteMs;
  his.doc.getXmlFragment(his.fragment).push([new Y.XmlText("thorns")]);
  await his.close();
  const beans = await write(space, "Beans", ["runner", "broad"]);
  const general = await space.chat.open(space.core.documents.general);
  for (let at = 0; at < 80; at++) await general.post(`message ${at}`);
  const [reacted, pinned] = await vi.waitFor(() => {
    const [one, other] = general.messages.get();
    if (one === undefined || other === undefined) throw new Error("not there yet");
    return [one, other];
  }, eventually);
  await general.react(reacted.key, "🌱", true);
  await general.pin(pinned.key, true);
  const talk = await space.catalog.createChannel("talk");
  await (await ben.space.chat.open(talk)).post("here, too");
  // Both may decide at once that a snapshot is due. Each confirms the other's.
  await vi.waitFor(() => expect(published(ben.space).length).toBeGreaterThan(0), eventually);
  const verdicts = () =>
    [...space.core.board.notices.values()].flatMap((notice) => notice.verdicts);
  await vi.waitFor(() => expect(verdicts().length).toBeGreaterThan(0), eventually);
  expect(verdicts().every(({ agrees }) => agrees)).toBe(true);

  const cleo = await joined("Cleo", url);
  await vi.waitFor(
    () => expect(cleo.space.sync.get()).toMatchObject({ equal: true, coming: 0 }),
    eventually,
  );
  const heads = await cleo.space.core.device.store.heads(cleo.space.tag);
  expect(heads.filter(({ from }) => from > 1).length).toBeGreaterThan(0);
  await vi.waitFor(
    () =>
      expect(
        cleo.space.catalog.notes
          .get()
          .map(({ title }) => title)
          .toSorted(),
      ).toEqual(["Beans", "Roses"]),
    eventually,
  );
  // Cleo's own entry follows the snapshot's contents.
  await vi.waitFor(
    () =>
      expect(
        cleo.space.members
          .get()
          .map(({ name }) => name)
          .toSorted(),
      ).toEqual(["Ana", "Ben", "Cleo"]),
    eventually,
  );
  // The snapshot may predate that entry.
  await vi.waitFor(
    () => expect(cleo.space.chat.channels.get().map(({ name }) => name)).toContain("talk"),
    eventually,
  );
  const read = await cleo.space.chat.open(space.core.documents.general);
  while (read.hasOlder.get()) await read.loadOlder();
  expect(read.messages.get().map(({ text }) => text)).toEqual(
    Array.from({ length: 80 }, (_, at) => `message ${at}`),
  );
  const opened = await cleo.space.notes.open(roses);
  const original = await space.notes.open(roses);
  expect(textOf(opened)).toBe(textOf(original));
  expect(textOf(opened)).toContain("red white climbing");

  // The other members' progress.
  await vi.waitFor(() => {
    const devices = cleo.space.members.get().flatMap((member) => member.devices);
    expect(devices.map(({ behind }) => behind)).toEqual(
      devices.map(() => ({ of: "everybody", count: 0 })),
    );
    expect(devices).toHaveLength(3);
  }, eventually);

  // The snapshot's state equals the state that the others derived from the entries.
  await vi.waitFor(() => {
    const all = cleo.space.members.get().flatMap((member) => member.devices);
    expect(all.map(({ presence }) => presence)).not.toContain("offline");
  }, eventually);
  const { devices } = await compared(cleo.space);
  expect(devices.map(({ verdict }) => verdict)).toEqual(["same", "same"]);

  // The note's history comes from other members, and names its source.
  const history = await cleo.space.history.open(roses);
  await vi.waitFor(() => expect(history.versions.get()).toHaveLength(2), eventually);
  const [now, before] = history.versions.get();
  expect([now, before].map((each) => each?.people.map(({ name }) => name))).toEqual([
    ["Ben"],
    ["Ana"],
  ]);
  expect(["Ana", "Ben"]).toContain(
    typeof before?.toldBy === "object" ? before.toldBy.name : before?.toldBy,
  );
  const said = await history.read(before?.key ?? "");
  expect(said && plainText(said.content)).toBe("red white climbing ");
  history.close();

  // They edit it immediately, and both see the changes.
  const [paragraph] = opened.doc.getXmlFragment(opened.fragment).toArray();
  if (!(paragraph instanceof Y.XmlText)) throw new Error("no text");
  paragraph.insert(0, "Cleo's ");
  await vi.waitFor(() => expect(textOf(original)).toContain("Cleo's red"), eventually);
  await cleo.space.notes.rename(beans, "Beans and peas");
  await vi.waitFor(
    () => expect(space.catalog.notes.get().map(({ title }) => title)).toContain("Beans and peas"),
    eventually,
  );
  expect(await cleo.tab.app.devices.diagnostics()).toMatch(
    /came in by one of [0-9a-f]{8}, confirmed by 1/u,
  );
  for (const each of [ana, ben.tab, cleo.tab]) expect(each.app.troubles.get()).toEqual([]);
}, 270_000);

it("loads a note's history after a reload interrupted its download", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const url = await link(space);
  const roses = await write(space, "Roses", ["red"]);
  world.aheadMs += 10 * minuteMs;
  const hers = await space.notes.open(roses);
  hers.doc.getXmlFragment(hers.fragment).push([new Y.XmlText("thorns")]);
  await hers.close();
  const general = await space.chat.open(space.core.documents.general);
  for (let at = 0; at < 60; at++) await general.post(`message ${at}`);
  const index = await vi.waitFor(() => {
    const [handed] = space.core.board.pasts.values();
    if (handed?.index === undefined) throw new Error("nothing is handed on yet");
    return handed.index;
  }, eventually);

  const { store } = world.relayAt("http://relay.test") ?? {};
  if (store === undefined) throw new Error("no relay");
  const blob = store.blob.bind(store);
  const [asked, reloaded] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  store.blob = async (tag, id) => {
    if (index.chunks.includes(id)) {
      asked.resolve();
      await reloaded.promise;
    }
    return blob(tag, id);
  };
  const ben = await joined("Ben", url);
  await asked.promise;
  ben.tab.die();
  reloaded.resolve();
  const history = await spaceOf(await ben.browser.tab(), space.tag).history.open(roses);
  await vi.waitFor(() => expect(history.versions.get()).toHaveLength(2), eventually);
  history.close();
}, 270_000);

it("shows a note as pending until it is downloaded, and then opens it", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const url = await link(space);
  const ids: DocumentId[] = [];
  for (let at = 0; at < 12; at++)
    ids.push(await write(space, `note ${at}`, ["of", "some", "words"]));
  const general = await space.chat.open(space.core.documents.general);
  for (let at = 0; at < 40; at++) await general.post(`message ${at}`);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);

  // From now on the relay serves no note.
  let withheld = (await manifestOf(space)).parts.flatMap((part) =>
    part.kind === "engine" && ids.includes(part.document) ? part.object.chunks : [],
  );
  const { store } = world.relayAt("http://relay.test") ?? {};
  if (store === undefined) throw new Error("no relay");
  const blob = store.blob.bind(store);
  store.blob = async (tag, id) => (withheld.includes(id) ? undefined : blob(tag, id));
  const ben = await joined("Ben", url);
  await vi.waitFor(() => expect(ben.space.sync.get().coming).toBeGreaterThan(5), eventually);
  await vi.waitFor(() => expect(ben.space.catalog.notes.get()).toHaveLength(12), eventually);
  const last = ids.at(-1);
  if (last === undefined) throw new Error("no note");
  let isOpen = false;
  const opening = ben.space.notes.open(last).then((note) => {
    isOpen = true;
    return note;
  });
  await new Promise((done) => setTimeout(done, 300));
  expect(isOpen).toBe(false);
  const search = () => ben.space.search(wordsAlone("some"));
  await expect.poll(async () => (await search())?.partial, eventually).toContain(last);
  withheld = [];
  const note = await opening;
  expect(textOf(note)).toContain("of some words");
  await vi.waitFor(() => expect(ben.space.sync.get().coming).toBe(0), eventually);
  await expect.poll(search, eventually).toMatchObject({ partial: [], texts: { length: 10 } });
}, 270_000);

it("searching a partly downloaded channel reports partial results, and finds the older messages once they arrive", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const url = await link(space);
  const { general } = space.core.documents;
  for (let entry = 0; entry < 60; entry++) {
    const drafts = Array.from({ length: 50 }, (_, at) =>
      draftPost(`n${50 * entry + at}x`, Date.now()),
    );
    await space.core.append(general, () =>
      drafts.flatMap((draft) => (draft.kind === "ready" ? draft.operation : [])),
    );
  }
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);
  const { store } = world.relayAt("http://relay.test") ?? {};
  if (store === undefined) throw new Error("no relay");
  const blob = store.blob.bind(store);
  const { parts } = await manifestOf(space);
  const [first] = parts.find((part) => part.kind === "channel")?.segments ?? [];
  let hidden = first?.object.chunks;
  store.blob = async (tag, id) => (hidden?.includes(id) === true ? undefined : blob(tag, id));
  const ben = await joined("Ben", url);
  const [oldest, newest] = [wordsAlone("n0x"), wordsAlone("n2999x")];
  const whole = { isReading: false, partial: [], texts: { length: 1 } };
  const partly = { ...whole, partial: [general] };
  await vi.waitFor(
    () => expect(ben.space.sync.get()).toMatchObject({ equal: true, coming: 1 }),
    eventually,
  );
  // Makes the downloaded messages one index batch, large enough to be cached.
  const search = new SpaceSearch(ben.space.core, 3_001 - (first?.count ?? 0));
  await expect.poll(() => search.find(newest), eventually).toMatchObject(partly);
  await expect.poll(() => search.find(oldest), eventually).toMatchObject({ ...partly, texts: [] });

  hidden = undefined;
  await expect.poll(() => search.find(oldest), eventually).toMatchObject(whole);
  search.close();
  ben.tab.close();
  const anew = spaceOf(await ben.browser.tab(), space.tag);
  await expect.poll(() => anew.search(oldest), eventually).toMatchObject(whole);
}, 270_000);

it("search finds the edited text of messages that download after the search began", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const url = await link(space);
  const general = await space.chat.open(space.core.documents.general);
  await general.post("plums");
  await untilKept(space, space);
  await general.edit(general.messages.get()[0]?.key ?? "", "pears");
  // A pin gives the channel a deferred part, which its messages wait for.
  await general.pin(general.messages.get()[0]?.key ?? "", true);
  for (let at = 0; at < 60; at++) await general.post(`message ${at}`);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);
  const { store } = world.relayAt("http://relay.test") ?? {};
  if (store === undefined) throw new Error("no relay");
  const blob = store.blob.bind(store);
  const { parts } = await manifestOf(space);
  let hidden = parts.flatMap((part) =>
    part.kind === "parked" && part.document === general.id ? part.object.chunks : [],
  );
  store.blob = async (tag, id) => (hidden.includes(id) ? undefined : blob(tag, id));
  const ben = await joined("Ben", url);
  const found = async (typed: string) => (await ben.space.search(wordsAlone(typed)))?.texts;
  await vi.waitFor(
    () => expect(ben.space.sync.get()).toMatchObject({ equal: true, coming: 2 }),
    eventually,
  );
  // Replaced and deleted text is never shown, and nothing here is unread for a later member.
  const his = await ben.space.chat.open(general.id);
  expect([await found("plums"), his.messages.get(), his.olderComing.get()]).toEqual([[], [], true]);
  // New messages do not depend on those parts.
  await general.post("quinces");
  await untilKept(ben.space, space);
  const anew = await ben.space.chat.open(general.id);
  await expect
    .poll(() => anew.messages.get().map(({ text }) => text), eventually)
    .toEqual(["quinces"]);
  const partial = async () => (await ben.space.search(wordsAlone("plums")))?.partial;
  expect(await partial()).toEqual([general.id]);
  hidden = [];
  await expect.poll(() => found("pears"), eventually).toHaveLength(1);
  expect(await partial()).toEqual([]);
  await expect.poll(() => his.olderComing.get(), eventually).toBe(false);
  await his.loadOlder();
  expect(his.messages.get().at(-2)?.text).toBe("message 59");
}, 270_000);

it("leaves no gap in an open channel when its space reloads from a snapshot", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const ben = await joined("Ben", await link(space));
  const general = await space.chat.open(space.core.documents.general);
  await general.post("first");
  const his = await ben.space.chat.open(general.id);
  const texts = () => his.messages.get().map(({ text }) => text);
  await expect.poll(texts, eventually).toEqual(["first"]);
  await untilKept(space, ben.space);
  ben.browser.online.set(false);
  const said = Array.from({ length: 2_500 }, (_, at) => `message ${at}`);
  for (const some of Map.groupBy(said, (_, at) => Math.floor(at / 40)).values()) {
    const posts = some.map((text) => draftPost(text, Date.now()));
    await space.core.append(general.id, () =>
      posts.flatMap((post) => (post.kind === "refused" ? [] : [post.operation])),
    );
  }
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);
  const relay = world.relayAt("http://relay.test");
  relay?.stop();
  await relay?.store.begin(space.tag, (await manifestOf(space)).logs);
  relay?.start();
  ben.browser.online.set(true);
  // He keeps his position, and the later messages are not marked as read.
  await expect.poll(() => his.hasNewer.get(), eventually).toBe(true);
  expect(texts()).toEqual(["first"]);
  // The snapshot may be from before her last entries, which come after it.
  await untilKept(ben.space, space);
  expect(texts()).toEqual(["first"]);
  await his.toNewest();
  expect(texts()).toEqual(said.slice(-texts().length));
  expect(his.hasOlder.get()).toBe(true);
}, 270_000);

it("a device that catches up from a snapshot deletes the attachment of a disappearing message that it no longer has", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const ben = await joined("Ben", await link(space));
  const general = await space.chat.open(space.core.documents.general);
  const files = await ben.space.files();
  await ben.space.catalog.setStays(general.id, 7);
  await expect.poll(() => ben.space.chat.channels.get()[0]?.stays?.days, eventually).toBe(7);
  const object = await files.keep(new Blob(["1234"]), () => {}, new AbortController().signal);
  const file = { name: "code.txt", object, preview: undefined };
  await files.say([file]);
  await (await ben.space.chat.open(general.id)).post("", undefined, [file]);
  await untilKept(space, ben.space);
  await expect.poll(() => ben.space.sync.get().waiting, eventually).toBe(0);
  ben.browser.online.set(false);
  for (let at = 0; at < 70; at++)
    await space.core.append(general.id, () => [{ kind: 0x7f, payload: new Uint8Array() }]);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);
  const relay = world.relayAt("http://relay.test");
  relay?.stop();
  await relay?.store.begin(space.tag, (await manifestOf(space)).logs);
  relay?.start();
  const shelf = new DeviceFileStore(ben.space.core.device.kv, space.tag);
  expect(await shelf.all()).toHaveLength(1);
  ben.browser.online.set(true);
  await expect.poll(() => shelf.all(), { ...eventually, timeout: 12_000 }).toEqual([]);
}, 270_000);

it("sends no delivery receipt for content that is still downloading, even after a restart", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const url = await link(space);
  for (let at = 0; at < 6; at++) await write(space, `note ${at}`, ["of", "some", "words"]);
  const general = await space.chat.open(space.core.documents.general);
  for (let at = 0; at < 40; at++) await general.post(`message ${at}`);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);
  const { store } = world.relayAt("http://relay.test") ?? {};
  if (store === undefined) throw new Error("no relay");
  const blob = store.blob.bind(store);
  let left = 6;
  store.blob = async (tag, id) => (left-- > 0 ? blob(tag, id) : undefined);
  const ben = await joined("Ben", url);
  await vi.waitFor(() => expect(ben.space.sync.get().coming).toBeGreaterThan(0), eventually);
  const { tag } = ben.space;
  ben.tab.close();

  const again = await ben.browser.tab();
  const anew = spaceOf(again, tag);
  await vi.waitFor(() => expect(anew.sync.get().equal).toBe(true), eventually);
  expect(anew.sync.get().coming).toBeGreaterThan(0);
  // The device's own message arrives, so a delivery clock would have arrived too.
  await (await anew.chat.open(anew.core.documents.general)).post("here");
  // Whether it sorts last depends on which entries had been applied by then.
  const texts = () => general.messages.get().map(({ text }) => text);
  await vi.waitFor(() => expect(texts()).toContain("here"), eventually);
  await new Promise((done) => setTimeout(done, 1_500));
  const told = () => [...space.core.board.clock(anew.core.replica).keys()];
  expect(told()).not.toContain(space.core.replica);
  left = Number.POSITIVE_INFINITY;
  // The device retries after half a second, and then has everything.
  await vi.waitFor(() => expect(told()).toContain(space.core.replica), eventually);
}, 270_000);

it("updates an open note when its space reloads from a snapshot", async () => {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const { tag } = space;
  const roses = await write(space, "Roses", ["red"]);
  const ben = await joined("Ben", await link(space));
  await vi.waitFor(() => expect(ben.space.catalog.notes.get()).toHaveLength(1), eventually);
  const open = await ben.space.notes.open(roses);
  await vi.waitFor(() => expect(textOf(open)).toContain("red"), eventually);
  const [his] = open.doc.getXmlFragment(open.fragment).toArray();
  if (his instanceof Y.XmlText) his.insert(0, "pink, ");
  await vi.waitFor(() => expect(open.level.get().otherDevices).toBe(1), eventually);
  ben.browser.online.set(false);

  const note = await space.notes.open(roses);
  const [words] = note.doc.getXmlFragment(note.fragment).toArray();
  if (!(words instanceof Y.XmlText)) throw new Error("no text");
  words.insert(words.length, "and white");
  await note.close();
  const general = await space.chat.open(space.core.documents.general);
  for (let at = 0; at < 60; at++) await general.post(`message ${at}`);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);
  const manifest = await manifestOf(space);

  // The relay has pruned the entries that the snapshot covers, and cannot serve the note yet.
  const relay = world.relayAt("http://relay.test");
  if (relay === undefined) throw new Error("no relay");
  const isNotes = (id: BlobId) =>
    manifest.parts.some(
      (part) =>
        part.kind === "engine" && part.document === roses && part.object.chunks.includes(id),
    );
  const blob = relay.store.blob.bind(relay.store);
  let isHiding = true;
  relay.store.blob = async (of, id) => (isHiding && isNotes(id) ? undefined : blob(of, id));
  relay.stop();
  await relay.store.begin(tag, manifest.logs);
  relay.start();
  ben.browser.online.set(true);
  await vi.waitFor(() => expect(ben.space.sync.get().coming).toBe(1), eventually);
  expect(textOf(open)).not.toContain("white");
  isHiding = false;
  await vi.waitFor(() => expect(textOf(open)).toContain("red and white"), eventually);

  // The note's history survives the pruning of its updates.
  const history = await ben.space.history.open(roses);
  const said = history.versions.get().map(async ({ key }) => (await history.read(key))?.content);
  const texts = (await Promise.all(said)).map((content) => content && plainText(content));
  expect(texts).toEqual(["pink, red and white", "pink, red ", "red "]);
  history.close();
}, 270_000);

/** Ana and Ben share a space. Ben can catch up from a snapshot after being offline. */
async function withBen() {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const ben = await joined("Ben", await link(space));
  const general = await space.chat.open(space.core.documents.general);
  const sayMany = async (count: number) => {
    for (let said = 0; said < count; said += 250) {
      const posts = Array.from({ length: 250 }, () => draftPost("plum", Date.now()));
      await space.core.append(general.id, () =>
        posts.flatMap((post) => (post.kind === "refused" ? [] : [post.operation])),
      );
    }
  };
  const publish = async () => {
    for (let entry = 0; entry < 70; entry++) {
      await space.core.append(general.id, () => [{ kind: 0x7f, payload: new Uint8Array() }]);
    }
    await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
    await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);
    const [relay, manifest] = [world.relayAt("http://relay.test")!, await manifestOf(space)];
    relay.stop();
    await relay.store.begin(space.tag, manifest.logs);
    relay.start();
    return { relay, manifest };
  };
  const comeBack = () => {
    ben.browser.online.set(true);
    return untilKept(ben.space, space);
  };
  return { ana, space, ben, general, sayMany, publish, comeBack };
}

/** Resolves once it is committed. */
function nameOf(channel: OpenChannel, words: string): Promise<string> {
  const key = () => channel.messages.get().find(({ text }) => text === words)?.key ?? "";
  return vi.waitUntil(() => channel.nameOf(key()), eventually);
}

async function remove({ space, general }: { space: Space; general: OpenChannel }, name: string) {
  general.remove((await general.reach(name)) ?? "");
  space.removals.finish();
  await vi.waitUntil(() => space.removals.hidden.get().size === 0, eventually);
}

it("updates old pinned and quoted messages in an open channel from a snapshot", async () => {
  const { space, ben, general, sayMany, publish, comeBack } = await withBen();
  for (const words of ["The code is 1234", "At five"]) await general.post(words);
  const [code, time] = [
    await nameOf(general, "The code is 1234"),
    await nameOf(general, "At five"),
  ];
  await general.pin((await general.reach(time)) ?? "", true);
  await sayMany(2_500);
  await general.post("Good", code);
  await untilKept(ben.space, space);
  const before = await ben.space.chat.open(general.id);
  await before.markAllRead();
  before.close();
  const his = await ben.space.chat.open(general.id);
  const shown = () => [his.pinned.get()[0]?.text, his.messages.get().at(-1)?.answers?.text];
  await expect.poll(shown, eventually).toEqual(["At five", "The code is 1234"]);
  ben.browser.online.set(false);
  await remove({ space, general }, code);
  await general.edit(time, "At seven");
  await publish();
  await comeBack();
  await expect.poll(shown, eventually).toEqual(["At seven", ""]);
}, 270_000);

it("a disappearing message deleted while a device was offline leaves its open channel and thread when it catches up", async () => {
  const { space, ben, general, publish, comeBack } = await withBen();
  await general.post("The code?");
  const question = await nameOf(general, "The code?");
  await space.catalog.setStays(general.id, 7);
  await vi.waitUntil(() => space.chat.channels.get()[0]?.stays?.days === 7, eventually);
  await general.post("1234", question);
  const answer = await nameOf(general, "1234");
  await untilKept(ben.space, space);
  const lists = [
    await ben.space.chat.open(general.id),
    await ben.space.chat.openThread(general.id, question),
  ];
  const shown = () =>
    lists.map((list) =>
      list?.messages
        .get()
        .map(({ text }) => text)
        .join(),
    );
  expect(shown()).toEqual(["The code?,1234", "The code?,1234"]);
  ben.browser.online.set(false);
  await remove({ space, general }, answer);
  await publish();
  await comeBack();
  await expect.poll(shown, eventually).toEqual(["The code?", "The code?"]);
}, 270_000);

it("keeps a draft edit while its message is still downloading", async () => {
  const { space, ben, general, sayMany, publish, comeBack } = await withBen();
  const his = await ben.space.chat.open(general.id);
  await his.post("Plums");
  const edit = {
    message: await nameOf(his, "Plums"),
    text: "Plums, and all that I have to say of pears",
  };
  await untilKept(space, ben.space);
  his.changeDraft({ edit });
  his.close();
  ben.browser.online.set(false);
  await sayMany(3_000);
  const { relay, manifest } = await publish();
  const [oldest] = manifest.parts.flatMap((part) => (part.kind === "channel" ? part.segments : []));
  const blob = relay.store.blob.bind(relay.store);
  const withheld = vi
    .spyOn(relay.store, "blob")
    .mockImplementation(async (tag, id) =>
      oldest?.object.chunks.includes(id) ? undefined : blob(tag, id),
    );
  await comeBack();
  const again = await ben.space.chat.open(general.id);
  expect(again.draft.get().edit).toEqual(edit);
  expect(again.draftAbout.get()).toBeUndefined();
  withheld.mockRestore();
  await expect.poll(() => again.draftAbout.get()?.text, eventually).toBe("Plums");
  expect(again.draft.get().edit).toEqual(edit);
}, 270_000);

it("a member who confirmed a snapshot keeps it stored at the relay while its author is offline", async () => {
  const { ana, space, ben, general } = await withBen();
  // Prevents him from creating his own snapshot.
  ben.tab.close();
  world.snapshots = { ...eager, publishEntries: 1_000_000, worthEntries: 1_000_000 };
  for (let number = 0; number < 70; number++) await general.post(`plum ${number}`);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(space.sync.get().equal).toBe(true), eventually);
  const relay = world.relayAt("http://relay.test")!;
  ana.close();
  world.aheadMs += 20 * 86_400_000;
  const asked = vi.spyOn(relay.store, "keepBlobs");
  const his = spaceOf(await ben.browser.tab(), space.tag);
  await vi.waitFor(() => {
    world.aheadMs += 1_000;
    his.network.syncNow();
    expect(asked).toHaveResolved();
  }, eventually);
  expect(await relay.store.sweepBlobs(world.env.clock.now() + 29 * 86_400_000, 100)).toBe(0);
}, 270_000);

/** Ana's space, with enough messages for a snapshot. */
async function busySpace(): Promise<{ space: Space; general: OpenChannel }> {
  const ana = await world.browser("Ana").tab();
  await ana.app.introduce("Ana");
  const space = spaceOf(ana, await ana.app.createSpace("Garden"));
  const general = await space.chat.open(space.core.documents.general);
  for (let at = 0; at < eager.publishEntries; at++) await general.post(`message ${at}`);
  return { space, general };
}

it("creating an invite publishes a pending snapshot without the usual random delay", async () => {
  world.snapshots = { ...eager, spreadMs: 1e12 };
  const { space } = await busySpace();
  await space.core.untilApplied(space.core.head.get());
  await link(space);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
});

/** Cleo joins a space that has a snapshot, and has begun to download Automerge. */
async function joinedWithoutAutomerge(isVisible = true, hasLifetime = true) {
  world.snapshots = { ...eager, spreadMs: 1e12 };
  const { space, general } = await busySpace();
  await write(space, "Roses", ["red"]);
  await general.edit(general.messages.get().at(-1)?.key ?? "", "corrected");
  if (hasLifetime) await space.catalog.setStays(general.id, 7);
  const url = await link(space);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);

  const browser = world.browser("Cleo");
  const cleo = await browser.tab();
  cleo.visible.set(isVisible);
  await cleo.app.introduce("Cleo");
  const { platform } = spaceOf(cleo, await cleo.app.createSpace("Own")).core.device;
  const automerge = Promise.withResolvers<void>();
  const load = vi.spyOn(platform, "loadAutomerge").mockReturnValue(automerge.promise);
  await cleo.app.join(url);
  await vi.waitFor(() => expect(load).toHaveBeenCalled(), eventually);
  return { space, general, browser, cleo, hers: spaceOf(cleo, space.tag), automerge };
}

it("creating an invite publishes a pending snapshot without waiting for the device to be idle, four chunks at a time", async () => {
  world.snapshots = { ...eager, idleAfterMs: 60 * minuteMs };
  const { space } = await busySpace();
  for (const title of ["Roses", "Beans", "Peas"]) await write(space, title, ["red"]);
  await space.core.untilApplied(space.core.head.get());
  const askForBlob = Reflect.get(Session.prototype, "askForBlob");
  using asked = vi.spyOn(Session.prototype, "askForBlob");
  let concurrentMax = 0;
  asked.mockImplementation(function (this: Session, request) {
    const open = asked.mock.settledResults.filter(({ type }) => type === "incomplete");
    concurrentMax = Math.max(concurrentMax, open.length);
    return askForBlob.call(this, request);
  });
  await link(space);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  expect(concurrentMax).toBe(4);
});

it("a newcomer sees the newest messages before the Automerge library loads, and their changes are sent once it has", async () => {
  const { space, general, hers, automerge } = await joinedWithoutAutomerge();
  const channel = await hers.chat.open(general.id);
  await vi.waitFor(() => expect(channel.messages.get().at(-1)?.text).toBe("corrected"), eventually);
  const pending = await hers.core.device.models.pending(space.tag);
  expect(pending.map(({ document }) => document)).toContain(hers.core.documents.catalog);
  await vi.waitFor(() => expect(hers.sync.get().coming).toBeGreaterThan(0), eventually);

  const writing = Promise.all([
    channel.post("hello"),
    hers.catalog.createNote("Beans"),
    hers.catalog.createChannel("seeds"),
  ]);
  automerge.resolve();
  await writing;
  await vi.waitFor(() => {
    for (const {
      catalog: { notes },
    } of [space, hers])
      expect(
        notes
          .get()
          .map(({ title }) => title)
          .toSorted(),
      ).toEqual(["Beans", "Roses"]);
    expect(general.messages.get().at(-1)?.text).toBe("hello");
    expect(space.chat.channels.get().map(({ name }) => name)).toContain("seeds");
  }, eventually);
  expect(general.messages.get().at(-1)?.expiresMs).toBeDefined();
});

it.each([false, true])(
  "a newcomer's first message after a snapshot waits for Automerge only if it has a lifetime (%s)",
  async (hasLifetime) => {
    const { general, hers, automerge } = await joinedWithoutAutomerge(true, hasLifetime);
    const channel = await hers.chat.open(general.id);
    await vi.waitFor(
      () => expect(channel.messages.get().at(-1)?.text).toBe("corrected"),
      eventually,
    );
    const catchUp = vi.spyOn(hers.catalog, "catchUp");
    await channel.post("hello");
    if (hasLifetime) {
      await vi.waitUntil(() => catchUp.mock.calls.length > 0, eventually);
      automerge.resolve();
    }
    await vi.waitFor(() => expect(general.messages.get().at(-1)?.text).toBe("hello"), eventually);
    expect(general.messages.get().at(-1)?.expiresMs !== undefined).toBe(hasLifetime);
    automerge.resolve();
  },
);

it("a newcomer who reloads offline before the snapshot's note list was verified still gets the list", async () => {
  const { space, browser, cleo } = await joinedWithoutAutomerge();
  browser.online.set(false);
  cleo.close();
  const {
    catalog: { notes },
  } = spaceOf(await browser.tab(), space.tag);
  await vi.waitFor(() => expect(notes.get()).toMatchObject([{ title: "Roses" }]), eventually);
});

/** Ana has published a snapshot. `chunks` hold its list of notes. */
async function publishedWithNote() {
  world.snapshots = { ...eager, spreadMs: 1e12 };
  const { space, general } = await busySpace();
  await write(space, "Roses", ["red"]);
  const url = await link(space);
  await vi.waitFor(() => expect(published(space)).toHaveLength(1), eventually);
  const chunks = (await manifestOf(space)).parts.flatMap((part) =>
    part.kind === "engine" && space.core.isCatalog(part.document) ? part.object.chunks : [],
  );
  expect(chunks).not.toEqual([]);
  const { store } = world.relayAt("http://relay.test") ?? {};
  if (store === undefined) throw new Error("no relay");
  return { space, general, url, chunks, store };
}

it("a newcomer sees the newest messages while the list of notes is still downloading", async () => {
  const { general, url, chunks, store } = await publishedWithNote();
  const download = Promise.withResolvers<void>();
  const blob = store.blob.bind(store);
  store.blob = async (tag, id) => {
    if (chunks.includes(id)) await download.promise;
    return blob(tag, id);
  };
  const { space: hers } = await joined("Cleo", url);
  const channel = await hers.chat.open(general.id);
  const newest = `message ${eager.publishEntries - 1}`;
  await vi.waitFor(() => expect(channel.messages.get().at(-1)?.text).toBe(newest), eventually);
  expect(hers.catalog.notes.get()).toEqual([]);
  download.resolve();
  await vi.waitFor(() => expect(hers.catalog.notes.get()).toHaveLength(1), eventually);
});

it("a newcomer replays the entries if the relay has lost the snapshot's list of notes", async () => {
  const { space, url, chunks, store } = await publishedWithNote();
  await store.dropBlobs(space.tag, chunks, Number.MAX_SAFE_INTEGER);
  const { space: hers } = await joined("Cleo", url);
  await vi.waitFor(() => expect(hers.catalog.notes.get()).toHaveLength(1), eventually);
  const heads = await hers.core.device.store.heads(hers.tag);
  expect(heads.find(({ replica }) => replica === space.core.log)?.from).toBe(1);
});

it("refuses an export until the snapshot's list of notes and channels is verified", async () => {
  const { hers, automerge } = await joinedWithoutAutomerge();
  vi.spyOn(hers.catalog, "untilCurrent").mockResolvedValueOnce();
  const exporting = hers.exportTo({ write: async () => {} }, {});
  await expect(exporting).rejects.toThrow("has not finished syncing");
  automerge.resolve();
});

it("a headless device loads nothing from a snapshot until it can verify the list of notes and channels", async () => {
  const { hers, automerge } = await joinedWithoutAutomerge(false);
  expect(await hers.core.device.models.tails(hers.tag)).toEqual([]);
  automerge.resolve();
  await vi.waitFor(() => expect(hers.catalog.notes.get()).toHaveLength(1), eventually);
});
