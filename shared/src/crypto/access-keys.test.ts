import { describe, expect, it } from "vitest";
import { decode } from "../bytes/reader.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { type AccessSeeds, numberOfRole, readRole, seedsForRole } from "./access-keys.ts";

const seed = (value: number) => new Uint8Array(32).fill(value);
const owner: AccessSeeds = { role: "owner", read: seed(1), write: seed(2), admin: seed(3) };
const editor: AccessSeeds = { role: "editor", read: seed(1), write: seed(2) };
const reader: AccessSeeds = { role: "reader", read: seed(1) };

describe("access key seeds", () => {
  it("are shared only as far as the recipient's role requires", () => {
    expect(seedsForRole(owner, "owner")).toEqual(owner);
    expect(seedsForRole(owner, "editor")).toEqual(editor);
    expect(seedsForRole(owner, "reader")).toEqual(reader);
    expect(seedsForRole(editor, "editor")).toEqual(editor);
    expect(seedsForRole(editor, "reader")).toEqual(reader);
  });

  it("cannot be derived from those of a lower role", () => {
    expect(() => seedsForRole(editor, "owner")).toThrow("does not hold");
    expect(() => seedsForRole(reader, "editor")).toThrow("does not hold");
    expect(() => seedsForRole(reader, "owner")).toThrow("does not hold");
  });
});

describe("a role", () => {
  it("round-trips through its byte, and other bytes are rejected", () => {
    for (const role of ["reader", "editor", "owner"] as const) {
      expect(decode(Uint8Array.of(numberOfRole[role]), readRole)).toBe(role);
    }
    for (const byte of [0, 4, 255]) {
      expect(isMalformed(decode(Uint8Array.of(byte), readRole))).toBe(true);
    }
  });
});
