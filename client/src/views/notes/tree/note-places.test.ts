import { describe, expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteOf } from "@skein/shared/catalog/note-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { placeBeside, placeByKey, placeOfNote } from "./note-places.ts";

const idOf = (name: string) => name.repeat(16) as DocumentId;

/** Folder `a` (containing `b` and folder `c`), folder `d`, and then note `e`. */
const tree = new NoteTree(
  [
    { name: "a", kind: "folder" },
    { name: "b", parent: "a" },
    { name: "c", parent: "a", kind: "folder" },
    { name: "d", kind: "folder", trashed: true },
    { name: "e" },
  ].map(({ name, parent, ...fields }) =>
    noteOf(idOf(name), { ...fields, parent: parent && idOf(parent), order: `a${name}` }),
  ),
);
const [a, b, c, d, e] = ["a", "b", "c", "d", "e"].map(idOf) as [
  DocumentId,
  DocumentId,
  DocumentId,
  DocumentId,
  DocumentId,
];

describe("a dragged note", () => {
  it("can be dropped before, into or after another", () => {
    expect(placeBeside(tree, e, "before", a)).toEqual({ parent: undefined, place: "first" });
    expect(placeBeside(tree, e, "before", c)).toEqual({ parent: a, place: { after: b } });
    expect(placeBeside(tree, e, "in", c)).toEqual({ parent: c, place: "last" });
    expect(placeBeside(tree, b, "after", a)).toEqual({ parent: undefined, place: { after: a } });
  });

  it("cannot be dropped into itself or next to its descendants", () => {
    expect(placeBeside(tree, a, "in", c)).toBeUndefined();
    expect(placeBeside(tree, a, "after", b)).toBeUndefined();
  });
});

describe("a note moved with the keyboard", () => {
  it("moves past its visible siblings, ignoring hidden ones", () => {
    expect(placeByKey(tree, c, "ArrowUp")).toEqual({ parent: a, place: "first" });
    expect(placeByKey(tree, b, "ArrowDown")).toEqual({ parent: a, place: { after: c } });
    expect(placeByKey(tree, e, "ArrowUp")).toEqual({ parent: undefined, place: "first" });
    expect(placeByKey(tree, e, "ArrowDown")).toBeUndefined();
  });

  it("moves into the folder above it, and out of its own folder", () => {
    expect(placeByKey(tree, e, "ArrowRight")).toEqual({ parent: a, place: "last" });
    expect(placeByKey(tree, b, "ArrowRight")).toBeUndefined();
    expect(placeByKey(tree, b, "ArrowLeft")).toEqual({ parent: undefined, place: { after: a } });
    expect(placeByKey(tree, a, "ArrowLeft")).toBeUndefined();
  });
});

it("records a note's position so that a move can be undone", () => {
  expect(placeOfNote(tree, c)).toEqual({ parent: a, place: { after: b } });
  expect(placeOfNote(tree, e)).toEqual({ parent: undefined, place: { after: d } });
});
