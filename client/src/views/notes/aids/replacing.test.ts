import { getSchema } from "@tiptap/core";
import { EditorState } from "@tiptap/pm/state";
import { expect, it } from "vitest";
import { noteKit } from "../../../model/note/note-kit.ts";
import { findIn } from "./finding.ts";
import { ReplaceWords } from "./replacing.ts";

const schema = getSchema(noteKit);
const text = (words: string, ...marks: readonly string[]) => ({
  ...{ type: "text", text: words },
  marks: marks.map((type) => ({ type })),
});
const paragraph = (...content: readonly object[]) => ({ type: "paragraph", content });

it.each(["pears", "", "a plum and a plum"])(
  "Replace all gives the same result as replacing each match with “%s”",
  (instead) => {
    const item = { type: "listItem", content: [paragraph(text("plums")), paragraph(text("none"))] };
    const doc = schema.nodeFromJSON({
      type: "doc",
      content: [
        paragraph(
          text("Plum, "),
          text("plums and pl", "bold"),
          text("ums", "italic"),
          text("plum"),
        ),
        paragraph(),
        { type: "bulletList", content: [item, item] },
        paragraph(text("the end")),
      ],
    });
    const { tr } = EditorState.create({ doc });
    const found = findIn(doc, "plums", false);
    for (const { from, to } of found.toReversed()) {
      if (instead === "") tr.delete(from, to);
      else tr.insertText(instead, from, to);
    }
    const step = new ReplaceWords(found, instead);
    const now = step.apply(doc).doc;
    expect(now?.toJSON()).toEqual(tr.doc.toJSON());
    now?.check();
    expect(now?.lastChild).toBe(doc.lastChild);
    for (const at of [0, 4, 20, doc.content.size]) {
      expect(step.getMap().map(at)).toBe(tr.mapping.map(at));
    }
    expect(now && step.invert(doc).apply(now).doc?.eq(doc)).toBe(true);
  },
);
