import { afterEach, beforeEach, expect, it, vi } from "vitest";

const kept = new Map<string, string>();

beforeEach(() => {
  vi.resetModules();
  vi.useFakeTimers();
  vi.stubGlobal("navigator", { language: "en-GB" });
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
  });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
  kept.clear();
});

const noon = new Date(2026, 10, 18, 12, 5).getTime();
const clockTime = async (atMs: number) => (await import("./time-text.ts")).clockTime(atMs);

it("uses the cached 12- or 24-hour format, and refreshes it later", async () => {
  const here = new Intl.DateTimeFormat(undefined, { hour: "numeric" }).resolvedOptions().hour12;
  const other = `en-GB ${here === true ? 24 : 12}`;
  kept.set("skein.hours", other);
  expect(await clockTime(noon + 3_600_000)).toBe(here === true ? "13:05" : "1:05 PM");
  vi.runAllTimers();
  expect(kept.get("skein.hours")).not.toBe(other);
});

it("detects the hour format immediately when the language has changed", async () => {
  kept.set("skein.hours", "en-US 12");
  await clockTime(noon);
  expect(kept.get("skein.hours")).toMatch(/^en-GB (?:12|24)$/);
});

it("shows midnight and noon as 12 in the 12-hour format", async () => {
  kept.set("skein.hours", "en-GB 12");
  expect(await clockTime(noon)).toBe("12:05 PM");
  expect(await clockTime(noon - 12 * 3_600_000)).toBe("12:05 AM");
});
