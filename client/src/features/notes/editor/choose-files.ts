/** Lets somebody choose files for the place where the caret stands. */
import type { Editor } from "@tiptap/core";

export function chooseFiles(editor: Editor): void {
  const field = document.createElement("input");
  field.type = "file";
  field.multiple = true;
  field.addEventListener("change", () => {
    const files = [...(field.files ?? [])];
    if (files.length > 0 && !editor.isDestroyed) editor.commands.putFiles(files);
  });
  field.click();
}
