/** Opens the file picker, and inserts the chosen files at the caret. */
import type { Editor } from "@tiptap/core";
import { t } from "../../../language/t.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { pickFiles } from "../../../ui/pick-files.ts";

export function chooseFiles(editor: Editor): void {
  pickFiles(false, (files) => {
    if (editor.isDestroyed) showNotice(t("The note was closed, so no files were added."));
    else editor.commands.putFiles(files);
  });
}
