/** Rows of lists as tasks, and lists that change their audience. */
import { afterEach, assert, beforeEach, expect, it } from "vitest";
import { agendaSources, rowsByDay } from "@skein/client/views/agenda/agenda-rows.ts";
import { passes, type TaskFilter } from "@skein/client/views/tasks/task-filter.ts";
import { taskLine } from "@skein/client/views/tasks/message-task.ts";
import { taskRows } from "@skein/client/views/tasks/task-rows.ts";
import type { NewColumn } from "@skein/client/model/lists/list.ts";
import { taskText } from "@skein/client/model/tasks/task.ts";
import { announcingEdits } from "@skein/client/runtime/api/announce-rows.ts";
import { changeRowTask } from "@skein/client/runtime/api/change-row-task.ts";
import { rosterOf } from "@skein/client/runtime/api/roster.ts";
import { movedRowsMax } from "@skein/client/runtime/audiences/moved-rows.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { eventually, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const basic: NewColumn[] = [
  { label: "Owner", type: "member" },
  { label: "Start", type: "date" },
  { label: "Deadline", type: "date" },
  { label: "Paid", type: "checkbox" },
];
const rowFor = (title: string, owner: string, more = {}) => ({
  title,
  cells: {
    "note.Owner": owner,
    "note.Start": "2027-01-01",
    "note.Deadline": "2027-03-05",
    ...more,
  },
});

async function createList(space: Space, rows: ReturnType<typeof rowFor>[], columns = basic) {
  const created = await (await space.lists()).create({ title: "Jobs", columns, rows });
  return created.kind === "saved" ? created.list : assert.fail(created.kind);
}

async function rowsIn(space: Space, note: DocumentId) {
  const view = await (await space.lists()).read({ note });
  return view.kind === "shown" ? view.rows : assert.fail(view.kind);
}

async function tasksIn(space: Space) {
  await (await space.lists()).readAssigned();
  return (await taskRows(space.audiences.get())).get();
}

it("lists rows with a member and a date in Tasks and Agenda, and filters by person, note and list", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const rows = [rowFor("Dig", "Ben"), rowFor("Sow", "Ana"), rowFor("Nobody", "")];
  const list = await createList(ana.space, [
    ...rows,
    rowFor("Undated", "Ben", { "note.Deadline": "" }),
  ]);
  const note = await ana.space.catalog.createNote("Shed");
  await (await ana.space.tasks()).add(note, taskLine("Oil @Ben", "", "", rosterOf(ana.space), ""));
  await untilIdle(ana.browser, ben.browser);

  const all = (await tasksIn(ben.space)).rows;
  const shown = (filter: TaskFilter) =>
    all
      .filter((row) => passes(row, filter, rosterOf(ben.space)))
      .map(({ task }) => taskText(task))
      .toSorted();
  expect(shown({ person: "me" })).toEqual(["Dig @Ben", "Oil @Ben"]);
  expect(shown({ person: ana.space.core.me })).toEqual(["Sow @Ana"]);
  expect(shown({ person: "anyone", list })).toEqual(["Dig @Ben", "Sow @Ana"]);
  expect(shown({ person: "anyone", note })).toEqual(["Oil @Ben"]);
  const sources = (await agendaSources(ben.space.audiences.get())).get();
  expect(rowsByDay(sources, "2027-03-05", 1, "UTC").get("2027-03-05")).toHaveLength(2);
});

it("finishes a row in a new Done column, and changes no other checkbox", async () => {
  const [{ space }] = await together(world, "Ana");
  const list = await createList(space, [
    rowFor("Dig", "Ana"),
    rowFor("Sow", "Ana", { "note.Paid": "true" }),
  ]);
  const { rows } = await tasksIn(space);
  const ticks = rows.map(({ note, task }) => changeRowTask(space, note, task, { isDone: true }));
  expect(await Promise.all(ticks)).toEqual(["saved", "saved"]);
  const cells = (await rowsIn(space, list)).map(({ cells }) => [
    cells.get("note.Paid"),
    cells.get("note.Done"),
  ]);
  expect(cells).toEqual([
    [undefined, "true"],
    ["true", "true"],
  ]);
  expect(await tasksIn(space)).toMatchObject({ rows: [], finished: { length: 2 } });
});

it("finishes a row by its status, restores that status, and keeps the time of a moved date", async () => {
  const [{ space }] = await together(world, "Ana");
  const status: NewColumn = { label: "Status", type: "choice", choices: ["New", "Busy", "Done"] };
  const cells = { "note.Status": "Busy", "note.Deadline": "2027-03-05T09:30" };
  const list = await createList(space, [rowFor("Dig", "Ana", cells)], [...basic, status]);
  const { note, task } = (await tasksIn(space)).rows[0] ?? assert.fail();
  const cell = async (id: string) => (await rowsIn(space, list))[0]?.cells.get(id);
  await changeRowTask(space, note, task, { isDone: true });
  expect([await cell("note.Status"), (await tasksIn(space)).rows]).toEqual(["Done", []]);
  await changeRowTask(space, note, task, { isDone: false });
  await changeRowTask(space, note, task, { due: "2027-04-01" });
  expect([await cell("note.Status"), await cell("note.Deadline")]).toEqual([
    "Busy",
    "2027-04-01T09:30",
  ]);
});

it("notifies an assignee once the row has a date, but not of imports, bulk edits or later edits", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const many = (owner: string) => Array.from({ length: 6 }, (_, at) => rowFor(`Job ${at}`, owner));
  const list = await createList(ana.space, [
    rowFor("Dig", "", { "note.Deadline": "" }),
    rowFor("Imported", "Ben"),
    ...many(""),
  ]);
  const sending: Promise<void>[] = [];
  const edits = announcingEdits(ana.space, await ana.space.lists(), (each) => sending.push(each));
  const [dig = assert.fail(), , ...others] = (await rowsIn(ana.space, list)).map(({ id }) => id);
  await edits.setCells(others.map((row) => ({ row, cells: { "note.Owner": "Ben" } })));
  await edits.addRows(list, many("Ben"));
  await edits.addRows(list, [rowFor("Sow", "Ben")]);
  await Promise.all(
    [
      { "note.Owner": "Ben" },
      { "note.Deadline": "2027-03-05" },
      { "note.Deadline": "2027-03-06" },
    ].map((cells) => edits.setCells([{ row: dig, cells }])),
  );
  await Promise.all(sending);
  await untilIdle(ana.browser, ben.browser);
  const told = () =>
    ben.space.chat.news
      .get()
      .flatMap(({ mentions }) => mentions.filter(({ isTask }) => isTask))
      .map(({ excerpt }) => excerpt)
      .toSorted();
  await expect
    .poll(told, eventually)
    .toEqual([expect.stringMatching(/^Dig.*5/u), expect.stringMatching(/^Sow/u)]);
});

it("moves a list's rows with it, in order, and erases their originals for former readers", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const titles = Array.from({ length: 4 }, (_, at) => `Job ${at}`);
  const list = await createList(
    ana.space,
    titles.map((title) => rowFor(title, "Ana")),
  );
  const mine = spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag));
  const moved = await (await ana.tab.app.sharing.open(ana.space.tag, list)).move(mine.tag);
  expect(
    (await rowsIn(mine, moved)).map(({ title, cells }) => [title, cells.get("note.Owner")]),
  ).toEqual(titles.map((title) => [title, "Ana"]));
  await expect
    .poll(() => ben.space.catalog.deleted.get().size, { timeout: 120_000 })
    .toBe(titles.length + 1);
  expect(ben.space.catalog.notes.get()).toEqual([]);
});

it("refuses to move a list with a shared row or too many rows, and changes nothing", async () => {
  const [{ tab, space }] = await together(world, "Ana");
  const mine = spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
  const move = async (note: DocumentId) =>
    (await tab.app.sharing.open(space.tag, note)).move(mine.tag);
  const shared = await createList(space, [rowFor("Dig", "Ana")]);
  const [row = assert.fail()] = await rowsIn(space, shared);
  await (await tab.app.sharing.open(space.tag, row.id)).createLink("reader");
  await expect(move(shared)).rejects.toThrow("guest links");
  const parent = await createList(space, []);
  await space.catalog.createNotes(
    Array.from({ length: movedRowsMax + 1 }, () => ({
      id: space.catalog.newNoteId(),
      title: "",
      parent,
    })),
  );
  await expect(move(parent)).rejects.toThrow("more than 500 rows");
  expect(mine.catalog.notes.get()).toEqual([]);
});
