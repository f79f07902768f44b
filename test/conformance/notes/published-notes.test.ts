/**
 * A note that is bridged to a Yjs room on a relay, with unmodified y-websocket clients.
 * @module-tag real-time
 */
import type { RunningRelay } from "@skein/server/serve.ts";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { recordSuggestion } from "@skein/shared/note/suggestions.ts";
import { FlatNote } from "@skein/client/model/suggestions/flat-note.ts";
import { Bridge, type BridgedNote } from "@skein/client/runtime/bridge/bridge.ts";
import { emptyRoom } from "@skein/client/runtime/bridge/empty-room.ts";
import type { RoomAddress } from "@skein/client/runtime/notes/api.ts";
import { Cell } from "@skein/client/platform/observable.ts";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { append, linesOf, written } from "../../support/note-places.ts";
import { startRelay, yjsRooms } from "../../support/relay.ts";
import { until, YjsEditor } from "../../support/yjs-editor.ts";

let relay: RunningRelay;
let room: string;
const bridges = new Set<Bridge>();
const bugs: unknown[] = [];

beforeAll(async () => {
  const access = { mode: "token", token: "open sesame" } as const;
  relay = await startRelay({
    yjs: yjsRooms({ access }),
  });
});
afterEach(() => {
  for (const bridge of bridges) bridge.close();
  YjsEditor.closeAll();
  if (bugs.length > 0) throw new AggregateError(bugs, "the bridge reported bugs");
});
afterAll(() => relay.close());

const address = (token = "open sesame"): RoomAddress => ({
  server: `ws://127.0.0.1:${relay.port}/yjs`,
  room,
  token,
});
const newSocket = (to: string) => new WebSocket(to);

/** A member's copy of the note, and its save status. */
class Note implements BridgedNote {
  readonly doc: Y.Doc;
  readonly fragment = "content";
  readonly readOnly = new Cell(false);
  isHeld = () => false;
  untilSafe = async (): Promise<void> => {};

  constructor(doc = newDocument()) {
    this.doc = doc;
  }

  get content(): Y.XmlFragment {
    return this.doc.getXmlFragment(this.fragment);
  }
  get text(): string {
    return textOf(this.content);
  }
}

function carry(note: BridgedNote, to = address(), isLocked = new Cell(false)): Bridge {
  const onBug = (error: unknown) => bugs.push(error);
  const bridge = new Bridge({ note, isLocked, address: to, env: systemEnv, newSocket, onBug });
  bridges.add(bridge);
  bridge.setOnline(true);
  return bridge;
}

const stranger = (version: 1 | 3 = 3) =>
  new YjsEditor({ port: relay.port, room, version, token: "open sesame" }).synced();
const contentOf = ({ doc }: YjsEditor) => doc.getXmlFragment("default");

/** The paragraphs, separated by vertical bars. */
const textOf = (fragment: Y.XmlFragment): string =>
  fragment
    .toArray()
    .map((block) => (block as Y.XmlElement).toArray().map(String).join(""))
    .join("|");

function write(fragment: Y.XmlFragment, text: string, at = fragment.length): void {
  const block = new Y.XmlElement("paragraph");
  block.insert(0, [new Y.XmlText(text)]);
  fragment.insert(at, [block]);
}
const lineOf = (fragment: Y.XmlFragment, at: number) =>
  (fragment.get(at) as Y.XmlElement).get(0) as Y.XmlText;

it("a published note syncs edits both ways with its Yjs room, including an older client's", async () => {
  room = "both sides";
  const note = new Note();
  write(note.content, "from the note");
  carry(note);
  const [fred, old] = [await stranger(), await stranger(1)];
  await until(() => textOf(contentOf(fred)) === "from the note");
  write(contentOf(fred), "from Fred");
  await until(() => note.text === "from the note|from Fred");
  lineOf(contentOf(old), 0).insert(13, ", changed");
  lineOf(note.content, 0).insert(0, "now ");
  await until(() => note.text === "now from the note, changed|from Fred");
  await until(() => textOf(contentOf(old)) === note.text);
  expect(textOf(contentOf(fred))).toBe(note.text);
});

it("outside edits of a locked note wait in its room until it is unlocked", async () => {
  room = "locked";
  const [note, isLocked] = [new Note(), new Cell(true)];
  write(note.content, "approved");
  carry(note, address(), isLocked);
  const fred = await stranger();
  await until(() => textOf(contentOf(fred)) === "approved");
  write(contentOf(fred), "from Fred");
  // Once Fred has a later change, a merge has run.
  const other = await stranger();
  await until(() => textOf(contentOf(other)) === "approved|from Fred");
  write(note.content, "late", 0);
  await until(() => textOf(contentOf(fred)) === "late|approved|from Fred");
  expect(note.text).toBe("late|approved");
  isLocked.set(false);
  await until(() => note.text === "late|approved|from Fred");
  expect(textOf(contentOf(fred))).toBe(note.text);
});

it("edits made while the publishing device is offline arrive exactly once", async () => {
  room = "away";
  const note = new Note();
  for (const text of ["one", "two", "three"]) write(note.content, text);
  const bridge = carry(note);
  const fred = await stranger();
  await until(() => textOf(contentOf(fred)) === "one|two|three");
  bridge.setOnline(false);
  // Each side deletes text that the other keeps, and both edit one line.
  contentOf(fred).delete(0, 1);
  lineOf(contentOf(fred), 0).insert(3, " from Fred");
  note.content.delete(2, 1);
  lineOf(note.content, 1).insert(0, "also ");
  write(note.content, "four");
  bridge.setOnline(true);
  await until(() => textOf(contentOf(fred)) === "also two from Fred|four");
  expect(note.text).toBe("also two from Fred|four");
});

it("publishing resumes on another device or after a reload", async () => {
  room = "taken over";
  const note = new Note();
  write(note.content, "one");
  const first = carry(note);
  const fred = await stranger();
  await until(() => textOf(contentOf(fred)) === "one");
  const second = carry(note);
  await until(() => first.state.get().kind === "left");
  write(contentOf(fred), "two");
  lineOf(note.content, 0).insert(0, "number ");
  await until(() => second.state.get().kind === "carrying");
  await until(() => note.text === "number one|two");
  await until(() => textOf(contentOf(fred)) === note.text);
  // The tab crashes, and both sides change before the next tab takes over.
  second.close();
  contentOf(fred).delete(1, 1);
  lineOf(note.content, 0).insert(0, "the ");
  carry(new Note(note.doc));
  await until(() => textOf(contentOf(fred)) === "the number one");
  expect(note.text).toBe("the number one");
});

it("an edit reaches a note's published copy only once it is safely stored, while incoming edits still arrive", async () => {
  room = "safe first";
  const note = new Note();
  let isSafe: () => void = () => {};
  const safe = new Promise<void>((resolve) => (isSafe = resolve));
  note.untilSafe = () => safe;
  write(note.content, "not stored anywhere yet");
  carry(note);
  const fred = await stranger();
  write(contentOf(fred), "from Fred");
  await until(() => note.text.includes("from Fred"));
  expect(textOf(contentOf(fred))).toBe("from Fred");
  isSafe();
  await until(() => textOf(contentOf(fred)) === note.text);
});

it("defers the Yjs room's edits until text composition in the note ends", async () => {
  room = "held";
  const note = new Note();
  const fred = await stranger();
  write(contentOf(fred), "from Fred");
  const whileHeld: string[] = [];
  note.isHeld = () => whileHeld.push(note.text) < 3;
  carry(note);
  await until(() => note.text === "from Fred");
  expect(whileHeld.slice(0, 3)).toEqual(["", "", ""]);
});

it("publishing resumes after the note temporarily could not be saved", async () => {
  room = "saved again";
  const note = new Note();
  let isBroken = true;
  note.untilSafe = () => (isBroken ? Promise.reject(new Error("disk full")) : Promise.resolve());
  write(note.content, "one");
  const bridge = carry(note);
  const fred = await stranger();
  await until(() => bridge.state.get().kind === "carrying");
  isBroken = false;
  write(note.content, "two");
  await until(() => textOf(contentOf(fred)) === "one|two");
  expect(note.text).toBe("one|two");
});

it("does not publish a note's text again after its published copy was emptied", async () => {
  room = "emptied";
  const note = new Note();
  write(note.content, "private after all");
  const bridge = carry(note);
  const fred = await stranger();
  await until(() => textOf(contentOf(fred)) === note.text);
  expect(await emptyRoom(address(), newSocket)).toBe(true);
  await until(() => bridge.state.get().kind === "emptied");
  await until(() => contentOf(fred).length === 0);
  expect(note.text).toBe("private after all");
  const again = carry(note);
  await until(() => again.state.get().kind === "emptied");
  expect(contentOf(fred).length).toBe(0);
});

it.each([
  ["arrives after the first check", true],
  ["never arrives", false],
])(
  "emptying a note's published copy reports success only if the server got the deletion (the deletion %s)",
  async (_, arrives) => {
    room = `late-${arrives}`;
    const fred = await stranger();
    write(contentOf(fred), "private after all");
    const witness = await stranger();
    await until(() => contentOf(witness).length === 1);
    const checked = Promise.withResolvers<void>();
    let sockets = 0;
    const delayed = (to: string) => {
      const socket = newSocket(to);
      if (sockets++ > 0) {
        socket.addEventListener("message", ({ data }: MessageEvent<ArrayBuffer>) => {
          const [kind, step] = new Uint8Array(data);
          if (kind === 0 && step === 1) checked.resolve();
        });
        return socket;
      }
      const [send, close] = [socket.send.bind(socket), socket.close.bind(socket)];
      socket.send = (frame) => {
        const isUpdate = frame instanceof Uint8Array && frame[0] === 0 && frame[1] !== 0;
        if (!isUpdate) send(frame);
        else if (arrives) void checked.promise.then(() => send(frame));
      };
      socket.close = () => void checked.promise.then(() => close());
      return socket;
    };
    expect(await emptyRoom(address(), delayed)).toBe(arrives);
  },
);

it("reports when the relay denies access to the Yjs room", async () => {
  room = "refused";
  const bridge = carry(new Note(), address("open says me"));
  await until(() => bridge.state.get().kind === "refused");
  expect(bridge.state.get()).toEqual({ kind: "refused", reason: "token" });
});

describe("note publishing in the app", () => {
  let world: AppWorld;
  beforeEach(() => {
    world = new AppWorld();
    world.relay();
    world.rooms = `ws://127.0.0.1:${relay.port}`;
  });
  afterEach(() => world.end());

  /** Ana and Ben, and a note that Ana's device publishes. */
  async function published() {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const [here, there] = [ana.space, ben.space];
    const id = await here.catalog.createNote("Bees");
    await until(() => there.catalog.notes.get().some((note) => note.id === id));
    await here.publishing.publish(id, "open sesame");
    room = here.catalog.notes.get()[0]?.published?.address.room ?? "";
    return { ana, ben, tag: here.tag, here, there, id };
  }

  it("syncs a published note from the leader tab, and from the next one after a crash", async () => {
    const { ana, tag, there, id } = await published();
    const second = await ana.browser.tab();
    const beside = spaceOf(second, tag);
    const isCarried = () => beside.publishing.bridges.get().get(id)?.kind === "carrying";
    await until(isCarried);
    const bens = await there.notes.open(id);
    write(bens.doc.getXmlFragment(bens.fragment), "from Ben");
    const fred = await stranger();
    await until(() => textOf(contentOf(fred)) === "from Ben");
    ana.tab.die();
    write(contentOf(fred), "from Fred");
    await until(() => textOf(bens.doc.getXmlFragment(bens.fragment)) === "from Ben|from Fred");
    expect(isCarried()).toBe(true);
  });

  it("publishes neither text of a suggestion", async () => {
    const [ana] = await together(world, "Ana");
    const { catalog, notes, publishing } = ana.space;
    const { note } = await written(ana, ana.space, "Bees", "six weeks");
    const open = await notes.open(note);
    const runs = [{ text: "Quinces", marks: {} }];
    const suggestion = { name: "one", replaced: "Plums", runs, by: undefined, atMs: 1 };
    recordSuggestion(open.doc, suggestion, new FlatNote(open.doc).placeAt(0, 3));
    await open.close();
    await publishing.publish(note, "open sesame");
    room = catalog.notes.get()[0]?.published?.address.room ?? "";
    const fred = await stranger();
    await until(() => textOf(contentOf(fred)) === "six weeks");
    expect(Buffer.from(Y.encodeStateAsUpdate(fred.doc)).toString()).not.toMatch(/Plums|Quinces/u);
  });

  it("publishes a row's value only while its list has the column", async () => {
    const [ana] = await together(world, "Ana");
    const { catalog, publishing, tag } = ana.space;
    const lists = await ana.space.lists();
    await lists.create({
      title: "Staff",
      columns: ["Pay", "Job"].map((label) => ({ label, type: "text" })),
      rows: [{ title: "Kim", cells: { "note.Pay": "Plums", "note.Job": "Dig" } }],
    });
    const [list, row] = ["Staff", "Kim"].map(
      (title) => catalog.notes.get().find((note) => note.title === title)!.id,
    );
    await lists.change({ note: list }, { kind: "remove column", column: "note.Pay" });
    await publishing.publish(row, "open sesame");
    room = catalog.notes.get().find(({ id }) => id === row)?.published?.address.room ?? "";
    const fred = await stranger();
    await until(() => textOf(contentOf(fred)).includes("Job: Dig"));
    expect(Buffer.from(Y.encodeStateAsUpdate(fred.doc)).includes("Plums")).toBe(false);
    write(contentOf(fred), "from Fred");
    await expect
      .poll(() => linesOf(ana, { space: tag, note: row }))
      .toEqual(["Pay: Plums", "Job: Dig", "from Fred"]);
    await lists.change({ note: list }, { kind: "restore column", column: "note.Pay" });
    await until(() => textOf(contentOf(fred)).includes("Pay: Plums"));
  });

  it.each(["current", "former"])(
    "permanently deleting a note empties its %s published copy",
    async (which) => {
      const { here, id } = await published();
      const note = await here.notes.open(id);
      write(note.doc.getXmlFragment(note.fragment), "from Ana");
      const fred = await stranger();
      await until(() => textOf(contentOf(fred)) === "from Ana");
      // As in release 0.5.0, which left the copy.
      if (which === "former") await here.catalog.unpublishNote(id);
      await here.catalog.trashNote(id, true);
      await here.deletion.request([id]);
      await until(() => contentOf(fred).length === 0);
      expect(textOf(contentOf(await stranger()))).toBe("");
    },
  );

  it("the last member's departure empties the published copy", async () => {
    const [ana] = await together(world, "Ana");
    const { note } = await written(ana, ana.space, "Bees", "from Ana");
    await ana.space.publishing.publish(note, "open sesame");
    room = ana.space.catalog.notes.get()[0]?.published?.address.room ?? "";
    const fred = await stranger();
    await until(() => textOf(contentOf(fred)) === "from Ana");
    await ana.tab.app.leave(ana.space.tag);
    expect(textOf(contentOf(await stranger()))).toBe("");
  });

  it("a last member who leaves while offline empties the published copy on reconnecting, even if the first attempt fails", async () => {
    const [ana] = await together(world, "Ana");
    const { note } = await written(ana, ana.space, "Bees", "from Ana");
    await ana.space.publishing.publish(note, "open sesame");
    room = ana.space.catalog.notes.get()[0]?.published?.address.room ?? "";
    const fred = await stranger();
    await until(() => textOf(contentOf(fred)) === "from Ana");
    await ana.tab.app.setOffline(true);
    await until(() => ana.space.sync.get().network.kind !== "connected");
    await ana.tab.app.leave(ana.space.tag);
    await until(() => ana.space.core.hasLeft);
    const { platform } = ana.space.core.device;
    const open = platform.newSocket.bind(platform);
    const dropping = vi.spyOn(platform, "newSocket").mockImplementation((to) => {
      const socket = open(to);
      if (to.includes(room)) {
        dropping.mockRestore();
        socket.addEventListener("open", () => socket.close());
      }
      return socket;
    });
    await ana.tab.app.setOffline(false);
    await until(() => ana.space.core.isClosed);
    expect(textOf(contentOf(await stranger()))).toBe("");
  });

  it("stopping empties the published copy, and keeps outside edits that the note lacks as a private note", async () => {
    const { ana, ben, here, there, id } = await published();
    const plan = { space: here.tag, note: id };
    await append(ana, plan, "from Ana");
    const fred = await stranger();
    await until(() => textOf(contentOf(fred)) === "from Ana");
    await until(() => there.catalog.notes.get()[0]?.published !== undefined);
    ana.tab.close();
    write(contentOf(fred), "from Fred");
    const witness = await stranger();
    await until(() => contentOf(witness).length === 2);
    await there.publishing.stop(id);
    await until(() => contentOf(fred).length === 0);
    const { space } = there.audiences.get()[1]!;
    const [{ id: note, title } = { id, title: "" }] = space.catalog.notes.get();
    expect(title).toBe("Bees (guest edits)");
    expect(await linesOf(ben, { space: space.tag, note })).toEqual(["from Ana", "from Fred"]);
    expect(await linesOf(ben, plan)).toEqual(["from Ana"]);
  });

  it("a device that publishes a note in the background does not mark edits as seen, and another device can take over publishing", async () => {
    const { here, there, id } = await published();
    const bens = await there.notes.open(id);
    const fragment = bens.doc.getXmlFragment(bens.fragment);
    const fred = await stranger();
    write(fragment, "from Ben");
    await until(() => textOf(contentOf(fred)) === "from Ben");
    await until(() => bens.level.get().level === "delivered");
    // Longer than it takes to mark a visible note as seen.
    await new Promise((resolve) => setTimeout(resolve, 1_500));
    expect(bens.level.get().level).toBe("delivered");
    await there.publishing.takeOver(id);
    await until(() => there.publishing.bridges.get().get(id)?.kind === "carrying");
    await until(() => here.publishing.bridges.get().size === 0);
    write(contentOf(fred), "from Fred");
    await until(() => textOf(fragment) === "from Ben|from Fred");
    await here.publishing.stop(id);
    await until(() => there.publishing.bridges.get().size === 0);
  });

  it("does not resume publishing a note if another device took over while this one was offline", async () => {
    const { ana, here, there, id } = await published();
    await until(() => here.publishing.bridges.get().get(id)?.kind === "carrying");
    await until(() => there.catalog.notes.get()[0]?.published !== undefined);
    ana.browser.online.set(false);
    await there.publishing.takeOver(id);
    await until(() => there.publishing.bridges.get().get(id)?.kind === "carrying");
    const bens = await there.notes.open(id);
    for (let line = 0; line < 100; line++) {
      write(bens.doc.getXmlFragment(bens.fragment), `line ${line}`);
    }
    const fred = await stranger();
    await until(() => contentOf(fred).length === 100);
    const bridgeOf = () => fred.doc.getMap("skein:bridge").get("carrier");
    const bensMark = bridgeOf();
    ana.browser.online.set(true);
    await until(() => here.publishing.bridges.get().size === 0);
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect(bridgeOf()).toBe(bensMark);
  });
});
