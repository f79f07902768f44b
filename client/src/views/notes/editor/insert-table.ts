import type { Editor } from "@tiptap/core";
import { addLineAfterTable } from "../../../model/note/table.ts";

export function insertTable(editor: Editor): void {
  // Selected text stays, where the table would replace it.
  if (!editor.state.selection.empty) editor.commands.setTextSelection(editor.state.selection.to);
  const table = editor.chain().focus().insertTable({ rows: 3, cols: 3, withHeaderRow: true });
  table.command(({ tr }) => addLineAfterTable(tr)).run();
}
