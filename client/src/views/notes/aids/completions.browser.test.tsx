/** The autocomplete list loads after the editor, so the user may have started without it. */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page, userEvent } from "vitest/browser";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { noteEditor } from "../editor/note-editor.ts";
import { Completions } from "./completions.tsx";
import "../editor/editor.css";

const nothing = () => {};
const element = () => document.body.appendChild(document.createElement("div"));

/** Opens a note of one line, with the caret at its end. */
function open(text: string) {
  const doc = new Y.Doc();
  defineNote(doc);
  const line = new Y.XmlElement("paragraph");
  line.insert(0, [new Y.XmlText(text)]);
  noteContent(doc).insert(0, [line]);
  const awareness = new Awareness(doc);
  const made = noteEditor({
    element: element(),
    note: { doc, awareness, fragment: "content" } as unknown as OpenNote,
    user: { member: "00", name: "Mira" },
    editable: true,
    ...{ onStranger: nothing, onUnbindable: nothing, onLink: nothing, onEdit: nothing },
    ...{ onPaste: nothing, onFiles: nothing },
  })!;
  const { editor } = made;
  const root = createRoot(element());
  onTestFinished(() => {
    root.unmount();
    made.destroy();
    awareness.destroy();
    document.body.replaceChildren();
  });
  editor.commands.setTextSelection(text.length + 1);
  editor.view.focus();
  const createNote = () => Promise.reject(new Error("unused"));
  const list = <Completions editor={editor} names={["Ana"]} notes={[]} createNote={createNote} />;
  return { editor, loadList: () => flushSync(() => root.render(list)) };
}

it("opens for a trigger that the user typed before the list loaded", async () => {
  const { loadList } = open("Ask ");
  await userEvent.keyboard("@");
  loadList();
  await expect.element(page.getByRole("option", { name: "Ana" })).toBeInTheDocument();
});

it("leaves Enter to the editor if the user only put the caret after a trigger", async () => {
  const { editor, loadList } = open("Ask @");
  loadList();
  await userEvent.keyboard("{Enter}");
  expect(editor.getText({ blockSeparator: "\n" })).toBe("Ask @\n");
});
