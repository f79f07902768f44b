/**
 * A cell's concurrent values stay whole when its row is moved, merged with a copy, or restored.
 *
 * @module-tag slow
 */
import { afterEach, assert, beforeEach, expect, it } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import { contentWithCells } from "@skein/client/model/lists/list-content.ts";
import { cellsOfContent } from "@skein/client/model/lists/removed-values.ts";
import type { Cells } from "@skein/client/model/lists/row-properties.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import { arrive, joined, type Person, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { edit, sharingOf } from "../../support/note-places.ts";
import { recoverableAtRelay } from "../../support/recoverable.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));

async function setCells({ tab }: Person, { space, note }: NotePlace, cells: Cells): Promise<void> {
  const lists = await spaceOf(tab, space).lists();
  expect(await lists.setCells([{ row: note, cells }])).toBe("saved");
}

/** Each column's values, sorted, because the one that applies depends on random ids. */
async function valuesOf(person: Person, row: NotePlace): Promise<Record<string, string[]>> {
  const cells = cellsOfContent(await edit(person, row));
  return Object.fromEntries(
    cells.map(([column, ...values]) => [column, values.map(String).toSorted()]),
  );
}

async function talk({ tab, space }: Person, ...people: Person[]): Promise<Space> {
  const others = people.map((other) => other.space.core.me);
  return spaceOf(tab, await tab.app.conversations.start(space.tag, { kind: "direct", others }));
}

/** A list of Ana and Ben with one row. Ana can move it to a conversation that also has Cleo. */
async function staff() {
  const people = await together(world, "Ana", "Ben", "Cleo");
  const [ana, ben, cleo] = people;
  const [from, to] = [await talk(ana, ben), await talk(ana, ben, cleo)];
  const lists = await from.lists();
  const created = await lists.create({
    title: "Staff",
    columns: [
      { label: "Hours", type: "text" },
      { label: "Salary", type: "text" },
    ],
    rows: [{ title: "Kim", cells: { "note.Hours": "10", "note.Salary": "Plums" } }],
  });
  assert(created.kind === "saved");
  const { list } = created;
  await idle(...people);
  const row = { space: from.tag, note: from.catalog.tree.get().childrenOf(list)[0]!.id };
  async function setApart(anas: Cells, bens: Cells): Promise<void> {
    await ben.tab.app.setOffline(true);
    await setCells(ana, row, anas);
    await setCells(ben, row, bens);
    await ben.tab.app.setOffline(false);
    await idle(...people);
  }
  async function move(): Promise<NotePlace> {
    const moved = await (await sharingOf(ana, { space: from.tag, note: list })).move(to.tag);
    await idle(...people);
    return { space: to.tag, note: to.catalog.tree.get().childrenOf(moved)[0]!.id };
  }
  const removeSalary = () =>
    lists.change({ note: list }, { kind: "remove column", column: "note.Salary" });
  return { ana, ben, cleo, to, row, setApart, move, removeSalary };
}

it("setting a cell to the value that it has does not compete with a concurrent change", async () => {
  const { ana, ben, row, setApart } = await staff();
  await setApart({ "note.Hours": "20" }, { "note.Hours": "10" });
  for (const person of [ana, ben])
    expect((await valuesOf(person, row))["note.Hours"]).toEqual(["20"]);
});

it("a moved row offers both values of a cell, and only the mover gets those of a removed column", async () => {
  const { ana, cleo, to, setApart, move, removeSalary } = await staff();
  await setApart(
    { "note.Hours": "20", "note.Salary": "Figs" },
    { "note.Hours": "", "note.Salary": "Limes" },
  );
  await removeSalary();
  expect(await valuesOf(cleo, await move())).toEqual({ "note.Hours": ["", "20"] });
  expect(await recoverableAtRelay(to.core, relay.store)).not.toMatch(/Plums|Figs|Limes/u);
  const mine = spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag));
  const kept = { space: mine.tag, note: mine.catalog.notes.get()[0]!.id };
  expect(plainText(await edit(ana, kept))).toMatch(/Figs\nLimes|Limes\nFigs/u);
});

it("merging a value that missed a move keeps the concurrent values of every cell", async () => {
  const { ben, cleo, row, setApart, move } = await staff();
  await setApart({ "note.Hours": "20" }, { "note.Hours": "30" });
  await ben.tab.app.setOffline(true);
  await setCells(ben, row, { "note.Salary": "Figs" });
  const moved = await move();
  await setCells(cleo, moved, { "note.Salary": "Limes" });
  await ben.tab.app.setOffline(false);
  await idle(ben, cleo);
  await (await sharingOf(ben, moved)).settle("merge");
  await idle(ben, cleo);
  expect(await valuesOf(cleo, moved)).toEqual({
    "note.Hours": ["20", "30"],
    "note.Salary": ["Figs", "Limes"],
  });
});

it("a value that missed a move stays whole if a member changes the cell during its merge", async () => {
  const { ben, cleo, row, move } = await staff();
  await ben.tab.app.setOffline(true);
  await setCells(ben, row, { "note.Hours": "15" });
  const moved = await move();
  await cleo.tab.app.setOffline(true);
  await setCells(cleo, moved, { "note.Hours": "20" });
  await ben.tab.app.setOffline(false);
  await idle(ben);
  await (await sharingOf(ben, moved)).settle("merge");
  await cleo.tab.app.setOffline(false);
  await idle(ben, cleo);
  for (const person of [ben, cleo])
    expect((await valuesOf(person, moved))["note.Hours"]).toEqual(["15", "20"]);
});

it("a guest's value stays whole if a member changes the cell concurrently", async () => {
  const { ana, ben, row } = await staff();
  const link = await (await sharingOf(ana, row)).createLink("editor");
  const visitor = await arrive(world, "Gus");
  const gus = { ...visitor, space: await joined(visitor.tab, link) };
  const copy = { space: gus.space.tag, note: guestNoteId(gus.space.tag) };
  await idle(ana, ben, gus);
  await ben.tab.app.setOffline(true);
  await setCells(ben, row, { "note.Hours": "20" });
  await edit(gus, copy, (content) => contentWithCells(content, { "note.Hours": "15" })!);
  await idle(ana, gus);
  await ben.tab.app.setOffline(false);
  await idle(ana, ben, gus);
  expect((await valuesOf(ben, row))["note.Hours"]).toEqual(["15", "20"]);
  expect((await valuesOf(gus, copy))["note.Hours"]).toEqual(["15", "20"]);
});

it("a restored version's value stays whole if a member changes the cell concurrently", async () => {
  const { ana, ben, row } = await staff();
  await setCells(ben, row, { "note.Hours": "15" });
  await idle(ana, ben);
  await ben.tab.app.setOffline(true);
  await setCells(ben, row, { "note.Hours": "25" });
  const history = await spaceOf(ana.tab, row.space).history.open(row.note);
  await history.restore(history.versions.get().at(-1)!.key);
  history.close();
  await ben.tab.app.setOffline(false);
  await idle(ana, ben);
  expect((await valuesOf(ben, row))["note.Hours"]).toEqual(["10", "25"]);
});
