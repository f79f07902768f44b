import { expect, it } from "vitest";
import { deviceNotifiesOf, isQuietAt, levelOf, quietHoursOf } from "./notify-settings.ts";

it("quiet hours can span midnight or cover the whole day", () => {
  const night = quietHoursOf("1 22:00 07:00");
  expect(["21:59", "22:00", "03:00", "06:59", "07:00"].map((now) => isQuietAt(night, now))).toEqual(
    [false, true, true, true, false],
  );
  const lunch = quietHoursOf("1 12:00 13:30");
  expect(["11:59", "12:00", "13:29", "13:30"].map((now) => isQuietAt(lunch, now))).toEqual([
    false,
    true,
    true,
    false,
  ]);
  expect(isQuietAt(quietHoursOf("1 09:00 09:00"), "08:59")).toBe(true);
  expect(isQuietAt(undefined, "03:00")).toBe(false);
});

it("treats unknown settings from a newer version as unset", () => {
  expect(quietHoursOf("2 22:00 07:00")).toBeUndefined();
  expect(quietHoursOf("1 24:00 07:00")).toBeUndefined();
  expect(["2 none", "1 quietly", "1 left", "1 none", undefined].map(levelOf)).toEqual([
    ...["all", "all", "left", "none", "all"],
  ]);
  expect(deviceNotifiesOf("1 loudly")).toBe("off");
});
