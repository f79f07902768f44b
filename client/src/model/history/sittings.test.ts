import { expect, it } from "vitest";
import { sittingsOf } from "./sittings.ts";

const minuteMs = 60_000;

/**
 * In "A0 B1", each edit is an author and a minute. "!" marks an edit that the user has not seen.
 */
const cut = (strokes: string): string =>
  sittingsOf(
    strokes.split(" ").map((stroke) => ({
      by: stroke.charAt(0),
      atMs: Number.parseFloat(stroke.slice(1)) * minuteMs,
      isNew: stroke.endsWith("!"),
    })),
  )
    .map(({ by, fromMs, toMs }) => `${by.join("")}${fromMs / minuteMs}-${toMs / minuteMs}`)
    .join(" ");

it("starts a new editing session after a pause or a change of author", () => {
  expect(cut("A0 A1 A4 A20 A21")).toBe("A0-4 A20-21");
  expect(cut("A0 A1 B2 B3")).toBe("A0-1 B2-3");
  expect(cut("A0 A1 B2 B4 A8")).toBe("A0-1 B2-4 A8-8");
});

it("keeps simultaneous authors in one editing session", () => {
  expect(cut("A0 B0 A0.5 B1 A1 B2 A3")).toBe("AB0-3");
  expect(cut("A0 B0 C0 A1 B1 C1")).toBe("ABC0-1");
});

it("splits an editing session that lasts hours, or when a clock jumps back", () => {
  const hours = Array.from({ length: 40 }, (_, at) => `A${at * 3}`).join(" ");
  expect(cut(hours)).toBe("A0-57 A60-117");
  expect(cut("A100 A101 A50 A51")).toBe("A100-101 A50-51");
});

it("a note's version history starts a new version at the first edit that the user has not read", () => {
  expect(cut("A0 A1 A2! A3!")).toBe("A0-1 A2-3");
});
