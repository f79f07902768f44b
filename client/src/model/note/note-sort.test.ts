import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { noteOf } from "@skein/shared/catalog/note-view.ts";
import { type NoteSort, sorted } from "./note-sort.ts";

const note = (title: string, createdMs: number, kind = "page"): CatalogNote =>
  noteOf(title as DocumentId, { title, createdMs, kind });

it.each([
  ["hand", ["Note 10", "Wax", "note 9", "Old", "Beds"]],
  ["title", ["Beds", "Wax", "note 9", "Note 10", "Old"]],
  ["created", ["Beds", "Wax", "Old", "note 9", "Note 10"]],
  ["changed", ["Beds", "Wax", "Note 10", "Old", "note 9"]],
] as const satisfies readonly [NoteSort, readonly string[]][])(
  "sorts notes by %s",
  (sort, titles) => {
    const notes = [
      note("Note 10", 1),
      note("Wax", 9, "folder"),
      note("note 9", 2),
      note("Old", 3),
      note("Beds", 1, "folder"),
    ];
    const changed = new Map([["Note 10" as DocumentId, 7]]);
    expect(sorted(notes, sort, changed).map(({ title }) => title)).toEqual(titles);
  },
);
