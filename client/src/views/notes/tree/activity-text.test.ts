import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChangedField } from "@skein/shared/catalog/catalog-history.ts";
import { noteOf } from "@skein/shared/catalog/note-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { describeActivity } from "./activity-text.ts";

const [beds, garden] = ["a1".repeat(8), "b2".repeat(8)] as [DocumentId, DocumentId];
const tree = new NoteTree([noteOf(beds, { title: "Beds" }), noteOf(garden, { title: "Garden" })]);
const words = (...fields: readonly [string, ChangedField["before"], ChangedField["after"]][]) =>
  describeActivity(
    {
      ...{ hash: "", actor: "", seq: 1, timeMs: 0 },
      notes: [
        {
          ...{ id: beds, isNew: false },
          fields: fields.map(([name, before, after]) => ({ name, before, after })),
        },
      ],
    },
    tree,
  );

it("describes each kind of note activity", () => {
  expect([
    words(["title", "Rows", "Beds"]),
    words(["order", "a0", "a1"], ["parent", undefined, garden]),
    words(["parent", garden, undefined]),
    words(["parent", undefined, beds], ["trashed", true, undefined]),
    words(["#bees", undefined, true], ["#wax", true, undefined]),
    words(["published", undefined, "ab"], ["publishedBy", undefined, "cd"]),
    words(["of a later version", undefined, true]),
  ]).toEqual([
    "renamed “Rows” to “Beds”",
    "moved “Beds” to “Garden”",
    "moved “Beds” out of its folder",
    "restored “Beds”",
    "tagged “Beds”: #bees, no #wax",
    "changed the publishing settings of “Beds”",
    "changed “Beds”",
  ]);
});
