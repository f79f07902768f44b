import { expect, it } from "vitest";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { TextIndex } from "./text-index.ts";
import type { TextQuery } from "./text-query.ts";

const document = "general" as DocumentId;
const ana = "ana" as MemberId;
const query = (words: string, filters: Partial<TextQuery> = {}): TextQuery => ({
  ...{
    words,
    from: undefined,
    in: undefined,
    beforeMs: undefined,
    hasLink: false,
    hasFile: false,
    tags: undefined,
  },
  ...filters,
});

const index = new TextIndex();
index.put([
  { id: "old", order: 1, document, author: ana, atMs: 10, text: "Plums on Saturday" },
  { id: "new", order: 2, document, atMs: 20, text: "No plums, but pears" },
  {
    id: "note",
    order: undefined,
    document: "drying" as DocumentId,
    text: "How to dry plums: https://plums.test",
  },
]);

it("notes before messages, and of those the newest first", () => {
  expect(index.find(query("plums"))).toEqual(["note", "new", "old"]);
});

it("only what has all words, the last one perhaps begun", () => {
  expect(index.find(query("plums sat"))).toEqual(["old"]);
  expect(index.find(query("plums sunday"))).toEqual([]);
});

it("of notes alone those that say a title", () => {
  expect(index.notesNaming("dry plums")).toEqual(["note"]);
  expect(index.notesNaming("Plum")).toEqual([]);
  expect(index.notesNaming("plums, dry")).toEqual([]);
  expect(index.notesNaming(" ")).toEqual([]);
});

it("nothing for nothing", () => {
  expect(index.find(query(" "))).toEqual([]);
});

it("what filters leave, also without words", () => {
  expect(index.find(query("plums", { from: [ana] }))).toEqual(["old"]);
  expect(index.find(query("", { in: [document] }))).toEqual(["new", "old"]);
  expect(index.find(query("", { beforeMs: 20 }))).toEqual(["old"]);
  expect(index.find(query("", { hasLink: true }))).toEqual(["note"]);
  expect(index.find(query("plums", { from: [] }))).toEqual([]);
});

it("what a text says now, and no longer what it said", () => {
  index.put([{ id: "old", order: 1, document, text: "Cherries on Saturday" }]);
  expect(index.find(query("cherries"))).toEqual(["old"]);
  expect(index.find(query("plums"))).toEqual(["note", "new"]);
});

it("nothing of what was removed", () => {
  index.remove("old");
  index.remove("never there");
  expect(index.find(query("saturday"))).toEqual([]);
});

it("of many messages the fifty newest, in whatever order they came", () => {
  const many = new TextIndex();
  const orders = Array.from({ length: 1_000 }, (_, index) => (index * 377) % 1_000);
  many.put(orders.map((order) => ({ id: `${order}`, order, document, text: "plums" })));
  const newest = Array.from({ length: 50 }, (_, index) => `${999 - index}`);
  expect(many.find(query("pl"))).toEqual(newest);
  expect(many.find(query("lums"))).toEqual([]);
});

it("messages by their files, links and tags", () => {
  const some = new TextIndex();
  some.put([
    { id: "file", order: 1, document, text: "see", files: "Größe.pdf" },
    { id: "link", order: 2, document, text: "see HTTPS://plums.test" },
    { id: "tag", order: 3, document, text: "see #plums" },
  ]);
  expect(some.find(query("see gro", { hasFile: true }))).toEqual(["file"]);
  expect(some.find(query("see", { hasLink: true }))).toEqual(["link"]);
  expect(some.find(query("", { tags: [{ tag: "plums", notes: [] }] }))).toEqual(["tag"]);
});
