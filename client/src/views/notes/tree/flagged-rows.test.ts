import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteOf } from "@skein/shared/catalog/note-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { flaggedRows } from "./flagged-rows.ts";

const note = (title: string, fields: object = {}) =>
  noteOf(title.repeat(16) as DocumentId, { title, ...fields });

it("shows archived notes in their folders, trashed notes only in the trash, and lists without their rows", () => {
  const tree = new NoteTree([
    note("a", { kind: "folder", archived: true }),
    note("b", { parent: "a".repeat(16) }),
    note("c", { kind: "folder", parent: "a".repeat(16), trashed: true }),
    note("d", { parent: "c".repeat(16) }),
    note("e"),
    note("f", { parent: "b".repeat(16) }),
  ]);
  const shown = (flag: "archived" | "trashed") =>
    flaggedRows(tree, flag).map(({ note: { title }, depth }) => `${title}${depth}`);
  expect(shown("archived")).toEqual(["a0", "b1"]);
  expect(shown("trashed")).toEqual(["c0", "d1"]);
});
