/** Lets somebody choose files for the place where the caret stands. */
import type { Editor } from "@tiptap/core";
import { pickFiles } from "../../../ui/pick-files.ts";

export function chooseFiles(editor: Editor): void {
  pickFiles(false, (files) => editor.isDestroyed || editor.commands.putFiles(files));
}
