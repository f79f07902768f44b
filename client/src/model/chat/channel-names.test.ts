import { expect, it } from "vitest";
import { numberedNames } from "./channel-names.ts";

it("numbers all but the first of a name, however it is written", () => {
  expect(numberedNames(["plans", "seeds", "Plans", "ｐlans"])).toEqual([
    "plans",
    "seeds",
    "Plans (2)",
    "ｐlans (3)",
  ]);
});

it("passes over what something else is called", () => {
  expect(numberedNames(["plans", "plans", "Plans (2)", "plans (2)"])).toEqual([
    "plans",
    "plans (3)",
    "Plans (2)",
    "plans (2) (2)",
  ]);
});
