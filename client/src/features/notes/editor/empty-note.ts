/**
 * Says what can be done where nothing is written yet. Tiptap's own extension for it knows of every empty block in
 * view, and is more than a kilobyte of what the first note loads.
 */
import { Extension } from "@tiptap/core";
import { Plugin } from "@tiptap/pm/state";
import { Decoration, DecorationSet } from "@tiptap/pm/view";

const hint = {
  class: "is-editor-empty",
  "data-placeholder": "Write something, or press / for commands",
};

export const EmptyNote = Extension.create({
  name: "emptyNote",
  addProseMirrorPlugins() {
    const { editor } = this;
    return [
      new Plugin({
        props: {
          decorations: ({ doc }) => {
            const { firstChild: line, childCount } = doc;
            const isEmpty =
              childCount === 1 && line?.type.name === "paragraph" && line.nodeSize === 2;
            if (!isEmpty || !editor.isEditable) return null;
            return DecorationSet.create(doc, [Decoration.node(0, 2, hint)]);
          },
        },
      }),
    ];
  },
});
