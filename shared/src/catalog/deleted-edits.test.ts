import { expect, it } from "vitest";
import { fromHex } from "../bytes/bytes.ts";
import type { RawOperation } from "../crdt/crdt.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import { encodeSetting } from "../space/setting.ts";
import { deletedEditsIn, encodeDeletedEdits } from "./deleted-edits.ts";

const noteAt = (at: number) => at.toString(16).padStart(16, "0") as DocumentId;
const logAt = (at: number) => at.toString(16).padStart(32, "0") as ReplicaId;
const [note, log] = [noteAt(1), logAt(2)];
const setting = (value: string) => encodeSetting({ key: "deleted-edits", value: fromHex(value) });
const read = (operations: readonly RawOperation[]) =>
  deletedEditsIn(
    operations.map((each) => ({ ...each, id: { replica: log, seq: 1, index: 0 }, lamport: 1 })),
  );

it("encodes the deleted edits to the golden bytes, also if there are none", () => {
  const notes = [note];
  expect(encodeDeletedEdits({ notes, seen: new Map([[log, 5]]) })).toEqual([
    setting(`01${note}01${log}05`),
  ]);
  expect(encodeDeletedEdits({ notes, seen: new Map() })).toEqual([setting(`01${note}00`)]);
});

it("splits many notes and logs over several settings, and reads them whole", () => {
  const notes = Array.from({ length: 1_001 }, (_, at) => noteAt(at));
  const seen = new Map(Array.from({ length: 301 }, (_, at) => [logAt(at), 2 ** 48]));
  const byNote = read(encodeDeletedEdits({ notes, seen }));
  expect([...byNote.keys()]).toEqual(notes);
  expect([byNote.get(noteAt(0)), byNote.get(noteAt(1_000))]).toEqual([seen, seen]);
});

it("takes the greatest position of a note's records, and ignores a malformed one", () => {
  const values = ["07", "05", "0900"].map((seq) => setting(`01${note}01${log}${seq}`));
  expect(read(values)).toEqual(new Map([[note, new Map([[log, 7]])]]));
});
