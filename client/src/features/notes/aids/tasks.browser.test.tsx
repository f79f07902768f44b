import { yUndoPluginKey } from "@tiptap/y-tiptap";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page, userEvent } from "vitest/browser";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import type { OpenNote } from "../../../runtime/api/notes.ts";
import { noteEditor } from "../editor/note-editor.ts";
import { DueAtCaret } from "./due-at-caret.tsx";
import { repeatTasks } from "./repeat-tasks.ts";
import { addWritingKeys } from "./writing-keys.ts";

const nothing = () => {};
const element = () => document.body.appendChild(document.createElement("div"));

function withTask(text: string) {
  const doc = new Y.Doc();
  defineNote(doc);
  const awareness = new Awareness(doc);
  const made = noteEditor({
    element: element(),
    note: { doc, awareness, fragment: "content" } as unknown as OpenNote,
    user: { member: "00", name: "Mira" },
    editable: true,
    ...{ onStranger: nothing, onUnbindable: nothing, onLink: nothing, onEdit: nothing },
    ...{ onPaste: nothing, onFiles: nothing, onPictures: async (html: string) => html },
  })!;
  const { editor } = made;
  const root = createRoot(element());
  onTestFinished(() => {
    root.unmount();
    made.destroy();
    awareness.destroy();
    document.body.replaceChildren();
  });
  editor.chain().insertContent(text).toggleList("taskList", "taskItem").run();
  editor.view.focus();
  return { editor, doc, root };
}

it("adds the next occurrence on a click or a key, and takes it back on another or on undo", async () => {
  const { editor, doc } = withTask("Bins 🔁 every week 📅 2026-12-30");
  repeatTasks(editor, noteContent(doc));
  const tasks = () =>
    editor.state.doc.firstChild?.children.map(({ attrs, textContent }) => [
      attrs["checked"] as boolean,
      textContent.slice(-10),
    ]);
  const open = [[false, "2026-12-30"]];
  const ticked = [
    [true, "2026-12-30"],
    [false, "2027-01-06"],
  ];
  const click = () => page.getByRole("checkbox").first().click();
  await click();
  expect(tasks()).toEqual(ticked);
  await click();
  expect(tasks()).toEqual(open);
  const history = yUndoPluginKey.getState(editor.state) as { undoManager: Y.UndoManager };
  history.undoManager.stopCapturing();
  addWritingKeys(editor, nothing);
  editor.commands.setTextSelection(4);
  await userEvent.keyboard("{Control>}{Enter}{/Control}");
  expect(tasks()).toEqual(ticked);
  editor.commands.undo();
  expect(tasks()).toEqual(open);
  editor.commands.redo();
  expect(tasks()).toEqual(ticked);
});

it("returns the caret to the end of the task before another key can arrive", async () => {
  const { editor, doc, root } = withTask("Sow");
  root.render(
    <DueAtCaret editor={editor} content={noteContent(doc)} onClose={() => root.render(null)} />,
  );
  const hasFocus = new Promise((resolve) => {
    addEventListener("submit", () => resolve(editor.view.hasFocus()), { once: true });
  });
  await page.getByLabelText("Due on").fill("2020-03-05");
  await userEvent.keyboard("{Enter} early");
  expect(await hasFocus).toBe(true);
  await expect
    .poll(() => editor.state.doc.firstChild?.children.map((task) => task.textContent))
    .toEqual(["Sow 📅 2020-03-05 early"]);
});
