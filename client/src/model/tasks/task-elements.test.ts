import { expect, it } from "vitest";
import * as Y from "yjs";
import { setAttribute } from "@skein/shared/note/elements.ts";
import { defineNote, noteContent, schemaOf } from "@skein/shared/note/note-schema.ts";
import { LiveContent } from "../content/live-content.ts";
import { noteMarkdown } from "../export/note-markdown.ts";
import { readMarkdown } from "../export/read-markdown.ts";
import { contentOf, type SavedNode } from "../export/space-file.ts";
import { removeConcurrentCopies } from "./concurrent-copies.ts";
import { updateOccurrences } from "./occurrences.ts";
import { offeredRuleOf } from "./repeat-field.ts";
import { openTasksIn, setDueDate, setRepeatRule, taskElements } from "./task-elements.ts";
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
    setRepeat: (rule: string) =>
      doc.transact((transaction) => setRepeatRule(transaction, taskElements(content)[0]!, rule)),
    offeredRule: () => offeredRuleOf(openTasksIn(content)[0]!),
    /** On Thursday, 7 January 2027, by default. */
    tick: (at = 0, checked = true, today = "2027-01-07") =>
      doc.transact((transaction) => {
        const task = taskElements(content)[at]!;
        setAttribute(task, "checked", checked);
        updateOccurrences(transaction, content, task, today);
      }),
    hasUnknownRule: () => openTasksIn(content)[0]?.hasUnknownRule,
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
])("recognises %j as a task's due date, also after the note is exported and imported", (date) => {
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
])("the task %j is listed with its full text, and its due date reads as %s", (text, due) => {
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
  ["Sow [due:: 1/2/27]", "2027-04-01", "Sow [due:: 2027-04-01]"],
  ["Sow 📅 2027-03-05 early 📅 2027-03-06", undefined, "Sow early"],
])(
  "setting the due date of the task %j to %s rewrites its text and keeps the note at schema version 1",
  (before, day, after) => {
    const { doc, setDue, markdown } = note(`- [ ] ${before}`);
    setDue(day);
    expect(markdown()).toBe(`- [ ] ${after}`);
    expect(schemaOf(doc)).toBe(1);
  },
);

it("when two members change a task's due date concurrently, the earlier date applies", () => {
  const ana = note("- [ ] Sow 📅 2027-03-15");
  const ben = note(ana.doc);
  ana.setDue("2027-03-25");
  ben.setDue("2027-03-16");
  Y.applyUpdate(ana.doc, Y.encodeStateAsUpdate(ben.doc));
  expect(ana.tasks()).toEqual([["Sow", "2027-03-16"]]);
  ana.setDue("2027-04-01");
  expect(ana.markdown()).toBe("- [ ] Sow 📅 2027-04-01");
});

const unescaped = (markdown: string) => markdown.replaceAll("\\", "");

it.each([
  [
    "Pay invoice due 2027-01-10 before the grant deadline 2027-02-01",
    "Pay invoice due 2027-04-01 before the grant deadline 2027-02-01",
  ],
  ["Rent DEADLINE: <2027-01-05 Tue 09:30 .+1m>", "Rent DEADLINE: <2027-04-01 Thu 09:30 .+1m>"],
  ["Rent [due:: 2027-03-05T14:00]", "Rent [due:: 2027-04-01T14:00]"],
  ["Rent (due 2027-03-05 14:00 UTC, flagged)", "Rent (due 2027-04-01 14:00 UTC, flagged)"],
  ["Rent 🔁 every month ^rent", "Rent 🔁 every month 📅 2027-04-01 ^rent"],
  ["Rent ^rent\n  by transfer", "Rent 📅 2027-04-01 ^rent\n  by transfer"],
  ["Rent ⏳ 2027-01-01 📅 2027-01-05 ^rent", "Rent ⏳ 2027-01-01 📅 2027-04-01 ^rent"],
  ["It was due 2026-12-20 📅 2027-01-20", "It was due 2026-12-20 📅 2027-04-01"],
  ["Seed ~~📅 2026-11-01~~", "Seed ~~📅 2026-11-01~~ 📅 2027-04-01"],
])(
  "changing the due date of the task %j leaves its other dates and text alone",
  (before, after) => {
    const { setDue, markdown, tasks } = note(`- [ ] ${before}`);
    setDue("2027-04-01");
    expect(unescaped(markdown())).toBe(`- [ ] ${after}`);
    expect(tasks()[0]?.[1]).toBe("2027-04-01");
  },
);

it.each([
  ["Order seed ~~due 2026-11-01~~ 📅 2027-03-01", "Order seed due 2026-11-01", "2027-03-01"],
  ["Order seed ~~due 2026-11-01~~", "Order seed due 2026-11-01", undefined],
  ["It was due 2026-12-20, send it 📅 2027-01-20", "It was due 2026-12-20, send it", "2027-01-20"],
  ["Form 📅 2026-12-20 (message) 📅 2027-01-20", "Form 📅 2026-12-20 (message)", "2027-01-20"],
  ["Rent DEADLINE: <2027-01-05 09:30 +1m>", "Rent DEADLINE: <2027-01-05 09:30 +1m>", "2027-01-05"],
])("the task written as %j is listed as %j, due on %s", (source, text, due) => {
  expect(note(`- [ ] ${source}`).tasks()).toEqual([[text, due]]);
});

it.each(["due 2027-03-15", "[due:: 2027-03-15T14:00]", "DEADLINE: <2027-03-15 Mon 09:30 +1m>"])(
  "when two members concurrently change a due date written as %j, the earlier date applies and the syntax is kept",
  (form) => {
    const ana = note(`- [ ] Sow ${form} early`);
    const ben = note(ana.doc);
    ana.setDue("2027-03-25");
    ben.setDue("2027-03-16");
    Y.applyUpdate(ana.doc, Y.encodeStateAsUpdate(ben.doc));
    expect(ana.tasks()[0]?.[1]).toBe("2027-03-16");
    ana.setDue("2027-03-15");
    expect(unescaped(ana.markdown())).toBe(`- [ ] Sow ${form} early`);
  },
);

it("omits the subtasks of a cancelled task", () => {
  const { tasks } = note("- [-] Trip\n  - [ ] Ferry\n    - Deck\n      - [ ] Cabin\n- [ ] Sow");
  expect(tasks()).toEqual([["Sow", undefined]]);
});

it.each([
  ["every day", "2026-12-31", "2027-01-01"],
  ["every 10 days", "2026-12-30", "2027-01-09"],
  ["every week", "2026-12-30", "2027-01-06"],
  ["Every other week", "2026-12-30", "2027-01-13"],
  ["every month", "2027-02-28", "2027-03-28"],
  ["every weekday", "2027-01-01", "2027-01-04"],
  ["every Sunday", "2027-01-03", "2027-01-10"],
  ["every Mon and Thu", "2027-01-04", "2027-01-07"],
  ["every week on Tuesday, Friday", "2027-01-01", "2027-01-05"],
  ["every 3 weeks on Friday", "2027-01-01", "2027-01-22"],
  ["every 2 weeks on Monday, Sunday", "2027-01-04", "2027-01-10"],
  ["every month on the last", "2027-02-28", "2027-03-31"],
  ["every month on the 31st", "2027-01-31", "2027-03-31"],
  ["every month on the last Friday", "2027-01-29", "2027-02-26"],
  ["every 6 months on the 2nd Wednesday", "2027-01-13", "2027-07-14"],
  ["every week when done", "2026-02-06", "2027-01-14"],
])("a task that repeats %s and is due on %s is next due on %s", (rule, due, next) => {
  const { tick, markdown } = note(`- [ ] Bins 🔁 ${rule} 📅 ${due}`);
  tick();
  expect(markdown()).toBe(`- [x] Bins 🔁 ${rule} 📅 ${due}\n- [ ] Bins 🔁 ${rule} 📅 ${next}`);
});

it.each([
  ["DEADLINE: <2026-11-05 Thu 09:30 +1m -3d>", "DEADLINE: <2026-12-05 Sat 09:30 +1m -3d>"],
  ["DEADLINE: <2026-11-04 Wed ++1w>", "DEADLINE: <2027-01-13 Wed ++1w>"],
  ["DEADLINE: <2026-10-31 Sat ++1m>", "DEADLINE: <2027-01-31 Sun ++1m>"],
  ["SCHEDULED: <2026-11-05 Thu .+2d>", "SCHEDULED: <2027-01-09 Sat .+2d>"],
  ["[repeat:: every year] [due:: 2027-01-05]", "[repeat:: every year] [due:: 2028-01-05]"],
  ["🔁 every week ⏳ 2027-01-03 📅 2027-01-05", "🔁 every week ⏳ 2027-01-10 📅 2027-01-12"],
  ["🔁 every day 🆔 a1 ➕ 2026-01-01 🛫 2027-01-05 ^rent", "🔁 every day 🛫 2027-01-06"],
  [
    "SCHEDULED: <2027-01-05 Tue .+1w> DEADLINE: <2027-06-30 Wed>",
    "SCHEDULED: <2027-01-14 Thu .+1w> DEADLINE: <2027-06-30 Wed>",
  ],
  [
    "SCHEDULED: <2027-01-05 Tue +1w> DEADLINE: <2027-01-31 Sun +1m>",
    "[day:: 31] SCHEDULED: <2027-01-12 Tue +1w> DEADLINE: <2027-02-28 Sun +1m>",
  ],
  [
    "🆔 card at the office 🔁 every year 📅 2027-01-05",
    "🆔 card at the office 🔁 every year 📅 2028-01-05",
  ],
  ["⛔ a1, b2 ⏫ #home 🔁 every year 📅 2027-01-05", "⏫ #home 🔁 every year 📅 2028-01-05"],
  ["**now** 🔁 every 2 days", "**now** 🔁 every 2 days 📅 2027-01-09"],
])(
  "completing the recurring task %j adds %j, and unchecking it removes that again",
  (first, next) => {
    const { tick, markdown } = note(`- [ ] Rent ${first}\n  - [ ] Ask\n- [ ] Sow`);
    const before = markdown();
    for (let times = 0; times < 2; times++) {
      tick();
      tick();
      expect(unescaped(markdown())).toBe(
        `- [x] Rent ${first}\n  - [ ] Ask\n- [ ] Rent ${next}\n- [ ] Sow`,
      );
      tick(0, false, "2027-01-20");
      expect(markdown()).toBe(before);
    }
  },
);

it.each([
  "🔁 every full moon 📅 2027-01-05",
  "🔁 jede Woche",
  "🔁 every 0 days",
  "🔁 every week until March",
  "🔁 every month on the 32nd",
  "🔁 every week 📅 2027-02-30",
  "🔁 every year 📅 9999-01-05",
  "DEADLINE: <2027-01-05 Tue +2h>",
])("flags the unsupported recurrence %j, and does not repeat the task", (rule) => {
  const { tick, markdown, hasUnknownRule } = note(`- [ ] Bins ${rule}`);
  expect(hasUnknownRule()).toBe(true);
  tick();
  expect(unescaped(markdown())).toBe(`- [x] Bins ${rule}`);
});

it.each([
  ["🔁 every month 📅 §", "2027-01-31", "2027-02-28", "2027-03-31", "2027-04-30", "2027-05-31"],
  ["🔁 every 3 months 📅 §", "2027-11-30", "2028-02-29", "2028-05-30"],
  ["🔁 every year 📅 §", "2028-02-29", "2029-02-28", "2030-02-28", "2031-02-28", "2032-02-29"],
  ["[repeat:: every month] [due:: §]", "2027-01-30", "2027-02-28", "2027-03-30"],
  ["DEADLINE: <§ +1m>", "2027-01-31", "2027-02-28", "2027-03-31"],
])("the task %j returns to its day after a short month", (form, first, ...later) => {
  const { tick, tasks, markdown } = note(`- [ ] Rent ${form.replace("§", first)}`);
  for (const [at, due] of later.entries()) {
    tick(at);
    expect(tasks().map(([, day]) => day)).toEqual([due]);
  }
  const last = unescaped(markdown()).split("\n").at(-1);
  expect(last).toBe(`- [ ] Rent ${form.replace("§", later.at(-1)!)}`);
});

it.each(["every week", "every week when done"])(
  "concurrent ticks leave one next occurrence of %j, and a deliberate copy stays",
  (rule) => {
    const ana = note(`- [ ] Bins 🔁 ${rule} 📅 2027-01-05\n- [ ] Sow`);
    const ben = note(ana.doc);
    ana.tick();
    ben.tick(0, true, "2027-01-08");
    for (let round = 0; round < 2; round++) {
      Y.applyUpdate(ana.doc, Y.encodeStateAsUpdate(ben.doc));
      Y.applyUpdate(ben.doc, Y.encodeStateAsUpdate(ana.doc));
      for (const { doc } of [ana, ben]) removeConcurrentCopies(noteContent(doc));
    }
    expect(ana.markdown().match(/\[ \] Bins/gu)).toHaveLength(1);
    expect(ben.markdown()).toBe(ana.markdown());
    const copied = note(ana.markdown().replace(/^- \[ \] Bins.*\n/mu, "$&$&"));
    removeConcurrentCopies(noteContent(copied.doc));
    expect(copied.markdown().match(/\[ \] Bins/gu)).toHaveLength(2);
  },
);

it("unchecking a recurring task keeps a next occurrence that is done or was edited", () => {
  const line = "Bins 🔁 every day 📅 2027-01-0";
  for (const next of [`- [x] ${line}2`, `- [ ] ${line}5`, `- [ ] ${line}2\n  - [ ] Glass`]) {
    const { tick, markdown } = note(`- [x] ${line}1\n${next}`);
    tick(0, false);
    expect(markdown()).toBe(`- [ ] ${line}1\n${next}`);
  }
});

it("a recurring task stays one series when two members complete it concurrently", () => {
  const line = "Bins 🔁 every day 📅 2027-01-0";
  const ana = note(`- [ ] ${line}1`);
  const ben = note(ana.doc);
  ana.tick();
  ben.tick();
  Y.applyUpdate(ana.doc, Y.encodeStateAsUpdate(ben.doc));
  expect(ana.tasks()).toEqual([["Bins 🔁 every day", "2027-01-02"]]);
  const undone = note(ana.doc);
  undone.tick(0, false);
  expect(undone.markdown()).toBe(`- [ ] ${line}1`);
  ana.tick(1);
  expect(ana.markdown()).toBe(`- [x] ${line}1\n- [x] ${line}2\n- [ ] ${line}3`);
});

it.each([
  ["Bins", "", "every week", "Bins 🔁 every week"],
  ["Bins 📅 2027-01-05 early", "", "every week", "Bins 🔁 every week 📅 2027-01-05 early"],
  [
    "Bins 🔁 every day 📅 2027-01-05",
    "every day",
    "every year",
    "Bins 🔁 every year 📅 2027-01-05",
  ],
  ["Bins 🔁 every day 📅 2027-01-05", "every day", "", "Bins 📅 2027-01-05"],
  ["Bins [repeat:: every year] now", "every year", "", "Bins now"],
  ["Bins DEADLINE: <2027-01-05 Tue +1w>", undefined, "", "Bins DEADLINE: <2027-01-05 Tue>"],
  ["Müll 🔁 jede Woche", undefined, "every week", "Müll jede Woche 🔁 every week"],
])("the task %j offers the rule %j, and choosing %j gives %j", (before, offered, rule, after) => {
  const { setRepeat, offeredRule, markdown } = note(`- [ ] ${before}`);
  expect(offeredRule()).toBe(offered);
  setRepeat(rule);
  expect(unescaped(markdown())).toBe(`- [ ] ${after}`);
  expect(offeredRule()).toBe(rule);
});
