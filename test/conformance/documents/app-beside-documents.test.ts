/** The app in a space that also holds programs' documents, which no catalog lists. */
import { Repo } from "@automerge/automerge-repo";
import { afterEach, beforeEach, expect, it } from "vitest";
import { readSpaceFile, type SpaceFile } from "@skein/client/model/export/space-file.ts";
import { exportWithPrivate } from "@skein/client/runtime/api/export-private.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { documentNamed, StoredDocument } from "@skein/client/engine/core/stored-document.ts";
import { markDeleted } from "@skein/client/runtime/erasure/document-deletion.ts";
import { createFromSaved } from "@skein/client/runtime/import/saved-space.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { checkPage, linkToPage } from "@skein/client/sdk/page-link.ts";
import type { SpaceContext } from "@skein/client/sdk/tools/context.ts";
import { addFile, deleteFile, getFile, listFiles } from "@skein/client/sdk/tools/files.ts";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  arrive,
  compared,
  eventually,
  inviteFrom,
  joined,
  spaceOf,
  type Talker,
  talking,
  untilAlone,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { idle } from "../../support/chatting.ts";
import { append } from "../../support/note-places.ts";
import { planText } from "../../support/program-documents.ts";
import { recoverableOnDevice } from "../../support/recoverable.ts";

let world: AppWorld;
let ana: Talker;
let ben: Talker;
beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana, ben] = await talking(world, "Ana", "Ben");
});
afterEach(() => world.end());

const { signal } = new AbortController();
const text = "Kitchen taskItem @Ana";

async function benWrites(): Promise<void> {
  await planText(ben.space, text);
  await idle(ana, ben);
}

it("SDK documents are hidden from the app's notes, search, tasks and unread list, but are included when devices compare content", async () => {
  const before = await compared(ana.space);
  await benWrites();
  expect([ana.space.catalog.notes.get(), ana.space.chat.news.get()]).toEqual([[], []]);
  await expect
    .poll(() => ana.space.search(wordsAlone("Kitchen")), eventually)
    .toMatchObject({ isReading: false, texts: [] });
  const { list } = await ana.space.tasks();
  const stop = list.subscribe(() => {});
  await expect.poll(() => list.get().state, eventually).toBe("current");
  expect(list.get().byNote.size).toBe(0);
  stop();
  expect(await compared(ana.space)).toMatchObject({
    documents: before.documents + 1,
    devices: [{ verdict: "same" }],
  });
  expect(ana.tab.app.troubles.get()).toEqual([]);
});

it("the app can cancel an unsent message queued between edits of an SDK document, but cannot cancel the edits", async () => {
  await ben.tab.app.setOffline(true);
  await untilAlone(ben);
  await planText(ben.space, "One");
  await ben.channel.post("Never mind");
  await planText(ben.space, " two");
  const {
    outbox: { items: outbox },
  } = ben.space;
  await expect
    .poll(() => outbox.get().map(({ canTakeBack }) => canTakeBack), eventually)
    .toEqual([false, true, false]);
  for (const { key, canTakeBack } of outbox.get())
    expect((await ben.space.outbox.takeBack(key)).kind === "taken back").toBe(canTakeBack);
  await ben.tab.app.setOffline(false);
  await expect.poll(() => planText(ana.space), eventually).toBe("One two");
});

it("includes SDK documents in a backup", async () => {
  await benWrites();
  const cheap = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };
  const browser = world.browser("restored");
  browser.online.set(false);
  const tab = await browser.tab();
  await tab.app.backups.restore((await ana.tab.app.backups.backUp(cheap)).file, cheap);
  expect(await planText(spaceOf(tab, ana.space.tag))).toBe(text);
});

it("includes SDK documents in an export and in a copy of the space, unless they are deleted", async () => {
  const { tab, space } = ana;
  const paths = async (): Promise<string[]> => {
    const written: string[] = [];
    await exportWithPrivate(tab.app, space, { write: async (path) => void written.push(path) }, {});
    return written.filter((path) => path.startsWith("documents/"));
  };
  await benWrites();
  const life = new Lifetime();
  const documentsOf = ({ core, link, peers: notePeers }: Space) =>
    documentsFacade({ core, link, peers: notePeers }, life);
  const bens = documentsOf(ben.space);
  await bens.connect("tasks", new Repo().create({ count: 7 })).waitFor("sent");
  await life.flush();
  await idle(ana, ben);
  expect((await paths()).toSorted()).toEqual(["documents/plan.yjs", "documents/tasks.automerge"]);
  const copy = spaceOf(tab, (await tab.app.copySpace(space, "Garden 2")).tag);
  expect(await planText(copy)).toBe(text);
  const tasks = documentsOf(copy).connect("tasks", new Repo().create<object>());
  await tasks.whenLoaded;
  expect(tasks.doc.doc()).toEqual({ count: 7 });
  for (const provider of life.buffers) provider.destroy();

  await bens.deleteDocument("plan");
  await idle(ana, ben);
  expect(await paths()).toEqual(["documents/tasks.automerge"]);
  expect(await recoverableOnDevice(space.core, true)).not.toContain("Kitchen");
});

const contextOf = ({ app }: Talker["tab"], space: Space): SpaceContext => ({
  ...{ app, space, life: new Lifetime() },
  inTurn: (write) => write(),
  sync: async () => {},
});

it("a program's files keep their ids in a copy of the space, unless they are deleted", async () => {
  const bens = contextOf(ben.tab, ben.space);
  const content = "0123456789".repeat(30_000);
  const added = await addFile(bens, new File([content], "a.txt", { type: "a/b" }), true, signal);
  await deleteFile(bens, (await addFile(bens, new Blob(["old"]), true, signal)).id, signal);
  await idle(ana, ben);
  const { tag, missing } = await ana.tab.app.copySpace(ana.space, "Garden 2");
  const { tab } = await arrive(world, "Cleo");
  const cleos = contextOf(tab, await joined(tab, await inviteFrom(spaceOf(ana.tab, tag))));
  await idle(ana);
  expect([missing, await listFiles(cleos, signal)]).toEqual([0, [added]]);
  expect(await (await getFile(cleos, added.id, signal)).text()).toBe(content);
});

it("imports and exports the documents and files of a 0.6.0 space.json, and encrypts an edited file with a new key", async () => {
  const id = "79744c87bdc30b5700de11bfc4a5ee98e9e75bfe6da56c6d99ba016d422d8103";
  const key = "07".repeat(32);
  const sizes = { id, name: "sizes.txt", size: 6, type: "text/plain", key };
  const listed = {
    documents: [{ name: "plan", format: "yjs", path: "documents/plan.yjs" }],
    files: [{ ...sizes, path: "files/documents/sizes.txt" }],
  };
  const empty = { format: "skein space", version: 4, name: "Studio", notes: [], channels: [] };
  const file = readSpaceFile(JSON.stringify({ ...empty, ...listed })) as SpaceFile;
  const plan = new Blob([fromHex("010101000401000448616c6c00")]);
  const imported = async (content: string) => {
    const read = async (path: string) => (path.endsWith(".yjs") ? plan : new Blob([content]));
    const space = await createFromSaved(ana.tab.app, file, read, { namesAuthors: true });
    let exported: SpaceFile | undefined;
    const write = async (path: string, bytes: unknown): Promise<void> => {
      if (path === "space.json") exported = JSON.parse(bytes as string) as SpaceFile;
    };
    await space.exportTo({ write }, {});
    return { text: await planText(space), documents: exported?.documents, files: exported?.files };
  };
  expect(await imported("3 by 4")).toEqual({ text: "Hall", ...listed });
  const { files: edited } = await imported("5 by 6");
  expect(edited?.map((each) => [each.name, each.key === key])).toEqual([["sizes.txt", false]]);
  expect(readSpaceFile(JSON.stringify({ ...empty, files: [{ ...sizes, key: "07" }] }))).toBe(
    "a file in it is damaged",
  );
});

it("does not erase a note or a channel that has a deleted document's id", async () => {
  const { core, catalog } = ben.space;
  const [note, commented, channel] = ["note", "commented", "channel"].map((name) =>
    documentNamed(core, name),
  ) as [DocumentId, DocumentId, DocumentId];
  await catalog.createNotes([note, commented].map((id) => ({ id, title: "Minutes" })));
  await idle(ana, ben);
  await append(ana, { space: core.tag, note }, "Plums");
  const comments = await ana.space.comments.open(commented);
  await comments.add("Medlars", undefined);
  comments.close();
  const open = await ana.space.chat.open(channel);
  await open.post("Quinces");
  open.close();
  await idle(ana, ben);
  for (const name of ["note", "commented", "channel", "plan"]) {
    const stored = new StoredDocument(core, documentNamed(core, name), ben.space.peers);
    stored.carrier.setName(name);
    await stored.commit();
    await markDeleted(core, stored.id);
  }
  await idle(ana, ben);
  expect([...ana.space.core.rules.deletions.byNote.get().keys()]).toEqual([
    documentNamed(core, "plan"),
  ]);
});

it("the app joins a space at the right relay through an invite link that points to another site's page", async () => {
  const link = linkToPage(
    await inviteFrom(ana.space),
    checkPage("https://my.app.test/a?b", "page"),
  );
  const { core } = await joined((await arrive(world, "Cleo")).tab, link);
  expect(core.record.get().relays).toEqual(ana.space.core.record.get().relays);
});
