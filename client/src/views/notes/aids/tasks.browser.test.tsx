import { yUndoPluginKey } from "@tiptap/y-tiptap";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished, vi } from "vitest";
import { page, userEvent } from "vitest/browser";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { noteEditor } from "../editor/note-editor.ts";
import { DueAtCaret } from "./due-at-caret.tsx";
import { repeatTasks } from "./repeat-tasks.ts";
import { watchAssignments } from "./typed-assignments.ts";
import { watchTypedEvent } from "./typed-events.ts";
import { propertiesLanguage } from "../../../model/note/source-syntax.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { Roster } from "../../../model/chat/roster.ts";
import { setRoster } from "../editor/member-mentions.ts";
import { showPreviews } from "../source/previews.ts";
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

it("completing a recurring task adds its next occurrence, and unchecking or undo removes it", async () => {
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

it("after a due date is entered, the very next keystrokes go to the end of the task", async () => {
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

const roster = new Roster(
  ["Ben", "Benno"].map((name, at) => ({
    id: String(at).repeat(32) as MemberId,
    name,
    hasLeft: false,
    isMe: false,
  })),
);

/** The assignments that are reported for an edit of a note with one task for Ben. */
async function assignedBy(edit: (note: ReturnType<typeof withTask>) => unknown) {
  const note = withTask("Sow @Ben");
  const reported: string[] = [];
  note.editor.view.dom.style.whiteSpace = "pre-wrap";
  setRoster(note.editor, roster);
  const stop = watchAssignments(note.editor, roster, (text, members) =>
    reported.push(`${members.map((id) => roster.get(id)?.name).join()}: ${text}`),
  );
  await edit(note);
  stop();
  return reported;
}

it.each([
  [" early", []],
  [" @Benno", ["Benno: Sow @Ben @Benno"]],
  ["{Enter}@Benno dig{Tab} deep", ["Benno: @Benno dig deep"]],
  ["{Enter}Dig @Ben{Backspace}", []],
  ["{Enter}{Enter}Thanks @Benno", []],
])(
  "typing %j at the end of a task assigns work only to members who are newly @mentioned inside a task",
  async (keys, expected) => {
    expect(await assignedBy(() => userEvent.keyboard(keys))).toEqual(expected);
  },
);

it("an @mention in a task is not a new assignment if the task was moved, pasted in bulk or edited by someone else", async () => {
  const reported = await assignedBy(({ editor, doc }) => {
    const list = editor.state.doc.firstChild!;
    editor.commands.clearContent();
    editor.commands.insertContent(list);
    const items = '<li data-type="taskItem">Dig @Benno</li>'.repeat(6);
    editor.commands.insertContentAt(0, `<ul data-type="taskList">${items}</ul>`);
    const [text] = noteContent(doc).createTreeWalker(
      (type) => type instanceof Y.XmlText && type.length > 0,
    );
    (text as Y.XmlText).insert(0, "@Ben ");
    expect(editor.state.doc.textContent.match(/@Ben/gu)).toHaveLength(8);
  });
  expect(reported).toEqual([]);
});

it("shows a task's dates in readable form except at the caret, without changing the task's text", () => {
  const language = vi.spyOn(navigator, "language", "get").mockReturnValue("en-US");
  onTestFinished(() => language.mockRestore());
  const text = "Sow 📅 2027-01-01 ⏳ 2026-12-24 🛫 2027-02-30";
  const { editor } = withTask(text);
  showPreviews(editor);
  const dates = () =>
    Array.from(
      editor.view.dom.querySelectorAll<HTMLElement>("[data-date]"),
      ({ dataset }) => dataset["date"],
    );
  expect(dates()).toEqual(["due Jan 1, 2027", "scheduled Dec 24, 2026"]);
  expect(editor.view.dom.querySelector("li p")?.textContent).toBe(text);
  editor.commands.setTextSelection(12);
  expect(dates()).toEqual(["scheduled Dec 24, 2026"]);
});

it("reports a typed change of an event once the caret leaves its properties, and no one else's change", async () => {
  const { editor, doc } = withTask("Sow");
  const yaml = (hours: string) => `room: 1\nwhen: 2027-03-05T19:00/PT${hours}`;
  const content = [{ type: "text", text: yaml("") }];
  editor.commands.insertContentAt(0, {
    type: "codeBlock",
    attrs: { language: propertiesLanguage },
    content,
  });
  const reported: string[][] = [];
  const stop = watchTypedEvent(editor, (...both) => reported.push(both));
  editor.commands.setTextSelection(editor.state.doc.firstChild!.nodeSize - 1);
  for (const key of "2H") editor.commands.insertContent({ type: "text", text: key });
  expect(reported).toEqual([]);
  editor.commands.focus("end");
  expect(reported).toEqual([[yaml(""), yaml("2H")]]);

  const text = (noteContent(doc).get(0) as Y.XmlElement).get(0) as Y.XmlText;
  doc.transact(() => text.insert(text.length, "30M"), "another member");
  await expect.poll(() => editor.state.doc.firstChild?.textContent).toBe(yaml("2H30M"));
  stop();
  expect(reported).toHaveLength(1);
});
