import { describe, expect, it } from "vitest";
import { formatBytes, formatBytesOverLimit, counted, formatNames } from "./formatting.ts";

describe("a list of names", () => {
  it.each([
    [[], ""],
    [["Ana"], "Ana"],
    [["Ana", "Ben"], "Ana and Ben"],
    [["Ana", "Ben", "Cleo"], "Ana, Ben and Cleo"],
    [["Ana", "Ben", "Cleo", "Dai", "Eva"], "Ana, Ben and 3 others"],
  ])("formats %j as %s", (names, words) => {
    expect(formatNames(names)).toBe(words);
  });
});

it("uses the singular for a count of one", () => {
  expect(counted(1, "device")).toBe("1 device");
  expect(counted(0, "device")).toBe("0 devices");
  expect(counted(1_200, "entry", "entries")).toBe("1,200 entries");
});

it("a size over a limit is never formatted the same as the limit", () => {
  expect(formatBytesOverLimit(100_400_000, 100e6)).toBe("just over 100 MB");
  expect(formatBytesOverLimit(100_600_000, 100e6)).toBe("101 MB");
});

it("formats byte counts in a suitable unit", () => {
  expect([1, 999, 1_000, 16_384, 1_500_000, 25_300_000, 2_400_000_000].map(formatBytes)).toEqual([
    "1 byte",
    "999 bytes",
    "1 KB",
    "16 KB",
    "1.5 MB",
    "25 MB",
    "2.4 GB",
  ]);
});
