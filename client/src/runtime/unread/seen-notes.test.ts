import { expect, it } from "vitest";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { seenNotesIn } from "./seen-notes.ts";

const [space, otherSpace] = ["0a".repeat(16) as SpaceTag, "0b".repeat(16)];
const [log, head, note] = ["b1".repeat(16), "c3".repeat(32), "02".repeat(8)];

it("reads the seen and muted notes of one space as version 1 stored them", () => {
  const { byScope, muted } = seenNotesIn(
    new Map([
      [`notes-seen/${space}/all/arrival/0`, `1 ${head} ${log}:9`],
      [`notes-seen/${space}/all/b1b1b1b1/0`, `1 ${log}:4`],
      [`notes-seen/${space}/${note}/b1b1b1b1/0`, `2 ${log}:20`],
      [`notes-seen/${otherSpace}/all/arrival/0`, `1 ${log}:30`],
      [`muted/${space}/${note}`, "1"],
    ]),
    space,
  );
  expect(byScope).toEqual(new Map([["all", { vector: new Map([[log, 9]]), heads: [head] }]]));
  expect([...muted]).toEqual([note]);
});
