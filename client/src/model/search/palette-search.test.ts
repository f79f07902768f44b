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

it("everything, in order, when nothing is typed", () => {
  expect(found(" ")).toEqual(entries.map(({ label }) => label));
});

it("beginnings before words before what is inside", () => {
  expect(found("plan")).toEqual(["Plan of the house", "Garden plan", "Explanations"]);
});

it("without regard to case and accents", () => {
  expect(found("CAFE")).toEqual(["Café"]);
});

it("by words in another order, with # or @, and without strokes", () => {
  expect(found("plan garden")).toEqual(["Garden plan"]);
  for (const typed of ["#lodz", "@Łódź"])
    expect(findIn([{ label: "Łódź" }], typed)).toHaveLength(1);
  expect(findIn([{ label: "one" }, { label: "#1" }], "#")).toEqual([{ label: "#1" }]);
});

it("by letters in order", () => {
  expect(found("gdpl")).toEqual(["Garden plan"]);
});

it("by other words it answers to", () => {
  expect(found("dark")).toEqual(["Open settings"]);
});

it("letters in order are told apart, and not looked for in those other words", () => {
  expect(found("teak")).toEqual([]);
  const { close, loose } = foundApart(entries, "pan");
  expect([close.length, loose.length]).toEqual([0, 3]);
});

it("nothing that does not match", () => {
  expect(found("zebra")).toEqual([]);
});
