import { expect, it } from "vitest";
import { safeName } from "./paths.ts";

it.each([
  ["What now?", "What now?", "What now"],
  ["CON", "CON", "CON_"],
  ["a:b.", "a:b.", "a b"],
  ["../up?", "up", "up"],
  ["a\\b", "a b", "a b"],
  [".git", "git", "git"],
  ["..", "Untitled", "Untitled"],
  [" ", "Untitled", "Untitled"],
  ["a\nb\u202E?", "a b", "a b"],
])("turns the title %j into the file name %j, or %j on Windows", (title, ...names) => {
  const rules = [false, true].map((has) => ({ hasWindowsRules: () => has }));
  expect(rules.map((folder) => safeName(title, folder))).toEqual(names);
});
