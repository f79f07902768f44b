/**
 * Locked notes and folders, and actions on several notes at once.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  lockNotes,
  moveNotes,
  tagNotes,
  trashNotes,
  unlockNotes,
} from "@skein/client/views/notes/selection/bulk-edits.ts";
import { Element } from "@skein/client/model/content/content.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { NoteLocked } from "@skein/client/runtime/api/note-locked.ts";
import { changeNote } from "@skein/client/runtime/notes/change-note.ts";
import { arrive, eventually, joined, type Person, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import {
  append,
  linesOf,
  paragraph,
  sharingOf,
  untilReads,
  written,
} from "../../support/note-places.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idle = (...people: Pick<Person, "browser">[]) =>
  untilIdle(...people.map(({ browser }) => browser));
const lock = async ({ space }: Person, note: DocumentId) => (await space.notes.locks()).lock(note);
const unlock = async ({ space }: Person, note: DocumentId) =>
  (await space.notes.locks()).unlock(note);

/** The listed notes in order, as `Folder/Note #tag`, with a star for a lock. */
function listing({ catalog }: Space, parent?: DocumentId, path = ""): string[] {
  const tree = catalog.tree.get();
  return tree
    .childrenOf(parent)
    .filter(({ id }) => tree.isListed(id))
    .flatMap(({ id, title, tags, locked }) => [
      [`${path}${title}${locked ? "*" : ""}`, ...tags].join(" #"),
      ...listing({ catalog } as Space, id, `${path}${title}/`),
    ]);
}

async function handbook(person: Person) {
  const { catalog } = person.space;
  const folder = await catalog.createFolder("Handbook");
  const pay = await written(person, person.space, "Pay", "100");
  await catalog.moveNote(pay.note, folder, "last");
  return { folder, pay, loose: await catalog.createNote("Loose") };
}

it("a locked folder refuses every change to its notes, from owners too, until it is unlocked", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { folder, pay, loose } = await handbook(ana);
  const task = new Element("taskItem", { checked: false }, [paragraph("Sign")]);
  await append(ana, pay, new Element("taskList", {}, [task]));
  await idle(ana, ben);
  const [move] = await ana.space.catalog.activity(2).then((all) => all.slice(1));
  await lock(ben, folder);
  await idle(ana, ben);
  const { catalog, notes, core } = ana.space;
  const { note } = pay;
  for (const change of [
    () => catalog.renameNote(note, "Wages"),
    () => catalog.renameNote(folder, "Rules"),
    () => catalog.tagNote(note, { add: ["old"] }),
    () => catalog.setNoteIcon(note, "🐝"),
    () => catalog.moveNote(note, undefined, "last"),
    () => catalog.moveNote(loose, folder, "last"),
    () => catalog.createNote("New", { parent: folder }),
    () => catalog.archiveNote(note, true),
    () => ana.space.trashAndAnnounce(note, true),
    () => catalog.takeBack(move.hash),
  ])
    await expect(change()).rejects.toThrow(NoteLocked);
  const edit = () =>
    changeNote({ core, notes: notes.loaded, note }, "test", () => [paragraph("1")]);
  expect(await edit()).toEqual({ kind: "refused" });
  const tasks = await ana.space.tasks();
  onTestFinished(tasks.list.subscribe(() => {}));
  await expect.poll(() => tasks.list.get().byNote.get(note), eventually).toHaveLength(1);
  const [sign] = tasks.list.get().byNote.get(note)!;
  expect(await tasks.change(note, sign, { isDone: true })).toBe("refused");
  const history = await ana.space.history.open(note);
  expect(await history.restore(history.versions.get().at(-1)!.key)).toEqual({ kind: "refused" });
  history.close();
  const onlyMe = await ana.tab.app.conversations.onlyMe(ana.space.tag);
  await expect((await sharingOf(ana, pay)).move(onlyMe!)).rejects.toThrow("is locked");
  expect(ana.tab.app.space(onlyMe!)?.catalog.notes.get()).toEqual([]);

  const copy = await notes.duplicate(note, "Copy");
  expect(await linesOf(ana, { ...pay, note: copy! })).toEqual(["100", "Sign"]);
  expect(listing(ana.space)).toEqual(["Handbook*", "Handbook/Pay", "Copy", "Loose"]);
  await unlock(ana, folder);
  expect(await edit()).toMatchObject({ kind: "changed" });
});

it("a folder that holds a locked note stays out of the trash", async () => {
  const [ana] = await together(world, "Ana");
  const { folder, pay } = await handbook(ana);
  await lock(ana, pay.note);
  await expect(ana.space.catalog.trashNote(folder, true)).rejects.toThrow("“Pay” is locked");
  await ana.space.catalog.renameNote(folder, "Rules");
  expect(listing(ana.space)).toEqual(["Rules", "Rules/Pay*", "Loose"]);
});

it("a note whose lock crossed its trashing is not deleted permanently until it is unlocked", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { pay } = await handbook(ana);
  await idle(ana, ben);
  await ben.tab.app.setOffline(true);
  await ben.space.catalog.trashNote(pay.note, true);
  await lock(ana, pay.note);
  await ben.tab.app.setOffline(false);
  await idle(ana, ben);
  const plan = await ana.tab.app.sharing.planDeletion(pay.space, [pay.note]);
  await expect(plan.run()).rejects.toThrow(NoteLocked);
  expect(await linesOf(ana, pay)).toEqual(["100"]);
  await unlock(ana, pay.note);
  await plan.run();
  expect(ana.space.catalog.deleted.get()).toContain(pay.note);
});

it("only an owner, or the member who locked a note, can unlock it", async () => {
  const people = await together(world, "Ana", "Ben", "Cy");
  const [ana, ben, cy] = people;
  const { pay, loose } = await handbook(ana);
  await idle(...people);
  for (const note of [pay.note, loose]) await lock(ben, note);
  await idle(...people);
  await lock(cy, loose);
  await expect(unlock(cy, loose)).rejects.toThrow("Only an owner");
  const [locking] = await cy.space.catalog.activity(1);
  expect(await cy.space.catalog.takeBack(locking.hash)).toBe(false);
  await unlock(ana, pay.note);
  await unlock(ben, loose);
  await idle(...people);
  expect(listing(cy.space)).toEqual(["Handbook", "Handbook/Pay", "Loose"]);
});

it.each([
  ["one edit", 1],
  ["a paste that gets the note compacted", 20_000],
])(
  "%s made before the lock arrived is kept and pointed out, unlike a comment",
  // Compaction runs once a minute.
  { timeout: 300_000 },
  async (_, count) => {
    const people = await together(world, "Ana", "Ben", "Cy");
    const [ana, ben, cy] = people;
    const { folder, pay } = await handbook(ana);
    await idle(...people);
    await append(cy, pay, "seen");
    await idle(...people);
    await ben.tab.app.setOffline(true);
    await lock(ana, folder);
    const late = (await ana.space.notes.locks()).lateEditors(pay.note);
    onTestFinished(late.subscribe(() => {}));
    await idle(ana, cy);
    const comments = await cy.space.comments.open(pay.note);
    await comments.add("Too low", { from: Uint8Array.of(0), to: Uint8Array.of(0), quote: "100" });
    comments.close();
    await idle(ana, cy);
    expect(late.get()).toEqual([]);

    const text = "late words".repeat(count);
    await append(ben, pay, text);
    await ben.tab.app.setOffline(false);
    await untilReads(ana, pay, "100", "seen", text);
    await idle(...people);
    const stored = () => ana.space.core.device.models.document(pay.space, pay.note);
    await expect
      .poll(async () => Boolean((await stored()).snapshot), { timeout: 90_000, interval: 1_000 })
      .toBe(count > 1);
    const fresh = (await ana.space.notes.locks()).lateEditors(pay.note);
    onTestFinished(fresh.subscribe(() => {}));
    await expect.poll(() => fresh.get(), eventually).toEqual([ben.space.core.me]);
    await expect((await ben.space.notes.locks()).accept(pay.note)).rejects.toThrow("Only an owner");
    await (await ana.space.notes.locks()).accept(pay.note);
    await expect.poll(() => fresh.get(), eventually).toEqual([]);
    expect(ana.space.catalog.tree.get().is("locked", pay.note)).toBe(true);
  },
);

it("a guest's copy is locked and unlocked with its note", async () => {
  const [ana] = await together(world, "Ana");
  const { folder, pay } = await handbook(ana);
  const sharing = await sharingOf(ana, pay);
  const guest = await arrive(world, "Gus");
  const space = await joined(guest.tab, await sharing.createLink("editor"));
  await untilReads(guest, { space: space.tag, note: guestNoteId(space.tag) }, "100");
  const open = await space.notes.open(guestNoteId(space.tag));
  expect(open.readOnly.get()).toBe(false);
  await lock(ana, folder);
  await expect.poll(() => open.readOnly.get(), eventually).toBe(true);
  await unlock(ana, folder);
  await expect.poll(() => open.readOnly.get(), eventually).toBe(false);
  await open.close();
});

it("importing again leaves a locked folder as it is, and keeps the new versions beside it", async () => {
  const [ana] = await together(world, "Ana");
  const importing = (pay: string) => {
    const files = Object.entries({ "Pay.md": pay, "Leave.md": "Twenty days" }).map(
      ([path, text]) => ({
        ...{ path, size: text.length, modifiedMs: 1_000 },
        open: async () => new Blob([text]),
      }),
    );
    const options = { signal: new AbortController().signal, onProgress() {}, fileBytesMax: 1e6 };
    return ana.space.importNotes({ name: "Handbook", files, leftOut: [] }, options);
  };
  const { top } = await importing("The rate is 100");
  const { id: note } = ana.space.catalog.notes.get().find(({ title }) => title === "Pay")!;
  await lock(ana, top!);
  await importing("The rate is 200");
  expect(await linesOf(ana, { space: ana.space.tag, note })).toEqual(["The rate is 100"]);
  expect(listing(ana.space)).toEqual([
    ...["Handbook*", "Handbook/Leave", "Handbook/Pay"],
    ...["Handbook", "Handbook/Pay"],
  ]);
});

it("one Undo reverts an action on several notes, which passes over locked ones", async () => {
  const [ana] = await together(world, "Ana");
  const { space } = ana;
  const { folder, pay, loose } = await handbook(ana);
  const [a, b, fixed] = [
    await space.catalog.createNote("A", { tags: ["hr"] }),
    await space.catalog.createNote("B"),
    await space.catalog.createNote("Fixed"),
  ];
  await lock(ana, fixed);
  const before = listing(space);
  const trash = (id: DocumentId, isTrashed: boolean) => space.trashAndAnnounce(id, isTrashed);
  for (const [edit, refusedCount, after] of [
    [
      () => moveNotes(space, [b, fixed, loose, a], folder),
      1,
      "Handbook, Handbook/Pay, Handbook/Loose, Handbook/A #hr, Handbook/B, Fixed*",
    ],
    [
      () => tagNotes(space, [folder, a, fixed], ["hr"]),
      1,
      "Handbook, Handbook/Pay #hr, Loose, A #hr, B, Fixed*",
    ],
    [
      () => lockNotes(space, [folder, pay.note, b, fixed]),
      0,
      "Handbook*, Handbook/Pay, Loose, A #hr, B*, Fixed*",
    ],
    [() => unlockNotes(space, [b, fixed]), 0, "Handbook, Handbook/Pay, Loose, A #hr, B, Fixed"],
    [() => trashNotes(space, [pay.note, folder, a, fixed], trash), 1, "Loose, B, Fixed*"],
  ] as const) {
    const done = await edit();
    expect([listing(space).join(", "), done.refusedCount]).toEqual([after, refusedCount]);
    await done.undo();
    expect(listing(space)).toEqual(before);
  }

  const paths: string[] = [];
  await space.exportTo(
    { write: async (path) => void paths.push(path) },
    { notes: [folder, pay.note, b] },
  );
  expect(paths.sort()).toEqual(["notes/B.md", "notes/Handbook/Pay.md"]);
});
