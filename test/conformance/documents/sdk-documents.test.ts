/** Programs sync their own Yjs and Automerge documents through `space.connect`. */
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as Automerge from "@automerge/automerge";
import { Repo } from "@automerge/automerge-repo";
import { documentNamed, StoredDocument } from "@skein/client/engine/core/stored-document.ts";
import { type ConnectOptions, type FullSpace, openSkein } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { tempFolder } from "../../support/admin.ts";
import { dropConnections } from "../../support/dropped-connections.ts";
import { startRelayProcess } from "../../support/relay.ts";
import { patience, sdkPair } from "../../support/sdk-world.ts";

vi.setConfig({ testTimeout: 60_000 });

const name = "floor plan";

function editor(space: FullSpace, doc = new Y.Doc(), options?: ConnectOptions) {
  const provider = space.connect(name, doc, options);
  const errors: string[] = [];
  provider.on("error", ({ code }) => errors.push(code));
  return { doc, provider, errors, text: doc.getText() };
}

const expectSoon = (read: () => unknown, value: unknown) =>
  expect.poll(read, patience).toEqual(value);
const expectText = ({ text }: { text: Y.Text }, value: string) =>
  expectSoon(() => text.toJSON(), value);

async function storedIn(facade: FullSpace) {
  const { core, peers: notePeers } = runtimeOf(facade).space;
  await core.untilApplied(core.head.get());
  const stored = new StoredDocument(core, documentNamed(core, name), notePeers);
  await stored.read();
  return stored;
}

async function store(space: FullSpace, format: number, updates: Uint8Array[]) {
  const stored = await storedIn(space);
  for (const update of updates) stored.add(format, update);
  await stored.commit();
}

describe("a Y.Doc connected to a space", () => {
  it("syncs existing content of any type, and stores it only once", async () => {
    const { ana, bot } = await sdkPair();
    const [doc, other] = [new Y.Doc(), new Y.Doc()];
    const picture = Uint8Array.from(randomBytes(200_000));
    other.getText().insert(0, "Hall 🏠", { bold: true });
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(other));
    doc.getMap("files").set("pictures", Y.Array.from([picture]));
    doc.getXmlFragment("content").push([new Y.XmlElement("wall")]);
    const { clientID } = doc;
    const first = editor(ana, doc);
    await first.provider.waitFor("delivered");

    const second = editor(bot);
    const atSync = await new Promise((done) => {
      second.provider.once("sync", () => done(second.text.toDelta()));
    });
    expect(atSync).toEqual([{ insert: "Hall 🏠", attributes: { bold: true } }]);
    const pictures = second.doc.getMap<Y.Array<Uint8Array>>("files").get("pictures");
    expect(pictures?.map((each) => Buffer.compare(each, picture))).toEqual([0]);
    expect(second.doc.getXmlFragment("content").toJSON()).toBe("<wall></wall>");
    expect(doc.clientID).toBe(clientID);

    first.provider.destroy();
    const again = editor(ana, doc);
    await again.provider.waitFor("saved");
    expect((await storedIn(ana)).updates).toHaveLength(1);
    again.provider.destroy();
    doc.getText().delete(0, 5);
    editor(ana, doc);
    await expectText(second, "🏠");
  });

  it("emits the same status and sync events as y-websocket, and exchanges no edits while disconnected", async () => {
    const { ana, bot } = await sdkPair();
    const [a, b] = [editor(ana, new Y.Doc(), { connect: false }), editor(bot)];
    const events: unknown[] = [];
    a.provider.on("status", ({ status }) => events.push(status));
    a.provider.on("sync", (synced) => events.push(synced));
    a.provider.disconnect();
    a.provider.connect();
    a.provider.connect();
    await a.provider.whenSynced;
    a.text.insert(0, "1");
    a.provider.disconnect();
    a.text.insert(1, "2");
    await expectText(b, "1");
    b.text.insert(0, "0");
    await b.provider.waitFor("delivered");
    expect([a.text.toJSON(), b.text.toJSON(), a.provider.delivery]).toEqual([
      "12",
      "01",
      "unsaved",
    ]);
    a.provider.connect();
    for (const each of [a, b]) await expectText(each, "012");
    const connection = ["connecting", "connected", true];
    await expectSoon(() => events, [...connection, false, "disconnected", ...connection]);
  });

  it("shares awareness, also with latecomers and after reconnecting", async () => {
    const { ana, bot, anaDevice } = await sdkPair();
    const a = editor(ana);
    expect(a.provider.awareness).toBeInstanceOf(Awareness);
    a.provider.awareness.setLocalState({ user: "Ana" });
    await a.provider.whenSynced;
    const b = editor(bot);
    const seen = () => b.provider.awareness.getStates().get(a.doc.clientID);
    await expectSoon(seen, { user: "Ana" });
    for (const { provider } of [a, b]) {
      provider.disconnect();
      await expectSoon(seen, undefined);
      provider.connect();
      await expectSoon(seen, { user: "Ana" });
    }
    for (let move = 0; move < 100; move++) a.provider.awareness.setLocalStateField("at", move);
    a.provider.destroy();
    const again = editor(ana, a.doc);
    again.provider.awareness.setLocalState({ user: "Anna" });
    await expectSoon(seen, { user: "Anna" });
    again.provider.awareness.setLocalState({ user: "A".repeat(9_000) });
    await expectSoon(() => again.errors[0], "too-large");
    await anaDevice.close();
    await expectSoon(seen, undefined);
  });

  it("reopens offline, and reaches members who are never online together", async () => {
    const { open, anaDevice, botDevice } = await sdkPair();
    await Promise.all([anaDevice.close(), botDevice.close()]);
    let isOffline = true;
    dropConnections(() => isOffline);
    const visit = async (member: string, typed = "", level: "sent" | "delivered" = "sent") => {
      const device = await open(member);
      const { provider, text } = editor(device.space());
      await (isOffline ? provider.whenLoaded : provider.whenSynced);
      await provider.waitFor(isOffline ? "saved" : level);
      const found = [text.toJSON(), provider.delivery, provider.synced];
      text.insert(text.length, typed);
      await device.close();
      return found;
    };
    expect(await visit("Ana", "Hall")).toEqual(["", "none", false]);
    expect(await visit("Ana")).toEqual(["Hall", "waiting", false]);
    isOffline = false;
    expect(await visit("Ana")).toEqual(["Hall", "sent", true]);
    expect(await visit("Bot", "way")).toEqual(["Hall", "none", true]);
    await visit("Bot");
    expect(await visit("Ana", "", "delivered")).toEqual(["Hallway", "delivered", true]);
  });

  it("refuses a reader's edits until they become an editor", async () => {
    const { ana, open } = await sdkPair();
    const reader = editor(await (await open("Cy")).join(await ana.invite({ role: "reader" })));
    const a = editor(ana);
    a.text.insert(0, "Hall");
    await expectText(reader, "Hall");
    expect([reader.provider.readOnly, reader.errors]).toEqual([true, []]);
    reader.text.insert(4, "way");
    await expect(reader.provider.waitFor("sent")).rejects.toMatchObject({ code: "read-only" });
    expect([reader.provider.delivery, reader.errors]).toEqual(["refused", ["read-only"]]);
    a.text.insert(0, "A ");
    await expectText(reader, "A Hallway");
    expect(a.text.toJSON()).toBe("A Hall");
    await expectSoon(async () => (await ana.members()).length, 3);
    const promotion = new Promise((done) => reader.provider.once("read-only", done));
    await ana.setRole("Cy", "editor");
    expect(await promotion).toBe(false);
    await expectText(a, "A Hallway");
  });

  it("stops exchanging edits with a removed member", async () => {
    const { ana, bot, open } = await sdkPair();
    const [a, b] = [editor(ana), editor(bot)];
    b.text.insert(0, "Hall");
    await expectText(a, "Hall");
    await ana.removeMember("Bot");
    a.text.insert(4, " secret");
    await expectSoon(() => b.provider.readOnly, true);
    b.text.insert(0, "!");
    await expect(b.provider.waitFor("sent")).rejects.toMatchObject({ code: "read-only" });
    await expectText(editor(await (await open("Cy")).join(await ana.invite())), "Hall secret");
    expect([a.text.toJSON(), b.text.toJSON()]).toEqual(["Hall secret", "!Hall"]);
    expect([a.errors, b.errors]).toEqual([[], ["refused", "read-only"]]);
    expect([b.provider.status, b.provider.synced]).toEqual(["disconnected", false]);
  });

  it("sends the edits made before leaving, and refuses later ones", async () => {
    const { ana, bot } = await sdkPair();
    const b = editor(bot);
    b.text.insert(0, "Hall");
    await bot.leave();
    b.text.insert(4, "way");
    await expect(b.provider.waitFor("saved")).rejects.toThrow("has left the space");
    expect([b.provider.delivery, b.errors]).toEqual(["refused", ["read-only"]]);
    await expectText(editor(ana), "Hall");
  });

  it("syncs for a member who became a reader with unsent edits", async () => {
    const { ana, open, botDevice } = await sdkPair();
    await botDevice.close();
    await ana.setRole("Bot", "reader");
    // Until the relay has the new keys, it still accepts the reader's entries.
    const { record } = runtimeOf(ana).space.core;
    await expectSoon(() => record.get().certificates.length > 1 && !record.get().undelivered, true);
    const a = editor(ana);
    a.text.insert(0, "Hall");
    await a.provider.waitFor("sent");
    let isOffline = true;
    dropConnections(() => isOffline);
    const bot = (await open("Bot", { catchUpMs: 0 })).space();
    const b = editor(bot);
    b.doc.getMap("late").set("edit", true);
    await b.provider.waitFor("saved");
    isOffline = false;
    runtimeOf(bot).app.connectNow();
    await expectSoon(() => b.provider.synced, true);
    expect([b.text.toJSON(), b.provider.delivery]).toEqual(["Hall", "refused"]);
  });

  it("saves an edit together with the next edit after the first attempt to save fails", async () => {
    const { ana, bot } = await sdkPair();
    const a = editor(ana);
    await a.provider.whenSynced;
    vi.spyOn(runtimeOf(ana).space.core, "append").mockRejectedValueOnce(new Error("No"));
    a.text.insert(0, "Hall");
    await expect(a.provider.waitFor("saved")).rejects.toMatchObject({ code: "storage" });
    a.text.insert(4, "way");
    await expectText(editor(bot), "Hallway");
  });

  it.each(["sync", "destroy"])("retries a failed save when %s is called", async (ending) => {
    const { ana } = await sdkPair();
    const a = editor(ana);
    await a.provider.whenSynced;
    vi.spyOn(runtimeOf(ana).space.core, "append").mockRejectedValueOnce(new Error("No"));
    a.text.insert(0, "Hall");
    await expectSoon(() => a.errors, ["storage"]);
    if (ending === "destroy") a.provider.destroy();
    await ana.sync();
    expect((await storedIn(ana)).updates).toHaveLength(1);
  });

  it("saves an edit made while disconnected if the provider reconnects just as the previous edit is written", async () => {
    const { ana } = await sdkPair();
    const a = editor(ana);
    await a.provider.whenSynced;
    const stop = runtimeOf(ana).space.core.onWritten.on(() => a.provider.connect());
    onTestFinished(stop);
    a.text.insert(0, "Hall");
    a.provider.disconnect();
    a.text.insert(4, "way");
    await a.provider.waitFor("saved");
    expect(["waiting", "sent", "delivered"]).toContain(a.provider.delivery);
  });

  it("skips malformed updates whole, and reports them", async () => {
    const { ana, bot } = await sdkPair();
    const source = new Y.Doc();
    source.getText().insert(0, "Cut off");
    const truncated = Y.encodeStateAsUpdate(source).slice(0, -1);
    // The text "a", and then a "b" whose origin is a later struct.
    const circular = Uint8Array.of(1, 2, 7, 0, 4, 1, 0, 1, 97, 0x84, 7, 9, 1, 98, 0);
    await store(ana, updateFormats.yjs, [truncated, circular, Uint8Array.of(255, 255, 255, 127)]);
    const [a, b] = [editor(ana), editor(bot)];
    a.text.insert(0, "Hall");
    await expectText(b, "Hall");
    expect(b.errors).toEqual(["malformed"]);
  });

  it("reports 'too-large' for a 9 MB edit without discarding it, and syncs once the text is shortened", async () => {
    const { ana, bot } = await sdkPair();
    const a = editor(ana);
    await a.provider.whenSynced;
    const undo = new Y.UndoManager(a.text);
    a.text.insert(0, `Hall${"x".repeat(9_000_000)}`);
    await expect(a.provider.waitFor("saved")).rejects.toMatchObject({ code: "too-large" });
    expect([a.errors, a.text.length]).toEqual([["too-large"], 9_000_004]);
    undo.stopCapturing();
    a.text.delete(4, 9_000_000);
    await expectText(editor(bot), "Hall");
    expect((await storedIn(bot)).updates[0]?.bytes.length).toBeLessThan(100);
  });

  it("compacts its stored updates without losing concurrent edits or an update in another format", async () => {
    const { ana, bot } = await sdkPair();
    await store(ana, updateFormats.automerge, [Uint8Array.of(1)]);
    const overwrite = async (space: FullSpace, key: string) => {
      const { doc, provider } = editor(space);
      for (let round = 0; round < 30; round++) {
        doc.getMap("values").set(key, `${round}`.padEnd(20_000));
        doc.getText().insert(0, ".");
        await provider.waitFor("saved");
      }
      provider.destroy();
      await provider.waitFor("delivered");
    };
    await Promise.all([overwrite(ana, "a"), overwrite(bot, "b")]);
    const late = editor(ana);
    await expectText(late, ".".repeat(60));
    expect([...late.doc.getMap("values").values()].map(Number)).toEqual([29, 29]);
    expect(late.errors).toEqual(["unsupported"]);
    const { updates } = await storedIn(ana);
    expect(updates.reduce((sum, { bytes }) => sum + bytes.length, 0)).toBeLessThan(250_000);

    late.doc.getMap("values").clear();
    late.provider.destroy();
    await ana.sync();
    expect((await storedIn(ana)).updates.map(({ bytes }) => bytes.length < 2_000)).toEqual([
      true,
      true,
    ]);
  });

  it("reports subdocuments that are not connected, and bad arguments", async () => {
    const { ana, anaDevice } = await sdkPair();
    const a = editor(ana);
    const room = a.doc.getMap("rooms").set("hall", new Y.Doc());
    ana.connect(room.guid, room);
    a.doc.getMap("rooms").set("attic", new Y.Doc());
    await a.provider.waitFor("saved");
    expect(a.errors).toEqual(["unsupported"]);
    expect(() => ana.connect("", new Y.Doc())).toThrow("`name` must be");
    expect(() => ana.connect(name, {} as never)).toThrow("must be a Y.Doc");
    expect(() => ana.connect(name, { clientID: 1 } as never)).toThrow("second copy of Yjs");
    await anaDevice.close();
    expect(() => ana.connect(name, new Y.Doc())).toThrow("closed");
  });

  it("rejects waiting for an edit to be sent or delivered once the space is over the relay's quota", async () => {
    const { relay, port } = await startRelayProcess({
      SKEIN_DATA: tempFolder(),
      SKEIN_SPACE_BYTES: "1M",
    });
    onTestFinished(() => relay.kill("SIGTERM").then(() => {}));
    const device = await openSkein({
      data: tempFolder(),
      relay: `http://127.0.0.1:${port}`,
      relayOnly: true,
    });
    onTestFinished(() => device.close());
    const a = editor(await device.createSpace("Studio"));
    a.text.insert(0, "x".repeat(1_200_000));
    for (const level of ["sent", "delivered"] as const)
      await expect(a.provider.waitFor(level)).rejects.toThrow("refuses this space");
    await a.provider.waitFor("saved");
    expect([a.provider.delivery, a.errors]).toEqual(["refused", ["refused"]]);
  });

  it("can be listed and deleted through the document API, which neither lists nor deletes notes", async () => {
    const { ana } = await sdkPair();
    const note = await ana.createNote("Minutes", "Nothing yet");
    editor(ana).text.insert(0, "Hall");
    expect(await ana.documents()).toMatchObject([{ name }]);
    await expect(ana.deleteDocument(note.id)).rejects.toMatchObject({ code: "not-found" });
    await expect(ana.deleteDocument("")).rejects.toMatchObject({ code: "invalid-input" });
    await ana.deleteDocument(name);
    expect(await ana.documents()).toEqual([]);
  });

  it("leaves no plaintext on the wire or in the relay's files", async () => {
    const folder = tempFolder();
    const { relay, port } = await startRelayProcess({ SKEIN_DATA: folder });
    onTestFinished(() => relay.kill("SIGTERM").then(() => {}));
    const send = vi.spyOn(WebSocket.prototype, "send");
    onTestFinished(() => send.mockRestore());
    const open = async () => {
      const device = await openSkein({
        data: tempFolder(),
        relay: `http://127.0.0.1:${port}`,
        relayOnly: true,
      });
      onTestFinished(() => device.close());
      return device;
    };
    const space = await (await open()).createSpace("Studio");
    const [a, b] = [editor(space), editor(await (await open()).join(await space.invite()))];
    a.text.insert(0, "hidden passage ".repeat(40_000));
    a.provider.awareness.setLocalState({ at: "secret stairs" });
    await a.provider.waitFor("sent");
    await expectSoon(() => b.provider.awareness.states.get(a.doc.clientID), {
      at: "secret stairs",
    });
    const files = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((file) => file.isFile())
      .map((file) => readFileSync(join(file.parentPath, file.name)));
    for (const parts of [
      files,
      send.mock.calls.map(([frame]) => Buffer.from(frame as Uint8Array)),
    ]) {
      const bytes = Buffer.concat(parts);
      expect(bytes.length).toBeGreaterThan(600_000);
      const secrets = [name, "Studio", "hidden passage", "secret stairs"];
      expect(secrets.filter((secret) => bytes.includes(secret))).toEqual([]);
    }
  });
});

describe("an Automerge DocHandle connected to a space", () => {
  it("merges text, lists and counters, and compacts", async () => {
    const { ana, bot } = await sdkPair();
    const initial = { text: "Hall", rooms: ["attic"], votes: new Automerge.Counter(1) };
    const a = ana.connect(name, new Repo().create(initial));
    await a.waitFor("delivered");
    const b = bot.connect(name, new Repo().create<typeof initial>());
    await b.whenSynced;
    await b.waitFor("saved");
    expect(b.delivery).toBe("none");
    a.doc.change((doc) => {
      Automerge.splice(doc, ["text"], 0, 0, "A ");
      doc.rooms.unshift("roof");
    });
    for (let vote = 0; vote < 300; vote++) a.doc.change((doc) => doc.votes.increment(1));
    b.doc.change((doc) => {
      Automerge.splice(doc, ["text"], 4, 0, "way");
      doc.rooms.push("cellar");
      doc.votes.increment(10);
    });
    const merged = { text: "A Hallway", rooms: ["roof", "attic", "cellar"], votes: 311 };
    for (const { doc } of [a, b, bot.connect(name, new Repo().create())])
      await expectSoon(() => JSON.parse(JSON.stringify(doc.doc())), merged);
    const { updates } = await storedIn(bot);
    expect(updates.reduce((sum, { bytes }) => sum + bytes.length, 0)).toBeLessThan(2_000);
  });

  it("skips malformed changes, and applies the others", async () => {
    const { ana } = await sdkPair();
    const changeOf = (value: Record<string, number>, actor: string) =>
      Automerge.getLastLocalChange(Automerge.from(value, actor)) as Uint8Array;
    await store(ana, updateFormats.automerge, [
      changeOf({ first: 1 }, "aa"),
      changeOf({ truncated: 1 }, "bb").slice(0, -2),
      changeOf({ sameSeq: 1 }, "aa"),
      changeOf({ last: 1 }, "cc"),
    ]);
    const provider = ana.connect(name, new Repo().create<object>());
    const errors: string[] = [];
    provider.on("error", ({ message }) => errors.push(message));
    await provider.whenLoaded;
    expect({ ...provider.doc.doc() }).toEqual({ first: 1, last: 1 });
    expect(errors).toEqual(["Malformed updates were skipped: 2."]);
  });
});
