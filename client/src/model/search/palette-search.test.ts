import { expect, it } from "vitest";
import { findIn, foundApart } from "./palette-search.ts";

const entries = [
  { label: "Garden plan" },
  { label: "Plan of the house" },
  { label: "Café" },
  { label: "Explanations" },
  { label: "Open settings", words: "theme dark light" },
];
const found = (typed: string) => findIn(entries, typed).map(({ label }) => label);

it("lists every item in order for an empty query", () => {
  expect(found(" ")).toEqual(entries.map(({ label }) => label));
});

it("ranks prefix matches first, then word matches, then substring matches", () => {
  expect(found("plan")).toEqual(["Plan of the house", "Garden plan", "Explanations"]);
});

it("matches regardless of case and accents", () => {
  expect(found("CAFE")).toEqual(["Café"]);
});

it("finds an item despite reordered words, a leading # or @, or “lodz” typed for “Łódź”", () => {
  expect(found("plan garden")).toEqual(["Garden plan"]);
  for (const typed of ["#lodz", "@Łódź"])
    expect(findIn([{ label: "Łódź" }], typed)).toHaveLength(1);
  expect(findIn([{ label: "one" }, { label: "#1" }], "#")).toEqual([{ label: "#1" }]);
});

it("finds an item from some of its letters in order, such as “gdpl” for “Garden plan”", () => {
  expect(found("gdpl")).toEqual(["Garden plan"]);
});

it("finds an item by a keyword that is not in its label, such as “dark” for “Open settings”", () => {
  expect(found("dark")).toEqual(["Open settings"]);
});

it("items that match only scattered letters of their label are listed separately, and keywords never match that way", () => {
  expect(found("teak")).toEqual([]);
  const { close, loose } = foundApart(entries, "pan");
  expect([close.length, loose.length]).toEqual([0, 3]);
});

it("returns no items that do not match the query", () => {
  expect(found("zebra")).toEqual([]);
});
