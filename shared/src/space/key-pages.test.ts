import { expect, it } from "vitest";
import { isMalformed } from "../bytes/malformed.ts";
import { archivedCount, decodeKeyPage, encodeKeyPage, keyPages } from "./key-pages.ts";

const key = (byte: number): Uint8Array => new Uint8Array(32).fill(byte);

it("old encryption keys are archived 32 at a time, always leaving at least the newest 32 unarchived", () => {
  expect([1, 63, 64, 95, 96, 201].map(archivedCount)).toEqual([0, 0, 32, 32, 64, 160]);
});

it("archived encryption keys are split into pages of 1,024", () => {
  const keys = Array.from({ length: 1_025 }, (_, at) => key(at));
  expect(keyPages(keys).map(decodeKeyPage)).toEqual([keys.slice(0, -1), keys.slice(-1)]);
});

it("decodes a key page only in the documented format, with its padding", () => {
  const page = Uint8Array.of(1, 1, ...key(7));
  expect(encodeKeyPage([key(7)])).toEqual(page);
  expect(decodeKeyPage(Uint8Array.of(...page, 0))).toEqual([key(7)]);
  for (const bad of [Uint8Array.of(2, 0), page.slice(0, -1), Uint8Array.of(...page, 1)])
    expect(isMalformed(decodeKeyPage(bad))).toBe(true);
});
