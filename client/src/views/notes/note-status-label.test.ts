import { expect, it } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { NoteLevel } from "../../runtime/notes/api.ts";
import { type Steady, steady } from "../common/steady.ts";
import { noteStatusRules, noteStatusLabel } from "./note-status-label.ts";

const ana = "a" as MemberId;
const ben = "b" as MemberId;
const gone = "c" as MemberId;
const nameOf = (member: MemberId) => ({ a: "Ana", b: "Ben" })[member as string];

it.each<[NoteLevel["level"], number, MemberId[], string | undefined]>([
  ["none", 0, [], undefined],
  ["saving", 0, [], "Saving"],
  ["waiting", 0, [], "Saved, waiting to send"],
  ["sent", 0, [], "Sent"],
  ["does not count", 0, [], "Others may not see your last changes: you now have read-only access"],
  ["delivered", 1, [], "Synced"],
  ["delivered", 2, [], "Synced"],
  ["read", 2, [ana, ben], "Seen by Ana and Ben"],
  ["read", 2, [gone], "Seen by a former member"],
])(
  "a note whose last edit is “%s”, has reached %i other devices and was seen by %j shows the label %s",
  (level, otherDevices, seenBy, words) => {
    expect(noteStatusLabel({ level, otherDevices, seenBy }, nameOf)?.words).toBe(words);
  },
);

it("shows “Saving” immediately, and for as long as the user keeps typing", () => {
  const shown = (...moments: readonly (readonly [atMs: number, level: NoteLevel["level"]])[]) => {
    let state: Steady<NoteLevel> | undefined;
    return moments.map(([atMs, level]) => {
      state = steady(state, { level, otherDevices: 0, seenBy: [] }, atMs, noteStatusRules);
      return state.shown.level;
    });
  };
  expect(
    shown(
      [0, "read"],
      [1, "saving"],
      [10, "waiting"],
      [30, "sent"],
      [120, "saving"],
      [410, "waiting"],
      [710, "sent"],
      [711, "delivered"],
    ),
  ).toEqual(["read", "saving", "saving", "saving", "saving", "saving", "sent", "delivered"]);
});

it.each([
  ["sent", "Only on this device"],
  ["none", "Only on this device"],
  ["saving", "Saving"],
] as const)(
  "a private note that no other device syncs any more, with the save status “%s”, is labelled “%s”",
  (level, words) => {
    expect(noteStatusLabel({ level, otherDevices: 0, seenBy: [] }, nameOf, true)?.words).toBe(
      words,
    );
  },
);
