import { expect, it } from "vitest";
import { repeatText } from "./event-text.ts";

it("ends a series on its last occurrence, not on the last day that its rule allows", () => {
  const when = { start: "2027-03-02", days: 1 };
  expect(repeatText({ when, repeat: "FREQ=WEEKLY;UNTIL=20270320" })).toBe(
    "Every week, until 16 Mar 2027",
  );
});
