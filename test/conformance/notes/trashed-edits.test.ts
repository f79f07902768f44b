/** Edits that cross a move to the trash. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { another, eventually, type Person, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { apart, compact, idle } from "../../support/edits-apart.ts";
import { append, linesOf, written } from "../../support/note-places.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/** The lines of *Unread* about such edits, as "title by names". */
async function told({ space }: Person): Promise<string[]> {
  const { lines } = await (await space.unreadNotes()).read();
  return lines
    .flatMap(({ items }) => items)
    .filter(({ kind }) => kind === "edited in trash")
    .map(({ note, by }) => {
      const names = by.map((member) => space.core.nameOf(member)).sort();
      return `${space.catalog.tree.get().get(note)?.title} by ${names.join()}`;
    })
    .sort();
}

const untilTold = (person: Person, ...lines: string[]) =>
  expect.poll(() => told(person), { ...eventually, interval: 200 }).toEqual(lines);

const trash = ({ space }: Person, note: DocumentId) => space.trashAndAnnounce(note, true);

it.each(["editor", "trasher"])(
  "tells both members of every kind of edit, if the %s reconnects first",
  async (first) => {
    const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
    const { catalog } = ana.space;
    const rows = ["Dig", "Sow"].map((title) => ({ title, cells: {} }));
    const columns = [{ label: "Hours", type: "number" }] as const;
    const made = await (await ana.space.lists()).create({ title: "Shifts", columns, rows });
    if (made.kind !== "saved") throw new Error(made.kind);
    const ids = catalog.tree
      .get()
      .childrenOf(made.list)
      .map(({ id }) => id);
    const folder = await catalog.createFolder("Old");
    const inside = await written(ana, ana.space, "Inside", "one");
    await catalog.moveNote(inside.note, folder, "last");
    const known = await written(ben, ben.space, "Known", "Ana has this");
    const renamed = await catalog.createNote("Plan");
    await idle(ana, ben, cleo);

    await apart(first === "editor" ? [ben, ana] : [ana, ben], async () => {
      const edits = ids.map((row) => ({ row, cells: { "note.Hours": "3" } }));
      await (await ben.space.lists()).setCells(edits);
      await append(ben, inside, "two");
      await ben.space.notes.rename(renamed, "Plan B");
      await ben.space.catalog.createNote("New", { parent: folder });
      await (await ben.space.unreadNotes()).dismissAll();
      for (const note of [ids[0], made.list, folder, known.note, renamed]) await trash(ana, note);
    });
    const all = ["Dig", "Inside", "New", "Plan B", "Sow"].map((title) => `${title} by Ben`);
    for (const person of [ana, ben]) await untilTold(person, ...all);
    await idle(cleo);
    expect(await told(cleo)).toEqual([]);

    await (await ana.space.unreadNotes()).dismissAll();
    expect(await told(ana)).toEqual([]);
    await idle(ana, ben);
    await ben.space.trashAndAnnounce(inside.note, false);
    await untilTold(ben, ...all.filter((line) => !line.startsWith("Inside")));
    expect(await linesOf(ben, inside)).toEqual(["one", "two"]);
    await trash(ben, inside.note);
    await untilTold(ben, ...all.filter((line) => !line.startsWith("Inside")));
  },
);

it("finds the edit after compaction and a restart, and names it before the trash is emptied", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const [plan, known] = [
    await written(ana, ana.space, "Plan", "one"),
    await written(ben, ben.space, "Known", "one"),
  ];
  await apart([ana, ben], async () => {
    await append(ben, plan, "two");
    for (const { note } of [plan, known]) await trash(ana, note);
  });
  for (const note of [plan.note, known.note, undefined]) await compact(ana, note);
  ana.browser.closeAll();
  const again = await another(ana);
  await untilTold(again, "Plan by Ben");
  const { sharing } = again.tab.app;
  const edited = async (...notes: DocumentId[]) =>
    (await sharing.planDeletion(plan.space, notes)).editedMeanwhile.get();
  expect(await edited(plan.note, known.note)).toEqual([plan.note]);
  expect(await edited(known.note)).toEqual([]);
});

it("reports an edit that arrives while the deletion waits for confirmation", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const place = await written(ana, ana.space, "Plan", "one");
  await idle(ana, ben);
  await ben.tab.app.setOffline(true);
  await append(ben, place, "two");
  await trash(ana, place.note);
  await idle(ana);
  const { editedMeanwhile } = await ana.tab.app.sharing.planDeletion(place.space, [place.note]);
  expect(editedMeanwhile.get()).toEqual([]);
  await ben.tab.app.setOffline(false);
  await expect.poll(() => editedMeanwhile.get(), eventually).toEqual([place.note]);
});

it("tells of an edit to a note whose creation was undone", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const place = await written(ana, ana.space, "Plan", "one");
  await apart([ana, ben], async () => {
    await append(ben, place, "two");
    const [creation] = await ana.space.catalog.activity(1);
    expect(await ana.space.catalog.takeBack(creation.hash)).toBe(true);
  });
  for (const person of [ana, ben]) await untilTold(person, "Plan by Ben");
});

it("records only the logs that wrote in the note if the space has many", async () => {
  const [ana, ben, cleo, dan] = await together(world, "Ana", "Ben", "Cleo", "Dan");
  const place = await written(ben, ben.space, "Draft", "one");
  await idle(ben, cleo);
  await cleo.space.notes.rename(place.note, "Plan");
  await idle(ana, ben, cleo, dan);
  await apart([dan, ana], async () => {
    await append(dan, place, "two");
    const { vector } = ana.space.core;
    const others = Array.from({ length: 20 }, (_, at) => `${at}`.padStart(32, "0") as ReplicaId);
    const many = new Map([...vector.get(), ...others.map((log) => [log, 1] as const)]);
    vi.spyOn(vector, "get").mockReturnValueOnce(many);
    await ana.space.catalog.trashNote(place.note, true);
  });
  const { trashSeen = "" } = ana.space.catalog.tree.get().get(place.note)!;
  expect(trashSeen.match(/\w{32}/gu)).toEqual([ana, ben, cleo].map(({ space }) => space.core.log));
  await untilTold(ana, "Plan by Dan");
});
