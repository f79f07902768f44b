import { expect, test } from "vitest";
import { fileNames } from "./file-names.ts";

test.each([
  ["Aux. equipment", "Aux_. equipment"],
  ["nul .tar", "nul_ .tar"],
  ["COM²", "COM²_"],
  ["Aux cable", "Aux cable"],
  [`${"x".repeat(53)}.. and more`, "x".repeat(53)],
])("the note title %s is exported under a file name that is valid on Windows", (title, name) => {
  expect(fileNames()(title)).toBe(name);
});
