import { expect, it } from "vitest";
import { withOrderedDigits } from "./digit-groups.ts";
import { digitGroupsIn } from "./digit-ranges.ts";

const groups = (text: string): string[] => digitGroupsIn(text).map((range) => text.slice(...range));

it.each([
  "+20 100 123 4567",
  "٠١٠٠ ١٢٣ ٤٥٦٧",
  "1234 5678 9012",
  "+44 (0)20 7946 0958",
  "(212) 555-0123",
  "1 250 000,50",
  "2027-01-05",
])("%s is one number", (number) => {
  expect(groups(`هاتف ${number}، و${number}.`)).toEqual([number, number]);
});

it.each(["10-12", "1 2 3", "2026-2027", "10:00 12:00 14:00", "01001234567"])(
  "%s keeps the direction of its text",
  (text) => expect(groups(`من ${text}`)).toEqual([]),
);

it("a time after a date is not part of it", () => {
  expect(groups("في 2027-01-05 14:30")).toEqual(["2027-01-05"]);
});

it("only right-to-left text gets direction controls", () => {
  expect(withOrderedDigits("Call 100 123 4567")).toBe("Call 100 123 4567");
  expect(withOrderedDigits("هاتف 100 123 4567")).toBe("هاتف \u2066\u202D100 123 4567\u202C\u2069");
});
