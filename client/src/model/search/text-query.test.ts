import { expect, it } from "vitest";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { containsTag, textQuery } from "./text-query.ts";

const [ana, ben] = ["ana" as MemberId, "ben" as MemberId];
const [general, garden] = ["general" as DocumentId, "garden" as DocumentId];
const names = {
  members: [
    { id: ana, name: "Ana Lúa", isMe: true },
    { id: ben, name: "Ben", isMe: false },
  ],
  documents: [
    { id: general, name: "general" },
    { id: garden, name: "The garden", tags: ["bees/wax"] },
  ],
};
const nothing = {
  words: "",
  from: undefined,
  in: undefined,
  beforeMs: undefined,
  hasLink: false,
  hasFile: false,
  tags: undefined,
};
const query = (typed: string) => textQuery(typed, names);

it("parses a query without filters as search terms", () => {
  expect(query(" ripe plums ")).toEqual({ ...nothing, words: "ripe plums" });
});

it("accepts filters in any position, with partial names, quoted names or “me”", () => {
  expect(query("ripe from:be in:#gen plums")).toEqual({
    ...nothing,
    words: "ripe plums",
    from: [ben],
    fromImported: "be",
    in: [general],
  });
  expect(query('from:"ana lua" in:garden')).toEqual({
    ...nothing,
    from: [ana],
    fromImported: "ana lua",
    in: [garden],
  });
  expect(query("from:me")).toEqual({ ...nothing, from: [ana] });
});

it("“me” means the current user, not a member with a similar name", () => {
  const members = [
    { id: ana, name: "Ana", isMe: true },
    { id: "mehmet" as typeof ana, name: "Mehmet", isMe: false },
  ];
  expect(textQuery("from:me", { members, documents: [] }).from).toEqual([ana]);
});

it("an exact name match excludes prefix matches", () => {
  const members = [...names.members, { id: "benno" as MemberId, name: "Benno", isMe: false }];
  expect(textQuery("from:ben", { ...names, members }).from).toEqual([ben]);
  expect(textQuery("from:be", { ...names, members }).from).toEqual([ben, "benno"]);
});

it.each([
  ["mueller", ["Jo Müller", "Al Mueller"]],
  ["müller", ["Jo Müller", "Al Mueller", "Ed Muller"]],
  ["muller", ["Jo Müller", "Ed Muller"]],
])("from:%s matches names with either spelling of an umlaut", (typed, found) => {
  const members = ["Jo Müller", "Al Mueller", "Ed Muller"].map((name) => ({
    id: name as MemberId,
    name,
    isMe: false,
  }));
  expect(textQuery(`from:${typed}`, { ...names, members }).from).toEqual(found);
});

it("allows a space after a filter's colon if a valid value follows", () => {
  expect(query("hi from: Me in: general has: link")).toEqual({
    ...nothing,
    ...{ words: "hi", from: [ana], in: [general], hasLink: true },
  });
  expect(query("fill in: plums before: lunch")).toEqual({ ...nothing, words: "fill plums lunch" });
  expect(query("log in: the price tag: twenty")).toEqual({
    ...nothing,
    words: "log the price twenty",
  });
  expect(query("from: in:garden")).toEqual({ ...nothing, in: [garden] });
});

it("a filter with an unknown name matches no member", () => {
  expect(query("from:zoe")).toEqual({ ...nothing, from: [], fromImported: "zoe" });
});

it("date filters accept a day or year in local time", () => {
  expect(query("before:2026-12-24").beforeMs).toBe(new Date(2026, 11, 24).getTime());
  expect(query("before:2026").beforeMs).toBe(new Date(2026, 0, 1).getTime());
});

it("treats an invalid filter as search terms, and ignores an incomplete one", () => {
  expect(query("before:lunch has:cake login:x")).toEqual({
    ...nothing,
    words: "before:lunch has:cake login:x",
  });
  expect(query("plums from:")).toEqual({ ...nothing, words: "plums" });
  expect(query("has:link")).toEqual({ ...nothing, hasLink: true });
  expect(query("has:file plan")).toEqual({ ...nothing, words: "plan", hasFile: true });
});

it("tag filters match both a note's tags and inline tags", () => {
  expect(query("tag:Bees honey tag:#wax")).toEqual({
    ...nothing,
    words: "honey",
    tags: [
      { tag: "bees", notes: [garden] },
      { tag: "wax", notes: [] },
    ],
  });
  expect(containsTag("On #Bees/wax, and C#sharp", "bees")).toBe(true);
  expect(containsTag("#decade #ff8800", "decade")).toBe(true);
  expect(containsTag("#decade #ff8800", "ff8800")).toBe(false);
  for (const text of ["bees", "#beeswax", "https://a.example/#bees", "a#bees", "##", "#1"]) {
    expect(containsTag(text, "bees")).toBe(false);
  }
});
