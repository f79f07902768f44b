import type { Editor } from "@tiptap/core";
import { Schema } from "@tiptap/pm/model";
import { EditorState, type Transaction } from "@tiptap/pm/state";
import { expect, it } from "vitest";
import type { TagChange } from "@skein/shared/catalog/catalog.ts";
import { syncTypedTags } from "./tags-in-text.ts";

const schema = new Schema({
  nodes: { doc: { content: "paragraph+" }, paragraph: { content: "text*" }, text: {} },
});

/** Opens a note that has the tag `plum`, and replaces its text with each of `edits` in turn. */
function changesBy(text: string, edits: readonly string[]): TagChange[] {
  const line = (words: string) => schema.node("paragraph", {}, schema.text(words));
  let state = EditorState.create({ doc: schema.node("doc", {}, line(text)) });
  let listener: (event: { transaction: Transaction }) => void;
  const on = (_: string, added: typeof listener): void => void (listener = added);
  const changes: TagChange[] = [];
  const stop = syncTypedTags({ state, on, off() {} } as unknown as Editor, {
    all: () => ["plum"],
    change: (change) => changes.push(change),
  });
  for (const edit of edits) {
    const transaction = state.tr.replaceWith(0, state.doc.content.size, line(edit));
    state = state.apply(transaction);
    listener!({ transaction });
  }
  stop();
  return changes;
}

it.each([
  ["Pick #plum", ["Pick"], [{ add: [], remove: ["plum"] }]],
  ["Pick #plum", ["Pick #plums"], [{ add: ["plums"], remove: ["plum"] }]],
  ["Pick #plum", ["Pick", "#plum Pick", "Pick"], [{ add: [], remove: ["plum"] }]],
  ["Pick #plum", ["Pick", "#plum Pick"], []],
  ["#plum or #plum", ["#plum or"], []],
  ["Pick", ["Pick #plum", "Pick #plums"], [{ add: ["plums"], remove: [] }]],
])(
  "editing %j to %j removes only a tag whose last earlier occurrence is gone",
  (text, edits, expected) => {
    expect(changesBy(text, edits)).toEqual(expected);
  },
);
