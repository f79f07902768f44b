import { expect, it } from "vitest";
import * as Y from "yjs";
import { defineNote, noteContent, schemaOf } from "@skein/shared/note/note-schema.ts";
import { LiveContent } from "../content/live-content.ts";
import { noteMarkdown } from "../export/note-markdown.ts";
import { readMarkdown } from "../export/read-markdown.ts";
import { contentOf, type SavedNode } from "../export/space-file.ts";
import { openTasksIn, setDueDate, taskElements } from "./task-elements.ts";
import { taskText } from "./task.ts";

function note(source: string | Y.Doc) {
  const doc = new Y.Doc();
  defineNote(doc);
  const content = noteContent(doc);
  const live = new LiveContent(content);
  if (typeof source !== "string") Y.applyUpdate(doc, Y.encodeStateAsUpdate(source));
  else
    live.put(
      contentOf(
        (readMarkdown(source, { find: () => undefined }).toJSON() as SavedNode).content ?? [],
      ),
      undefined,
    );
  return {
    doc,
    tasks: () =>
      openTasksIn(content).map((task) => [
        taskText(task),
        task.hasInvalidDate ? "invalid" : task.due,
      ]),
    setDue: (day?: string) =>
      doc.transact((transaction) => setDueDate(transaction, taskElements(content)[0]!, day)),
    markdown: () => noteMarkdown("", live.content, { note: String, file: String }).trim(),
  };
}

it.each([
  "📅 2027-03-05",
  "📆2027/3/5",
  "📅\u00A02027‑03‑05",
  "📅 **2027-03-05**",
  "📅 [[2027-03-05]]",
  "📅 5 March 2027",
  "📅 Mar 5th, 2027",
  "due:2027-03-05",
  "[due:: 2027-03-05]",
  "\n  DEADLINE: <2027-03-05 Fri>",
])("reads the date %j, also after an export", (date) => {
  const first = note(`- [ ] Sow ${date}`);
  for (const { tasks } of [first, note(first.markdown())])
    expect(tasks()).toEqual([["Sow", "2027-03-05"]]);
});

it.each([
  ["Sow (due 2027-03-05 14:00 UTC, flagged)", "2027-03-05"],
  ["Sow 📅 03/05/2027", "invalid"],
  ["Sow 📅 2027-02-30", "invalid"],
  ["File the minutes of 2027-03-05", undefined],
  ["Test residue 2027-03-05", undefined],
  ["Explain `📅 2027-03-05`", undefined],
])("shows all of %j, with the date %s", (text, due) => {
  expect(note(`- [ ] ${text}`).tasks()).toEqual([[text.replaceAll("`", ""), due]]);
});

it("lists open tasks at any depth, each with its own date", () => {
  const { tasks } = note(
    "- [x] Dig\n  - [ ] Rake\n    - [/] Sow 📅 2027-03-05\n- [-] Mow\n\n> - [ ] Water",
  );
  expect(tasks()).toEqual([
    ["Rake", undefined],
    ["Sow", "2027-03-05"],
    ["Water", undefined],
  ]);
});

it.each([
  ["**Sow**", "2027-04-01", "**Sow** 📅 2027-04-01"],
  ["Sow 📅 *2027-03-05* early", "2027-04-01", "Sow 📅 2027-04-01 early"],
  ["Sow [due:: 1/2/27]", "2027-04-01", "Sow 📅 2027-04-01"],
  ["Sow 📅 2027-03-05 early 📅 2027-03-06", undefined, "Sow early"],
])("sets the date of %j to %s in the first note schema", (before, day, after) => {
  const { doc, setDue, markdown } = note(`- [ ] ${before}`);
  setDue(day);
  expect(markdown()).toBe(`- [ ] ${after}`);
  expect(schemaOf(doc)).toBe(1);
});

it("uses the earlier of two dates that were set concurrently", () => {
  const ana = note("- [ ] Sow 📅 2027-03-15");
  const ben = note(ana.doc);
  ana.setDue("2027-03-25");
  ben.setDue("2027-03-16");
  Y.applyUpdate(ana.doc, Y.encodeStateAsUpdate(ben.doc));
  expect(ana.tasks()).toEqual([["Sow", "2027-03-16"]]);
  ana.setDue("2027-04-01");
  expect(ana.markdown()).toBe("- [ ] Sow 📅 2027-04-01");
});
