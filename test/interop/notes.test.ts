import { expect, test } from "vitest";
import * as Y from "yjs";
import vectors from "../vectors/note-updates.json" with { type: "json" };
import { fromHex, hex, Reader } from "./client/bytes.ts";
import { expandUpdate } from "./client/note-update.ts";
import { visibleText } from "./client/note.ts";

const joined = (fields: string[][]): string => fields.map(([, value]) => value).join("");

test.each(vectors)(
  "an independent client converts the test vector $name to a standard Yjs update",
  ({ client, bytes, update }) => {
    expect(hex(expandUpdate(new Reader(fromHex(joined(bytes))), client))).toBe(joined(update));
  },
);

test("an independent client shows a block's text in the right place after the block's type was changed", () => {
  const note = new Y.Doc();
  const content = note.getXmlFragment("content");
  for (const { update, shown } of vectors) {
    Y.applyUpdate(note, fromHex(joined(update)));
    expect(visibleText(content).join("\n")).toBe(shown.replaceAll(/<[^>]+>/g, ""));
  }
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.push([new Y.XmlText("Between the heading and its source")]);
  content.insert(1, [paragraph]);
  expect(visibleText(content)).toEqual(["Old ", "Between the heading and its source"]);
});
