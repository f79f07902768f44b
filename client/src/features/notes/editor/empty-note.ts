/**
 * Shows a placeholder in an empty note. Tiptap's Placeholder extension tracks every empty block,
 * and would add over a kilobyte to the editor bundle.
 */
import { Extension } from "@tiptap/core";
import { Plugin } from "@tiptap/pm/state";
import { Decoration, DecorationSet } from "@tiptap/pm/view";
import { t } from "../../../language/t.ts";

const hint = {
  class: "is-editor-empty",
  "data-placeholder": t("Write something, or press / for commands"),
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
