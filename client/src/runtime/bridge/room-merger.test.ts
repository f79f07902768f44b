import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { getSchema } from "@tiptap/core";
import { TaskItem, TaskList } from "@tiptap/extension-list";
import StarterKit from "@tiptap/starter-kit";
import { ySyncPluginKey, yXmlFragmentToProseMirrorRootNode } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import { suggestedText, suggestionsIn } from "@skein/shared/note/suggestions.ts";
import { accept } from "../../model/suggestions/accept.ts";
import { Author, type Edit, edit, sorted, wordsIn } from "../../model/content/author.contract.ts";
import { RoomMerger } from "./room-merger.ts";
import {
  type Attributes,
  Element,
  keyOf,
  normalized,
  type Piece,
  plainText,
  Text,
} from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { rowContent } from "../../model/lists/list-content.ts";
import { cellsOfContent } from "../../model/lists/removed-values.ts";
import { contentOf } from "./room.ts";

/** Connects two documents with delayed, in-order delivery in each direction. */
class Line {
  readonly #ways: readonly { readonly to: Y.Doc; readonly updates: Uint8Array[] }[];
  /** Called with each update before `b` applies it. */
  readonly #hears: (update: Uint8Array) => void;

  constructor(a: Y.Doc, b: Y.Doc, hears: (update: Uint8Array) => void = () => {}) {
    this.#hears = hears;
    this.#ways = [this.#way(a, b), this.#way(b, a)];
  }

  #way(from: Y.Doc, to: Y.Doc) {
    const updates: Uint8Array[] = [];
    from.on("update", (update: Uint8Array, origin: unknown) => {
      if (origin !== this) updates.push(update);
    });
    return { to, updates };
  }

  /** Delivers one update in one direction. Returns false if none is queued. */
  pass(way: 0 | 1): boolean {
    const queue = this.#ways[way];
    const update = queue?.updates.shift();
    if (queue === undefined || update === undefined) return false;
    if (way === 0) this.#hears(update);
    Y.applyUpdate(queue.to, update, this);
    return true;
  }
}

/** A user's editor, with any schema. */
class Editor {
  readonly author: Author;
  readonly live: LiveContent;

  constructor(name: "a" | "f", fragment: Y.XmlFragment) {
    this.author = new Author(name);
    this.live = new LiveContent(fragment);
  }

  edit(edits: readonly Edit[]): void {
    for (const each of edits) {
      this.live.put(this.author.edited(this.live.content, [each]), "typed");
    }
  }
}

/** Ana edits a note, and Fred edits the Yjs room that her device syncs it with. */
class World {
  readonly editors: readonly Editor[];
  readonly bridge: RoomMerger;
  readonly #line: Line;

  constructor() {
    const [note, room, freds] = [newDocument(), newDocument(), new Y.Doc()];
    defineNote(note);
    const fragment = note.getXmlFragment("content");
    this.bridge = new RoomMerger(note, room);
    this.#line = new Line(freds, room, (update) => this.bridge.hear(update));
    this.editors = [new Editor("a", fragment), new Editor("f", contentOf(freds))];
  }

  step({ who, edits }: Step): void {
    if (who < 2) this.editors[who]?.edit(edits);
    else if (who < 4) this.join();
    else this.#line.pass(who === 4 ? 0 : 1);
  }

  /** If asked, Ana confirms that deletions were intended. */
  join(): void {
    if (this.bridge.join() !== "joined") this.bridge.settle("take out");
  }

  /** Delivers and merges all updates until nothing changes. */
  settle(): void {
    for (let round = 0; round < 10; round++) {
      this.join();
      if (!this.#line.pass(0) && !this.#line.pass(1)) return;
      while (this.#line.pass(0) || this.#line.pass(1));
    }
    throw new Error("it never comes to rest");
  }

  get texts(): readonly string[] {
    return this.editors.map(({ live }) => keyOf(live.content));
  }
}

interface Step {
  readonly who: number;
  readonly edits: readonly Edit[];
}

const stepsWithout = (...excluded: readonly Edit["what"][]) =>
  fc.array(
    fc.record<Step>({
      who: fc.nat(5),
      edits: fc.array(
        edit.filter(({ what }) => !excluded.includes(what)),
        { minLength: 1, maxLength: 3 },
      ),
    }),
    { maxLength: 60 },
  );

/** Runs the steps. Returns the final content, and the words that were written and never deleted. */
function outcomeOf(history: readonly Step[]) {
  const world = new World();
  for (const step of history) world.step(step);
  world.settle();
  expect(new Set(world.texts).size).toBe(1);
  const [ana, fred] = world.editors.map(({ author }) => author);
  const leftOf = (author: Author | undefined) =>
    [...(author?.written ?? [])].filter((word) => !ana?.taken.has(word) && !fred?.taken.has(word));
  return {
    found: wordsIn(world.editors[0]?.live.content ?? []),
    anas: leftOf(ana),
    freds: leftOf(fred),
  };
}

describe("a note and its published copy for external Yjs editors, edited concurrently,", () => {
  const runs = { numRuns: 200 };

  it("converge with every typed word exactly once", async () => {
    await fc.assert(
      fc.property(stepsWithout("turn", "drop", "join"), (history) => {
        const { found, anas, freds } = outcomeOf(history);
        const left = [...anas, ...freds];
        expect(sorted(found.filter((word) => left.includes(word)))).toEqual(sorted(left));
      }),
      runs,
    );
  });

  // As in any Yjs document, Fred's text is lost if its line is deleted concurrently.
  it("converge when lines are deleted, keeping each word typed in the note exactly once", async () => {
    await fc.assert(
      fc.property(stepsWithout("turn"), (history) => {
        const { found, anas } = outcomeOf(history);
        expect(sorted(found.filter((word) => anas.includes(word)))).toEqual(sorted(anas));
      }),
      runs,
    );
  });

  // As in any Yjs document, a line is duplicated if two users change its type concurrently.
  it("converge when paragraphs become headings, losing no word typed in the note", async () => {
    await fc.assert(
      fc.property(stepsWithout(), (history) => {
        const { found, anas } = outcomeOf(history);
        expect(found).toEqual(expect.arrayContaining(anas));
      }),
      runs,
    );
  });
});

const text = (words: string, marks: Attributes = {}) => new Text([{ text: words, marks }]);
const p = (...children: (Piece | string)[]) => block("paragraph", {}, ...children);
const block = (name: string, attributes: Attributes, ...children: (Piece | string)[]) =>
  new Element(
    name,
    attributes,
    children.map((child) => (typeof child === "string" ? text(child) : child)),
  );

/** Merges adjacent text runs, as a document does. */
const joined = (piece: Element): Element =>
  new Element(piece.name, piece.attributes, normalized(piece.children));

/** A note and its room, without a network: both sides are written as content. */
function pair(...content: Piece[]) {
  const [note, room] = [newDocument(), newDocument()];
  defineNote(note);
  const [here, there] = [note.getXmlFragment("content"), contentOf(room)];
  const [inNote, inRoom] = [new LiveContent(here), new LiveContent(there)];
  const bridge = new RoomMerger(note, room);
  inNote.put(content, "typed");
  bridge.join();
  return { note, room, inNote, inRoom, bridge };
}

describe("the same words, changed in a note and in its published copy,", () => {
  function crossed(base: Piece[], mine: Piece[], theirs: Piece[]) {
    const both = pair(...base);
    both.inNote.put(mine, "typed");
    both.inRoom.put(theirs, "typed");
    return both;
  }
  const suggested = (note: Y.Doc) =>
    suggestionsIn(note).map((each) => [each.replaced, suggestedText(each)]);

  it.each([
    ["a cat", "a cart", "a scat", "a cart", [["cart", "scat"]]],
    ["It is teh end", "It is the end", "It is the end", "It is the end", []],
    ["Dig.", "Dig. Sow.", "Dig. Rake.", "Dig. Sow. Rake.", []],
    ["", "Sow.", "Rake.", "Sow. Rake.", []],
    [
      "Do buy some milk.",
      "Do rest.",
      "Do buy some oat milk.",
      "Do buy some oat milk.",
      [["buy some oat milk", "rest"]],
    ],
    [
      "Go. Sow in May. Rest.",
      "Go. Rest.",
      "Go. Sow in June. Rest.",
      "Go. Rest.",
      [["", "Sow in June. "]],
    ],
  ])("turn %j, %j and %j into %j and the suggestions %j", (base, mine, theirs, merged, lost) => {
    const { note, inNote, inRoom, bridge } = crossed(
      [base ? p(base) : p()],
      [p(mine)],
      [p(theirs)],
    );
    bridge.join();
    expect([inNote.content, inRoom.content]).toEqual([[p(merged)], [p(merged)]]);
    expect(suggested(note)).toEqual(lost);
  });

  it("give a suggestion in the edit's update, which restores the text and its format", () => {
    const link = block("noteLink", { note: "0123456789abcdef", title: "Beds" });
    const bold = (word: string, last: string) =>
      joined(p("See ", link, " by ", text(word, { bold: {} }), ` and then ${last}`));
    const { note, inNote, bridge } = crossed(
      [p("Top"), bold("May", "dig")],
      [p("Top"), bold("June", "dig")],
      [p("Top"), bold("July", "sow")],
    );
    let updates = 0;
    note.on("update", () => updates++);
    bridge.join();
    expect([updates, suggested(note)]).toEqual([1, [["June", "July"]]]);
    accept(note, suggestionsIn(note)[0]?.name ?? "", { by: undefined, atMs: 0 });
    expect(inNote.content).toEqual([p("Top"), bold("July", "sow")]);
  });

  it("give one suggestion when a second bridge repeats the merge, and another in a later conflict", () => {
    const fee = (euros: number) => [p(`The fee is ${euros} euros.`)];
    const { note, room, inNote, inRoom, bridge } = crossed(fee(20), fee(30), fee(45));
    const [otherNote, otherRoom] = [newDocument(), newDocument()];
    defineNote(otherNote);
    Y.applyUpdate(otherNote, Y.encodeStateAsUpdate(note));
    Y.applyUpdate(otherRoom, Y.encodeStateAsUpdate(room));
    bridge.join();
    new RoomMerger(otherNote, otherRoom).join();
    Y.applyUpdate(note, Y.encodeStateAsUpdate(otherNote));
    expect(suggested(note)).toEqual([["30", "45"]]);
    inNote.put(fee(20), "typed");
    bridge.join();
    inNote.put(fee(30), "typed");
    inRoom.put(fee(45), "typed");
    bridge.join();
    expect(suggested(note)).toHaveLength(2);
  });
});

describe("unsupported content in a note's published copy for external editors", () => {
  it("stays in the copy through nearby edits, and never enters the note", () => {
    const { inNote, inRoom, bridge } = pair(p("one"), p("two"));
    const table = block("table", { width: 3 }, block("row", {}, p("a cell")));
    const [image, mention] = [block("image", { src: "x" }), block("mention", { id: "ben" })];
    const marked = p("two ", mention, text("bright", { glow: { strength: 2 }, bold: {} }));
    inRoom.put([p("one"), table, image, marked, text("loose"), block("bulletList", {})], "typed");
    bridge.join();
    expect(inNote.content).toEqual([
      p("one"),
      p(new Text([...text("two ").runs, ...text("bright", { bold: {} }).runs])),
    ]);
    inNote.put([p("one, changed"), ...inNote.content.slice(1)], "typed");
    bridge.join();
    expect(inRoom.content).toEqual([
      p("one, changed"),
      ...[table, image, marked, text("loose"), block("bulletList", {})],
    ]);
  });

  it("such as an unknown block wrapped around a paragraph does not remove that paragraph from the note", () => {
    const list = (...items: Element[]) =>
      block("bulletList", {}, ...items.map((item) => block("listItem", {}, item)));
    const { inNote, inRoom, bridge } = pair(p("one"), p("two"), list(p("milk"), p("bread")));
    const hint = block("hint", { icon: "!" }, p("two"));
    const heading = block("heading", { level: 2 }, "milk");
    inRoom.put([block("title", {}, "one"), hint, list(heading, p("bread"))], "typed");
    for (const _ of ["once", "again"]) {
      bridge.join();
      expect(inNote.content).toEqual([p("one"), p("two"), list(p("milk"), p("bread"))]);
    }
    expect(inRoom.content).toEqual([block("title", {}, "one"), hint, list(heading, p("bread"))]);
    inNote.put([p("one more"), p("two"), list(p("oat milk"), p("bread"))], "typed");
    bridge.join();
    expect(inNote.content).toEqual([p("one more"), p("two"), list(p("oat milk"), p("bread"))]);
    expect(inRoom.content[0]).toEqual(block("title", {}, "one more"));
  });

  it("such as a link's class and target attributes is left out of the note", () => {
    const { inNote, inRoom, bridge } = pair(p("one"));
    const link = (attributes: Attributes) => p(text("here", { link: attributes }));
    const href = "https://a.example";
    inRoom.put([link({ href, class: "overlay", target: "_self" })], "typed");
    bridge.join();
    expect(inNote.content).toEqual([link({ href })]);
  });

  it("that the note itself contains stays in the note when an external editor changes another block", () => {
    const newer = block("whiteboard", { form: 2 });
    const { inNote, inRoom, bridge } = pair(p("one"), newer, block("bulletList", {}));
    inRoom.put([p("one, changed"), ...inRoom.content.slice(1)], "typed");
    bridge.join();
    expect(inNote.content).toEqual([p("one, changed"), newer, block("bulletList", {})]);
  });
});

it("concurrent edits to a table in a note and in its published copy merge cell by cell", () => {
  const cell = (words: string) => block("tableCell", { colspan: 1, rowspan: 1 }, p(words));
  const table = (...rows: Element[][]) =>
    block("table", {}, ...rows.map((cells) => block("tableRow", {}, ...cells)));
  const { inNote, inRoom, bridge } = pair(table([cell("peas"), cell("3")]), p("end"));
  inNote.put([table([cell("peas"), cell("4")]), p("end")], "typed");
  inRoom.put(
    [table([cell("sweet peas"), cell("3")], [cell("leeks"), cell("1")]), p("end")],
    "typed",
  );
  bridge.join();
  const both = table([cell("sweet peas"), cell("4")], [cell("leeks"), cell("1")]);
  expect(inNote.content).toEqual([both, p("end")]);
  expect(inRoom.content).toEqual(inNote.content);
});

it("no text is lost when a line becomes code in a note while an external editor makes part of it bold", () => {
  const { room, inNote, inRoom, bridge } = pair(p("let x"), p("end"));
  inNote.put([block("codeBlock", {}, "let x"), p("end")], "typed");
  inRoom.put([joined(p("let ", text("x", { bold: {} }))), p("end")], "typed");
  bridge.join();
  yXmlFragmentToProseMirrorRootNode(contentOf(room), getSchema([StarterKit]));
  bridge.join();
  expect(plainText(inNote.content)).toBe("let x\nend");
  expect(inRoom.content).toEqual(inNote.content);
});

it("a list item left invalid by a merge is repaired, and keeps its text", () => {
  const item = (...children: Element[]) => block("listItem", {}, ...children);
  const list = (...items: Element[]) => block("bulletList", {}, ...items);
  const inner = list(item(p("bread")), item(p("eggs")));
  const { room, inNote, inRoom, bridge } = pair(list(item(p("buy"), p("bread"), p("eggs"))));
  inNote.put([list(item(p("bread"), p("eggs")))], "typed");
  inRoom.put([list(item(p("buy"), inner))], "typed");
  bridge.join();
  yXmlFragmentToProseMirrorRootNode(contentOf(room), getSchema([StarterKit]));
  bridge.join();
  expect(inNote.content).toEqual([list(item(p(), inner))]);
  expect(inRoom.content).toEqual(inNote.content);
});

describe("a large deletion by an external editor in a published note", () => {
  const tasks = block("taskList", {}, block("taskItem", { checked: false }, p("feed the cat")));

  it.each(["table", "details", "callout"])(
    "needs confirmation when it removes a whole %s block",
    (name) => {
      const { inRoom, bridge } = pair(p("today"), block(name, {}, p("in it")), p("end"));
      inRoom.put([p("today"), p("end")], "typed");
      expect(bridge.join()).toBe("great loss");
    },
  );

  it("waits for the user, and can be reverted without losing later edits", () => {
    const { inNote, inRoom, bridge } = pair(p("today"), tasks, p("end"));
    // Simulates an editor that does not support tasks.
    inRoom.put([p("today"), p("end"), p("from Fred")], "typed");
    expect(bridge.join()).toBe("great loss");
    inNote.put([p("today, Monday"), tasks, p("end")], "typed");
    expect(bridge.join()).toBe("great loss");
    expect(inNote.content).toContainEqual(tasks);
    bridge.settle("put back");
    const both = [p("today, Monday"), tasks, p("end"), p("from Fred")];
    expect(inNote.content).toEqual(both);
    expect(inRoom.content).toEqual(both);
    expect(bridge.join()).toBe("joined");
  });

  it.each([
    ["tasks", getSchema([StarterKit])],
    ["links", getSchema([StarterKit.configure({ link: false }), TaskList, TaskItem])],
  ])(
    "is detected when an editor that does not support %s drops them on opening the note",
    (_, schema) => {
      const linked = (words: string) =>
        p(`${words} `, text("here", { link: { href: "https://a.a" } }));
      const content = [linked("one"), tasks, linked("two"), block("heading", { level: 1 }, "end")];
      const { room, inNote, inRoom, bridge } = pair(...content.map(joined));
      yXmlFragmentToProseMirrorRootNode(contentOf(room), schema);
      expect(keyOf(inRoom.content)).not.toBe(keyOf(inNote.content));
      expect(bridge.join()).toBe("great loss");
      bridge.settle("put back");
      expect(inNote.content).toEqual(content.map(joined));
      expect(inRoom.content).toEqual(inNote.content);
    },
  );

  it("is detected when an editor deletes a line because of an unsupported colour", () => {
    const line = p("not ", text("today", { highlight: { color: "yellow" } }), text("!"));
    const content = [p("one"), joined(line), p("end")];
    const { room, inNote, inRoom, bridge } = pair(...content);
    inRoom.put([p("one"), p("not today!"), p("end")], "typed");
    expect(bridge.join()).toBe("joined");
    inNote.put(content, "typed");
    expect(bridge.join()).toBe("joined");
    yXmlFragmentToProseMirrorRootNode(contentOf(room), getSchema([StarterKit]));
    expect(bridge.join()).toBe("great loss");
    bridge.settle("put back");
    expect(inRoom.content).toEqual(content);
  });

  it("is applied to the note once the user confirms it", () => {
    const { inNote, inRoom, bridge } = pair(p("a long text ".repeat(20)), tasks);
    inRoom.put([], "typed");
    expect(bridge.join()).toBe("great loss");
    bridge.settle("take out");
    expect(inNote.content).toEqual([]);
    expect(bridge.join()).toBe("joined");
  });

  it("is still held back from the note after syncing with the external editor is restarted", () => {
    const { note, room, inRoom, inNote, bridge } = pair(p("today"), tasks);
    inRoom.put([p("today")], "typed");
    bridge.join();
    bridge.close();
    const next = new RoomMerger(note, room);
    inRoom.put([p("today"), tasks, p("another")], "typed");
    expect(next.join()).toBe("great loss");
    expect(inNote.content).toEqual([p("today"), tasks]);
  });
});

it("undo in a published note reverts the user's own edit, but not an external editor's", () => {
  const { note, inNote, inRoom, bridge } = pair(p("one"));
  const undo = new Y.UndoManager(note.getXmlFragment("content"), {
    trackedOrigins: new Set([ySyncPluginKey, "typed"]),
    captureTimeout: 0,
  });
  inNote.put([p("one"), p("two")], "typed");
  inRoom.put([p("one"), p("from Fred")], "typed");
  bridge.join();
  undo.undo();
  expect(inNote.content).toEqual([p("one"), p("from Fred")]);
  expect(undo.canUndo()).toBe(false);
});

it("oversized content from an external editor is not copied into a published note", () => {
  const { inNote, inRoom, bridge } = pair(p("one"));
  inRoom.put([p("one"), p("x".repeat(5_000_000))], "typed");
  expect(bridge.join()).toBe("too large");
  expect(inNote.content).toEqual([p("one")]);
});

it("edits at both ends of a line in a published note keep an external editor's concurrent edit in the middle", () => {
  const { room, inNote, inRoom, bridge } = pair(p("the cat sat"));
  const [freds, mark] = [new Y.Doc(), Y.encodeStateVector(room)];
  Y.applyUpdate(freds, Y.encodeStateAsUpdate(room));
  new LiveContent(contentOf(freds)).put([p("the old cat sat")], "typed");
  inNote.put([p("now the cat sat down")], "typed");
  bridge.join();
  Y.applyUpdate(room, Y.encodeStateAsUpdate(freds, mark));
  expect(inRoom.content).toEqual([p("now the old cat sat down")]);
});

it("words added at both ends of a line survive when an external editor deletes the line without having seen them", () => {
  const { room, inNote, bridge } = pair(p("the cat sat"));
  const [freds, mark] = [new Y.Doc(), Y.encodeStateVector(room)];
  Y.applyUpdate(freds, Y.encodeStateAsUpdate(room));
  contentOf(freds).delete(0, 1);
  inNote.put([p(""), p("now the cat sat down")], "typed");
  bridge.join();
  const update = Y.encodeStateAsUpdate(freds, mark);
  bridge.hear(update);
  Y.applyUpdate(room, update);
  bridge.join();
  expect(plainText(inNote.content)).toMatch(/now .* down/u);
});

it("4,000 new list items survive when an external editor deletes the list without having seen them", () => {
  const items = (name: string, count: number) =>
    Array.from({ length: count }, (_, at) =>
      block(
        "listItem",
        {},
        p(Array.from({ length: 20 }, (_word, k) => `${name}${at}x${k}`).join(" ")),
      ),
    );
  const { room, inNote, bridge } = pair(p("one"), block("bulletList", {}, ...items("known", 3)));
  const [freds, mark] = [new Y.Doc(), Y.encodeStateVector(room)];
  Y.applyUpdate(freds, Y.encodeStateAsUpdate(room));
  contentOf(freds).delete(1, 1);
  const unread = items("new", 4_000);
  inNote.put([p("one"), block("bulletList", {}, ...items("known", 3), ...unread)], "typed");
  bridge.join();
  const update = Y.encodeStateAsUpdate(freds, mark);
  bridge.hear(update);
  Y.applyUpdate(room, update);
  bridge.join();
  expect(plainText(inNote.content)).toContain(plainText(unread));
});

it("merges concurrent edits to a very long line", () => {
  const long = Array.from({ length: 20_000 }, (_, at) => `w${at}`).join(" ");
  const { inNote, inRoom, bridge } = pair(p(long));
  inNote.put([p(`from Ana ${long}`)], "typed");
  inRoom.put([p(`${long} from Fred`)], "typed");
  bridge.join();
  expect(plainText(inNote.content)).toBe(`from Ana ${long} from Fred`);
});

it("a one-megabyte paste syncs between a note and its published copy for external editors", () => {
  const { inNote, inRoom, bridge } = pair(p("one"));
  const pasted = Array.from({ length: 1_000 }, (_, at) => p(`${at} ${"words ".repeat(160)}`));
  inNote.put([p("one"), ...pasted], "typed");
  bridge.join();
  expect(inRoom.content).toHaveLength(1_001);
  inRoom.put([p("one, changed"), ...inRoom.content.slice(1)], "typed");
  bridge.join();
  expect(keyOf(inNote.content)).toBe(keyOf(inRoom.content));
});

it("keeps a property's value from the room whole if a member changes it concurrently", () => {
  const [note, members, room] = [newDocument(), newDocument(), newDocument()];
  const [text, theirs] = [note, members].map((doc) => new LiveContent(noteContent(doc)));
  const hours = (value: string) => rowContent({ "note.Hours": value });
  text.put(hours("10"), "typed");
  Y.applyUpdate(members, Y.encodeStateAsUpdate(note));
  const bridge = new RoomMerger(note, room);
  bridge.join();

  new LiveContent(contentOf(room)).put(hours("15"), "typed");
  bridge.join();
  theirs.put(hours("20"), "typed", { wholeWords: true });
  Y.applyUpdate(note, Y.encodeStateAsUpdate(members));
  const values = cellsOfContent(text.content).flatMap(([, ...each]) => each.map(String));
  expect(new Set(values)).toEqual(new Set(["15", "20"]));
});
