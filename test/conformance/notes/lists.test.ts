/**
 * Lists, in whole runtimes.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { embedYaml } from "@skein/client/model/lists/base-block.ts";
import { cellOf, memberValue } from "@skein/client/model/lists/cells.ts";
import { rowsMax } from "@skein/client/model/lists/list.ts";
import { listContent, rowContent } from "@skein/client/model/lists/list-content.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import type { Content } from "@skein/client/model/content/content.ts";
import type { NewRow, ViewState } from "@skein/client/runtime/lists/api.ts";
import { changeNote } from "@skein/client/runtime/notes/change-note.ts";
import { loadTasks } from "@skein/client/runtime/tasks/stored-tasks.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { tailsPerRead } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { another, eventually, joined, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const shifts: NewRow[] = [
  { title: "Dig", cells: { "note.Status": "Open", "note.Hours": "007" } },
  { title: "Sow", cells: { "note.Status": "Done", "note.Hours": "1,5" } },
];

async function create(space: Space, rows = shifts) {
  const lists = await space.lists();
  const columns = [
    { label: "Status", type: "choice", choices: ["Open", "Done"] },
    { label: "Hours", type: "number", format: "comma" },
  ] as const;
  const result = await lists.create({ title: "Shifts", columns, rows });
  if (result.kind !== "saved") throw new Error(result.kind);
  const ids = space.catalog.tree
    .get()
    .childrenOf(result.list)
    .map(({ id }) => id);
  return { lists, note: result.list, rows: ids as [DocumentId, DocumentId] };
}

async function noteWith(space: Space, title: string, content: Content, parent?: DocumentId) {
  const note = await space.catalog.createNote(title, { parent });
  await changeNote({ core: space.core, notes: space.notes.loaded, note }, "test", () => content);
  return note;
}

/** The labels, and then a line for each row. */
function linesOf(state: ViewState): string[] {
  if (state.kind !== "shown") return [state.kind];
  const { columns, rows, roster } = state;
  const lines = rows.map((row) => columns.map((column) => cellOf(row, column, roster).text));
  return [columns.map(({ label }) => label), ...lines].map((cells) => cells.join("|"));
}

async function view(space: Space, note: DocumentId) {
  const watched = (await space.lists()).watch({ note });
  onTestFinished(watched.subscribe(() => {}));
  return {
    lines: () => linesOf(watched.get()),
    shows: (...lines: string[]) =>
      expect.poll(() => linesOf(watched.get()), eventually).toEqual(lines),
    rows: () => (watched.get() as Extract<ViewState, { kind: "shown" }>).rows,
  };
}

it("offline changes to cells survive each other and the renaming of their column and choice", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const {
    lists,
    note,
    rows: [dig, sow],
  } = await create(ana.space);
  const [anas, bens] = [await view(ana.space, note), await view(ben.space, note)];
  await bens.shows("Name|Status|Hours", "Dig|Open|007", "Sow|Done|1,5");
  await ben.tab.app.setOffline(true);
  const unchanged = bens.rows()[1];
  const his = await ben.space.lists();
  expect(await his.setCells([{ row: dig, cells: { "note.Status": "Done" } }])).toBe("saved");
  expect(bens.lines()[1]).toBe("Dig|Done|007");
  expect(bens.rows()[1]).toBe(unchanged);
  await his.change({ note }, { kind: "add column", column: { label: "Tool", type: "text" } });
  await his.addRows(note, [
    { title: "Mow", cells: { "note.Status": "Done", "note.Tool": "Scythe" } },
  ]);
  await lists.change({ note }, { kind: "rename column", column: "note.Status", label: "Stage" });
  await lists.change(
    { note },
    { kind: "rename choice", column: "note.Status", value: "Done", label: "Over" },
  );
  await lists.setCells([
    { row: dig, cells: { "note.Hours": "ask" } },
    { row: sow, cells: { "file.name": "Plant" } },
  ]);
  await ben.tab.app.setOffline(false);
  for (const { shows } of [anas, bens])
    await shows("Name|Stage|Hours|Tool", "Dig|Over|ask|", "Plant|Over|1,5|", "Mow|Over||Scythe");
});

it("two values for one cell are offered to both members until one chooses", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const {
    lists,
    note,
    rows: [row],
  } = await create(ana.space);
  const [anas, bens] = [await view(ana.space, note), await view(ben.space, note)];
  await expect.poll(bens.lines, eventually).toHaveLength(3);
  await ben.tab.app.setOffline(true);
  await lists.setCells([{ row, cells: { "note.Hours": "12" } }]);
  await (await ben.space.lists()).setCells([{ row, cells: { "note.Hours": "34" } }]);
  await ben.tab.app.setOffline(false);
  for (const { rows } of [anas, bens])
    await expect
      .poll(() => rows()[0]?.conflicts.get("note.Hours")?.toSorted(), eventually)
      .toEqual(["12", "34"]);
  await lists.setCells([{ row, cells: { "note.Hours": "34" } }]);
  await expect.poll(() => bens.rows()[0]?.conflicts.size, eventually).toBe(0);
  expect(bens.lines()[1]).toBe("Dig|Open|34");
});

it("refuses too many or too long rows before adding any, and every change to a locked list", async () => {
  const [{ space }] = await together(world, "Ana");
  const {
    lists,
    note,
    rows: [row],
  } = await create(space);
  const head = space.core.head.get();
  const many = (count: number) => Array.from({ length: count }, () => ({ title: "Weed" }));
  const long = { "note.Status": "x".repeat(100_001) };
  const tooLarge = { kind: "too large" };
  expect(await lists.create({ title: "", columns: [], rows: many(rowsMax + 1) })).toEqual(tooLarge);
  expect(await lists.addRows(note, many(rowsMax - 1))).toEqual(tooLarge);
  expect(await lists.addRows(note, [...shifts, { title: "", cells: long }])).toEqual(tooLarge);
  expect(await lists.setCells([{ row, cells: long }])).toBe("too large");
  expect(space.core.head.get()).toBe(head);
  await (await space.notes.locks()).lock(note);
  expect(await lists.setCells([{ row, cells: { "note.Hours": "1" } }])).toBe("refused");
  expect(await lists.addRows(note, shifts)).toEqual({ kind: "refused" });
  expect(await lists.change({ note }, { kind: "add view", view: {} })).toEqual({ kind: "refused" });
});

it("a view shows no note of another audience, and a guest gets no rows", async () => {
  const [ana] = await together(world, "Ana");
  const [gus] = await together(world, "Gus");
  const { lists, note } = await create(ana.space);
  const mine = spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag));
  const secret = await create(mine, [{ title: "Resign", cells: { "note.Status": "Open" } }]);
  const open = await noteWith(ana.space, "Open", listContent('filters: Status == "Open"'));
  const embedded = await noteWith(ana.space, "Plan", listContent(embedYaml(note)));
  const hidden = await noteWith(ana.space, "Leak", listContent(embedYaml(secret.note)));
  await untilIdle(ana.browser);
  expect(linesOf(await lists.read({ note: open }))).toEqual(["Name", "Dig"]);
  expect(linesOf(await lists.read({ note: embedded }))).toHaveLength(3);
  expect(linesOf(await lists.read({ note: hidden }))).toEqual(["missing"]);
  const sharing = await ana.tab.app.sharing.open(ana.space.tag, note);
  onTestFinished(() => sharing.close());
  const copy = await joined(gus.tab, await sharing.createLink("editor"));
  await expect
    .poll(() => copy.catalog.notes.get().map(({ title }) => title), eventually)
    .toEqual(["Shifts"]);
  const guests = await copy.lists();
  expect(await guests.read({ note: guestNoteId(copy.tag) })).toEqual({ kind: "missing" });
  expect(await guests.addRows(guestNoteId(copy.tag), shifts)).toEqual({ kind: "refused" });
});

it("a new tab shows a list from the stored index, and an edit rereads and stores only its row", async () => {
  const [ana] = await together(world, "Ana");
  const many = Array.from({ length: 150 }, (_, at) => ({
    title: `Bed ${at}`,
    cells: { "note.Hours": "1" },
  }));
  const {
    lists,
    note,
    rows: [row],
  } = await create(ana.space, many);
  await lists.read({ note });
  await untilIdle(ana.browser);
  const { space } = await another(ana);
  await untilIdle(ana.browser);
  const reads = vi.spyOn(space.core.device.models, "document");
  const { lines } = await view(space, note);
  expect(lines()).toHaveLength(151);
  const stored = () =>
    space.core.device.kv.read([stores.words], (tx) =>
      tx.range(stores.words, { from: [space.tag, "tasks"], before: [space.tag, "tasks\0"] }),
    );
  const before = new Set((await stored()).map((each) => JSON.stringify(each)));
  await (await space.lists()).setCells([{ row, cells: { "note.Hours": "2" } }]);
  await untilIdle(ana.browser);
  const read = reads.mock.calls
    .map(([, id]) => id)
    .filter((id) => space.catalog.tree.get().get(id));
  expect(new Set(read)).toEqual(new Set([row]));
  expect(before.size).toBeGreaterThan(50);
  expect((await stored()).filter((each) => !before.has(JSON.stringify(each)))).toHaveLength(1);
});

it("the first edit after a start is shown before anything lists all documents", async () => {
  const [ana] = await together(world, "Ana");
  const { note, rows } = await create(ana.space);
  await untilIdle(ana.browser);
  ana.tab.close();
  const { space } = await another(ana);
  const { device } = space.core;
  Object.assign(device.platform, { idleMs: () => 0 });
  const { lines } = await view(space, note);
  await untilIdle(ana.browser);
  const listings = vi.spyOn(device.models, "tails");
  await (await space.lists()).setCells([{ row: rows[0], cells: { "note.Hours": "2" } }]);
  expect(lines()[1]).toBe("Dig|Open|2");
  expect(listings).not.toHaveBeenCalled();
  await expect.poll(() => listings.mock.calls, eventually).not.toEqual([]);
});

it("the index and the unread notes find changed documents in short reads, which delay no edit", async () => {
  const [{ space, browser }] = await together(world, "Ana");
  const { lists, note } = await create(space);
  const unread = await space.unreadNotes();
  await untilIdle(browser);
  const { kv } = space.core.device;
  const read = kv.read.bind(kv);
  const limits: (number | undefined)[] = [];
  vi.spyOn(kv, "read").mockImplementation((scope, body) =>
    read(scope, (tx) => {
      const range = tx.range.bind(tx);
      tx.range = (store, bounds) => {
        if (store === stores.documents) limits.push(bounds.limit);
        return range(store, bounds);
      };
      return body(tx);
    }),
  );
  space.core.onMissed.emit();
  await Promise.all([lists.read({ note }), unread.read()]);
  expect(new Set(limits)).toEqual(new Set([tailsPerRead]));
});

it("a permanently deleted list leaves nothing in the index, nor in the row of an earlier release", async () => {
  const [{ space }] = await together(world, "Ana");
  const { lists, note } = await create(space, [
    { title: "Call", cells: { "note.Hours": "555 0142" } },
  ]);
  await lists.read({ note });
  const { kv } = space.core.device;
  const oldRow = () => kv.read([stores.words], (tx) => tx.get(stores.words, [space.tag, "tasks"]));
  await kv.write([stores.words], "relaxed", async (tx) =>
    tx.put(stores.words, [space.tag, "tasks"], { format: 4, notes: "[]" }),
  );
  const stored = async () => JSON.stringify([...(await loadTasks(space.core))]);
  expect(await stored()).toContain("555 0142");
  await space.catalog.trashNote(note, true);
  await space.deletion.request([note]);
  await expect.poll(stored, eventually).not.toMatch(/555 0142|Status/u);
  expect(await oldRow()).toBeUndefined();
});

it("a duplicate of a list has rows of its own", async () => {
  const [{ space }] = await together(world, "Ana");
  const {
    lists,
    note,
    rows: [dig, sow],
  } = await create(space);
  await space.catalog.trashNote(sow, true);
  const copy = await space.notes.duplicate(note, "Copy");
  expect(space.catalog.tree.get().childrenOf(copy)).toHaveLength(1);
  await lists.setCells([{ row: dig, cells: { "note.Hours": "9" } }]);
  await (await view(space, copy!)).shows("Name|Status|Hours", "Dig|Open|007");
});

it("a note with children but no block is a table, which its first change stores", async () => {
  const [{ space }] = await together(world, "Ana");
  const note = await space.catalog.createNote("Seeds");
  await noteWith(space, "Bean", rowContent({ "note.kind": "runner" }), note);
  await space.catalog.createNote("Pea", { parent: note });
  const { shows } = await view(space, note);
  await shows("Name|kind", "Bean|runner", "Pea|");
  const rename = { kind: "rename column", column: "note.kind", label: "Kind" } as const;
  expect(await (await space.lists()).change({ note }, rename)).toEqual({ kind: "saved" });
  await shows("Name|Kind", "Bean|runner", "Pea|");
});

it("lists the rows that have a member and a date, unless their list is archived", async () => {
  const [{ space }] = await together(world, "Ana");
  const lists = await space.lists();
  const who = memberValue({ id: space.core.me, name: "Ana" });
  const { list } = (await lists.create({
    title: "Rota",
    columns: [
      { label: "Who", type: "member" },
      { label: "Due", type: "date", format: "dmy" },
    ],
    rows: [
      { title: "Dig", cells: { "note.Who": who, "note.Due": "03/04/2027" } },
      { title: "Sow", cells: { "note.Who": who, "note.Due": "soon" } },
      { title: "Mow", cells: { "note.Due": "03/04/2027" } },
    ],
  })) as { list: DocumentId };
  expect((await lists.readAssigned()).rows).toMatchObject([
    { list, title: "Dig", members: [space.core.me], due: "2027-04-03" },
  ]);
  await space.catalog.archiveNote(list, true);
  expect((await lists.readAssigned()).rows).toEqual([]);
});
