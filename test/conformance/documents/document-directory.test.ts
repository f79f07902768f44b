/** Programs list and delete documents, and find the members behind changes and cursors. */
import { Repo } from "@automerge/automerge-repo";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { nextDocument } from "@skein/client/engine/core/deleted-documents.ts";
import { documentNamed, StoredDocument } from "@skein/client/engine/core/stored-document.ts";
import { markDeleted, seenByDeleter } from "@skein/client/runtime/erasure/document-deletion.ts";
import { commitBackups } from "@skein/client/sdk/documents/edit-backup.ts";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { understandSetting } from "@skein/shared/space/setting.ts";
import { AppWorld } from "../../support/app-world.ts";
import { type DocumentPage, DocumentPages, settle } from "../../support/document-pages.ts";
import { recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";

let pages: DocumentPages;
beforeEach(() => void (pages = new DocumentPages(new AppWorld())));
afterEach(() => pages.end());

const namesIn = async ({ space }: DocumentPage) =>
  (await space.documents()).map(({ name }) => name);

async function textIn(page: DocumentPage) {
  const { provider, text } = page.edit();
  await provider.whenSynced;
  provider.destroy();
  return text.toJSON();
}

/** Stores an update without a name, as version 0.4.0 does. */
async function store({ host: { core, peers } }: DocumentPage, name: string, update: Uint8Array) {
  const stored = new StoredDocument(core, documentNamed(core, name), peers);
  stored.add(updateFormats.yjs, update);
  await stored.commit();
  return stored;
}

describe("the document list", () => {
  it("shows only non-empty documents, also to read-only members, and notifies listeners when it changes", async () => {
    const { ana, ben } = await pages.pair("reader");
    const lists: unknown[] = [];
    const stop = ben.space.onDocuments((all) => lists.push(all.map(({ name }) => name)));
    await settle();
    ana.edit("empty");
    for (const name of ["plan", "Ärger", "plan", "plan"]) {
      ana.edit(name).text.insert(0, "Hall");
      expect(await namesIn(ana)).toContain(name);
      await settle();
    }
    await expect(ben.space.deleteDocument("plan")).rejects.toMatchObject({ code: "read-only" });
    await expect(ana.space.deleteDocument("empty")).rejects.toMatchObject({ code: "not-found" });
    await ana.space.deleteDocument("plan");
    await settle();
    ana.edit().text.insert(0, "Attic");
    await settle();
    stop();
    await ana.space.deleteDocument("Ärger");
    await settle();
    expect(lists).toEqual([[], ["plan"], ["Ärger", "plan"], ["Ärger"], ["Ärger", "plan"]]);
    expect(await namesIn(ben)).toEqual(["plan"]);
  });

  it("learns the name of an unnamed 0.4.0 document when it is opened, and ignores a forged name on another document", async () => {
    const ana = await pages.open("Ana");
    const source = new Y.Doc();
    source.getText().insert(0, "Hall");
    await store(ana, "plan", Y.encodeStateAsUpdate(source));
    const other = await store(ana, "other", Y.encodeStateAsUpdate(source));
    other.carrier.setName("plan");
    await other.commit();
    expect(await namesIn(ana)).toEqual([undefined, undefined]);
    expect(await textIn(ana)).toBe("Hall");
    const [unnamed] = await ana.space.documents();
    await ana.space.deleteDocument(unnamed?.id ?? "");
    expect(await namesIn(ana)).toEqual(["plan"]);
  });
});

describe("deleting a document", () => {
  it("disconnects its active and paused sync providers, but leaves the content in their Y.Docs", async () => {
    const { ana, ben } = await pages.pair();
    const [a, b, onDeleted] = [ana.edit(), ben.edit(), vi.fn<() => void>()];
    a.provider.on("deleted", onDeleted);
    a.text.insert(0, "Hall");
    await settle();
    b.provider.disconnect();
    b.text.insert(4, "way");
    await ana.space.deleteDocument("plan");
    await settle();
    expect([onDeleted.mock.calls.length, a.errors, b.errors]).toEqual([1, [], ["refused"]]);
    for (const { provider } of [a, b]) {
      expect([provider.status, provider.delivery]).toEqual(["disconnected", "refused"]);
      await expect(provider.waitFor("saved")).rejects.toThrow("was deleted");
    }
    expect([await namesIn(ben), await textIn(ben)]).toEqual([[], ""]);
    await ben.edit("plan", b.doc).provider.waitFor("delivered");
    expect(await textIn(ana)).toBe("Hallway");
  });

  it("keeps a member's offline edits to it out of a new document created under the same name", async () => {
    const { ana, ben } = await pages.pair();
    ana.edit().text.insert(0, "Hall");
    await settle();
    ben.crash();
    ben.browser.online.set(false);
    const offline = await pages.open("Ben");
    const b = offline.edit();
    b.text.insert(0, "saved");
    await b.provider.waitFor("saved");
    // Another Yjs client, so that this edit depends on nothing that is deleted.
    const other = new Y.Doc();
    other.getText().insert(0, "backed up");
    Y.applyUpdate(b.doc, Y.encodeStateAsUpdate(other));
    offline.navigateAway();
    await ana.space.deleteDocument("plan");
    ana.edit().text.insert(0, "Attic");
    ben.browser.online.set(true);
    const back = await pages.open("Ben");
    await settle();
    expect([await textIn(back), await textIn(ana)]).toEqual(["Attic", "Attic"]);

    await settle();
    const [kept, ...others] = await back.space.lateEdits();
    const recovered = new Y.Doc();
    for (const update of kept?.updates ?? []) Y.applyUpdate(recovered, update);
    expect([kept?.name, others, await ana.space.lateEdits()]).toEqual(["plan", [], []]);
    for (const text of ["Hall", "saved", "backed up"])
      expect(recovered.getText().toJSON()).toContain(text);
    await kept?.discard();
    expect(await recoverableOnDevice(back.host.core)).not.toMatch(/Hall|saved"|backed up/u);
  });

  it("offers offline edits before an owner has erased it, and not again once they are discarded", async () => {
    const { ana, ben } = await pages.pair();
    const cleo = await pages.open("Cleo", await ana.space.invite());
    const c = cleo.edit();
    c.text.insert(0, "Hall");
    await settle();
    ana.crash();
    cleo.crash();
    cleo.browser.online.set(false);
    const offline = await pages.open("Cleo");
    const late = offline.edit();
    await late.provider.whenLoaded;
    late.text.insert(4, "way");
    await late.provider.waitFor("saved");
    await ben.space.deleteDocument("plan");
    await settle();
    cleo.browser.online.set(true);
    await settle();
    const [kept] = await offline.space.lateEdits();
    const recovered = new Y.Doc();
    for (const update of kept?.updates ?? []) Y.applyUpdate(recovered, update);
    expect([late.errors, recovered.getText().toJSON()]).toEqual([["refused"], "Hallway"]);
    await kept?.discard();

    await pages.open("Ana");
    await settle();
    await settle();
    expect(await offline.space.lateEdits()).toEqual([]);
    expect(await recoverableOnDevice(offline.host.core)).not.toContain("Hall");
  });

  it("erases it at the relay and on every device once an owner syncs, each time the name is used", async () => {
    const { ana, ben } = await pages.pair();
    for (const text of ["Hallway", "Cellar"]) {
      ana.edit("treasurer").text.insert(0, text);
      await settle();
      await ben.space.deleteDocument("treasurer");
      await settle();
    }
    const cleo = await pages.open("Cleo", await ana.space.invite());
    const found = [await recoverableAtRelay(ana.host.core, pages.relay.store)];
    for (const { host } of [ana, ben, cleo]) found.push(await recoverableOnDevice(host.core));
    expect(found.join()).not.toMatch(/Hallway|Cellar|treasurer/u);
  });

  it("keeps its content out of the snapshot that a new member loads", async () => {
    const ana = await pages.open("Ana");
    ana.edit().text.insert(0, "x".repeat(600_000));
    ana.edit("gone").text.insert(0, "Hall");
    for (const name of ["plan", "gone"]) await ana.space.deleteDocument(name);
    ana.edit().text.insert(0, "Attic");
    await settle();
    const ben = await pages.open("Ben", await ana.space.invite());
    expect([await namesIn(ben), await textIn(ben)]).toEqual([["plan"], "Attic"]);
    expect(await recoverableOnDevice(ben.host.core)).not.toMatch(/x{100}|Hall/u);
  });

  it.each(["open", "closed"])(
    "and recreating it under the same name keeps the new edits, even if stored data is still downloading (sync provider %s)",
    async (state) => {
      const ana = await pages.open("Ana");
      ana.edit().text.insert(0, "Hall");
      await ana.space.deleteDocument("plan");
      await settle();
      const { core } = ana.host;
      const pending = { snapshot: undefined, updates: [], upTo: 0, pending: true };
      const reads = vi.spyOn(core.device.models, "document").mockResolvedValue(pending);
      const a = ana.edit();
      a.text.insert(0, "Attic");
      await a.provider.waitFor("saved");
      if (state === "closed") a.provider.destroy();
      await settle();
      reads.mockRestore();
      core.onFilled.emit(nextDocument(core, documentNamed(core, "plan")));
      await settle();
      expect([a.errors, await textIn(ana)]).toEqual([[], "Attic"]);
      expect(await namesIn(ana)).toEqual(["plan"]);
      await ana.space.deleteDocument("plan");
      expect(await textIn(ana)).toBe("");
    },
  );

  it("makes waitFor('sent') reject for a member who edited the document offline", async () => {
    const { ana, ben } = await pages.pair();
    ana.edit().text.insert(0, "Hall");
    await settle();
    ben.crash();
    ben.browser.online.set(false);
    const b = (await pages.open("Ben")).edit();
    b.text.insert(0, "Big ");
    await b.provider.waitFor("saved");
    await ana.space.deleteDocument("plan");
    await settle();
    ben.browser.slowMs = 100;
    ben.browser.online.set(true);
    await expect(b.provider.waitFor("sent")).rejects.toThrow("was deleted");
  });
});

describe("the formats of a deletion in 0.6.0", () => {
  /** A Yjs update that inserts "Hall". */
  const hall = fromHex("010101000401000448616c6c00");

  it("the setting lists each log's last edit, and the name continues under a hash of the id", async () => {
    const ana = await pages.open("Ana");
    const { core } = ana.host;
    const stored = await store(ana, "plan", hall);
    await settle();
    await markDeleted(core, stored.id);
    await settle();
    const settings = await core.device.models.operations(core.tag, core.documents.settings);
    const value = fromHex(`01${core.log}${toHex(Uint8Array.of(stored.ownSeq))}`);
    expect(settings.map(understandSetting)).toContainEqual(
      expect.objectContaining({ op: { key: `deleted/${stored.id}`, value } }),
    );
    expect(seenByDeleter(fromHex(`01${core.log}ac02`), core.log)).toBe(300);
    expect(nextDocument(core, "0707070707070707" as DocumentId)).toBe("7cdfea2528336bfb");
  });

  it("a stored copy is listed as late edits", async () => {
    const { host, space } = await pages.open("Ana");
    const key = [host.core.tag, "deleted documents", "0707070707070707", 3];
    await host.core.device.kv.write(["versions"], "strict", async (tx) =>
      tx.put("versions", key, { name: "plan", updates: [{ format: 1, bytes: hall }] }),
    );
    expect(await space.lateEdits()).toMatchObject([
      { name: "plan", format: "yjs", updates: [hall] },
    ]);
  });

  it("a backup goes to the id after its generation, not to the name's first id", async () => {
    const ana = await pages.open("Ana");
    const { core } = ana.host;
    const { id } = await store(ana, "plan", hall);
    await ana.space.deleteDocument("plan");
    const key = `documents/unsaved/${core.replica}/${id}/1/AAAAAAAAAAA/0.${nextDocument(core, id)}/plan`;
    ana.browser.marks.set(key, "AQEBAAQBAARIYWxsAA");
    await commitBackups(ana.host);
    await settle();
    expect(await textIn(ana)).toBe("Hall");
  });
});

describe("the authors that the SDK reports", () => {
  it("are the members who signed each change or cursor, even if a cursor claims another name", async () => {
    const { ana, ben } = await pages.pair();
    const cleo = await pages.open("Cleo", await ana.space.invite());
    const [a, b, c] = [ana.edit(), ben.edit(), cleo.edit()];
    const authors = await ana.space.authors(a.provider);
    await expect(ben.space.authors(a.provider)).rejects.toMatchObject({ code: "invalid-input" });
    await settle();
    const seen: string[] = [];
    a.doc.getMap("map").observe(({ keysChanged, transaction }) => {
      seen.push(`${[...keysChanged].join()} by ${authors.ofChange(transaction)?.name}`);
      if (keysChanged.has("b")) a.doc.getMap("map").set("local", 1);
    });
    // Both updates are then read at once.
    ana.browser.slowMs = 100;
    b.doc.getMap("map").set("b", "x".repeat(100_000));
    c.doc.getMap("map").set("c", 1);
    await settle();
    expect(seen.toSorted()).toEqual(["b by Ben", "c by Cleo", "local by undefined"]);

    const late = ben.edit();
    late.provider.awareness.setLocalState({ name: "Cleo" });
    const owner = await new Promise((done) => {
      a.provider.awareness.once("change", () => done(authors.ofCursor(late.doc.clientID)));
    });
    expect(owner).toEqual({ id: ben.host.core.me, name: "Ben", isMe: false });
    late.provider.destroy();
    await settle();
    expect(authors.ofCursor(late.doc.clientID)).toBeUndefined();
    expect(authors.ofCursor(a.doc.clientID)?.isMe).toBe(true);
  });

  it("are undefined for a single Yjs change that combines text from two members", async () => {
    const { ana, ben } = await pages.pair();
    const [a, source] = [ana.edit(), new Y.Doc()];
    const authors = await ana.space.authors(a.provider);
    const seen: unknown[] = [];
    a.text.observe(({ transaction }) =>
      seen.push([a.text.toJSON(), authors.ofChange(transaction)]),
    );
    source.getText().insert(0, "Hall");
    const [first, vector] = [Y.encodeStateAsUpdate(source), Y.encodeStateVector(source)];
    source.getText().insert(4, "way");
    await store(ana, "plan", Y.encodeStateAsUpdate(source, vector));
    await settle();
    await store(ben, "plan", first);
    await settle();
    expect(seen).toEqual([["Hallway", undefined]]);
  });

  it("are known for remote changes to an Automerge document, but not for local changes", async () => {
    const { ana, ben } = await pages.pair();
    const a = ana.space.connect("tasks", new Repo().create<{ count: number }>());
    const authors = await ana.space.authors(a);
    const seen: unknown[] = [];
    a.doc.on("change", (event) => seen.push(authors.ofChange(event)?.name));
    ben.space.connect("tasks", new Repo().create({ count: 1 }));
    await settle();
    a.doc.change((doc) => doc.count++);
    expect(seen).toEqual(["Ben", undefined]);
  });
});
