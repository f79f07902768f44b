/** Note history as devices share it: docs/protocol.md section 12.9. */
import { expect, it } from "vitest";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import {
  decodeHistoryIndex,
  decodeHistories,
  encodeHistoryIndex,
  encodeHistories,
} from "@skein/shared/read-models/shared-note-history.ts";
import {
  decodeSharedHistoryRef,
  encodeSharedHistoryRef,
} from "@skein/shared/device/register-values.ts";
import { bytesOf, type Field, loadVectors } from "../../support/vectors.ts";

interface PastVector {
  readonly value: unknown;
  readonly bytes: readonly Field[];
}

const [pasts, index, ...registers] = loadVectors<PastVector>("pasts.json");

/** Converts to JSON: bytes become hexadecimal, maps become lists, and undefined becomes null. */
const inJson = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value, (_, item: unknown) => {
      if (item instanceof Uint8Array) return toHex(item);
      return item instanceof Map ? [...item] : item;
    }),
  );

function read<Value>(
  vector: PastVector | undefined,
  decode: (bytes: Uint8Array) => Value,
): Exclude<Value, Error> {
  if (vector === undefined) throw new Error("no vector");
  const value = decode(bytesOf(vector.bytes));
  if (isMalformed(value)) throw value;
  return value as Exclude<Value, Error>;
}

it("note history round-trips to the golden bytes", () => {
  const value = read(pasts, decodeHistories);
  // JSON leaves out what is undefined in an object.
  const told = value.map((past) => ({
    ...past,
    versions: past.versions.map((version) => ({ ...version, from: version.from ?? null })),
  }));
  expect(inJson(told)).toEqual(pasts?.value);
  expect(toHex(encodeHistories(value))).toBe(toHex(bytesOf(pasts?.bytes ?? [])));
});

it("the index of note history, and the published reference to it, round-trip to the golden bytes", () => {
  const packs = read(index, decodeHistoryIndex);
  expect(inJson(packs)).toEqual(index?.value);
  expect(toHex(encodeHistoryIndex(packs))).toBe(toHex(bytesOf(index?.bytes ?? [])));
  for (const register of registers) {
    const handedOn = read(register, decodeSharedHistoryRef);
    expect(inJson(handedOn)).toEqual(register.value);
    expect(toHex(encodeSharedHistoryRef(handedOn))).toBe(toHex(bytesOf(register.bytes)));
  }
});

it("rejects note history that is oversized or not canonically encoded", () => {
  const [past] = read(pasts, decodeHistories);
  const version = past?.versions[1];
  if (past === undefined || version === undefined) throw new Error("no version");
  const long = "x".repeat(1_000_000);
  const blocks = Array.from({ length: 34 }, () => long);
  expect(
    isMalformed(
      decodeHistories(encodeHistories([{ ...past, versions: [{ ...version, blocks }] }])),
    ),
  ).toBe(true);
  const bytes = bytesOf(pasts?.bytes ?? []);
  const replicas = toHex(bytes).replace(
    "a1".repeat(16) + "b2".repeat(16),
    "b2".repeat(16) + "a1".repeat(16),
  );
  expect(isMalformed(decodeHistories(fromHex(replicas)))).toBe(true);
});
