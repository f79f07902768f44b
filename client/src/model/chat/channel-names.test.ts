import { expect, it } from "vitest";
import { numberedNames } from "./channel-names.ts";

it("numbers duplicate channel names after the first, ignoring case", () => {
  expect(numberedNames(["plans", "seeds", "Plans", "ｐlans"])).toEqual([
    "plans",
    "seeds",
    "Plans (2)",
    "ｐlans (3)",
  ]);
});

it("numbering duplicate channel names skips “(2)” when another channel already has that name", () => {
  expect(numberedNames(["plans", "plans", "Plans (2)", "plans (2)"])).toEqual([
    "plans",
    "plans (3)",
    "Plans (2)",
    "plans (2) (2)",
  ]);
});
