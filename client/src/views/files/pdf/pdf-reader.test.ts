import { expect, it } from "vitest";
import { sizeProblem } from "./pdf-reader.ts";

it("refuses a PDF over 100 MB, and says what to do", () => {
  expect(sizeProblem(100_000_000)).toBeUndefined();
  expect(sizeProblem(100_000_001)).toMatch(/larger than 100\sMB\. Save it/u);
});
