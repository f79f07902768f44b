import { expect, it } from "vitest";
import { toHex } from "../bytes/bytes.ts";
import type { DocumentId, MemberId, ReplicaId } from "../id/id.ts";
import { encodeMovedHistory, movedHistoriesIn, type MovedHistory } from "./moved-history.ts";

const [original, replica, id] = ["aa".repeat(8), "bb".repeat(16), "cc".repeat(16)] as [
  DocumentId,
  ReplicaId,
  MemberId,
];
const version = { by: [replica], fromMs: 1, toMs: 2, vector: new Map(), from: undefined };
const history: MovedHistory = {
  original,
  authors: new Map([[replica, { id, name: "A" }]]),
  versions: [{ ...version, blocks: ["{}"], letters: [] }],
};
const written = (seq: number) =>
  encodeMovedHistory(history).map((raw) => ({
    ...raw,
    id: { replica: seq.toString(16).repeat(32) as ReplicaId, seq, index: 0 },
    lamport: seq,
  }));

it("encodes a moved history to the golden bytes", () => {
  const object = `0101${original}01${replica}01027b7d0101000102000001000000`;
  expect(written(1).map(({ kind, payload }) => [kind, toHex(payload)])).toEqual([
    [0x43, `${original}000101${replica}${id}0141${object}`],
  ]);
});

it("reads a history once if two devices copied it, and skips a malformed copy", () => {
  const cut = written(1).map((each) => ({ ...each, payload: each.payload.subarray(0, -1) }));
  expect(movedHistoriesIn([...cut, ...written(2), ...written(3)])).toMatchObject([
    { ...history, operation: { lamport: 2 } },
  ]);
});
