/** Concurrent edits to one line by two users, each in the app's editor. */
import type { Editor } from "@tiptap/core";
import { yUndoPluginKey } from "@tiptap/y-tiptap";
import type * as Y from "yjs";
import { afterEach, expect, it } from "vitest";
import { noteContent, noteCopies } from "@skein/shared/note/note-schema.ts";
import { blockKinds } from "../../../client/src/views/notes/aids/block-kinds.tsx";
import { moveBlocks } from "../../../client/src/views/notes/aids/move-blocks.ts";
import { press, type } from "./random-edits.ts";
import { Person, settle, shareAll } from "./story.ts";

const people: Person[] = [];
afterEach(() => {
  for (const person of people.splice(0)) person.end();
});

const onTrouble = (what: string): never => {
  throw new Error(what);
};

const become =
  (wanted: string) =>
  (editor: Editor): void =>
    blockKinds.find(({ name }) => name === wanted)?.put(editor);

const linesOf = ({ editor }: Person["editor"]): readonly string[] => {
  const lines: string[] = [];
  editor.state.doc.descendants((node) => {
    if (node.isTextblock) lines.push(node.textContent);
  });
  return lines;
};

function caretIn(editor: Editor, words: string, offset: number): void {
  editor.state.doc.descendants((node, at) => {
    const index = node.isTextblock ? node.textContent.indexOf(words) : -1;
    if (index >= 0) editor.commands.setTextSelection(at + 1 + index + offset);
  });
}

/** Ana and Ben have a note with three lines, and the caret is in the middle one. */
async function begin(kind?: string): Promise<readonly [Person, Person]> {
  const [ana, ben, cleo] = [0, 1, 2].map((at) => new Person(at, onTrouble));
  if (!ana || !ben || !cleo) throw new Error("nobody");
  people.push(ana, ben, cleo);
  const { editor } = ana.editor;
  editor.commands.setContent({
    type: "doc",
    content: ["first line", "bees sleep", "last line"].map((text) => ({
      ...{ type: "paragraph", content: [{ type: "text", text }] },
    })),
  });
  caretIn(editor, "bees", 0);
  if (kind !== undefined) become(kind)(editor);
  await share();
  for (const person of people) {
    caretIn(person.editor.editor, "bees", 0);
    forgetUndoing(person);
  }
  return [ana, ben];
}

/** Clears the undo history, so that the initial content cannot be undone. */
function forgetUndoing({ editor: { editor } }: Person): void {
  const { undoManager } = yUndoPluginKey.getState(editor.state) as {
    readonly undoManager: Y.UndoManager;
  };
  undoManager.clear();
}

async function share(): Promise<void> {
  await settle();
  while (shareAll(people)) await settle();
  const here = people.filter(({ isOpen }) => isOpen);
  const [first, ...others] = here.map(({ shown }) => shown);
  for (const other of others) expect(other).toBe(first);
}

const kinds = ["Heading 1", "List", "Numbered list", "Tasks", "Quote", "Code block", "Callout"];

type Act = (editor: Editor) => void;

const acts: readonly (readonly [what: string, was: string | undefined, act: Act])[] = [
  ...kinds.map((kind) => [`makes it a ${kind}`, undefined, become(kind)] as const),
  ...kinds.map((kind) => [`makes a ${kind} plain text`, kind, become("Text")] as const),
  ["moves it up", undefined, (editor) => void moveBlocks(editor, "up")],
  ["moves it down", undefined, (editor) => void moveBlocks(editor, "down")],
  [
    "drags it to the end",
    undefined,
    ({ state, view }) => {
      const { $from } = state.selection;
      const tr = state.tr.delete($from.before(1), $from.after(1));
      view.dispatch(tr.insert(tr.doc.content.size, $from.node(1)));
    },
  ],
];

it.each(acts)(
  "text typed in a line stays in place when another user concurrently %s",
  async (_, was, act) => {
    const [ana, ben] = await begin(was);
    act(ana.editor.editor);
    caretIn(ben.editor.editor, "bees", 4);
    type(ben.editor.editor.view, " never");
    await share();
    expect(linesOf(ana.editor).toSorted()).toEqual(["bees never sleep", "first line", "last line"]);
    // Undo reverts only the user's own edit.
    ana.editor.editor.commands.undo();
    await share();
    expect(linesOf(ana.editor)).toEqual(["first line", "bees never sleep", "last line"]);
    ben.editor.editor.commands.undo();
    await share();
    expect(linesOf(ana.editor)).toEqual(["first line", "bees sleep", "last line"]);
  },
);

it.each([
  ["Backspace at its start", "bees", 0, "Backspace"],
  ["Delete at the end of the line before", "first line", 10, "Delete"],
])(
  "text typed in a line survives when another user concurrently joins the line with %s",
  async (_, words, at, key) => {
    const [ana, ben] = await begin();
    caretIn(ana.editor.editor, words, at);
    press(ana.editor.editor.view, key);
    caretIn(ben.editor.editor, "bees", 4);
    type(ben.editor.editor.view, " never");
    await share();
    expect(linesOf(ana.editor)).toEqual(["first linebees never sleep", "last line"]);
  },
);

it("a line that is concurrently converted to a heading and a list item appears once", async () => {
  const [ana, ben] = await begin();
  become("Heading 1")(ana.editor.editor);
  become("List")(ben.editor.editor);
  await share();
  expect(linesOf(ana.editor)).toEqual(["first line", "bees sleep", "last line"]);
});

it("text typed in a line survives when another user concurrently deletes the line", async () => {
  const [ana, ben] = await begin();
  moveBlocks(ana.editor.editor, "delete");
  caretIn(ben.editor.editor, "bees", 10);
  type(ben.editor.editor.view, " Not all.");
  await share();
  expect(linesOf(ben.editor)).toEqual(["first line", " Not all.", "last line"]);
});

it("typed text and the caret move to the new line when another user concurrently splits the line", async () => {
  const [ana, ben] = await begin();
  caretIn(ana.editor.editor, "bees", 4);
  press(ana.editor.editor.view, "Enter");
  caretIn(ben.editor.editor, "bees", 10);
  type(ben.editor.editor.view, " well");
  await share();
  expect(linesOf(ana.editor)).toEqual(["first line", "bees", " sleep well", "last line"]);
  type(ben.editor.editor.view, " now");
  await share();
  expect(linesOf(ana.editor)).toEqual(["first line", "bees", " sleep well now", "last line"]);
});

it.each([
  [10, " sleep!"],
  [7, " sl!eep"],
])("a resting caret at %i follows its text when another user splits the line", async (at, line) => {
  const [ana, ben] = await begin();
  caretIn(ben.editor.editor, "bees", at);
  caretIn(ana.editor.editor, "bees", 4);
  press(ana.editor.editor.view, "Enter");
  await share();
  type(ben.editor.editor.view, "!");
  await share();
  expect(linesOf(ana.editor)).toEqual(["first line", "bees", line, "last line"]);
});

it.each([
  [4, 5],
  [5, 4],
  [7, 2],
])(
  "a line that two users concurrently split at offsets %i and %i is not duplicated",
  async (one, other) => {
    const [ana, ben] = await begin();
    caretIn(ana.editor.editor, "bees", one);
    press(ana.editor.editor.view, "Enter");
    caretIn(ben.editor.editor, "bees", other);
    press(ben.editor.editor.view, "Enter");
    await share();
    expect(linesOf(ana.editor).join("")).toBe("first linebees sleeplast line");
    // Undo restores the removed text, unless it now appears elsewhere.
    ben.editor.editor.commands.undo();
    await share();
    ana.editor.editor.commands.undo();
    await share();
    const letters = (text: string) => text.split("").toSorted().join("");
    expect(letters(linesOf(ana.editor).join(""))).toBe(letters("first linebees sleeplast line"));
  },
);

it("typed text follows a concurrent line split even if its author has closed the note", async () => {
  const [ana, ben] = await begin();
  caretIn(ana.editor.editor, "bees", 4);
  press(ana.editor.editor.view, "Enter");
  caretIn(ben.editor.editor, "bees", 10);
  type(ben.editor.editor.view, " well");
  ben.leave();
  // A read-only user also has the note open.
  for (const { awareness } of people) awareness.getStates().set(1, {});
  await share();
  const lines = ["first line", "bees", " sleep well", "last line"];
  expect(linesOf(ana.editor)).toEqual(lines);
  // Text typed after the first half from now on stays there.
  caretIn(ana.editor.editor, "bees", 4);
  type(ana.editor.editor.view, " do");
  await share();
  ben.comeBack();
  await share();
  expect(linesOf(ben.editor)).toEqual(["first line", "bees do", " sleep well", "last line"]);
});

it("undo removes typed text that another user's line split has moved", async () => {
  const [ana, ben] = await begin();
  caretIn(ben.editor.editor, "bees", 10);
  type(ben.editor.editor.view, " well");
  await share();
  caretIn(ana.editor.editor, "bees", 12);
  press(ana.editor.editor.view, "Enter");
  await share();
  ben.editor.editor.commands.undo();
  await share();
  expect(linesOf(ana.editor)).toEqual(["first line", "bees sleep", "", "last line"]);
  ben.editor.editor.commands.redo();
  await share();
  expect(linesOf(ana.editor)).toEqual(["first line", "bees sleep w", "ell", "last line"]);
});

it("undoing a line split does not restore text that another user deleted from the second half", async () => {
  const [ana, ben] = await begin();
  caretIn(ana.editor.editor, "bees", 2);
  press(ana.editor.editor.view, "Enter");
  await share();
  caretIn(ben.editor.editor, " sleep", 0);
  const { from } = ben.editor.editor.state.selection;
  ben.editor.editor.commands.deleteRange({ from, to: from + " sleep".length });
  await share();
  ana.editor.editor.commands.undo();
  await share();
  expect(linesOf(ben.editor)).toEqual(["first line", "bees", "last line"]);
});

it.each([
  ["Ana", 0, 1],
  ["Ben", 1, 0],
])(
  "%s can undo their typing after someone who saw them as offline split the line and so moved the text",
  async (_, who, other) => {
    await begin();
    const [writer, cutter] = [people[who], people[other]];
    if (!writer || !cutter) throw new Error("nobody");
    // The writer's entries arrive before their presence does.
    for (const person of people) person.meet([]);
    caretIn(cutter.editor.editor, "bees", 4);
    press(cutter.editor.editor.view, "Enter");
    caretIn(writer.editor.editor, "bees", 10);
    type(writer.editor.editor.view, " well");
    await share();
    expect(linesOf(cutter.editor)).toEqual(["first line", "bees", " sleep well", "last line"]);
    while (writer.editor.editor.commands.undo());
    await share();
    expect(linesOf(cutter.editor)).toEqual(["first line", "bees", " sleep", "last line"]);
  },
);

it("a line that two users split concurrently appears once when the note is opened after both left", async () => {
  const [ana, ben] = await begin();
  const [, , cleo] = people;
  for (const person of [ana, ben]) {
    caretIn(person.editor.editor, "bees", 4);
    press(person.editor.editor.view, "Enter");
  }
  for (const person of people) person.leave();
  await share();
  cleo?.comeBack();
  await share();
  ana.comeBack();
  expect(linesOf(ana.editor).join("")).toBe("first linebees sleeplast line");
});

it("a word being typed keeps its letters in order when another user concurrently splits the line", async () => {
  const [ana, ben] = await begin();
  const [, , cleo] = people;
  if (cleo === undefined) throw new Error("nobody");
  caretIn(cleo.editor.editor, "bees", 4);
  press(cleo.editor.editor.view, "Enter");
  caretIn(ana.editor.editor, "bees", 10);
  type(ana.editor.editor.view, " we");
  const hear = async (person: Person, author: number) => {
    for (const { session } of people) session.flush();
    while (person.hear(author, people[author] ?? person)) await settle();
  };
  await hear(ben, 0);
  await hear(ben, 2);
  await hear(ana, 2);
  type(ana.editor.editor.view, "ll");
  await share();
  expect(linesOf(ben.editor)).toEqual(["first line", "bees", " sleep well", "last line"]);
});

it("a line that two users split at the same place is not doubled while their editors are temporarily read-only", async () => {
  const [ana, ben] = await begin();
  for (const person of [ana, ben]) {
    caretIn(person.editor.editor, "bees", 4);
    press(person.editor.editor.view, "Enter");
  }
  for (const { editor } of people) editor.editor.setEditable(false, false);
  await share();
  expect(linesOf(ana.editor).join("")).toBe("first linebees sleeplast line");
});

it("a note opens with its text intact when forged data claims that line splits moved millions of characters", async () => {
  const [ana, ben] = await begin();
  const { doc } = ben.session;
  doc.transact(() => {
    for (let at = 0; at < 2_500; at++) noteCopies(doc).set(`7:${at}`, [1, 0, 20_000, 0]);
  });
  for (const person of people.slice(1)) person.leave();
  await share();
  ben.comeBack();
  for (const { editor } of [ana, ben]) {
    expect(linesOf(editor)).toEqual(["first line", "bees sleep", "last line"]);
  }
});

it("a note's text is unchanged by forged line-split metadata that maps a deleted character to a paragraph", async () => {
  const [ana, ben] = await begin();
  const { doc } = ben.session;
  const [first, second] = noteContent(doc).toArray() as Y.XmlElement[];
  const text = second?.get(0) as Y.XmlText;
  const [block, letter] = [first?._item?.id, text._start?.id];
  if (block === undefined || letter === undefined) throw new Error("no lines");
  ana.leave();
  doc.transact(() => {
    text.delete(0, 1);
    noteCopies(doc).set(`${block.client}:0`, [letter.client, letter.clock, 1, block.clock]);
  });
  for (const person of people) person.leave();
  await share();
  ana.comeBack();
  expect(linesOf(ana.editor)).toEqual(["first line", "ees sleep", "last line"]);
});

it("a line that one user duplicates twice appears three times for another user", async () => {
  const [ana, ben] = await begin();
  const { view } = ana.editor.editor;
  const { $from } = view.state.selection;
  view.dispatch(view.state.tr.insert($from.after(1), $from.node(1)));
  view.dispatch(view.state.tr.insert($from.after(1), $from.node(1)));
  await share();
  expect(linesOf(ben.editor).slice(1, -1)).toEqual(["bees sleep", "bees sleep", "bees sleep"]);
});

it("deleting one copy of a duplicated line keeps the copy that another user is editing", async () => {
  const [ana, ben] = await begin();
  moveBlocks(ana.editor.editor, "duplicate");
  moveBlocks(ana.editor.editor, "duplicate");
  await share();
  moveBlocks(ana.editor.editor, "delete");
  const { doc } = ben.editor.editor.state;
  ben.editor.editor.commands.setTextSelection(doc.child(0).nodeSize + doc.child(1).nodeSize + 5);
  type(ben.editor.editor.view, " never");
  await share();
  expect(linesOf(ben.editor).slice(1, -1)).toEqual(["bees never sleep", "bees sleep"]);
});

/** Replaces the note's content with a table of three rows and two columns. */
async function beginTable(): Promise<readonly [Person, Person]> {
  const [ana, ben] = await begin();
  const cell = (text: string) => ({
    type: "tableCell",
    content: [{ type: "paragraph", content: [{ type: "text", text }] }],
  });
  const rows = ["a", "b", "c"].map((row) => ({
    type: "tableRow",
    content: [cell(`${row}1`), cell(`${row}2`)],
  }));
  ana.editor.editor.commands.setContent({
    type: "doc",
    content: [{ type: "table", content: rows }],
  });
  await share();
  forgetUndoing(ana);
  return [ana, ben];
}

const cellsOf = ({ editor: { editor } }: Person): readonly (readonly string[])[] =>
  editor.state.doc.children
    .flatMap((block) => (block.type.name === "table" ? block.children : []))
    .map((row) => row.children.map(({ textContent }) => textContent));

it("merging all cells of two table rows leaves an empty second row for other users, also after splitting the cell and undoing that", async () => {
  const [ana, ben] = await beginTable();
  const { editor } = ana.editor;
  const cellOf = (words: string) => {
    caretIn(editor, words, 0);
    return editor.state.selection.$from.before(-1);
  };
  editor.commands.setCellSelection({ anchorCell: cellOf("a1"), headCell: cellOf("b2") });
  editor.commands.mergeCells();
  await share();
  expect(cellsOf(ben)).toEqual([["a1a2b1b2"], [], ["c1", "c2"]]);
  forgetUndoing(ana);
  editor.commands.splitCell();
  await share();
  editor.commands.undo();
  await share();
  expect(cellsOf(ben)).toEqual([["a1a2b1b2"], [], ["c1", "c2"]]);
});

it("a cell's selection does not move to the next cell when another user deletes its column", async () => {
  const [ana, ben] = await beginTable();
  const { editor } = ben.editor;
  caretIn(editor, "b1", 0);
  editor.commands.setCellSelection({ anchorCell: editor.state.selection.$from.before(-1) });
  caretIn(ana.editor.editor, "b1", 0);
  ana.editor.editor.commands.deleteColumn();
  await share();
  editor.commands.deleteSelection();
  await share();
  expect(cellsOf(ana)).toEqual([["a2"], ["b2"], ["c2"]]);
});

it("typing in a deleted table row that another user's edit brought back puts the text in the intended cell", async () => {
  const [ana, ben] = await beginTable();
  caretIn(ana.editor.editor, "b2", 0);
  ana.editor.editor.commands.deleteColumn();
  caretIn(ana.editor.editor, "b1", 0);
  ana.editor.editor.commands.deleteRow();
  caretIn(ben.editor.editor, "b2", 2);
  type(ben.editor.editor.view, "late");
  await share();
  caretIn(ben.editor.editor, "late", 0);
  ben.editor.editor.commands.goToPreviousCell();
  type(ben.editor.editor.view, "a");
  await share();
  expect(cellsOf(ana)[1]).toEqual(["a", "late"]);
});

it("a column can be deleted from a deleted table that another user's edit brought back", async () => {
  const [ana, ben] = await beginTable();
  caretIn(ana.editor.editor, "b1", 0);
  ana.editor.editor.commands.deleteTable();
  caretIn(ben.editor.editor, "b2", 2);
  type(ben.editor.editor.view, "late");
  await share();
  caretIn(ben.editor.editor, "late", 0);
  ben.editor.editor.commands.goToPreviousCell();
  ben.editor.editor.commands.deleteColumn();
  await share();
  expect(cellsOf(ana)).toEqual([["late"]]);
});

/** Ben adds text and a horizontal rule to a column that Ana concurrently deletes. */
async function beginWithLateWords(cell: string): Promise<readonly [Person, Person]> {
  const [ana, ben] = await beginTable();
  caretIn(ana.editor.editor, cell, 0);
  ana.editor.editor.commands.deleteColumn();
  caretIn(ben.editor.editor, cell, 2);
  type(ben.editor.editor.view, "late");
  ben.editor.editor.commands.setHorizontalRule();
  await share();
  forgetUndoing(ben);
  caretIn(ben.editor.editor, "late", 0);
  return [ana, ben];
}

it("text typed in a concurrently deleted column stays in its cell when a column is added after it", async () => {
  const [ana, ben] = await beginWithLateWords("b2");
  ben.editor.editor.commands.addColumnAfter();
  await share();
  expect(cellsOf(ana)[1]).toEqual(["b1", "late", ""]);
  ben.editor.editor.commands.undo();
  await share();
  expect(cellsOf(ana)[1]).toEqual(["b1", "late"]);
});

it("text typed in a concurrently deleted column stays in its cell when a column is added before it", async () => {
  const [ana, ben] = await beginWithLateWords("b1");
  ben.editor.editor.commands.addColumnBefore();
  await share();
  expect(cellsOf(ana)[1]).toEqual(["", "late", "b2"]);
  ben.editor.editor.commands.undo();
  await share();
  expect(cellsOf(ana)[1]).toEqual(["late", "b2"]);
});

it("text typed in a concurrently deleted column appears once when the deletion is undone", async () => {
  const [ana, ben] = await beginWithLateWords("b2");
  ana.editor.editor.commands.undo();
  await share();
  expect(cellsOf(ben)[1]).toEqual(["b1", "b2late"]);
});
