import { Schema } from "@tiptap/pm/model";
import { EditorState, Selection } from "@tiptap/pm/state";
import { expect, it } from "vitest";
import { completingIn } from "./completing.ts";

const schema = new Schema({ nodes: { doc: { content: "text*" }, text: {} } });

it.each([
  ["／表", "block"],
  ["＠田", "member"],
  ["担当は＠田", "member"],
  [":猫", "emoji"],
  ["ana@b", undefined],
  ["注意：猫", undefined],
])("typing %s opens this kind of suggestion list: %s", (text, of) => {
  const doc = schema.node("doc", null, schema.text(text));
  expect(completingIn(EditorState.create({ doc, selection: Selection.atEnd(doc) }))?.of).toBe(of);
});
