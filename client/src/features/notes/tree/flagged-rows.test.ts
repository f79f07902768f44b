import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteOf } from "@skein/shared/catalog/note-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { flaggedRows } from "./flagged-rows.ts";

const note = (title: string, fields: object = {}) =>
  noteOf(title.repeat(16) as DocumentId, { title, ...fields });

it("shows archived notes in their folders, and trashed notes only in the trash", () => {
  const tree = new NoteTree([
    note("a", { archived: true }),
    note("b", { parent: "a".repeat(16) }),
    note("c", { parent: "a".repeat(16), trashed: true }),
    note("d", { parent: "c".repeat(16) }),
    note("e"),
  ]);
  const shown = (flag: "archived" | "trashed") =>
    flaggedRows(tree, flag).map(({ note: { title }, depth }) => `${title}${depth}`);
  expect(shown("archived")).toEqual(["a0", "b1"]);
  expect(shown("trashed")).toEqual(["c0", "d1"]);
});
