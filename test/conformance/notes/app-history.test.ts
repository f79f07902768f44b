/**
 * Recording, storing and restoring note history in whole apps.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { stores } from "@skein/shared/device/stores.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { takeOverLine } from "@skein/shared/note/lines.ts";
import { noteSchemaVersion } from "@skein/shared/note/note-schema.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import { LiveContent } from "@skein/client/model/content/live-content.ts";
import { nodesOf, type SavedNode } from "@skein/client/model/export/space-file.ts";
import { restoringOrigin } from "@skein/client/runtime/history/restore.ts";
import { storeNoteHistory } from "@skein/client/runtime/notes/past.ts";
import { noteSnapshot } from "@skein/client/runtime/notes/note-snapshot.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  together,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import type { NoteHistory, NoteVersion } from "@skein/client/runtime/history/api.ts";
import { chosenVault } from "@skein/client/model/import/vault-file.ts";

const minuteMs = 60_000;

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
});
afterEach(() => world.end());

const saved = (note: OpenNote) =>
  vi.waitFor(() => expect(["none", "saving"]).not.toContain(note.level.get().level), {
    ...eventually,
    interval: 1,
  });

/** Appends a line. */
function addLine(note: OpenNote, words: string): Y.XmlText {
  const line = new Y.XmlElement("paragraph");
  const text = new Y.XmlText(words);
  line.insert(0, [text]);
  note.doc.getXmlFragment(note.fragment).push([line]);
  return text;
}

async function write({ tab }: Person, note: OpenNote, words: string): Promise<Y.XmlText> {
  const text = addLine(note, words);
  tab.hide();
  await saved(note);
  return text;
}

const linesOf = (note: OpenNote): readonly string[] =>
  note.doc
    .getXmlFragment(note.fragment)
    .toJSON()
    .split("</paragraph>")
    .slice(0, -1)
    .map((line) => line.replaceAll(/<[^>]*>/gu, ""));

async function textIn(history: NoteHistory, { key }: NoteVersion): Promise<string> {
  const version = await history.read(key);
  if (version === undefined) throw new Error("not there");
  return plainText(version.content);
}

/** Compacts as the leader tab does when there are many updates. */
async function compact({ core, tag }: Space, note: OpenNote, isRead = false): Promise<void> {
  await storeNoteHistory(core, note.id, isRead ? undefined : new Map());
  const { kv, store } = core.device;
  const epoch = await kv.read([stores.leadership], (tx) => tx.get(stores.leadership, "epoch"));
  const snapshot = await noteSnapshot(core, note.id);
  if (snapshot === undefined) throw new Error("no snapshot");
  await store.replaceTail(tag, epoch as number, note.id, snapshot.bytes, snapshot.upTo);
}

it.each(["imported", "duplicated"])(
  "an edit made right after a note is %s becomes a separate version in its history",
  async (how) => {
    const [{ space }] = await together(world, "Ana");
    const lines = ["Chop the plums.", "Simmer for 95 minutes.", "Fill the jars."];
    const options = { signal: new AbortController().signal, onProgress: () => {}, fileBytesMax: 1 };
    await space.importNotes(chosenVault([new File([lines.join("\n\n")], "Chutney.md")]), options);
    let id = space.catalog.notes.get().find(({ title }) => title === "Chutney")?.id;
    if (id !== undefined && how === "duplicated") id = await space.notes.duplicate(id, "Copy");
    if (id === undefined) throw new Error("no note");
    const note = await space.notes.open(id);
    // This one is stored before the edit, as by compaction.
    if (how === "duplicated") await storeNoteHistory(space.core, id, undefined);
    note.doc.getXmlFragment(note.fragment).delete(1);
    await note.close();
    await space.core.untilApplied(space.core.head.get());
    for (const days of [0, 100]) {
      world.aheadMs = days * 24 * 60 * minuteMs;
      if (days > 0) await storeNoteHistory(space.core, id, undefined);
      const history = await space.history.open(id);
      const texts = await Promise.all(history.versions.get().map((each) => textIn(history, each)));
      expect(texts).toEqual([lines.toSpliced(1, 1).join("\n"), lines.join("\n")]);
      history.close();
    }
  },
);

/** The texts of a note's versions, oldest first. */
async function versionsOn({ space }: Person, { id }: OpenNote): Promise<string[]> {
  const history = await space.history.open(id);
  const texts = await Promise.all(history.versions.get().map((each) => textIn(history, each)));
  history.close();
  return texts.toReversed();
}

const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));

/** Ana and Ben have one note open, and both have written in it. */
async function writingTogether() {
  world.relay();
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const hers = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  await write(ana, hers, "Carrots");
  const his = await ben.space.notes.open(hers.id);
  const untilBoth = async (...lines: string[]) => {
    for (const note of [hers, his])
      await expect.poll(() => linesOf(note).toSorted(), eventually).toEqual(lines.toSorted());
    await untilIdle(ana.browser, ben.browser);
  };
  await untilBoth("Carrots");
  await write(ben, his, "Beans");
  await untilBoth("Carrots", "Beans");
  await write(ana, hers, "Kale");
  await untilBoth("Carrots", "Beans", "Kale");
  return { ana, ben, cleo, hers, his, untilBoth };
}

it.each(["never", "before", "after"])(
  "every device has a version from just before a note was wiped (compacted: %s)",
  async (compacted) => {
    const { ana, ben, cleo, hers, his, untilBoth } = await writingTogether();
    if (compacted === "before") await compact(ana.space, hers, true);
    world.aheadMs += 35_000;
    his.doc.transact(() => {
      his.doc.getXmlFragment(his.fragment).delete(0, 3);
      addLine(his, "x");
    });
    await untilBoth("x");
    world.aheadMs += 23 * 60 * minuteMs;
    if (compacted !== "never") await compact(ana.space, hers, true);
    for (const person of [ana, ben, cleo])
      await expect
        .poll(() => versionsOn(person, hers), eventually)
        .toEqual(["Carrots\nBeans\nKale", "x"]);
  },
);

it.each([5_000, 60_000])(
  "both writers have a version from just before edits made %i ms apart were merged",
  async (apartMs) => {
    const { ana, ben, hers, his, untilBoth } = await writingTogether();
    ben.browser.online.set(false);
    await write(ben, his, "Leeks");
    await write(ana, hers, "Peas");
    await pause(apartMs);
    ben.browser.online.set(true);
    await untilBoth("Carrots", "Beans", "Kale", "Leeks", "Peas");
    await compact(ana.space, hers, true);
    const merged = linesOf(hers).join("\n");
    expect(await versionsOn(ana, hers)).toEqual(["Carrots\nBeans\nKale\nPeas", merged]);
    expect(await versionsOn(ben, his)).toEqual(["Carrots\nBeans\nKale\nLeeks", merged]);
  },
  120_000,
);

it("a device that catches up later has a version from before offline edits were merged", async () => {
  const { ana, ben, cleo, hers, his, untilBoth } = await writingTogether();
  for (const { browser } of [ben, cleo]) browser.online.set(false);
  await write(ben, his, "Leeks");
  await write(ana, hers, "Peas");
  world.aheadMs += minuteMs;
  ben.browser.online.set(true);
  await untilBoth("Carrots", "Beans", "Kale", "Leeks", "Peas");
  cleo.browser.online.set(true);
  await expect
    .poll(async () => (await versionsOn(cleo, hers)).slice(-2), eventually)
    .toEqual([
      expect.stringMatching(/^Carrots\nBeans\nKale\n(Leeks|Peas)$/),
      linesOf(hers).join("\n"),
    ]);
});

it("restores a version as an undoable edit, and keeps others' concurrent edits", async () => {
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  await write(ana, note, "Carrots");
  world.aheadMs += 10 * minuteMs;
  await write(ana, note, "Beans");
  const his = await ben.space.notes.open(note.id);
  await vi.waitFor(() => expect(linesOf(his)).toEqual(["Carrots", "Beans"]), eventually);

  ben.browser.online.set(false);
  const [line] = his.doc.getXmlFragment("content").toArray() as Y.XmlElement[];
  const text = line?.get(0);
  if (text instanceof Y.XmlText) text.insert(7, " and kale");
  await saved(his);

  const undo = new Y.UndoManager(note.doc.getXmlFragment("content"), {
    trackedOrigins: new Set([restoringOrigin]),
  });
  const history = await ana.space.history.open(note.id);
  const [, older] = history.versions.get();
  const restored = await history.restore(older?.key ?? "");
  expect(linesOf(note)).toEqual(["Carrots"]);
  ben.browser.online.set(true);
  for (const each of [note, his]) {
    await vi.waitFor(() => expect(linesOf(each)).toEqual(["Carrots and kale"]), eventually);
  }
  undo.undo();
  expect(linesOf(note)).toEqual(["Carrots and kale", "Beans"]);
  undo.redo();
  expect(linesOf(note)).toEqual(["Carrots and kale"]);
  if (restored.kind !== "restored") throw new Error(restored.kind);
  await restored.takeBack();
  for (const each of [note, his]) {
    await vi.waitFor(
      () => expect(linesOf(each)).toEqual(["Carrots and kale", "Beans"]),
      eventually,
    );
  }
  history.close();
});

/** One block of each kind that contains text. */
function blocksAbout(words: string): readonly SavedNode[] {
  const node = (
    type: string,
    attrs: NonNullable<SavedNode["attrs"]>,
    ...content: SavedNode[]
  ): SavedNode => ({
    ...{ type, attrs, content },
  });
  const text = (...marks: NonNullable<SavedNode["marks"]>): SavedNode => ({
    ...{ type: "text", text: words, marks },
  });
  const line = node("paragraph", {}, text());
  const cell = node("tableCell", { colspan: 1, rowspan: 1 }, line);
  return [
    node("paragraph", {}, text({ type: "bold" }, { type: "italic" })),
    node("heading", { level: 2 }, text()),
    node(
      "bulletList",
      {},
      node("listItem", {}, line, node("orderedList", { start: 3 }, node("listItem", {}, line))),
    ),
    node("taskList", {}, node("taskItem", { checked: true }, line)),
    node(
      "blockquote",
      {},
      node("paragraph", {}, text({ type: "highlight", attrs: { color: "pink" } })),
    ),
    node("codeBlock", { language: "js" }, text()),
    node("callout", { kind: "tip" }, line, line),
    node("table", {}, node("tableRow", {}, cell, cell), node("tableRow", {}, cell, cell)),
    node("details", {}, node("detailsSummary", {}, text()), node("detailsContent", {}, line)),
  ];
}

function typeOf({
  type,
  attrs = {},
  content = [],
  text,
  marks = [],
}: SavedNode): Y.XmlElement | Y.XmlText {
  if (text !== undefined) {
    const words = new Y.XmlText();
    words.insert(0, text, Object.fromEntries(marks.map((mark) => [mark.type, mark.attrs ?? {}])));
    return words;
  }
  const element = new Y.XmlElement(type);
  for (const [name, value] of Object.entries(attrs)) element.setAttribute(name, value as string);
  element.insert(0, content.map(typeOf));
  return element;
}

it("restores each of 50 versions exactly, with all block types, two authors and compactions", async () => {
  world.relay();
  const people = await together(world, "Ana", "Ben");
  const [ana, ben] = people;
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  const notes = [note, await ben.space.notes.open(note.id)];
  const [hers, his] = notes.map((each) => new LiveContent(each.doc.getXmlFragment(each.fragment)));
  const textOf = (live: LiveContent | undefined) => JSON.stringify(nodesOf(live?.content ?? []));
  const said: string[] = [];
  for (let at = 0; at < 50; at++) {
    world.aheadMs += 10 * minuteMs;
    const [writer, open] = [people[at % 2] ?? ana, notes[at % 2] ?? note];
    const content = open.doc.getXmlFragment(open.fragment);
    const blocks = blocksAbout(`bees ${at} `);
    const block = blocks[at % blocks.length];
    open.doc.transact(() => {
      content.insert((at * 7) % (content.length + 1), block ? [typeOf(block)] : []);
      if (at % 3 === 2) content.delete((at * 5) % content.length, 1);
      const lines = (content.toArray() as Y.XmlElement[]).filter(
        ({ nodeName }) => nodeName === "paragraph" || nodeName === "heading",
      );
      const line = lines[at % lines.length];
      const text = line?.get(0);
      if (!line || !(text instanceof Y.XmlText)) return;
      text.insert(2, `${at}`);
      text.format(1, 3, at % 4 === 0 ? { bold: null } : { link: { href: "https://example.org" } });
      if (at % 5 !== 4) return;
      // Changes a line's block type as an editor does.
      const other = new Y.XmlElement(line.nodeName === "heading" ? "paragraph" : "heading");
      if (other.nodeName === "heading") other.setAttribute("level", 1 as never);
      content.insertAfter(line, [other]);
      takeOverLine(other, line);
      content.delete((content.toArray() as unknown[]).indexOf(line), 1);
    });
    writer.tab.hide();
    const [mine, theirs] = at % 2 === 0 ? [hers, his] : [his, hers];
    said.push(textOf(mine));
    await vi.waitFor(() => expect(textOf(theirs)).toBe(said[at]), eventually);
    if (at % 20 === 19) await compact(ana.space, note);
  }
  const history = await ana.space.history.open(note.id);
  const versions = history.versions.get().toReversed();
  expect(versions.map(({ people: [author] }) => author?.name)).toEqual(
    said.map((_, at) => (at % 2 === 0 ? "Ana" : "Ben")),
  );
  for (const [at, { key }] of versions.entries()) {
    await history.restore(key);
    expect(textOf(hers)).toBe(said[at]);
  }
  await vi.waitFor(() => expect(textOf(his)).toBe(said.at(-1)), eventually);
  history.close();
}, 90_000);

it("attributes every character to its author after merges, moves and compactions", async () => {
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  const text = await write(ana, note, "aaaa");
  const his = await ben.space.notes.open(note.id);
  await vi.waitFor(() => expect(linesOf(his)).toEqual(["aaaa"]), eventually);
  const hisText = () =>
    (his.doc.getXmlFragment("content").get(0) as Y.XmlElement).get(0) as Y.XmlText;

  // Both type concurrently inside each other's text.
  ana.browser.online.set(false);
  text.insert(3, "AA");
  hisText().insert(1, "bbb");
  await Promise.all([saved(note), saved(his)]);
  ana.browser.online.set(true);
  for (const each of [note, his]) {
    await vi.waitFor(() => expect(linesOf(each)).toEqual(["abbbaaAAa"]), eventually);
  }
  // As an editor does on Enter: the following text is inserted again.
  his.doc.transact(() => {
    hisText().delete(5, 4);
    addLine(his, "aAAa");
  });
  await vi.waitFor(() => expect(linesOf(note)).toEqual(["abbba", "aAAa"]), eventually);

  const whoWrote = async ({ space }: Person) => {
    const history = await space.history.open(note.id);
    const [now] = history.versions.get();
    const version = await history.read(now?.key ?? "");
    history.close();
    return version?.written?.map(([count, author]) => `${author?.name} ${count}`);
  };
  const expected = ["Ana 1", "Ben 3", "Ana 5"];
  expect(await whoWrote(ana)).toEqual(expected);
  expect(await whoWrote(ben)).toEqual(expected);
  await compact(ana.space, note);
  await write(ana, note, "!");
  await vi.waitFor(
    async () => expect(await whoWrote(ana)).toEqual(["Ana 1", "Ben 3", "Ana 6"]),
    eventually,
  );
});

it("attributes the text of an open note while several members edit it", async () => {
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  const text = await write(ana, note, "Carrots");
  const authors = await ana.space.history.openAuthors(note);
  const said = () => authors.now().map(([count, author]) => `${author?.name ?? "?"} ${count}`);
  expect(said()).toEqual(["Ana 7"]);
  // Before it is in any log.
  text.insert(7, "!");
  expect(said()).toEqual(["Ana 8"]);
  const his = await ben.space.notes.open(note.id);
  await vi.waitFor(() => expect(linesOf(his)).toEqual(["Carrots!"]), eventually);
  await write(ben, his, "Beans");
  await vi.waitFor(() => expect(said()).toEqual(["Ana 8", "Ben 5"]), eventually);
  // Ana moves his text, as Enter does. He remains its author.
  note.doc.transact(() => {
    const [, line] = note.doc.getXmlFragment("content").toArray() as Y.XmlElement[];
    const words = line?.get(0);
    if (words instanceof Y.XmlText) words.delete(2, 3);
    addLine(note, "ans");
  });
  expect(said()).toEqual(["Ana 8", "Ben 5"]);
  authors.close();
  const again = await ben.space.history.openAuthors(his);
  await vi.waitFor(() => expect(linesOf(his)).toEqual(["Carrots!", "Be", "ans"]), eventually);
  expect(again.now().map(([count, author]) => `${author?.name} ${count}`)).toEqual([
    "Ana 8",
    "Ben 5",
  ]);
  again.close();
});

it("named versions reach everybody, and open after compactions and on new devices", async () => {
  world.relay();
  const soon = { worthEntries: 5, idleAfterMs: 50, publishEntries: 5, spreadMs: 0 };
  // Connections end when the clocks jump, and with them whatever was being published.
  world.snapshots = { ...snapshotPolicy, ...soon, againAfterMs: 200 };
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  const long = "carrots ".repeat(20_000);
  await write(ana, note, long);
  const history = await ana.space.history.open(note.id);
  const [first] = history.versions.get();
  expect(await history.name(first?.key ?? "", "First draft")).toBe(true);
  world.aheadMs += 10 * minuteMs;
  note.doc.getXmlFragment("content").delete(0, 1);
  await write(ana, note, "Beans");
  await compact(ana.space, note);

  await vi.waitFor(() => {
    const notices = [...ana.space.core.board.notices.values()];
    expect(notices.some(({ published }) => published !== undefined)).toBe(true);
  }, eventually);
  const { tab } = await arrive(world, "Cleo");
  const cleo = await joined(tab, await inviteFrom(ana.space));
  for (const space of [ana.space, ben.space, cleo]) {
    await vi.waitFor(async () => {
      const theirs = await space.history.open(note.id);
      const [named] = theirs.named.get();
      expect(named).toMatchObject({ name: "First draft", people: [{ name: "Ana" }] });
      expect(named && (await textIn(theirs, named))).toBe(long);
      theirs.close();
    }, eventually);
  }
  history.close();
}, 90_000);

it("a named version can be renamed, unnamed and named again", async () => {
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  await write(ana, note, "Carrots");
  const hers = await ana.space.history.open(note.id);
  await vi.waitFor(() => expect(hers.versions.get()).toHaveLength(1), eventually);
  expect(await hers.name(hers.versions.get()[0]?.key ?? "", "First draft")).toBe(true);
  const his = await ben.space.history.open(note.id);
  await vi.waitFor(() => expect(his.named.get()).toHaveLength(1), eventually);
  const [named] = his.named.get();
  if (named === undefined) throw new Error("no version");
  expect(await his.name(named.key, "Only carrots")).toBe(true);
  const renamed = [{ key: named.key, name: "Only carrots", people: [{ name: "Ben" }] }];
  expect(his.named.get()).toMatchObject(renamed);
  const takeBack = await his.unname(named.key);
  expect(his.named.get()).toEqual([]);
  await vi.waitFor(() => expect(hers.named.get()).toEqual([]), eventually);
  await takeBack();
  await vi.waitFor(() => expect(hers.named.get()).toMatchObject(renamed), eventually);
  expect(await textIn(hers, named)).toBe("Carrots");
  for (const each of [his, hers]) each.close();
});

it("shows who changed a note since the user last viewed it, and which versions are new", async () => {
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  await write(ana, note, "Carrots");
  const his = await ben.space.notes.open(note.id);
  const unread = await ben.space.unreadNotes();
  expect(await unread.changesIn(note.id)).toBeUndefined();
  await vi.waitFor(() => {
    expect(ben.space.reads.mark(note.id).size).toBeGreaterThan(0);
    expect(linesOf(his)).toEqual(["Carrots"]);
  }, eventually);
  await his.close();
  await write(ana, note, "Beans");
  const again = await vi.waitFor(async () => {
    const opened = await ben.space.notes.open(note.id);
    const changes = await unread.changesIn(note.id);
    if (changes === undefined) {
      await opened.close();
      throw new Error("nothing new yet");
    }
    return changes;
  }, eventually);
  expect(again.by).toEqual([ana.space.core.me]);
  // Opening the comments after reading the note does not count as a new visit.
  const isRead = () => ben.space.reads.mark(note.id).get(ana.space.core.replica);
  await vi.waitFor(() => expect(isRead()).toBe(ana.space.core.head.get()), eventually);
  (await ben.space.comments.open(note.id)).close();
  const history = await ben.space.history.open(note.id);
  expect(history.versions.get().map(({ isNew }) => isNew)).toEqual([true, false]);
  history.close();
});

it("a note edited by a newer app version becomes read-only, and loses no content", async () => {
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  await write(ana, note, "Carrots");
  const open = await ben.space.notes.open(note.id);
  await vi.waitFor(() => expect(linesOf(open)).toEqual(["Carrots"]), eventually);
  expect(open.readOnly.get()).toBe(false);
  world.aheadMs += 10 * minuteMs;
  note.doc.transact(() => {
    note.doc.getMap("meta").set("schema", noteSchemaVersion + 1);
    note.doc.getXmlFragment(note.fragment).push([new Y.XmlElement("chart")]);
  });
  const said = (each: OpenNote) => each.doc.getXmlFragment(each.fragment).toJSON();
  await vi.waitFor(() => expect(said(open)).toContain("<chart>"), eventually);
  expect(open.readOnly.get()).toBe(true);
  await open.close();

  const again = await ben.space.notes.open(note.id);
  expect(again.readOnly.get()).toBe(true);
  const head = ben.space.core.head.get();
  const history = await ben.space.history.open(note.id);
  expect(await history.restore(history.versions.get().at(-1)?.key ?? "")).toEqual({
    kind: "refused",
  });
  history.close();
  // Acts like an editor that drops unknown content.
  again.doc.getXmlFragment(again.fragment).delete(1, 1);
  await again.close();
  expect(ben.space.core.head.get()).toBe(head);
  expect(said(await ben.space.notes.open(note.id))).toBe(said(note));
});
