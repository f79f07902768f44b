/** What a list's move to another audience leaves behind: removed columns and the trash. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, assert, beforeEach, expect, it, vi } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Person, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { edit, linesOf, sharingOf } from "../../support/note-places.ts";
import { recoverableAtRelay } from "../../support/recoverable.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));
const onlyMe = async ({ tab, space }: Person) =>
  spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
const at = ({ tag }: Space, note: DocumentId) => ({ space: tag, note });
const rowsOf = ({ catalog }: Space, list?: DocumentId) => {
  const tree = catalog.tree.get();
  return tree.childrenOf(list).filter(({ id }) => tree.isListed(id));
};
const titlesIn = (space: Space, list?: DocumentId) => rowsOf(space, list).map(({ title }) => title);
const move = async (mover: Person, from: Space, note: DocumentId, to: Space) =>
  (await sharingOf(mover, at(from, note))).move(to.tag);

async function talk({ tab, space }: Person, ...people: Person[]): Promise<Space> {
  const others = people.map((other) => other.space.core.me);
  return spaceOf(tab, await tab.app.conversations.start(space.tag, { kind: "direct", others }));
}

/** The title and the words of each private note that is not in the trash. */
async function privateNotes(person: Person): Promise<string[]> {
  const mine = await onlyMe(person);
  const texts = rowsOf(mine).map(async ({ id, title }) => {
    const text = plainText(await edit(person, at(mine, id)));
    return `${title}: ${text.trim().replaceAll(/\s+/gu, " ")}`;
  });
  return Promise.all(texts);
}

/** Ana's list for Ben and Dan, which she is about to move to Ben and Cleo. */
async function staff() {
  const people = await together(world, "Ana", "Ben", "Cleo", "Dan");
  const [ana, ben, cleo, dan] = people;
  const [from, to] = [await talk(ana, ben, dan), await talk(ana, ben, cleo)];
  const lists = await from.lists();
  const created = await lists.create({
    title: "Staff",
    columns: [
      { label: "Salary", type: "choice", choices: ["Plums", "Quinces"] },
      { label: "Job", type: "text" },
    ],
    rows: [
      { title: "Kim", cells: { "note.Salary": "Plums", "note.Job": "Dig" } },
      { title: "Lou", cells: { "note.Job": "Sow" } },
    ],
  });
  assert(created.kind === "saved");
  const { list } = created;
  await idle(...people);
  const [kim] = rowsOf(from, list).map(({ id }) => id);
  return {
    ...{ ana, ben, from, to, list, kim },
    settled: () => idle(...people),
    remove: () => lists.change({ note: list }, { kind: "remove column", column: "note.Salary" }),
  };
}

it("new readers get no trace of a removed column, also in the history, and the mover keeps its values", async () => {
  const { ana, ben, from, to, list, settled, remove } = await staff();
  // Another author's edits are a version of their own.
  const lists = await spaceOf(ben.tab, from.tag).lists();
  const source = { note: list };
  const set = { filters: ['note.Salary == "Plums"'] };
  await lists.change(source, { kind: "change view", view: "table", set });
  await lists.change(source, {
    kind: "rename choice",
    column: "note.Salary",
    value: "Plums",
    label: "Ripe plums",
  });
  await settled();
  await remove();
  const sharing = await sharingOf(ana, at(from, list));
  expect(await sharing.leavesColumnsBehind(to.tag)).toBe(true);
  expect(await sharing.leavesColumnsBehind((await onlyMe(ana)).tag)).toBe(false);
  const moved = await sharing.move(to.tag);
  await settled();

  expect(from.catalog.notes.get()).toEqual([]);
  expect(await (await to.lists()).read({ note: moved })).toMatchObject({
    definition: { removed: [] },
    rows: [{ title: "Kim" }, { title: "Lou" }],
  });
  expect(await recoverableAtRelay(to.core, relay.store)).not.toMatch(/Salary|Plums|Quinces/u);
  expect(await recoverableAtRelay(from.core, relay.store)).not.toMatch(/Salary|Plums/u);
  expect(await privateNotes(ana)).toEqual([
    "Staff (removed columns): Name Salary Kim Ripe plums Salary: Ripe plums, Quinces",
  ]);
});

it("the mover of a single row keeps its removed values", async () => {
  const { ana, from, to, kim, settled, remove } = await staff();
  await remove();
  await move(ana, from, kim, to);
  await settled();
  expect(await privateNotes(ana)).toEqual(["Kim (removed columns): Name Salary Kim Plums"]);
});

it("a list does not move if its removed values cannot be saved", async () => {
  const { ana, from, to, list, settled, remove } = await staff();
  await remove();
  vi.spyOn((await onlyMe(ana)).catalog, "createNotes").mockRejectedValue(new Error("crash"));
  await expect(move(ana, from, list, to)).rejects.toThrow("crash");
  await settled();
  expect([titlesIn(from, list), titlesIn(to)]).toEqual([["Kim", "Lou"], []]);
});

it("the originals are not erased while only one device has the removed values", async () => {
  const { ana, from, to, list, settled, remove } = await staff();
  await remove();
  const { sent } = (await onlyMe(ana)).core;
  const unsent = vi.spyOn(sent, "get").mockReturnValue({ ...sent.get(), sentTo: 0 });
  await move(ana, from, list, to);
  await sleep(30_000);
  expect(from.catalog.notes.get().map(({ title }) => title)).toEqual(
    expect.arrayContaining(["Staff", "Kim"]),
  );
  unsent.mockRestore();
  await sleep(30_000);
  await settled();
  expect(from.catalog.notes.get()).toEqual([]);
});

it("offline changes to a column that was removed meanwhile stay private, also if its name is used again", async () => {
  const { ana, ben, from, to, list, kim, settled, remove } = await staff();
  await ben.tab.app.setOffline(true);
  const bens = await spaceOf(ben.tab, from.tag).lists();
  await bens.setCells([{ row: kim, cells: { "note.Salary": "Figs", "note.Job": "Hoe" } }]);
  await bens.addRows(list, [
    { title: "Max", cells: { "note.Salary": "Limes", "note.Job": "Mow" } },
  ]);
  await bens.change({ note: list }, { kind: "add choice", column: "note.Salary", label: "Figs" });
  await remove();
  const moved = await move(ana, from, list, to);
  const column = { label: "Salary", type: "text" } as const;
  await (await to.lists()).change({ note: moved }, { kind: "add column", column });
  await idle(ana);
  await ben.tab.app.setOffline(false);
  await settled();

  for (const note of [rowsOf(to, moved)[0].id, moved]) {
    const sharing = await sharingOf(ben, at(to, note));
    while (sharing.editedOriginal.get()) await sharing.settle("merge");
  }
  await settled();
  const rows = rowsOf(to, moved).map(({ id }) => linesOf(ana, at(to, id)));
  expect(await Promise.all(rows)).toEqual([["Job: Hoe"], ["Job: Sow"], ["Job: Mow"]]);
  expect(await recoverableAtRelay(to.core, relay.store)).not.toMatch(/Plums|Figs|Limes/u);
  expect(await privateNotes(ben)).toEqual(
    expect.arrayContaining([
      "Kim (removed columns): Name Salary Kim Figs",
      "Max (removed columns): Name Salary Max Limes",
    ]),
  );
});

it("an offline change to a removed column is withheld if only the list's second move had new readers", async () => {
  const { ana, ben, from, to, list, kim, settled, remove } = await staff();
  const between = await talk(ana, ben);
  await settled();
  await ben.tab.app.setOffline(true);
  const cells = { "note.Salary": "Figs", "note.Job": "Hoe" };
  await (await spaceOf(ben.tab, from.tag).lists()).setCells([{ row: kim, cells }]);
  await remove();
  const moved = await move(ana, between, await move(ana, from, list, between), to);
  await idle(ana);
  await ben.tab.app.setOffline(false);
  await settled();
  const row = at(to, rowsOf(to, moved)[0].id);
  await (await sharingOf(ben, row)).settle("merge");
  expect(await linesOf(ben, row)).toEqual(["Job: Hoe"]);
  expect(await privateNotes(ben)).toEqual(["Kim (removed columns): Name Salary Kim Figs"]);
});

it("a late value of a removed column is kept if its row's changes are added before the erasure", async () => {
  const { ana, ben, from, to, list, kim, settled, remove } = await staff();
  await ana.tab.app.setOffline(true);
  const cells = { "note.Salary": "Figs", "note.Job": "Hoe" };
  await (await spaceOf(ben.tab, from.tag).lists()).setCells([{ row: kim, cells }]);
  await remove();
  const moved = await move(ana, from, list, to);
  const { sent } = to.core;
  const unsent = vi.spyOn(sent, "get").mockReturnValue({ ...sent.get(), sentTo: 0 });
  await ana.tab.app.setOffline(false);
  await sleep(30_000);
  const row = at(to, rowsOf(to, moved)[0].id);
  await (await sharingOf(ana, row)).settle("merge");
  unsent.mockRestore();
  await sleep(30_000);
  await settled();
  expect([from.catalog.notes.get(), await linesOf(ana, row)]).toEqual([[], ["Job: Hoe"]]);
  expect(await privateNotes(ana)).toContain("Kim (removed columns): Name Salary Kim Figs");
});

it("a row in the trash stays restorable, with all its values, after its list's original is erased", async () => {
  const { ana, from, to, list, kim, settled, remove } = await staff();
  await remove();
  await from.trashAndAnnounce(kim, true);
  await move(ana, from, list, to);
  await settled();
  expect(from.catalog.notes.get()).toMatchObject([{ title: "Kim", trashed: true }]);
  await from.trashAndAnnounce(kim, false);
  expect(titlesIn(from)).toEqual(["Kim"]);
  expect(await linesOf(ana, at(from, kim))).toEqual(["Salary: Plums", "Job: Dig"]);
});

it("restoring a moved list's original restores the rows that moved with it, and no others", async () => {
  const [ana] = await together(world, "Ana");
  const mine = await onlyMe(ana);
  const rows = ["Kim", "Lou", "Max", "Ned"].map((title) => ({ title }));
  const created = await (await mine.lists()).create({ title: "Staff", columns: [], rows });
  assert(created.kind === "saved");
  const { list } = created;
  const [kim, lou, max, ned] = rowsOf(mine, list).map(({ id }) => id);
  await mine.catalog.createNote("Kim's job", { parent: kim });
  await mine.trashAndAnnounce(lou, true);
  await move(ana, mine, max, ana.space);
  await move(ana, mine, list, ana.space);
  // Offline, no job reacts to the restores.
  await ana.tab.app.setOffline(true);
  await mine.trashAndAnnounce(list, false);
  expect([titlesIn(mine, list), titlesIn(mine, kim)]).toEqual([["Kim", "Ned"], ["Kim's job"]]);

  await mine.trashAndAnnounce(ned, true);
  await mine.trashAndAnnounce(list, true);
  await mine.trashAndAnnounce(list, false);
  expect(titlesIn(mine, list)).toEqual(["Kim"]);
});

it("a member whose changes miss a move to Only me is told once where they are", async () => {
  const { ana, ben, from, list, kim, settled } = await staff();
  const journals = await Promise.all([ana, ben].map(({ tab }) => tab.app.devices.workJournal()));
  await ben.tab.app.setOffline(true);
  const bens = await spaceOf(ben.tab, from.tag).lists();
  await bens.setCells([{ row: kim, cells: { "note.Job": "Hoe" } }]);
  await bens.addRows(list, [{ title: "Max" }]);
  await move(ana, from, list, await onlyMe(ana));
  await idle(ana);
  await ben.tab.app.setOffline(false);
  await settled();
  expect(titlesIn(await onlyMe(ben)).toSorted()).toEqual(["Kim (late edits)", "Max"]);
  const told = journals.map(({ unfinished }) => unfinished.get().map(({ message }) => message));
  expect(told).toEqual([[], [expect.stringContaining("saved in your private notes")]]);
  for (const title of ["Kim (late edits)", "Max"]) expect(told[1][0]).toContain(title);
});
