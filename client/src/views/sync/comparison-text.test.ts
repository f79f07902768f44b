import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { describe, expect, it } from "vitest";
import type { ComparedDevice, Comparison } from "../../engine/api/sync.ts";
import { comparisonReport, comparisonSummary } from "./comparison-text.ts";

const compared = (...verdicts: readonly ComparedDevice["verdict"][]): Comparison => ({
  atMs: 1_700_000_000_000,
  isOver: verdicts.every((verdict) => verdict !== "asked"),
  documents: 3,
  notAsked: 0,
  devices: verdicts.map((verdict, at) => ({
    replica: `replica-${at}` as ReplicaId,
    verdict,
    different:
      verdict === "different" ? [{ document: "note" as DocumentId, here: "0a", there: "0b" }] : [],
  })),
});

describe("the summary of comparing content with other devices", () => {
  it.each([
    [[], "No other device is online to compare with."],
    [["same"], "The other device shows the same as this one, in 3 documents."],
    [["same", "same"], "All 2 other devices show the same as this one, in 3 documents."],
    [["same", "silent"], "1 of 2 devices could be compared, and shows the same."],
    [["same", "asked"], "Comparing …"],
  ] as const)("has the right wording when the devices' results are %j", (verdicts, words) => {
    expect(comparisonSummary(compared(...verdicts))).toBe(words);
  });

  it("says how many devices were compared when not all were asked", () => {
    const words = (...verdicts: readonly ComparedDevice["verdict"][]) =>
      comparisonSummary({ ...compared(...verdicts), notAsked: 68 });
    expect(words("same", "same")).toBe(
      "2 of 70 other devices were checked and match this one in 3 documents. Verify again to check others.",
    );
    expect(words("same", "silent")).toBe("1 of 70 devices could be compared, and shows the same.");
    const report = comparisonReport({ ...compared("same"), notAsked: 68 });
    expect(report).toMatch(/not asked: 68 devices$/);
  });

  it("reports a device with different content immediately", () => {
    expect(comparisonSummary(compared("asked", "different"))).toMatch(
      /^1 device shows different content/,
    );
  });
});

it("the report lists differing devices and documents without their content", () => {
  expect(comparisonReport(compared("same", "different")).split("\n")).toEqual([
    "Skein, states compared at 2023-11-14T22:13:20.000Z, 3 documents here",
    "device replica-0: same",
    "device replica-1: different",
    "  document note: here 0a, there 0b",
  ]);
});
