import { expect, it } from "vitest";
import type { RawOperation } from "../crdt/crdt.ts";
import { type ReplicaId, replicaId } from "../id/id.ts";
import { encodeNamedVersion, encodeVersionName, namedVersionsIn } from "./named-version.ts";

const ana = replicaId(new Uint8Array(16).fill(1));
const ben = replicaId(new Uint8Array(16).fill(2));
const series = new Uint8Array(8).fill(7);

const written = (operations: readonly RawOperation[], replica: ReplicaId, from = 1) =>
  operations.map((operation, at) => ({
    ...operation,
    id: { replica, seq: from + at, index: 0 },
    lamport: from + at,
  }));

const version = { name: "First draft", atMs: 1_000, content: `["${"long ".repeat(30_000)}"]` };

it("a named version is split into chunks that fit log entries, and reassembled in any order", () => {
  const pieces = encodeNamedVersion(version, series) ?? [];
  expect(pieces.length).toBeGreaterThan(2);
  expect(Math.max(...pieces.map(({ payload }) => payload.length))).toBeLessThan(50_000);
  const operations = written(pieces, ana);
  expect(namedVersionsIn(operations.slice(1))).toEqual([]);
  expect(namedVersionsIn(operations.toReversed())).toMatchObject([version]);
});

it("a named version ignores chunks from another author", () => {
  const [first, ...rest] = encodeNamedVersion(version, series) ?? [];
  const forged = first && { ...first, payload: first.payload.slice().fill(0x20, 40) };
  const operations = [...written(forged ? [forged] : [], ben), ...written(rest, ana, 2)];
  expect(namedVersionsIn(operations)).toEqual([]);
});

it("a version takes its latest name in any arrival order, and is hidden without a name", () => {
  const short = { ...version, content: "[]" };
  const pieces = written(encodeNamedVersion(short, series) ?? [], ana);
  const named = (name: string, by: ReplicaId, from: number) =>
    written([encodeVersionName(series, name)], by, from);
  const renamed = [...pieces, ...named("Second", ana, 2), ...named("Third", ben, 2)];
  const other = written([encodeVersionName(new Uint8Array(8), "Another's")], ben, 9);
  for (const operations of [renamed, renamed.toReversed(), [...renamed, ...other]]) {
    const [found, ...more] = namedVersionsIn(operations);
    expect(found).toMatchObject({ ...short, name: "Third", series, operation: { id: { seq: 1 } } });
    expect(found?.naming.id.replica).toBe(ben);
    expect(more).toEqual([]);
  }
  const unnamed = [...renamed, ...named("", ana, 3)];
  expect(namedVersionsIn(unnamed)).toEqual([]);
  expect(namedVersionsIn([...unnamed, ...named("Again", ben, 4)])).toMatchObject([
    { ...short, name: "Again" },
  ]);
});

it("a malformed named version is rejected", () => {
  const [good] = encodeNamedVersion({ ...version, content: "[]" }, series) ?? [];
  if (good === undefined) throw new Error("no piece");
  for (let length = 0; length < good.payload.length; length++) {
    const cut = { ...good, payload: good.payload.slice(0, length) };
    expect(namedVersionsIn(written([cut], ana))).toEqual([]);
  }
  const name = encodeVersionName(series, "Broken");
  for (const payload of [name.payload.slice(0, -1), Uint8Array.of(...name.payload, 0)]) {
    const operations = [...written([good], ana), ...written([{ ...name, payload }], ana, 2)];
    expect(namedVersionsIn(operations)).toMatchObject([{ name: version.name }]);
  }
});

it("a note that is too large cannot be saved as a named version", () => {
  const content = "x".repeat(13_000_000);
  expect(encodeNamedVersion({ ...version, content }, series)).toBeUndefined();
});
