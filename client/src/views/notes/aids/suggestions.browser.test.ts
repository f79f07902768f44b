/** Suggestions in the real editor: how they are shown, follow edits, and are undone. */
import { expect, it, onTestFinished } from "vitest";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { defineNote } from "@skein/shared/note/note-schema.ts";
import { recordSuggestion, suggestionStates } from "@skein/shared/note/suggestions.ts";
import { accept } from "../../../model/suggestions/accept.ts";
import { FlatNote } from "../../../model/suggestions/flat-note.ts";
import { Cell } from "../../../platform/observable.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { noteEditor } from "../editor/note-editor.ts";
import { undoStateOf } from "../editor/undo-selection.ts";
import { followAcceptances } from "./acceptances.ts";
import { occurrences } from "./comment-anchors.ts";
import { markComments } from "./comment-marks.ts";
import { followCuts } from "./cut-lines.ts";

const ignore = () => {};
const send = (from: Y.Doc, to: Y.Doc) => Y.applyUpdate(to, Y.encodeStateAsUpdate(from), "remote");

function open(source?: Y.Doc, client?: number) {
  const doc = new Y.Doc();
  doc.clientID = client ?? doc.clientID;
  defineNote(doc);
  if (source !== undefined) send(source, doc);
  const awareness = new Awareness(doc);
  const readOnly = new Cell(false);
  const note = { id: "00", doc, fragment: "content", awareness, readOnly } as unknown as OpenNote;
  const element = document.body.appendChild(document.createElement("div"));
  const made = noteEditor({
    ...{ element, note, user: { member: "00", name: "Mira" }, editable: true },
    ...{ onStranger: ignore, onUnbindable: ignore, onPaste: ignore },
    ...{ onFiles: ignore, onLink: ignore, onEdit: ignore },
  })!;
  const { editor } = made;
  const stops = [followAcceptances, followCuts, markComments].map((start) => start(editor, note));
  onTestFinished(() => {
    for (const stop of stops) stop();
    made.destroy();
    awareness.destroy();
    element.remove();
  });
  const find = (text: string) => occurrences(editor.state.doc, text)[0]!;
  return {
    doc,
    editor,
    find,
    replace: (text: string, by: string) =>
      editor.view.dispatch(editor.state.tr.insertText(by, find(text).from, find(text).to)),
    accept: () => accept(doc, "s", { by: undefined, atMs: 1 }),
    decision: () => suggestionStates(doc).get("s")?.decision?.kind,
    /** The lines, with struck text in brackets and inserted text in braces. */
    shown() {
      const copy = editor.view.dom.cloneNode(true) as HTMLElement;
      for (const each of copy.querySelectorAll("del")) each.replaceWith(`[${each.textContent}]`);
      for (const each of copy.querySelectorAll("ins"))
        each.replaceWith(`{${each.dataset["text"]}}`);
      return Array.from(copy.querySelectorAll("p"), (line) => line.textContent).join("|");
    },
  };
}

type Opened = ReturnType<typeof open>;

/** @param marked some of the note's text, with the range in brackets. */
function suggested(html: string, marked: string, text: string): Opened {
  const at = open();
  at.editor.commands.setContent(html);
  const [before = "", replaced = "", after = ""] = marked.split(/[[\]]/u);
  const flat = new FlatNote(at.doc);
  const from = flat.text.indexOf(before + replaced + after) + before.length;
  const suggestion = { name: "s", replaced, runs: [{ text, marks: {} }], by: undefined, atMs: 1 };
  recordSuggestion(at.doc, suggestion, flat.placeAt(from, from + replaced.length));
  undoStateOf(at.editor.state).undoManager.clear();
  return at;
}

async function expectShown(at: Opened, shown: string): Promise<void> {
  await expect.poll(() => at.shown()).toBe(shown);
  expect(open(at.doc).shown()).toBe(shown);
}

const plan = "<p>We sow in six weeks outside</p><p>Then</p>";
const kinds = [
  ["in [six] weeks", "two", "We sow in [six]{two} weeks outside"],
  ["in six[] weeks", " long", "We sow in six{ long} weeks outside"],
  ["in []six weeks", "about ", "We sow in {about }six weeks outside"],
  ["in[ six] weeks", "", "We sow in[ six] weeks outside"],
  ["six[ ]weeks", "-", "We sow in six[ ]{-}weeks outside"],
  ["outside[]", "\nWater", "We sow in six weeks outside{ ↵ Water}"],
];

it.each(kinds)(
  "a suggestion on %j follows typing, a split, and cut and paste",
  async (marked, text, line) => {
    const at = suggested(plan, marked, text);
    await expectShown(at, `${line}|Then`);
    at.replace("We", "They all");
    at.editor.chain().setTextSelection(at.find("sow").from).splitBlock().run();
    const rest = line.replace("We ", "");
    await expectShown(at, `They all |${rest}|Then`);
    at.replace("sow in six weeks outside", "");
    at.editor.view.dispatch(
      at.editor.state.tr.insertText("sow in six weeks outside", at.find("Then").to),
    );
    await expectShown(at, `They all ||Then${rest}`);
    expect(at.accept()).toBe("accepted");
  },
);

it("a suggestion stays in view when a remote edit redraws the note", async () => {
  const at = suggested(plan, "[six]", "two");
  const other = open(at.doc);
  await expect.poll(() => at.shown()).toContain("{two}");
  other.replace("We", "They");
  send(other.doc, at.doc);
  expect(at.shown()).toBe("They sow in [six]{two} weeks outside|Then");
});

it.each(kinds)(
  "undoing the acceptance of %j reopens it, and keeps earlier typing",
  async (marked, text, line) => {
    const at = suggested(plan, marked, text);
    const accepted = line.replaceAll(/\[.*\]|[{}]/gu, "").replace(" ↵ ", "|");
    at.replace("Then", "Later");
    at.accept();
    for (const _ of ["first", "again"]) {
      await expectShown(at, `${accepted}|Later`);
      at.editor.commands.undo();
      expect(at.decision()).toBeUndefined();
      await expectShown(at, `${line}|Later`);
      at.editor.commands.redo();
      expect(at.decision()).toBe("accepted");
    }
  },
);

it.each([0, 1])(
  "two editors that accept at once show the text once, and editor %i can undo it",
  async (who) => {
    const source = suggested("<ul><li><p>eggs, ham</p></li></ul>", "eggs[, ]", "\nmilk\n");
    const both = [open(source.doc, 1), open(source.doc, 2)] as const;
    const sync = () => both.forEach((each, at) => send(each.doc, both[1 - at]!.doc));
    for (const each of both) each.accept();
    sync();
    for (const each of both) await expectShown(each, "eggs|milk|ham");
    sync();
    both[who]!.editor.commands.undo();
    sync();
    for (const each of both) await expectShown(each, "eggs[, ]{ ↵ milk ↵ }ham");
  },
);
