import { expect, it } from "vitest";
import type { DocumentId } from "../id/id.ts";
import { lockHolder, seenAtLock } from "./note-lock.ts";
import { NoteTree } from "./note-tree.ts";
import { noteOf } from "./note-view.ts";

const [folder, note] = ["01".repeat(8) as DocumentId, "02".repeat(8) as DocumentId];
const [member, one, other] = ["aa".repeat(16), "b1".repeat(16), "b2".repeat(16)];

it("reads a folder's lock and a note's accepted changes as version 1 stored them", () => {
  const tree = new NoteTree([
    noteOf(folder, { kind: "folder", locked: member, lockSeen: `1 ${one}:7 ${other}:2` }),
    noteOf(note, { parent: folder, lockSeen: `1 ${other}:5` }),
  ]);
  expect(lockHolder(tree, note)).toMatchObject({ id: folder, locked: member });
  expect(Object.fromEntries(seenAtLock(tree, note)!)).toEqual({ [one]: 7, [other]: 5 });
});

it("keeps a lock whose positions have a later version, and calls no change late", () => {
  const tree = new NoteTree([noteOf(note, { locked: member, lockSeen: `2 ${one}:7` })]);
  expect(lockHolder(tree, note)?.id).toBe(note);
  expect(seenAtLock(tree, note)).toBeUndefined();
});
