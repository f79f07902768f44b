import { expect, it } from "vitest";
import { fromHex } from "../bytes/bytes.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import {
  deletionsByNote,
  type DeletionStep,
  encodeNoteDeletion,
  noteDeletionOf,
} from "./note-deletion.ts";
import { encodeSetting } from "../space/setting.ts";

const note = "0123456789abcdef" as DocumentId;
const stamp = { id: { replica: "00".repeat(16) as ReplicaId, seq: 1, index: 0 }, lamport: 1 };
const setting = (value: string) => encodeSetting({ key: "delete-notes", value: fromHex(value) });

it("encodes note deletions as specified, and splits long lists", () => {
  expect(encodeNoteDeletion("erase", [note])).toEqual([setting(`0301${note}`)]);
  expect(encodeNoteDeletion("restore", [note])).toEqual([setting(`0401${note}`)]);
  const parts = encodeNoteDeletion(
    "request",
    Array.from({ length: 2_001 }, () => note),
  );
  expect(parts.map((each) => noteDeletionOf({ ...stamp, ...each })?.notes.length)).toEqual([
    2_000, 1,
  ]);
});

it.each(["", "03", `0302${note}`, `0301${note}00`, `0501${note}`])(
  "ignores a note deletion record with the malformed value “%s”",
  (value) => {
    expect(noteDeletionOf({ ...stamp, ...setting(value) })).toBeUndefined();
  },
);

it.each<[DeletionStep[], DeletionStep | undefined]>([
  [["request", "cancel"], undefined],
  [["request", "cancel", "request"], "request"],
  [["request", "cancel", "confirm"], "confirm"],
  [["confirm", "request", "cancel"], "confirm"],
  [["erase", "confirm", "cancel"], "erase"],
])(
  "a note whose deletion went through the steps %j ends in the state %s, even if they arrive in reverse",
  (steps, expected) => {
    const all = steps.map((step, lamport) => ({ ...stamp, lamport, step, notes: [note] }));
    for (const arrived of [all, [...all].reverse()])
      expect(deletionsByNote(arrived).get(note)?.step).toBe(expected);
  },
);
