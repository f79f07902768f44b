/** Comments follow their own text, in the editor that changes it and in one that opens the note later. */
import { expect, it, onTestFinished } from "vitest";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { yUndoPluginKey } from "@tiptap/y-tiptap";
import { commentMarks, placeComment } from "@skein/shared/note/comment-places.ts";
import { defineNote } from "@skein/shared/note/note-schema.ts";
import { Cell } from "../../../platform/observable.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { noteEditor } from "../editor/note-editor.ts";
import { anchorAt, occurrences, rangeOf, textIn } from "./comment-anchors.ts";
import { markComments } from "./comment-marks.ts";
import { followCuts } from "./cut-lines.ts";

const ignore = () => {};
const send = (from: Y.Doc, to: Y.Doc) => Y.applyUpdate(to, Y.encodeStateAsUpdate(from), "remote");

function open(source?: Y.Doc) {
  const doc = new Y.Doc();
  defineNote(doc);
  if (source !== undefined) send(source, doc);
  const awareness = new Awareness(doc);
  const note = {
    id: "00",
    doc,
    fragment: "content",
    awareness,
    readOnly: new Cell(false),
  } as unknown as OpenNote;
  const element = document.body.appendChild(document.createElement("div"));
  const made = noteEditor({
    ...{ element, note, user: { member: "00", name: "Mira" }, editable: true },
    ...{ onStranger: ignore, onUnbindable: ignore, onPaste: ignore },
    ...{ onFiles: ignore, onLink: ignore, onEdit: ignore },
  })!;
  const { editor } = made;
  const stops = [followCuts(editor, note), markComments(editor, note)];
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
    comment: (text: string) => placeComment(doc, "thread", anchorAt(editor, find(text), text)),
    splitBefore: (text: string) =>
      editor.chain().setTextSelection(find(text).from).splitBlock().run(),
    replace(text: string, by: string) {
      (
        yUndoPluginKey.getState(editor.state) as { undoManager: Y.UndoManager }
      ).undoManager.stopCapturing();
      editor.view.dispatch(editor.state.tr.insertText(by, find(text).from, find(text).to));
    },
    append: (text: string) =>
      editor.view.dispatch(editor.state.tr.insertText(text, editor.state.doc.content.size - 1)),
    /** The commented text in brackets, after the start of its line. */
    marked() {
      const range = rangeOf(editor, commentMarks(doc).get("thread")!.place!);
      const { doc: shown } = editor.state;
      return (
        range &&
        `${textIn(shown, { from: shown.resolve(range.from).start(), to: range.from })}[${textIn(shown, range)}]`
      );
    },
  };
}

function typed(...lines: string[]) {
  const at = open();
  at.editor.commands.setContent(lines.map((line) => `<p>${line}</p>`).join(""));
  return at;
}

function expectMarked(at: ReturnType<typeof open>, marked: string | undefined) {
  expect([at.marked(), open(at.doc).marked()]).toEqual([marked, marked]);
}

const [leeks, beets] = ["Leeks are ready to lift", "Beets are ready to lift"];
const beans = "In May we sow five rows of beans outside";

it.each(["before", "after"])(
  "a comment whose text is deleted does not move to identical text written %s the comment was made",
  (when) => {
    const at = typed(leeks, "Check on Friday", when === "before" ? beets : "");
    at.comment("ready to lift");
    if (when === "after") at.append(beets);
    at.replace(leeks, "");
    expectMarked(at, undefined);
    at.editor.commands.undo();
    expectMarked(at, "Leeks are [ready to lift]");
    at.replace(leeks, "");
    at.splitBefore("are ready");
    at.replace("are ready to lift", "");
    at.append("are ready to lift");
    for (const key of ", and onions are ready to lift") at.append(key);
    expectMarked(at, undefined);
  },
);

it("a comment does not move to identical text when someone who has not received the comment deletes its text", () => {
  const at = typed(leeks, beets);
  const other = open(at.doc);
  at.comment("ready to lift");
  other.replace(leeks, "");
  send(other.doc, at.doc);
  expectMarked(at, undefined);
});

it.each(["cut and pasted", "dragged"])(
  "a comment stays on its own text when that text is %s to below an identical passage",
  (how) => {
    const at = typed(leeks, beets, "");
    at.comment("ready to lift");
    if (how === "dragged") {
      const { tr, doc } = at.editor.state;
      at.editor.view.dispatch(
        tr.insertText(leeks, doc.content.size - 1).delete(1, at.find(leeks).to),
      );
    } else {
      at.replace(leeks, "");
      at.append(leeks);
    }
    at.replace(beets, "");
    at.replace("to", "for us to");
    expectMarked(at, "Leeks are [ready for us to lift]");
  },
);

it.each([
  ["sow", "[sow eight rows of beans]"],
  ["rows", "In May we [sow eight \nrows of beans]"],
  ["outside", "In May we [sow eight rows of beans]"],
])(
  "a comment stays on its text when the line is split before “%s” and then edited, locally or on another device",
  (word, marked) => {
    const at = typed(beans);
    const other = open(at.doc);
    at.comment("sow five rows of beans");
    const reader = open(at.doc);
    for (const each of [at, other]) {
      each.splitBefore(word);
      each.replace("five", "eight");
    }
    expectMarked(at, marked);
    send(other.doc, reader.doc);
    expectMarked(reader, marked);
  },
);

it("a comment stays on its remaining text after its first and last words are deleted and the line is split", () => {
  const at = typed(beans);
  at.comment("sow five rows of beans");
  at.replace("sow ", "");
  at.replace(" of beans", "");
  at.splitBefore("we");
  at.replace("ve ro", "ve long ro");
  expectMarked(at, "we [five long rows]");
});

it("a comment on a deleted word does not move to a pasted sentence that contains the same word", () => {
  const at = typed(beans, "");
  at.comment("sow");
  at.replace("sow", "");
  at.append("The sow has had nine piglets");
  expectMarked(at, undefined);
});
