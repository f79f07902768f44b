import { expect, it } from "vitest";
import { fromHex, toHex } from "../bytes/bytes.ts";
import { Malformed } from "../bytes/malformed.ts";
import { manifestPlacementOf } from "../device/placement.ts";
import { blobId } from "../id/id.ts";
import {
  decodeAddedFile,
  decodeDeletedFile,
  encodeAddedFile,
  encodeDeletedFile,
} from "./space-file.ts";

const [key, chunk] = ["11".repeat(32), "22".repeat(32)];
const id = blobId(fromHex(chunk));
const file = { name: "a", type: "x/y", object: { key: fromHex(key), size: 5, chunks: [id] } };

it("the record of a file added to a space encodes to fixed bytes and back, and is rejected if truncated", () => {
  const { kind, payload } = encodeAddedFile(file);
  expect([kind, toHex(payload)]).toEqual([0x60, `016103782f79${key}0501${chunk}`]);
  expect(decodeAddedFile(payload)).toEqual(file);
  expect(decodeAddedFile(payload.subarray(0, -1))).toBeInstanceOf(Malformed);
});

it("a file deletion is encoded as the file's id", () => {
  const { kind, payload } = encodeDeletedFile(id);
  expect([kind, toHex(payload)]).toEqual([0x61, chunk]);
  expect(decodeDeletedFile(payload)).toBe(id);
  expect(decodeDeletedFile(payload.subarray(1))).toBeInstanceOf(Malformed);
});

it("operations that add or delete a file are stored in snapshots as opaque data", () => {
  expect([0x60, 0x61].map(manifestPlacementOf)).toEqual(["deferred", "deferred"]);
});
