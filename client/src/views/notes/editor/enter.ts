/**
 * Makes Enter delete a multi-line selection before splitting. Tiptap plans the split before it
 * deletes the selection, and throws if the remaining line then has a different position.
 */
import { type Command, Extension } from "@tiptap/core";
import { AllSelection, TextSelection } from "@tiptap/pm/state";

/** At the start of a task, a split would leave its tick on the empty half. */
const newTaskAbove: Command = ({ tr }) => {
  const { $from, empty } = tr.selection;
  if (!empty || $from.depth < 3 || $from.pos !== $from.start(-1) + 1) return false;
  const { type } = $from.node(-1);
  const task = type.name === "taskItem" && $from.nodeAfter && type.createAndFill();
  if (task) tr.insert($from.before(-1), task).scrollIntoView();
  return Boolean(task);
};

export const Enter = Extension.create({
  name: "enter",
  // Runs before the Enter handlers of lists and blocks.
  priority: 1_001,
  addKeyboardShortcuts() {
    return {
      Enter: ({ editor }) => {
        const { selection } = editor.state;
        const isLines = selection instanceof TextSelection || selection instanceof AllSelection;
        if (isLines && !selection.$from.sameParent(selection.$to))
          editor.commands.deleteSelection();
        return editor.commands.command(newTaskAbove);
      },
    };
  },
});
