import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteOf } from "@skein/shared/catalog/note-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { erasableNotes } from "./erasable-notes.ts";

const note = (title: string, fields: object = {}) =>
  noteOf(title.repeat(16) as DocumentId, { title, ...fields });
const erasable = (...notes: ReturnType<typeof note>[]) =>
  Array.from(erasableNotes(new NoteTree(notes)), (id) => id[0]);

it("offers a trashed list together with its rows", () => {
  const rows = [note("b", { parent: "a".repeat(16) }), note("c", { parent: "b".repeat(16) })];
  expect(erasable(note("a", { trashed: true }), ...rows, note("d"))).toEqual(["a", "b", "c"]);
});

it("keeps a locked note in the trash, with its folder but not its neighbours", () => {
  const [parent, locked] = ["a".repeat(16), "aa".repeat(16)];
  const folder = note("a", { kind: "folder", trashed: true });
  expect(erasable(folder, note("b", { parent, locked }), note("c", { parent }))).toEqual(["c"]);
});
