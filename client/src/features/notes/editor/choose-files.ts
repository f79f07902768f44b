/** Opens the file picker, and inserts the chosen files at the caret. */
import type { Editor } from "@tiptap/core";
import { showNotice } from "../../../ui/notices.tsx";
import { pickFiles } from "../../../ui/pick-files.ts";

export function chooseFiles(editor: Editor): void {
  pickFiles(false, (files) => {
    if (editor.isDestroyed) showNotice("The note was closed, so no files were added.");
    else editor.commands.putFiles(files);
  });
}
