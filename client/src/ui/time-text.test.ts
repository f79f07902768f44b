import { describe, expect, it, onTestFinished, vi } from "vitest";
import { formatTimeAgo, formatDay, sameDay, formatTimeUntil } from "./time-text.ts";
import { formatByTime, formatInviteExpiry } from "./deadline-text.ts";

/** A Wednesday, at noon local time. */
const now = new Date(2026, 10, 18, 12, 0).getTime();
const at = (...parts: [number, number, number, number?, number?]) => new Date(...parts).getTime();
const second = 1_000;
const hour = 3_600 * second;

describe("a day label", () => {
  it.each([
    [at(2026, 10, 18, 0, 0), "Today"],
    [at(2026, 10, 18, 23, 59), "Today"],
    [at(2026, 10, 17, 23, 59), "Yesterday"],
    [at(2026, 10, 16, 9), "Monday"],
    [at(2026, 10, 11, 9), "Wednesday 11 November"],
    [at(2026, 10, 20, 9), "Friday 20 November"],
    [at(2025, 2, 3, 9), "3 March 2025"],
  ])("formats %i as %s", (atMs, words) => {
    expect(formatDay(atMs, now)).toBe(words);
  });

  it("changes at midnight, not after 24 hours", () => {
    expect(sameDay(at(2026, 10, 17, 23, 59), at(2026, 10, 18, 0, 0))).toBe(false);
    expect(sameDay(at(2026, 10, 18, 0, 0), at(2026, 10, 18, 23, 59))).toBe(true);
  });
});

describe("a relative past time", () => {
  it.each([
    [now - 10 * second, "just now"],
    [now + hour, "just now"],
    [now - 125 * second, "2 min ago"],
    [now - 3 * hour, "3 h ago"],
    [at(2026, 10, 17, 9), "yesterday"],
    [at(2026, 10, 16, 13), "2 days ago"],
    [at(2026, 10, 15, 23), "3 days ago"],
    [at(2026, 10, 13, 9), "5 days ago"],
    [at(2026, 9, 3, 9), "3 Oct"],
  ])("formats %i as %s", (atMs, words) => {
    expect(formatTimeAgo(atMs, now)).toBe(words);
  });
});

it("shows the year for old dates, and does not show a far-future time as “just now”", () => {
  const [before, ahead] = [new Date(2019, 1, 1), new Date(2040, 2, 3)];
  expect([before, ahead].map((at) => formatTimeAgo(at.getTime(), now))).toEqual([
    "1 Feb 2019",
    "3 Mar 2040",
  ]);
});

describe("a relative future time", () => {
  it.each([
    [now - hour, "1\u00A0s"],
    [now + 7_200, "8\u00A0s"],
    [now + 300 * second, "5\u00A0min"],
    [now + 5 * hour, "5\u00A0h"],
  ])("formats the time until %i as %s", (atMs, words) => {
    expect(formatTimeUntil(atMs, now)).toBe(words);
  });
});

describe("formatByTime", () => {
  it("includes the day only if it is not today", () => {
    expect(formatByTime(at(2026, 10, 18, 9, 5), now)).toMatch(/^by 0?9:05/);
    expect(formatByTime(at(2026, 10, 17, 9, 5), now)).toMatch(/^by yesterday, 0?9:05/);
  });
});

describe("an invite's expiry", () => {
  it.each([
    [undefined, "never expires"],
    [now, "expired"],
    [now + 7 * 24 * hour, "expires in 7 days"],
    [now + 30 * hour, "expires in 30\u00A0h"],
  ])("formats %s as %s", (atMs, words) => {
    expect(formatInviteExpiry(atMs, now)).toBe(words);
  });
});

it("“yesterday” is the previous calendar day, even if it had 23 hours", () => {
  vi.stubEnv("TZ", "Europe/Berlin");
  onTestFinished(() => void vi.unstubAllEnvs());
  const monday = new Date(2026, 2, 30, 0, 30).getTime();
  const days = [28, 29].map((day) => formatDay(new Date(2026, 2, day, 12).getTime(), monday));
  expect(days).toEqual(["Saturday", "Yesterday"]);
});
