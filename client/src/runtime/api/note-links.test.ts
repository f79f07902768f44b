import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteRow } from "../notes/api.ts";
import type { Space } from "../../engine/space.ts";
import {
  remapNoteLinks,
  noteAt,
  toStoredNoteLinks,
  titlesOf,
  withoutNoteLinks,
  toTypedNoteLinks,
} from "./note-links.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";

const note = (id: string, title: string, trashed = false) =>
  ({ id: id.repeat(16), title, trashed }) as NoteRow;
const notes = [
  note("1", "Plans"),
  note("2", "Beds [new]"),
  note("3", "Plans"),
  note("4", "Old", true),
];

it.each([
  ["See [[Plans]]!", "See [Plans](note:1111111111111111)!"],
  ["[[beds new]]", "[Beds new](note:2222222222222222)"],
  ["[[Old]]", "[Old](note:4444444444444444)"],
  ["[x](note:0000000000000000) `[[Old]]`", "[x](note:0000000000000000) `[[Old]]`"],
  ["[[a`b]] [[Old]] `", "[[a`b]] [[Old]] `"],
  ["`[[Plans]]` ``[[Plans]]``\n```\n[[Plans]]", "`[[Plans]]` ``[[Plans]]``\n```\n[[Plans]]"],
  ["` [[Old]]", "` [Old](note:4444444444444444)"],
  // Code ends with its paragraph or item, and a fence is a line of its own.
  ["- `a\n- [[Old]] b`", "- `a\n- [Old](note:4444444444444444) b`"],
  ["```a b\n[[Old]]", "```a b\n[Old](note:4444444444444444)"],
  ["```\n```js\n[[Old]]\n```", "```\n```js\n[[Old]]\n```"],
  ["[`](https://a.b) [[Old]] `", "[`](https://a.b) [Old](note:4444444444444444) `"],
  ["> *[[Old]] `[[Old]]`*", "> *[Old](note:4444444444444444) `[[Old]]`*"],
  ["[[Nothing]] and [[", "[[Nothing]] and [["],
])("the [[note links]] in the message %j are stored by note id, as %j", (text, said) => {
  expect(toStoredNoteLinks(text, notes)).toBe(said);
});

it("editing a message shows links in code as they were typed", () => {
  const link = "[Old](note:4444444444444444)";
  expect(toTypedNoteLinks(`- \`${link}\` \`\n- ${link} \``, notes)).toBe(
    `- \`${link}\` \`\n- [[Old]] \``,
  );
});

it("editing a message shows note links with their current titles", () => {
  const text = "[Beds](note:2222222222222222) [gone](note:9999999999999999)";
  expect(toTypedNoteLinks(text, notes)).toBe("[[Beds new]] [gone](note:9999999999999999)");
  // The title alone would link to the other note.
  const second = "[Plans](note:3333333333333333)";
  expect(toTypedNoteLinks(second, notes)).toBe(second);
});

it("links to notes in a message can be replaced by their plain text, or pointed at new note ids", () => {
  const text = "[A](note:1111111111111111), [B](note:2222222222222222)";
  expect(withoutNoteLinks(text)).toBe("A, B");
  const ids = new Map([["1".repeat(16), "3".repeat(16) as DocumentId]]);
  expect(remapNoteLinks(text, ids)).toBe("[A](note:3333333333333333), [B](note:2222222222222222)");
});

it("link autocomplete suggests each note title once, and omits trashed notes", () => {
  expect(titlesOf(notes)).toEqual(["Plans", "Beds new"]);
});

/** The notes and folders that the paths name. */
function catalog(...paths: string[]): [NoteRow[], NoteTree] {
  const all: CatalogNote[] = [];
  for (const path of paths) {
    let parent: DocumentId | undefined;
    for (const [at, title] of path.split("/").entries()) {
      const id = String(all.length).padStart(16, "0") as DocumentId;
      const kind = at === path.split("/").length - 1 ? "page" : "folder";
      all.push({ id, title, kind, parent, createdMs: 0, trashed: title === "Bin" } as CatalogNote);
      parent = id;
    }
  }
  const tree = new NoteTree(all);
  const pages = all.filter(({ kind }) => kind === "page");
  return [
    pages.map(({ id, title }) => ({ id, title, trashed: tree.is("trashed", id) }) as NoteRow),
    tree,
  ];
}

it.each([
  ["Orchard/Budget;Greenhouse/Budget;Plan", "Budget (Orchard);Budget (Greenhouse);Plan"],
  ["Budget;Shed [old]/budget", "Budget (top level);budget (Shed old)"],
  ["2025/May/Budget;2026/May/Budget", "Budget (2025 / May);Budget (2026 / May)"],
  ["Shed/Budget;Shed/Budget", "Budget (Shed);Budget (Shed, 2)"],
  ["A/Budget;B/Budget;Budget (A)", "Budget (A, 2);Budget (B);Budget (A)"],
  ["Shed/Budget;Bin/Budget", "Budget"],
])(
  "the notes %s are suggested under distinct names, each of which links to the right note",
  (paths, offered) => {
    const [rows, tree] = catalog(...paths.split(";"));
    expect(titlesOf(rows, tree).join(";")).toBe(offered);
    for (const [at, name] of offered.split(";").entries()) {
      const link = `[${rows[at]?.title}](note:${rows[at]?.id})`;
      expect(toStoredNoteLinks(`[[${name}]]`, rows, tree)).toBe(link);
      expect(toTypedNoteLinks(link, rows, tree)).toBe(`[[${name}]]`);
    }
  },
);

it("the link [[Budget (Shed)]] finds the note Budget in the folder Shed, even when no other note is called Budget", () => {
  expect(toStoredNoteLinks("[[Budget (Shed)]]", ...catalog("Shed/Budget"))).toBe(
    "[Budget](note:0000000000000001)",
  );
});

it("a URL resolves only to a note in the same space", () => {
  const tag = "a".repeat(32);
  const address = `https://host/?replica=b#/s/${tag}/n/${"1".repeat(16)}`;
  expect(noteAt(address, { tag } as Space)).toBe("1".repeat(16));
  expect(noteAt(address, { tag: "b".repeat(32) } as Space)).toBeUndefined();
  expect(noteAt("https://host/", { tag } as Space)).toBeUndefined();
});
