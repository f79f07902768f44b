import { expect, it } from "vitest";
import { manifestModelOf, modelOf } from "./operation-kinds.ts";

it("the snapshot section that stores each kind of operation (timestamp, edit, post, membership) is fixed", () => {
  const kinds = Array.from({ length: 0x10_000 }, (_, kind) => kind + 1);
  const of = (model: ReturnType<typeof modelOf>) =>
    kinds.filter((kind) => manifestModelOf(kind) === model);
  expect(of("clock")).toEqual([0x02]);
  expect(of("tail")).toEqual([0x20, 0x40]);
  expect(of("channel")).toEqual([0x30]);
  expect(of("whole")).toEqual([0x01, 0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x17, 0x50]);
});

it("stores message edits and attachments with their messages, and sets unknown operations aside", () => {
  const kinds = Array.from({ length: 15 }, (_, at) => 0x31 + at);
  expect(kinds.map((kind) => modelOf(kind))).toEqual([
    ...kinds.slice(0, 7).map(() => "amendment"),
    "file",
    ...kinds.slice(8, 14).map(() => "amendment"),
    "deferred",
  ]);
});

it("operations that name a note version are stored in full on a device, and as opaque data in snapshots", () => {
  for (const kind of [0x41, 0x42, 0x43]) {
    expect(modelOf(kind)).toBe("whole");
    expect(manifestModelOf(kind)).toBe("deferred");
  }
  expect(modelOf(0x44)).toBe("deferred");
});
