import { expect, it } from "vitest";
import { toHex } from "../bytes/bytes.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import { encodeNoteMove, type NoteMove, noteMovesIn } from "./note-move.ts";

const replica = "cc".repeat(16) as ReplicaId;
const move: NoteMove = {
  step: "erase",
  original: "aa".repeat(8) as DocumentId,
  copy: "bb".repeat(8) as DocumentId,
  edits: new Map([[replica, 5]]),
  comments: new Map(),
};
const at = (lamport: number, value: NoteMove) => ({
  ...encodeNoteMove(value),
  id: { replica, seq: lamport, index: 0 },
  lamport,
});

it("encodes a move to the golden bytes", () => {
  const value = `02${move.original}${move.copy}01${replica}0500`;
  expect(toHex(encodeNoteMove(move).payload)).toBe(`096d6f76652d6e6f746524${value}`);
});

it("reads the last step of each move, and ignores a malformed one", () => {
  const last = at(3, { ...move, step: "withdraw" });
  const malformed = { ...last, payload: last.payload.with(-1, 1) };
  expect(noteMovesIn([at(2, move), at(1, { ...move, step: "move" }), malformed])).toMatchObject([
    move,
  ]);
});
