import { afterEach, expect, it, vi } from "vitest";
import { translateMarkers } from "../model/chat/markers.ts";
import { readableDay, storedDateText } from "../model/text/date-text.ts";
import { formatDay, formatTimeAgo } from "./time-text.ts";

afterEach(() => void vi.unstubAllGlobals());

const nowMs = new Date(2027, 5, 1).getTime();
const [thisYearMs, earlierMs] = [new Date(2027, 1, 3).getTime(), new Date(2025, 1, 3).getTime()];

it.each([
  ["en-US", ["Feb 3, 2027", "Wednesday, February 3", "February 3, 2025", "Feb 3", "Feb 3, 2025"]],
  ["en-GB", ["3 Feb 2027", "Wednesday 3 February", "3 February 2025", "3 Feb", "3 Feb 2025"]],
  ["nl", ["3 Feb 2027", "Wednesday 3 February", "3 February 2025", "3 Feb", "3 Feb 2025"]],
])("English dates follow the region of a browser in %s, except stored ones", (language, dates) => {
  vi.stubGlobal("document", {});
  vi.stubGlobal("navigator", { language });
  expect([
    readableDay("2027-02-03"),
    ...[thisYearMs, earlierMs].map((atMs) => formatDay(atMs, nowMs)),
    ...[thisYearMs, earlierMs].map((atMs) => formatTimeAgo(atMs, nowMs)),
  ]).toEqual(dates);
  const stored = storedDateText("due", "2027-02-03");
  expect(stored).toBe("due 3 Feb 2027");
  expect(translateMarkers(`*Assigned a task to* @Ben\nSow ${stored}`)).toContain(`due ${dates[0]}`);
});
