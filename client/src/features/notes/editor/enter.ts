/**
 * Enter over selected lines takes them away first. Tiptap decides whether and how a line can be split before it
 * deletes what is selected, and throws where the line that is left then stands somewhere else.
 */
import { Extension } from "@tiptap/core";
import { AllSelection, TextSelection } from "@tiptap/pm/state";

export const Enter = Extension.create({
  name: "enter",
  // Before those of lists and blocks.
  priority: 1_001,
  addKeyboardShortcuts() {
    return {
      Enter: ({ editor }) => {
        const { selection } = editor.state;
        const isLines = selection instanceof TextSelection || selection instanceof AllSelection;
        if (isLines && !selection.$from.sameParent(selection.$to))
          editor.commands.deleteSelection();
        return false;
      },
    };
  },
});
