import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page, userEvent } from "vitest/browser";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import type { OpenNote } from "../../../runtime/api/notes.ts";
import { noteEditor } from "../editor/note-editor.ts";
import { DueAtCaret } from "./due-at-caret.tsx";

const nothing = () => {};
const element = () => document.body.appendChild(document.createElement("div"));

it("returns the caret to the end of the task before another key can arrive", async () => {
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
  editor.chain().insertContent("Sow").toggleList("taskList", "taskItem").run();
  editor.view.focus();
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
