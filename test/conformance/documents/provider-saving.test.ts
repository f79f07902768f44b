/** A provider saves all that its document has and the stored copy lacks, and nothing else. */
import * as Automerge from "@automerge/automerge";
import { Repo } from "@automerge/automerge-repo";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import * as Y from "yjs";
import { commitBackups } from "@skein/client/sdk/documents/edit-backup.ts";
import { AppWorld } from "../../support/app-world.ts";
import { DocumentPages, settle } from "../../support/document-pages.ts";

let pages: DocumentPages;
beforeEach(() => void (pages = new DocumentPages(new AppWorld())));
afterEach(() => pages.end());

const fail = () => {
  throw new Error("Listener");
};

describe("a Y.Doc connected to a space", () => {
  it("syncs edits even when one of the app's listeners throws during them", async () => {
    const { ana, ben } = await pages.pair();
    const [a, b] = [ana.edit(), ben.edit()];
    new Y.UndoManager(a.text, { captureTimeout: 0 }).on("stack-item-added", fail);
    await settle();
    expect(() => a.text.insert(0, "one two")).toThrow("Listener");
    expect(a.provider.delivery).toBe("unsaved");
    await settle();
    expect(() => a.text.delete(0, 4)).toThrow("Listener");
    await settle();
    expect(b.text.toJSON()).toBe("two");
  });

  it("syncs an edit whose Yjs transaction origin is the sync provider itself", async () => {
    const { ana, ben } = await pages.pair();
    const [a, b] = [ana.edit(), ben.edit()];
    await settle();
    a.doc.transact(() => a.text.insert(0, "one "), a.provider);
    a.text.insert(4, "two");
    await settle();
    expect(b.text.toJSON()).toBe("one two");
  });

  it("syncs an update from outside Skein that arrived before the text it depends on", async () => {
    const { ana, ben } = await pages.pair();
    const [a, b, outside] = [ana.edit(), ben.edit(), new Y.Doc()];
    await settle();
    a.provider.disconnect();
    b.text.insert(0, "one!");
    Y.applyUpdate(outside, Y.encodeStateAsUpdate(b.doc));
    outside.on("update", (update) => Y.applyUpdate(a.doc, update));
    outside.getText().delete(3, 1);
    outside.getText().insert(3, " two");
    a.provider.connect();
    await settle();
    expect(b.text.toJSON()).toBe("one two");
  });

  it.each(["editor", "reader"] as const)(
    "writes nothing when a(n) %s gets already synced content from another source, such as y-indexeddb",
    async (role) => {
      const { ana, ben } = await pages.pair(role);
      const a = ana.edit();
      a.text.insert(0, "Hallway");
      a.text.delete(4, 3);
      await settle();
      const head = ben.host.core.head.get();
      for (const moment of ["before a remount", "while loading", "while paused"]) {
        let b = ben.edit();
        if (moment === "while paused") {
          b.provider.disconnect();
          await settle();
        }
        Y.applyUpdate(b.doc, Y.encodeStateAsUpdate(a.doc), "y-indexeddb");
        if (moment === "before a remount") {
          b.provider.destroy();
          b = ben.edit("plan", b.doc);
        }
        b.provider.connect();
        await b.provider.waitFor("sent");
        expect([moment, b.errors, b.provider.delivery, ben.host.core.head.get()]).toEqual([
          moment,
          [],
          "none",
          head,
        ]);
      }
    },
  );

  it("clears the “refused” status of a read-only member's edit once an editor has saved the same edit", async () => {
    const { ana, ben } = await pages.pair("reader");
    const b = ben.edit();
    b.text.insert(0, "Hall");
    await settle();
    expect(b.provider.delivery).toBe("refused");
    Y.applyUpdate(ana.edit().doc, Y.encodeStateAsUpdate(b.doc));
    await settle();
    expect(b.provider.delivery).toBe("none");
  });

  it("loads the latest edits when reopened while they are still being saved", async () => {
    const ana = await pages.open("Ana");
    ana.browser.slowMs = 50;
    for (const expected of ["", ".", ".."]) {
      const { provider, text } = ana.edit();
      await provider.whenLoaded;
      expect(text.toJSON()).toBe(expected);
      text.insert(0, ".");
      provider.destroy();
    }
  });

  it("has its unsaved edits recovered on the next page load without being reopened, even those left by 0.4.0", async () => {
    const { ana, ben } = await pages.pair();
    const editors = [ana.edit("rooms/hall"), ana.edit("old")];
    await settle();
    for (const { text } of editors) text.insert(0, "last");
    ana.navigateAway();
    const { marks } = ana.browser;
    const [key = "", value = ""] = [...marks].find(([each]) => each.endsWith("/old")) ?? [];
    expect(marks.delete(key)).toBe(true);
    marks.set(key.replace(/\/0\.\w+\/old$/u, ""), value);
    await commitBackups((await pages.open("Ana")).host);
    await settle();
    expect(await ben.space.documents()).toMatchObject([
      { name: undefined },
      { name: "rooms/hall" },
    ]);
    const copies = [ben.edit("rooms/hall"), ben.edit("old")];
    await settle();
    expect(copies.map(({ text }) => text.toJSON())).toEqual(["last", "last"]);
    expect([...marks.keys()].filter((each) => each.includes("/unsaved/"))).toEqual([]);
  });

  it("sets isLoaded and isSynced as it loads and syncs, and clears isSynced on disconnect", async () => {
    const { doc, provider } = (await pages.open("Ana")).edit();
    await provider.whenLoaded;
    expect(doc.isLoaded).toBe(true);
    await doc.whenSynced;
    expect(doc.isSynced).toBe(true);
    provider.disconnect();
    expect([doc.isLoaded, doc.isSynced]).toEqual([true, false]);
  });
});

describe("a sync provider's promises", () => {
  it.each([true, false])(
    "whenLoaded and whenSynced reject if the provider is destroyed before loading (connect: %s)",
    async (connect) => {
      const provider = (await pages.open("Ana")).space.connect("plan", new Y.Doc(), { connect });
      const saved = Promise.allSettled([provider.waitFor("saved")]);
      provider.destroy();
      await expect(provider.whenLoaded).rejects.toMatchObject({ code: "closed" });
      await expect(provider.whenSynced).rejects.toMatchObject({ code: "closed" });
      expect(await saved).toMatchObject([{ status: connect ? "fulfilled" : "rejected" }]);
    },
  );

  it("whenLoaded resolves and whenSynced rejects for a removed member", async () => {
    const { ana, ben } = await pages.pair();
    await ana.space.removeMember("Ben");
    await expect.poll(() => ben.host.core.mayWrite, { timeout: 20_000 }).toBe(false);
    const { provider } = ben.edit();
    await provider.whenLoaded;
    await expect(provider.whenSynced).rejects.toThrow("was removed");
  });
});

describe("an Automerge DocHandle connected to a space", () => {
  type Counts = Record<string, number>;

  it("syncs a change from outside Skein that arrived before the change it depends on", async () => {
    const { ana, ben } = await pages.pair();
    const a = ana.space.connect("tasks", new Repo().create<Counts>({ own: 0 }));
    const b = ben.space.connect("tasks", new Repo().create<Counts>());
    await settle();
    b.doc.change((doc) => (doc.one = 1));
    const outside = Automerge.change(Automerge.clone(b.doc.doc()), (doc) => (doc.two = 2));
    const change = Automerge.getLastLocalChange(outside) as Uint8Array;
    a.doc.update((doc) => Automerge.applyChanges(doc, [change])[0]);
    await settle();
    expect({ ...b.doc.doc() }).toEqual({ own: 0, one: 1, two: 2 });
  });

  it.each(["delete", "removeFromCache"] as const)(
    "saves its edits and disconnects when repo.%s is called",
    async (method) => {
      const { space } = await pages.open("Ana");
      const moments = ["loading", "loading, destroyed", "loaded", "loaded, destroyed"];
      for (const moment of moments) {
        const repo = new Repo();
        const provider = space.connect("tasks", repo.create<Counts>());
        if (moment.startsWith("loaded")) await provider.whenSynced;
        provider.doc.change((doc) => (doc[moment] = 1));
        if (moment.endsWith("destroyed")) provider.destroy();
        await repo[method](provider.doc.documentId);
        expect(provider.status).toBe("disconnected");
      }
      const reopened = space.connect("tasks", new Repo().create<Counts>());
      await reopened.whenLoaded;
      expect(new Set(Object.keys(reopened.doc.doc()))).toEqual(new Set(moments));
    },
  );

  it("reports once that broadcasts are not supported", async () => {
    const provider = (await pages.open("Ana")).space.connect("tasks", new Repo().create());
    const errors: string[] = [];
    provider.on("error", ({ code }) => errors.push(code));
    await provider.whenLoaded;
    provider.doc.broadcast("one");
    provider.doc.broadcast("two");
    expect(errors).toEqual(["unsupported"]);
  });
});
