/** Recognises `$formula$`, `$$`, `[^1]` and `[^1]: ` as they are typed. Not input rules, so that they load late. */
import type { Editor } from "@tiptap/core";
import { TextSelection, type Transaction } from "@tiptap/pm/state";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { sourceLanguage } from "../../../model/note/source-syntax.ts";
import { partsIn } from "./source-parts.ts";

/** Matches a formula or footnote reference, but not `$5-$` or `$HOME/$`. */
const inline =
  /(?<![\w$\\])(?:\$\$[^$`]+\$\$|\$(?![\s,;)])[^$`]*[^\s$`\\/(,:="_–-]\$)$|\[\^[^\s[\]]+\]$/u;
const lookBehindChars = 500;

/** Replaces the selection by an empty formula block with the caret in it. */
export function insertFormula(tr: Transaction): boolean {
  const { schema } = tr.doc.type;
  const block = schema.node("codeBlock", { language: sourceLanguage }, schema.text("$$\n\n$$"));
  tr.replaceSelectionWith(block);
  tr.doc.descendants((node, at) => {
    if (node === block) tr.setSelection(TextSelection.create(tr.doc, at + "$$\n".length + 1));
  });
  return true;
}

/** Handles Enter. Returns false unless the caret's paragraph is `$$`. */
export function startFormula(editor: Editor): boolean {
  const { $from } = editor.state.selection;
  const { type, content, textContent } = $from.parent;
  if (!editor.isEditable || type.name !== "paragraph" || content.size !== 2 || textContent !== "$$")
    return false;
  return editor.commands.command(({ tr }) => insertFormula(tr.delete($from.start(), $from.end())));
}

/** Marks typed formulas and footnotes as source text. Returns a function that stops it. */
export function markTypedSource(editor: Editor): () => void {
  const follow = ({ transaction }: { readonly transaction: Transaction }) => {
    const { selection, tr, schema } = editor.state;
    const { parent, parentOffset, pos } = selection.$from;
    const isKey = transaction.doc.content.size === transaction.before.content.size + 1;
    if (transaction.getMeta(ySyncPluginKey) !== undefined || editor.view.composing) return;
    if (!parent.isTextblock || parent.type.spec.code) return;
    // Only the characters after a `$` show that it started an amount.
    const start = pos - parentOffset;
    for (const { kind, from, to } of partsIn(parent))
      if (kind === "prices") tr.removeMark(start + from, start + to, schema.marks["source"]);
    if (tr.docChanged) return editor.view.dispatch(tr);
    if (!isKey) return;
    const before = parent.textBetween(
      Math.max(0, parentOffset - lookBehindChars),
      parentOffset,
      "",
      "\uFFFC",
    );
    const label = /^\[\^([^\s[\]]+)\]:\s$/u.exec(before)?.[1];
    const source = inline.exec(before)?.[0];
    const isInCode = before.split("`").length % 2 === 0;
    if (label !== undefined && editor.can().wrapIn("footnote")) {
      editor
        .chain()
        .deleteRange({ from: pos - before.length, to: pos })
        .wrapIn("footnote", { label })
        .unsetMark("source")
        .run();
    } else if (source?.includes("\uFFFC") === false && !isInCode) {
      editor.view.dispatch(tr.addMark(pos - source.length, pos, schema.mark("source")));
    }
  };
  editor.on("update", follow);
  return () => void editor.off("update", follow);
}
