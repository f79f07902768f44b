import type { Context } from "@skein/client/headless/sync/context.ts";
import { FolderLinks } from "@skein/client/headless/sync/links.ts";
import { NextText } from "@skein/client/headless/sync/next-text.ts";
import type { NoteRecord } from "@skein/client/headless/sync/records.ts";
import { savedEdit } from "@skein/client/headless/sync/saved-text.ts";
import { withChanges } from "@skein/client/headless/sync/shared-spelling.ts";
import { expect, it } from "vitest";
import { examples } from "../../support/commonmark.ts";

const nothing = { all: () => [], get: () => undefined, at: () => undefined };
const context = { records: nothing, attachments: nothing, listing: { files: new Map() } };
const links = new FolderLinks(context as unknown as Context, new Map());
const record = { id: "0123456789abcdef", path: "A.md" } as unknown as NoteRecord;

function firstSave(text: string) {
  const edit = savedEdit(links, record, links.baseOf(text, new Map(), record.path), [], []);
  const { changes, base } = edit.respell(new Map());
  return { content: edit.content, base, shared: withChanges(new Map(), changes) };
}

it("every CommonMark example is unchanged after conversion to a note and back to a file", () => {
  const arrived = examples.map((text) => {
    const { content, shared } = firstSave(text);
    return new NextText(links, record, content, shared).base.text;
  });
  expect(arrived).toEqual(examples);
});

it("stores no extra formatting data for Markdown that is already in the style Skein writes", () => {
  expect(firstSave("# Plan\n\n- [ ] Pay rent [due:: 2031-05-04]\n").shared.size).toBe(0);
});
