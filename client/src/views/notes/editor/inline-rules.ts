/**
 * Formats `*emphasis*` and code spans as they are typed. The delimiters come back on Backspace, or when the next
 * characters show that they were part of a name.
 */
import { Extension } from "@tiptap/core";
import type { ResolvedPos } from "@tiptap/pm/model";
import { Plugin, PluginKey, type Transaction } from "@tiptap/pm/state";
import type { EditorView } from "@tiptap/pm/view";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import {
  continuesName,
  type Delimited,
  delimitedAtEnd,
  endsInCode,
} from "../../../model/note/emphasis.ts";

/** The last conversion. It is located from the caret, because remote edits carry no usable position mapping. */
interface Conversion extends Delimited {
  readonly charsSince: number;
}

const key = new PluginKey<Conversion | null>("inlineRules");
const lookBehindChars = 500;

export const InlineRules = Extension.create({
  name: "inlineRules",
  // Before other input rules, and before the Backspace handlers of lists.
  priority: 1_001,
  addKeyboardShortcuts: () => ({
    Backspace: ({ editor }) => {
      const { tr } = editor.state;
      const last = key.getState(editor.state);
      if (last?.charsSince !== 0 || !revert(tr, last))
        return editor.can().undoInputRule() && editor.commands.undoInputRule();
      editor.view.dispatch(tr);
      return true;
    },
  }),
  addProseMirrorPlugins: () => [
    new Plugin<Conversion | null>({
      key,
      state: {
        init: () => null,
        apply: (tr, last, { selection }) => follow(tr, last, selection.from),
      },
      props: {
        handleTextInput: (view, from, _to, _text, typed) => applyRules(view, typed(), from),
        handleDOMEvents: {
          compositionend: (view) => {
            setTimeout(
              () => view.isDestroyed || applyRules(view, view.state.tr, view.state.selection.from),
            );
          },
        },
      },
    }),
  ],
});

function follow(tr: Transaction, last: Conversion | null, caretBefore: number): Conversion | null {
  const set = tr.getMeta(key) as Conversion | null | undefined;
  if (set !== undefined) return set;
  if (last === null || tr.getMeta(ySyncPluginKey) !== undefined) return last;
  const added = tr.doc.content.size - tr.before.content.size;
  const isTyping = added >= 0 && tr.selection.empty && tr.selection.from === caretBefore + added;
  return isTyping ? { ...last, charsSince: last.charsSince + added } : null;
}

/** Dispatches `tr` and returns true if no other rule may handle the input. */
function applyRules(view: EditorView, tr: Transaction, caretBefore: number): boolean {
  const { $from, empty } = tr.selection;
  if (view.composing || !empty || $from.parent.type.spec.code === true) return false;
  const text = textBefore($from);
  const last = follow(tr, key.getState(view.state) ?? null, caretBefore);
  const isName =
    last !== null && continuesName(last.delimiter, text.slice(text.length - last.charsSince));
  const isHandled = (isName && revert(tr, last)) || endsInCode(text) || convert(tr, text);
  if (isHandled) view.dispatch(tr);
  return isHandled;
}

/** One character per position, with code and inline nodes blanked out. */
function textBefore({ parent, parentOffset }: ResolvedPos): string {
  const { content } = parent.content.cut(Math.max(0, parentOffset - lookBehindChars), parentOffset);
  return content
    .map(({ text, marks, nodeSize }) =>
      text === undefined || marks.some(({ type }) => type.spec.code)
        ? "\ufffc".repeat(nodeSize)
        : text,
    )
    .join("");
}

function marksFor(delimiter: string): readonly string[] {
  if (delimiter.startsWith("`")) return ["code"];
  if (delimiter === "~~") return ["strike"];
  if (delimiter === "==") return ["highlight"];
  return [["italic"], ["bold"]][delimiter.length - 1] ?? ["bold", "italic"];
}

function convert(tr: Transaction, text: string): boolean {
  const found = delimitedAtEnd(text);
  const { $from } = tr.selection;
  if (found === undefined || continuesName(found.delimiter, $from.nodeAfter?.text ?? ""))
    return false;
  const marks = marksFor(found.delimiter).map((name) => tr.doc.type.schema.mark(name));
  if (!$from.parent.type.allowsMarks(marks)) return false;
  const { length } = found.delimiter;
  const end = $from.pos - length;
  const start = end - found.content.length;
  for (const mark of marks) tr.addMark(start, end, mark);
  tr.delete(end, $from.pos).delete(start - length, start);
  for (const mark of marks) tr.removeStoredMark(mark);
  const content = tr.doc.textBetween(start - length, end - length, "", "\ufffc");
  tr.setMeta(key, { ...found, content, charsSince: 0 });
  return true;
}

/** Restores the delimiters. Returns false if the text has changed since the conversion. */
function revert(tr: Transaction, { delimiter, content, charsSince }: Conversion): boolean {
  const { $from } = tr.selection;
  const end = $from.pos - charsSince;
  const start = end - content.length;
  if (start < $from.start() || tr.doc.textBetween(start, end, "", "\ufffc") !== content)
    return false;
  tr.insertText(delimiter, end).insertText(delimiter, start);
  for (const name of marksFor(delimiter))
    tr.removeMark(start, tr.selection.from, tr.doc.type.schema.mark(name));
  tr.setMeta(key, null);
  return true;
}
