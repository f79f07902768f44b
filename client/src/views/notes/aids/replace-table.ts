/** Puts a view of a list in the place of the table that it was made from. */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { embedYaml } from "../../../model/lists/base-block.ts";
import { baseLanguage } from "../../../model/lists/list.ts";
import { hasMoreThanText } from "./table-text.ts";

/** Returns false if the table stays, because it has changed meanwhile or is more than text. */
export function replaceTable(editor: Editor, table: Node, list: DocumentId): boolean {
  if (editor.isDestroyed || !editor.isEditable) return false;
  const { doc, selection } = editor.state;
  const places: number[] = [];
  doc.descendants((node, at) => {
    if (node.type === table.type && node.eq(table)) places.push(at);
  });
  // Of equal tables, take the one with the caret.
  const from = places.findLast((at) => at < selection.from) ?? places[0];
  const isReplaced = from !== undefined && !hasMoreThanText(table);
  const content = [{ type: "text", text: embedYaml(list) }];
  editor.commands.insertContentAt(
    isReplaced ? { from, to: from + table.nodeSize } : selection.$from.after(1),
    // The caret needs a place outside the view's hidden text.
    [{ type: "codeBlock", attrs: { language: baseLanguage }, content }, { type: "paragraph" }],
  );
  return isReplaced;
}
