import { expect, it } from "vitest";
import { parseNote, printNote } from "../../sdk/note-text.ts";
import { merge } from "./merge.ts";

const note = (yaml: string) => `${yaml && `---\n${yaml}\n---\n\n`}Text\n`;
const parse = (yaml: string) => parseNote(note(yaml), { find: () => undefined });
const print = (...versions: Parameters<typeof merge>) =>
  printNote(merge(...versions), { note: String, file: String });

it.each([
  ["a: 1\nb: x", "a: 2\nb: x", "a: 3\nb: x", "a: 2\n# a: 3\nb: x"],
  ["due: 1", "due: 2\nowner: Cook", "due: 3", "due: 2\n# due: 3\nowner: Cook"],
  ["a: 1", "a: 1\ntags: [x, y]", "tags: [y, z]\na: 1", "tags: [y, z, x]\na: 1"],
  ["t:\n  - x\n  - y", "t:\n  - y\n  - m", "t:\n  - x\n  - y\n  - o", "t:\n  - y\n  - o\n  - m"],
  ["t:", "t: one", "t:\n- two", "t:\n- two\n- one"],
  ["m:\n  a: 1\n  b: 1", "m:\n  a: 2\n  b: 1", "m:\n  a: 1\n  b: 2", "m:\n  a: 2\n  b: 2"],
  ["a: 1\nb: 1", "b: 1", "a: 2\nb: 1", "a: 2\nb: 1"],
  [
    "# top\nzip:  01 # as typed\na: 1",
    "# top\nzip:  01 # as typed",
    "# top\nzip:  01 # as typed\na: 1\nb: 2",
    "# top\nzip:  01 # as typed\nb: 2",
  ],
  ["", "a: 1", "b: 2", "a: 1\nb: 2"],
])(
  "note properties %j, changed to %j on one side and %j on the other, merge property by property",
  (base, mine, theirs, merged) => {
    expect(print(parse(base), parse(mine), parse(theirs))).toBe(note(merged));
    expect(print(parse(base), parse(mine), parse(merged))).toBe(note(merged));
  },
);

it("a note property that two offline devices both added appears once, with both values", () => {
  expect(print([], [], parse("tags: [a]\nb: 1\ntags: [c]"))).toBe(note("tags: [a, c]\nb: 1"));
});
