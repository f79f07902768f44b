import { describe, expect, it } from "vitest";
import { shareUnchanged } from "./share-unchanged.ts";

const line = (key: string, text: string) => ({ key, units: [{ text }] });

describe("structural sharing", () => {
  it("returns the previous object when nothing has changed", () => {
    const before = { lines: [line("a", "one")], network: undefined, has: [1, 2] };
    expect(shareUnchanged(before, structuredClone(before))).toBe(before);
  });

  it("reuses unchanged parts, even if they have moved", () => {
    const before = { lines: [line("a", "one"), line("b", "two"), line("c", "three")], has: [1, 2] };
    const next = { lines: [line("b", "two"), line("c", "four"), line("d", "five")], has: [1, 2] };
    const wanted = structuredClone(next);
    const shown = shareUnchanged(before, next);
    expect(shown).toEqual(wanted);
    expect(shown.has).toBe(before.has);
    expect(shown.lines[0]).toBe(before.lines[1]);
    expect(shown.lines[1]).not.toBe(before.lines[2]);
  });

  it("returns a new object when a part is removed, added or changes type", () => {
    const before: Record<string, unknown> = { list: [1, 2], name: "Ana", hasBug: undefined };
    for (const next of [
      { list: [1], name: "Ana", hasBug: undefined },
      { list: [1, 2], name: "Ana" },
      { list: [1, 2], name: undefined, hasBug: undefined },
      { list: { 0: 1, 1: 2 }, name: "Ana", hasBug: undefined },
      { list: [1, 2], name: "Ana", other: undefined },
    ]) {
      const wanted = structuredClone(next);
      const shown = shareUnchanged(before, next);
      expect(shown).not.toBe(before);
      expect(shown).toEqual(wanted);
    }
  });
});
