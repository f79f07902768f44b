import { expect, it } from "vitest";
import { positionAfter } from "./table-lines.ts";

const last = { line: 101, column: 4 };
const after = (key: string, line: number, column: number, hasMod = false, forward: 1 | -1 = 1) =>
  positionAfter({ key, hasMod }, { line, column }, last, forward);

it("reaches the headings and totals with an arrow key, and stops at the edges", () => {
  expect(after("ArrowUp", 1, 2)).toEqual({ line: 0, column: 2 });
  expect(after("ArrowUp", 0, 2)).toEqual({ line: 0, column: 2 });
  expect(after("ArrowDown", 100, 2)).toEqual({ line: 101, column: 2 });
  expect(after("End", 0, 2)).toEqual({ line: 0, column: 4 });
  expect(after("a", 1, 2)).toBeUndefined();
});

it("ends a long jump at the first or last row", () => {
  expect(after("PageUp", 5, 2)).toEqual({ line: 1, column: 2 });
  expect(after("End", 5, 2, true)).toEqual({ line: 100, column: 4 });
});

it("swaps left and right in a right-to-left layout", () => {
  expect(after("ArrowLeft", 5, 2, false, -1)).toEqual({ line: 5, column: 3 });
});
