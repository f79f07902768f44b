import { beforeEach, describe, expect, it } from "vitest";
import * as Y from "yjs";
import { takeOverLine } from "./lines.ts";
import { defineNote, noteContent } from "./note-schema.ts";

type Blocks = readonly (readonly [name: string, text: string])[];

/** An editor of the note, who receives the others' edits on `meet`. */
class Writer {
  readonly doc = new Y.Doc();

  constructor() {
    defineNote(this.doc);
  }

  get content(): Y.XmlFragment {
    return noteContent(this.doc);
  }

  block(index: number): Y.XmlElement {
    return this.content.get(index) as Y.XmlElement;
  }

  /** Inserts a block of the given kind. */
  put(index: number, name: string, text?: string): Y.XmlElement {
    const element = new Y.XmlElement(name);
    this.content.insert(index, [element]);
    if (text !== undefined) element.insert(0, [new Y.XmlText(text)]);
    return element;
  }

  /** Writes into the line of a block. */
  write(index: number, at: number, text: string): void {
    (this.block(index).get(0) as Y.XmlText).insert(at, text);
  }

  /** Converts the block to another kind. */
  turn(index: number, name: string): void {
    const line = this.block(index);
    takeOverLine(this.put(index, name), line);
  }

  get blocks(): Blocks {
    return (this.content.toArray() as Y.XmlElement[]).map((block) => [
      block.nodeName,
      (block.toArray() as Y.XmlText[]).map((text) => text.toJSON()).join(""),
    ]);
  }
}

function meet(...writers: readonly Writer[]): void {
  for (const from of writers) {
    const update = Y.encodeStateAsUpdate(from.doc);
    for (const to of writers) if (to !== from) Y.applyUpdate(to.doc, update, "others");
  }
  for (const { blocks } of writers) expect(blocks).toEqual(writers[0]?.blocks);
}

const idIn = (name: unknown): readonly number[] =>
  typeof name === "string" ? name.split(":").map(Number) : [];

let [ana, ben] = [new Writer(), new Writer()];
beforeEach(() => {
  [ana, ben] = [new Writer(), new Writer()];
  ana.put(0, "paragraph", "the bees");
  ana.put(1, "paragraph", " sleep");
  meet(ana, ben);
});

describe("a line in a note", () => {
  it("keeps its position and concurrent edits when its block type changes", () => {
    ana.turn(0, "heading");
    ben.write(0, 4, "old ");
    meet(ana, ben);
    expect(ben.blocks).toEqual([
      ["heading", "the old bees"],
      ["paragraph", " sleep"],
    ]);
    ben.turn(0, "codeBlock");
    ana.write(0, 4, "very ");
    meet(ana, ben);
    expect(ana.blocks[0]).toEqual(["codeBlock", "the very old bees"]);
  });

  it("stays editable after 100 switches between heading and paragraph, and its chain of internal references stays under 30", () => {
    for (let time = 0; time < 100; time++) ana.turn(0, time % 2 === 0 ? "heading" : "paragraph");
    let depth = 0;
    for (let block: unknown = ana.content.get(0); block instanceof Y.XmlElement; depth++) {
      const { content } = block._start ?? {};
      const line = content instanceof Y.ContentType ? content.type : undefined;
      const [client, clock] = line instanceof Y.XmlElement ? idIn(line.getAttribute("of")) : [];
      if (client === undefined || clock === undefined) break;
      const { content: next } = Y.getItem(ana.doc.store, Y.createID(client, clock)) as Y.Item;
      block = next instanceof Y.ContentType ? next.type : undefined;
    }
    expect(depth).toBeGreaterThan(10);
    expect(depth).toBeLessThan(30);
    ben.write(0, 0, "sh, ");
    meet(ana, ben);
    expect(ben.blocks).toEqual([
      ["paragraph", "sh, the bees"],
      ["paragraph", " sleep"],
    ]);
  });

  it("that was turned into a heading looks the same on a device that only reads", () => {
    ana.turn(0, "heading");
    const [doc, reader] = [new Y.Doc(), new Writer()];
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(ana.doc));
    defineNote(doc);
    expect(noteContent(doc).toJSON()).toBe(ana.content.toJSON());
    meet(ana, reader);
    expect(reader.content.toJSON()).toBe(ana.content.toJSON());
  });

  it("follows the previous line's text once the two are joined", () => {
    takeOverLine(ana.block(0), ana.block(1));
    ben.write(1, 6, " now");
    meet(ana, ben);
    expect(ana.blocks).toEqual([["paragraph", "the bees sleep now"]]);
    expect((ana.block(0).get(1) as Y.XmlText).parent).toBe(ana.block(0));
  });

  it("appears once if two people change its block type concurrently", () => {
    ana.turn(0, "heading");
    ben.turn(0, "codeBlock");
    meet(ana, ben);
    expect(ana.blocks.map(([, text]) => text)).toEqual(["the bees", " sleep"]);
  });

  it("appears once after two people concurrently make it a heading and a code block, and a third makes it a paragraph", () => {
    const cleo = new Writer();
    ana.write(1, 0, " and their queen");
    meet(ana, ben, cleo);
    ana.turn(0, "heading");
    ben.turn(0, "codeBlock");
    meet(ana, ben, cleo);
    cleo.turn(0, "paragraph");
    cleo.write(0, 8, " hum");
    expect(cleo.blocks[0]).toEqual(["paragraph", "the bees hum"]);
    meet(ana, ben, cleo);
    expect(ana.blocks.map(([, text]) => text)).toEqual(["the bees hum", " and their queen sleep"]);
  });

  it("is not lost if two lines are concurrently joined to each other", () => {
    takeOverLine(ana.block(0), ana.block(1));
    takeOverLine(ben.block(1), ben.block(0));
    meet(ana, ben);
    const [[, text] = [], ...others] = ana.blocks;
    expect(others).toEqual([]);
    expect(["the bees sleep", " sleepthe bees"]).toContain(text);
  });
});

describe("a deleted block", () => {
  it("disappears for everyone, except for text that arrives later", () => {
    ana.content.delete(0, 2);
    expect(ana.blocks).toEqual([]);
    ben.write(1, 0, "who else?");
    meet(ana, ben);
    expect(ana.blocks).toEqual([["paragraph", "who else?"]]);
  });

  it("is restored when a user keeps typing in it, even if it is empty", () => {
    ana.content.delete(1, 1);
    ben.write(1, 0, "why?");
    meet(ana, ben);
    (ben.block(1).get(0) as Y.XmlText).delete(0, 4);
    meet(ana, ben);
    expect(ana.blocks).toEqual([
      ["paragraph", "the bees"],
      ["paragraph", ""],
    ]);
  });

  it("takes its contents with it, but not lines that were moved elsewhere", () => {
    const quote = ana.put(2, "blockquote");
    const inside = ["one", "two"].map((text) => {
      const line = new Y.XmlElement("paragraph");
      line.insert(0, [new Y.XmlText(text)]);
      return line;
    });
    quote.insert(0, [...inside, new Y.XmlElement("horizontalRule")]);
    takeOverLine(ana.put(0, "heading"), inside[1] as Y.XmlElement);
    ana.content.delete(3, 1);
    meet(ana, ben);
    expect(ben.blocks).toEqual([
      ["heading", "two"],
      ["paragraph", "the bees"],
      ["paragraph", " sleep"],
    ]);
  });
});

it("undo reverts the user's own edits, and keeps other people's text", () => {
  const undo = new Y.UndoManager(ana.content);
  ana.turn(0, "heading");
  undo.stopCapturing();
  ana.put(2, "paragraph", "mine");
  meet(ana, ben);
  ben.write(0, 4, "old ");
  ben.write(2, 4, " and Ben’s");
  meet(ana, ben);
  undo.undo();
  undo.undo();
  meet(ana, ben);
  expect(ben.blocks).toEqual([
    ["paragraph", "the old bees"],
    ["paragraph", " sleep"],
    ["paragraph", " and Ben’s"],
  ]);
  undo.redo();
  undo.redo();
  meet(ana, ben);
  expect(ben.blocks).toEqual([
    ["heading", "the old bees"],
    ["paragraph", " sleep"],
    ["paragraph", "mine and Ben’s"],
  ]);
});

describe("a malformed note", () => {
  it("ignores a line that refers to its own containing block", () => {
    const [outer, inner] = [ana.put(0, "paragraph"), new Y.XmlElement("paragraph")];
    const text = new Y.XmlText("x");
    outer.insert(0, [inner]);
    inner.insert(0, [text]);
    takeOverLine(inner, outer);
    meet(ana, ben);
    expect(text.parent).toBe(inner);
    expect(inner.parent).toBe(outer);
  });

  it("does not throw with thousands of nested blocks", () => {
    let inside: Y.XmlFragment = ana.content;
    for (let depth = 0; depth < 4_000; depth++) {
      const quote = new Y.XmlElement("blockquote");
      inside.insert(0, [quote]);
      inside = quote;
    }
    inside.insert(0, [new Y.XmlElement("paragraph")]);
    expect(ana.content.length).toBe(3);
  });
});

/** A table with one row of three cells. */
function putTable(): Y.XmlElement {
  const table = ana.put(0, "table");
  const row = new Y.XmlElement("tableRow");
  table.insert(0, [row]);
  const cells = [0, 1, 2].map(() => new Y.XmlElement("tableCell"));
  row.insert(0, cells);
  for (const cell of cells) cell.insert(0, [new Y.XmlElement("paragraph")]);
  meet(ana, ben);
  return table;
}

it("text that arrives late for a deleted table row appears in its original column", () => {
  const table = putTable();
  table.delete(0, 1);
  const [his] = ben.block(0).toArray() as Y.XmlElement[];
  const cell = his?.get(1) as Y.XmlElement;
  const late = new Y.XmlText("late");
  (cell.get(0) as Y.XmlElement).insert(0, [late]);
  meet(ana, ben);
  expect((table.get(0) as Y.XmlElement).length).toBe(3);
  // Typing in the row restores it.
  late.insert(4, "r");
  meet(ana, ben);
  expect((table.get(0) as Y.XmlElement).length).toBe(3);
});

it.each([
  [0, 1],
  [1, 1],
  [2, 1],
  [0, 2],
])(
  "text typed into a concurrently deleted table cell appears in its own cell (from column %i, %i deleted)",
  (at, count) => {
    const row = putTable().get(0) as Y.XmlElement;
    const his = ben.block(0).get(0) as Y.XmlElement;
    const [block] = (his.get(at) as Y.XmlElement).toArray() as Y.XmlElement[];
    row.delete(at, count);
    const late = new Y.XmlText("late");
    block?.insert(0, [late]);
    meet(ana, ben);
    const texts = () =>
      (row.toArray() as Y.XmlElement[]).map((cell) => cell.toArray().map((each) => each.toJSON()));
    const empty = "<paragraph></paragraph>";
    const others = Array.from({ length: 3 - count }, () => [empty]);
    const withCell = (cell: string[]) => [...others.slice(0, at), cell, ...others.slice(at)];
    expect(texts()).toEqual(withCell(["<paragraph>late</paragraph>"]));
    expect(block?.parent).toBe(his.get(at));

    late.insert(4, "r");
    (his.get(at) as Y.XmlElement).insertAfter(block ?? null, [new Y.XmlElement("paragraph")]);
    meet(ana, ben);
    expect(texts()).toEqual(withCell(["<paragraph>later</paragraph>", empty]));
    row.delete(at, 1);
    meet(ana, ben);
    expect(texts()).toEqual(others);
  },
);

it.each([[null], [7], ["9:9"], [[]], [[{}, {}, {}]], [["9:9+x", "", "0:0"]]])(
  "text stays visible when identity attributes are malformed: %j",
  (value) => {
    const table = putTable();
    const row = table.get(0) as Y.XmlElement;
    const cell = row.get(1) as Y.XmlElement;
    (cell.get(0) as Y.XmlElement).insert(0, [new Y.XmlText("kept")]);
    for (const name of ["slot", "area", "added", "removed", "column x", "shown x", "colspan"]) {
      for (const type of [table, row, cell]) type.setAttribute(name, value as never);
      meet(ana, ben);
      expect(ben.content.toJSON()).toContain("kept");
    }
  },
);

it("content written to a placeholder cell of an incomplete table row syncs to another device", () => {
  const table = putTable();
  const row = new Y.XmlElement("tableRow");
  table.push([row]);
  const cell = row.get(2) as Y.XmlElement;
  cell.insert(0, [new Y.XmlElement("horizontalRule")]);
  cell.setAttribute("align", "right");
  meet(ana, ben);
  expect((ben.block(0).get(1) as Y.XmlElement).get(2).toJSON()).toBe(
    '<tablecell align="right"><horizontalrule></horizontalrule></tablecell>',
  );
});
