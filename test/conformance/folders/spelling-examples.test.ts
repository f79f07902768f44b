import { expect, it } from "vitest";
import { examples } from "../../support/commonmark.ts";
import { SharedNote } from "../../support/merged-files.ts";

function noteWith(text: string): SharedNote {
  const note = new SharedNote();
  note.save(text);
  return note;
}

it("every CommonMark example is unchanged after conversion to a note and back to a file", () => {
  expect(examples.map((text) => noteWith(text).written().text)).toEqual(examples);
});

it("stores no extra formatting data for Markdown that is already in the style Skein writes", () => {
  expect(noteWith("# Plan\n\n- [ ] Pay rent [due:: 2031-05-04]\n").spelling.size).toBe(0);
});
