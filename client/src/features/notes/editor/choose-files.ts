/** Lets somebody choose files for the place where the caret stands. */
import type { Editor } from "@tiptap/core";
import { tell } from "../../../ui/notices.tsx";
import { pickFiles } from "../../../ui/pick-files.ts";

export function chooseFiles(editor: Editor): void {
  pickFiles(false, (files) => {
    if (editor.isDestroyed) tell("The note was closed, so no files were added.");
    else editor.commands.putFiles(files);
  });
}
