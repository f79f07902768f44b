import { expect, it } from "vitest";
import { clockTime } from "../../ui/time-text.ts";
import { authorsText, versionTimeText } from "./version-text.ts";
import type { NoteVersion } from "../../runtime/history/api.ts";

const at = (day: number, hour: number, minute = 0) =>
  new Date(2026, 11, day, hour, minute).getTime();
const nowMs = at(23, 18);

it("formats a version's time range without repeating shared parts", () => {
  const span = (fromMs: number | undefined, toMs: number) =>
    versionTimeText({ fromMs, toMs, name: undefined, toldBy: undefined }, nowMs);
  expect(span(at(23, 14, 5), at(23, 14, 20))).toBe(
    `${clockTime(at(23, 14, 5))} to ${clockTime(at(23, 14, 20))}`,
  );
  expect(span(at(23, 14, 5), at(23, 14, 5) + 9_000)).toBe(clockTime(at(23, 14, 5)));
  expect(span(at(22, 23, 50), at(23, 0, 10))).toBe(
    `Yesterday, ${clockTime(at(22, 23, 50))} to ${clockTime(at(23, 0, 10))}`,
  );
  expect(span(undefined, at(23, 14))).toBe("As first synced to this device");
  const named = { fromMs: 0, toMs: at(22, 9), name: "Draft", toldBy: undefined };
  expect(versionTimeText(named, nowMs)).toBe(`Yesterday, ${clockTime(at(22, 9))}`);
});

it("an undated note version received from another device is labelled with that device, as in “As first synced to Ana’s device”", () => {
  const span = (toldBy: NoteVersion["toldBy"]) =>
    versionTimeText({ fromMs: undefined, toMs: nowMs, name: undefined, toldBy }, nowMs);
  expect(span("own")).toBe("As first synced to another device of yours");
  expect(span({ id: undefined, name: "Ana" })).toBe("As first synced to Ana’s device");
});

it("shows an unnamed author as “somebody”", () => {
  expect(authorsText([{ id: undefined, name: "" }])).toBe("somebody");
});
