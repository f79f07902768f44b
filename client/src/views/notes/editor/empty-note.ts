/**
 * Shows a placeholder in an empty note. Tiptap's Placeholder extension tracks every empty block,
 * and would add over a kilobyte to the editor bundle.
 */
import { Extension } from "@tiptap/core";
import { Plugin } from "@tiptap/pm/state";
import { Decoration, DecorationSet } from "@tiptap/pm/view";
import { t } from "../../../language/t.ts";
import { panelsEnd } from "./hidden-event.ts";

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
          decorations: (state) => {
            const [{ doc }, start] = [state, panelsEnd(state)];
            const isEmpty =
              doc.content.size === start + 2 && doc.lastChild?.type.name === "paragraph";
            if (!isEmpty || !editor.isEditable) return null;
            return DecorationSet.create(doc, [Decoration.node(start, start + 2, hint)]);
          },
        },
      }),
    ];
  },
});
