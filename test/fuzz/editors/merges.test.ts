/** Concurrent edits to tables and moved blocks, also against updates that release c4390acb wrote. */
import { readFileSync } from "node:fs";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { describe, expect, it, vi } from "vitest";
import type * as Y from "yjs";
import { isCell } from "@skein/shared/note/elements.ts";
import { noteContent, schemaOf } from "@skein/shared/note/note-schema.ts";
import { moveBlocks } from "../../../client/src/views/notes/aids/move-blocks.ts";
import type { Bound } from "../../../client/src/views/notes/editor/write-blocks.ts";
import { type Content, plainText } from "../../../client/src/model/content/content.ts";
import { LiveContent } from "../../../client/src/model/content/live-content.ts";
import { merge } from "../../../client/src/model/content/merge.ts";
import { line, table, Writer } from "./headless-writer.ts";
import {
  type EditName,
  edits,
  note,
  tableCases,
  tableIn,
  taskCases,
  tasksIn,
} from "./intent-cases.ts";

/** `note` as that schema's editor stored it, and each edit as an update to it. */
function fixture(schema: number): (name: EditName | "note") => Uint8Array {
  const file = new URL(`fixtures/note-schema-${schema}.json`, import.meta.url);
  const updates = JSON.parse(readFileSync(file, "utf8")) as Record<EditName | "note", string>;
  return (name) => Buffer.from(updates[name], "base64");
}

const old = fixture(5);
const pair = (saved = old("note")) => [new Writer(10, saved), new Writer(20, saved)] as const;
const live = ({ doc }: Writer) => new LiveContent(noteContent(doc));

function sync(one: Writer, other: Writer): void {
  one.pull(other);
  other.pull(one);
  expect(one.shown.toJSON()).toEqual(other.shown.toJSON());
}

function merged(one: EditName, other: EditName) {
  const [ana, ben] = pair();
  edits[one](ana);
  edits[other](ben);
  sync(ana, ben);
  return [ana, ben] as const;
}

const cases = [
  ...tableCases.map((each) => [...each, tableIn] as const),
  ...taskCases.map((each) => [...each, tasksIn] as const),
];

describe.each(cases)("concurrent edits: %s against %s", (one, other, result, read) => {
  const orders = [
    [one, other],
    [other, one],
  ] as const;

  it("merge to the expected content in either order, also in duplicated and exported copies of the note", () => {
    for (const [first, second] of orders) {
      const [ana] = merged(first, second);
      expect(read(ana.shown)).toBe(result);
      const [duplicate, exported] = [new Writer(30), new Writer(31)];
      const blocks = noteContent(ana.doc).toArray() as Y.XmlElement[];
      noteContent(duplicate.doc).push(blocks.map((block) => block.clone()));
      live(exported).put(live(ana).content, null);
      for (const copy of [duplicate, exported])
        expect(copy.shown.toJSON()).toEqual(ana.shown.toJSON());
    }
  });

  it.each([5, 6])(
    "merge to the expected content when either edit was saved in note format %i",
    (schema) => {
      const stored = fixture(schema);
      for (const [late, own] of orders) {
        const writer = new Writer(10, stored("note"));
        edits[own](writer);
        writer.receive(stored(late));
        expect(read(writer.shown)).toBe(result);
      }
    },
  );
});

it("an old note opens unchanged, and its format version rises only when rows, columns or nesting change", () => {
  const [ana] = pair();
  expect(ana.shown.toJSON()).toEqual(new Writer(1).start(...note).shown.toJSON());
  expect(ana.doc.store.clients.has(10)).toBe(false);
  edits["append boxes"](ana);
  edits["tick saw"](ana);
  expect(schemaOf(ana.doc)).toBe(2);
  for (const name of [
    "add Tape",
    "add Shop",
    "delete Nails",
    "delete Count",
    "indent drill",
  ] as const) {
    const [writer] = pair();
    edits[name](writer);
    expect(schemaOf(writer.doc)).toBe(6);
  }
});

describe("a deleted table column that another user's concurrent edit brought back", () => {
  it("gets the values of its other cells back when the deletion is undone", () => {
    const [ana] = merged("delete Count", "append boxes");
    ana.editor.commands.undo();
    expect(tableIn(ana.shown)).toBe("Item|Count|Price / Nails|40 boxes|3.10 / Glue|25|6.50");
  });

  it("can be deleted again", () => {
    const [ana, ben] = merged("delete Count", "append boxes");
    ana.after("boxes").editor.commands.deleteColumn();
    sync(ana, ben);
    expect(tableIn(ben.shown)).toBe("Item|Price / Nails|3.10 / Glue|6.50");
  });
});

it("when one user adds a column and another adds a row, text that both type in the cell where they cross is kept", () => {
  const [ana, ben] = merged("add Shop", "add Tape");
  for (const writer of [ana, ben]) writer.after("Tape").press("Tab");
  ben.type("B");
  const cleo = new Writer(30, ana.save());
  cleo.after("Nails").type("!");
  ana.pull(cleo);
  ana.type("A");
  sync(ana, ben);
  expect(tableIn(ben.shown)).toMatch(/Tape\|(?:AB|BA)\|12\|1\.99/u);
});

describe("a moved block", () => {
  it("keeps a row that was concurrently added to it", () => {
    const [ana, ben] = pair();
    moveBlocks(ana.after("Tools").editor, "up");
    ana.editor.view.dispatch(dragToStart(ana, 2));
    edits["add Tape"](ben);
    sync(ana, ben);
    expect(ana.shown.firstChild?.childCount).toBe(4);
  });

  const text = line("text").content ?? [];
  it.each([
    [{ type: "heading", content: text }, "level", 3],
    [{ type: "codeBlock", content: text }, "language", "css"],
    [{ type: "callout", content: [line("text")] }, "kind", "tip"],
    [{ type: "orderedList", content: [{ type: "listItem", content: [line("text")] }] }, "start", 7],
    [{ type: "file", attrs: { file: "00", name: "a.png" } }, "caption", "Shed"],
  ])("keeps a concurrently changed attribute: %j", (block, name, value) => {
    const [ana, ben] = pair(new Writer(1).start(line("a"), line("b"), block).save());
    ana.editor.view.dispatch(dragToStart(ana, 2));
    ana.editor.commands.setNodeSelection(0);
    ben.editor.view.dispatch(ben.editor.state.tr.setNodeAttribute(6, name, value));
    sync(ana, ben);
    expect(ana.shown.children.map(({ attrs }): unknown => attrs[name])).toEqual([
      value,
      undefined,
      undefined,
    ]);
    expect(ana.editor.state.selection.toJSON()).toEqual({ type: "node", anchor: 0 });
  });

  it("stays visible when two blocks are concurrently indented under each other", () => {
    const [ana, ben] = pair();
    edits["indent drill"](ana);
    edits["move drill up"](ben);
    ben.after("saw").press("Tab");
    sync(ana, ben);
    expect(tasksIn(ana.shown).match(/\w+/gu)?.toSorted()).toEqual(["clamp", "drill", "saw"]);
  });
});

function dragToStart({ editor: { state }, shown }: Writer, index: number) {
  const [at, node] = [shown.resolve(0).posAtIndex(index), shown.child(index)];
  return state.tr
    .delete(at, at + node.nodeSize)
    .insert(0, state.schema.nodeFromJSON(node.toJSON()));
}

it("keeps a task's checked state with its text when Enter is pressed at its start", () => {
  const [ana] = merged("tick drill", "append boxes");
  ana.editor.commands.setTextSelection(ana.after("drill").editor.state.selection.$from.start());
  expect(tasksIn(ana.press("Enter").shown)).toBe("saw, , drill ✓, clamp");
});

describe("content written without an editor", () => {
  function contentAfter(name?: EditName): Content {
    const [writer] = pair();
    if (name) edits[name](writer);
    return live(writer).content;
  }

  it.each(cases)(
    "merges with a concurrent edit in an editor: %s against %s",
    (one, other, result, read) => {
      const [ana, ben] = pair();
      live(ana).put(contentAfter(one), null);
      expect(plainText(live(ana).content)).toBe(plainText(contentAfter(one)));
      edits[other](ben);
      sync(ana, ben);
      expect(read(ana.shown)).toBe(result);
    },
  );

  it.each([
    [
      "add Shop",
      "add Tape",
      "Item|Shop|Count|Price / Nails||40|3.10 / Glue||25|6.50 / Tape||12|1.99",
    ],
    ["delete Count", "add Tape", "Item|Count|Price / Nails|40|3.10 / Glue|25|6.50 / Tape|12|1.99"],
    ["delete Price", "replace 6.50", "Item|Count|Price / Nails|40|3.10 / Glue|25|7"],
    ["delete Count", "replace 6.50", "Item|Price / Nails|3.10 / Glue|7"],
    ["add Shop", "delete Nails", "Item|Shop|Count|Price / Glue||25|6.50"],
  ] as const)(
    "combines two edited copies of a table in a three-way merge: %s against %s",
    (one, other, result) => {
      const [ana] = pair();
      live(ana).put(merge(contentAfter(), contentAfter(one), contentAfter(other)), null);
      expect(tableIn(ana.shown)).toBe(result);
    },
  );

  it.each(taskCases)(
    "combines two edited copies of a task list in a three-way merge: %s against %s",
    (one, other, result) => {
      const [ana] = pair();
      live(ana).put(merge(contentAfter(), contentAfter(one), contentAfter(other)), null);
      expect(tasksIn(ana.shown)).toBe(result);
    },
  );

  it.each([
    ["N|Qty / a|1", "N|Price / a|25", "N|Qty / a|17", "N|Price|Qty / a|25|17"],
    ["N|Qty / fig|7", "N|Qty / kiwi|9", "N|Qty / fig|7 old", "N|Qty / kiwi|9 / fig|7 old"],
  ])(
    "keeps both versions of a row or column that is edited concurrently with a rewrite of the table from %s to %s",
    (base, mine, theirs, result) => {
      const read = (text: string) =>
        live(new Writer(1).start(table(...text.split(" / ").map((row) => row.split("|"))))).content;
      const writer = new Writer(2);
      live(writer).put(merge(read(base), read(mine), read(theirs)), null);
      expect(tableIn(writer.shown)).toBe(result);
    },
  );
});

it("stores a keystroke in a table without touching the other cells", () => {
  const rows = Array.from({ length: 20 }, (_, row) => [`a${row}`, `b${row}`]);
  const ana = new Writer(10).start(table(...rows)).after("b7");
  const { binding } = ySyncPluginKey.getState(ana.editor.state) as { binding: Bound };
  const bound = vi.spyOn(binding.mapping, "set");
  ana.type("x");
  const cells = bound.mock.calls.filter(([type]) => isCell(type));
  expect(cells).toHaveLength(1);
  expect(ana.stored.firstChild?.child(7).textContent).toBe("a7b7x");
});
