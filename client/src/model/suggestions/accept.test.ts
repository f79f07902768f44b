import { describe, expect, it } from "vitest";
import * as Y from "yjs";
import type { MemberId } from "@skein/shared/id/id.ts";
import { deleteRepeatedAcceptances, repeatedAcceptances } from "@skein/shared/note/acceptances.ts";
import { commentMarks } from "@skein/shared/note/comment-places.ts";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import {
  declineSuggestion,
  recordSuggestion,
  suggestionStates,
} from "@skein/shared/note/suggestions.ts";
import { Element, type Piece, Text } from "../content/content.ts";
import { LiveContent } from "../content/live-content.ts";
import { accept } from "./accept.ts";
import { FlatNote } from "./flat-note.ts";
import { locateSuggestion } from "./locate-suggestion.ts";
import { typedChange } from "./typed-change.ts";

const [ana, ben] = ["Ana", "Ben"].map((by) => ({ by: by as MemberId, atMs: 1 })) as [never, never];
const send = (from: Y.Doc, to: Y.Doc) => Y.applyUpdate(to, Y.encodeStateAsUpdate(from));

function device(client: number, source?: Y.Doc): Y.Doc {
  const doc = new Y.Doc();
  doc.clientID = client;
  defineNote(doc);
  if (source) send(source, doc);
  return doc;
}

const element =
  (name: string) =>
  (...children: (Piece | string)[]) =>
    new Element(
      name,
      {},
      children.map((each) =>
        typeof each === "string" ? new Text([{ text: each, marks: {} }]) : each,
      ),
    );
const [p, code, row, cell] = [
  element("paragraph"),
  element("codeBlock"),
  element("tableRow"),
  element("tableCell"),
];
const list = (...items: string[]) =>
  element("bulletList")(...items.map((each) => element("listItem")(p(each))));
const table = (...cells: string[]) => element("table")(row(...cells.map((each) => cell(p(each)))));

function note(...content: Element[]): Y.Doc {
  const doc = device(9);
  new LiveContent(noteContent(doc)).put(content, null);
  return doc;
}

function shown(doc: Y.Doc): string {
  const show = (piece: Piece): string =>
    piece instanceof Text
      ? piece.runs.map(({ text, marks }) => [text, ...Object.keys(marks)].join("/")).join("")
      : `${piece.name.replace("paragraph", "")}(${piece.children.map(show).join("")})`;
  return new LiveContent(noteContent(doc)).content.map(show).join("");
}

/** @param marked some of the note's text, with the range in brackets. */
function suggest(doc: Y.Doc, marked: string, text: string, marks = {}): Y.Doc {
  const [before = "", replaced = "", after = ""] = marked.split(/[[\]]/u);
  const flat = new FlatNote(doc);
  const from = flat.text.indexOf(before + replaced + after) + before.length;
  const suggestion = {
    name: "s",
    replaced,
    runs: [{ text, marks }],
    by: "Ana" as MemberId,
    atMs: 1,
  };
  recordSuggestion(doc, suggestion, flat.placeAt(from, from + replaced.length));
  return doc;
}

const textIn = (doc: Y.Doc, line = 0) => new FlatNote(doc).lines[line]!.parts[0]!.type as Y.XmlText;

function settled(...docs: Y.Doc[]): string[] {
  for (const _ of ["acceptances", "deletions"]) {
    for (const from of docs) for (const to of docs) send(from, to);
    for (const doc of docs) doc.transact(deleteRepeatedAcceptances);
  }
  return docs.map(shown);
}

describe.each<[string, string, Element[], Element[]]>([
  ["[six weeks]", "two months", [p("In six weeks.")], [p("In two months.")]],
  ["In []six", "about ", [p("In six")], [p("In about six")]],
  ["In[ six]", "", [p("In six")], [p("In")]],
  ["[]", "Hello", [p()], [p("Hello")]],
  ["eggs[]", "\nmilk\ntea", [list("eggs", "jam")], [list("eggs", "milk", "tea", "jam")]],
  ["[]eggs", "milk\ntea\n", [list("eggs")], [list("milk", "tea", "eggs")]],
  ["one[ ]two", ".\n\nAnd ", [p("one two")], [p("one."), p(), p("And two")]],
  ["eggs[\nmilk]", "", [list("eggs", "milk", "jam")], [list("eggs", "jam")]],
  ["[eggs\n]milk", "", [p("Buy"), list("eggs", "milk")], [p("Buy"), list("milk")]],
  ["a[b\nc\nd]e", "X", [p("ab"), p("c"), p("de")], [p("aXe")]],
  ["a[b\nc\nd]e", "X\nY\nZ", [p("ab"), p("c"), p("de")], [p("aX"), p("Y"), p("Ze")]],
  ["[a\nb]", "X", [p("a"), p("b"), p("c")], [p("X"), p("c")]],
  ["a[b\nc]d", "X", [table("ab", "cd")], [table("aX", "d")]],
  ["a[]b", "\n", [code("ab")], [code("a\nb")]],
  ["a[]", "\n", [p("a", element("hardBreak")(), "b")], [p("a"), p(element("hardBreak")(), "b")]],
])("suggesting for %j the text %j", (marked, text, before, after) => {
  it("gives the suggested text when it is accepted", () => {
    const doc = suggest(note(...before), marked, text);
    expect(accept(doc, "s", ben)).toBe("accepted");
    expect(shown(doc)).toBe(shown(note(...after)));
    expect(accept(doc, "s", ben)).toBe("closed");
  });

  it("gives it once when three devices accept it apart", () => {
    const source = suggest(note(...before), marked, text);
    const docs = [3, 1, 2].map((client) => device(client, source));
    for (const doc of docs) accept(doc, "s", ben);
    expect(settled(...docs)).toEqual(docs.map(() => shown(note(...after))));
    expect(docs.flatMap(repeatedAcceptances)).toEqual([]);
  });
});

it("keeps what the second accepter wrote in the new line and in the rest of the split line", () => {
  const source = suggest(note(p("one two")), "one[ ]two", "\nnew\n");
  const [first, second] = [device(1, source), device(2, source)];
  textIn(second).insert(7, " three");
  for (const doc of [first, second]) accept(doc, "s", ben);
  textIn(second, 1).insert(3, "mine");
  expect(settled(first, second)[0]).toBe("(one)(new)(two)(mine)(two three)");
});

it("counts an acceptance that crosses a decline, and names who accepted", () => {
  const source = suggest(note(p("old")), "[old]", "new");
  const [first, second] = [device(1, source), device(2, source)];
  declineSuggestion(first, "s", ana);
  expect(suggestionStates(first).get("s")?.decision?.kind).toBe("withdrawn");
  accept(second, "s", ben);
  expect(settled(first, second)).toEqual(["(new)", "(new)"]);
  expect(suggestionStates(first).get("s")?.decision).toEqual({
    kind: "accepted",
    by: "Ben",
    atMs: 1,
  });
});

it("ignores an acceptance that names another writer's clocks, or clocks that do not exist", () => {
  const doc = device(1, suggest(note(p("old text")), "[old]", "new"));
  accept(doc, "s", ben);
  const other = device(5, doc);
  other.getMap("comments").set("accepted s 9", { form: 1, time: 1, from: 0, to: 10 });
  other.getMap("comments").set("accepted s 5", { form: 1, time: 1, from: 0, to: 1e9 });
  expect(settled(doc, other)).toEqual(["(new text)", "(new text)"]);
});

it.each([
  ["two words", 1],
  ["s", Number.NaN],
  ["s", 1e20],
])("ignores a suggestion with the name %j and the time %d", (name, time) => {
  const doc = note(p("old"));
  doc.getMap("comments").set(`suggestion ${name}`, { form: 1, replaced: "", runs: [], time });
  expect(suggestionStates(doc).size).toBe(0);
});

it("drops marks that the editor does not allow", () => {
  const doc = suggest(note(p("old")), "[old]", "new", { bold: {}, onclick: {} });
  accept(doc, "s", ben);
  expect(shown(doc)).toBe("(new/bold)");
});

it("replaces text that was typed over only if the user has seen it", () => {
  const doc = suggest(note(p("In six weeks.")), "[six weeks]", "two months");
  textIn(doc).delete(3, 9);
  textIn(doc).insert(3, "ten days");
  const { place } = commentMarks(doc).get("s")!;
  expect(locateSuggestion(new FlatNote(doc), "six weeks", place).text).toBe("ten days");
  expect(accept(doc, "s", ben)).toBe("changed");
  expect(accept(doc, "s", ben, "ten days")).toBe("accepted");
  expect(shown(doc)).toBe("(In two months.)");
});

it("puts the text where its line was, if that was deleted", () => {
  const source = suggest(note(p("a"), list("eggs"), p("z")), "[eggs]", "milk");
  noteContent(source).delete(1, 1);
  const docs = [device(1, source), device(2, source)];
  for (const doc of docs) accept(doc, "s", ben, "");
  expect(settled(...docs)[0]).toBe(shown(note(p("a"), list("milk"), p("z"))));
});

it("puts the text at the end if its anchor is unreadable", () => {
  const doc = suggest(note(p("a")), "a[]", "new");
  doc
    .getMap("comments")
    .set("s", { form: 1, from: Uint8Array.of(9), to: Uint8Array.of(9), quote: "" });
  accept(doc, "s", ben);
  expect(shown(doc)).toBe("(a)(new)");
});

it.each([
  ["We meet at 10:30 sharp", "10:00", "10:30", { bold: {} }],
  ["We meet at 10:00 very sharp", "", "very ", {}],
  ["We meet sharp", "at 10:00 ", undefined, undefined],
])("typing %j suggests only the words that differ", (typed, replaced, text, marks) => {
  const doc = note(p("We meet at 10:00 sharp"));
  textIn(doc).format(11, 5, { bold: {} });
  const change = typedChange(new FlatNote(doc), { from: 0, to: 22 }, typed);
  expect([change?.replaced, change?.runs]).toEqual([replaced, text ? [{ text, marks }] : []]);
});

it.each([
  ["600 euros to the new", "(Pay 600 euros/bold to the new shop/link now.)"],
  ["600 dollars at a new", "(Pay 600 dollars/bold at a new shop/link now.)"],
  ["600 euros to the very old", "(Pay 600 euros/bold to the very old shop/link now.)"],
  ["500 new euros soon to the old", "(Pay 500 new euros/bold soon to the old shop/link now.)"],
])("accepting %j keeps the formatting of each word", (typed, expected) => {
  const doc = note(p("Pay 500 euros to the old shop now."));
  textIn(doc).format(4, 9, { bold: {} });
  textIn(doc).format(17, 12, { link: { href: "https://example.org/" } });
  const { place, ...change } = typedChange(new FlatNote(doc), { from: 4, to: 24 }, typed)!;
  recordSuggestion(doc, { name: "s", by: undefined, atMs: 1, ...change }, place);
  accept(doc, "s", ben);
  expect(shown(doc)).toBe(expected);
});
