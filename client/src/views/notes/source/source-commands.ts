/** Commands that add properties and footnotes, and the keys around the properties block. */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { type EditorState, Selection } from "@tiptap/pm/state";
import { baseLanguage } from "../../../model/lists/list.ts";
import { propertiesLanguage } from "../../../model/note/source-syntax.ts";
import { propertiesOpen } from "../editor/hidden-event.ts";
import { partsIn } from "./source-parts.ts";

const isProperties = (node: Node | null): boolean => node?.attrs["language"] === propertiesLanguage;

/** Puts the caret at the end of the properties, which are added if the note has none. */
export function editProperties(editor: Editor): void {
  const existing = partsIn(editor.state.doc).find(({ kind }) => kind === "properties");
  if (existing === undefined) {
    const { tr, schema } = editor.state;
    tr.insert(0, schema.node("codeBlock", { language: propertiesLanguage }));
    editor.view.dispatch(tr.setMeta(propertiesOpen, true));
  }
  editor
    .chain()
    .setMeta(propertiesOpen, true)
    .focus(existing === undefined ? 1 : existing.to - 1)
    .run();
}

/** Adds a reference at the caret, and moves the caret into its text at the end of the note. */
export function addFootnote(editor: Editor): void {
  const { doc, tr, schema } = editor.state;
  const taken = new Set(
    partsIn(doc).flatMap(({ kind, body }) =>
      kind === "footnote" || kind === "definition" ? [body] : [],
    ),
  );
  let number = 1;
  while (taken.has(String(number))) number++;
  tr.replaceSelectionWith(schema.text(`[^${number}]`, [schema.mark("source")]), false);
  tr.insert(
    tr.doc.content.size,
    schema.node("footnote", { label: String(number) }, schema.node("paragraph")),
  );
  editor.view.dispatch(tr.setSelection(Selection.atEnd(tr.doc)).scrollIntoView());
}

/** A note opens with the caret in its text, not in its properties. */
export function skipProperties({ state: { doc, selection, tr }, view }: Editor): void {
  if (selection.to > 1 || !isProperties(doc.firstChild)) return;
  const text = Selection.findFrom(doc.resolve(doc.child(0).nodeSize), 1, true);
  if (text !== null) view.dispatch(tr.setSelection(text));
}

/** Adds a view of a list below the caret's block, and moves the caret after it. */
export function embedView(editor: Editor, yaml: string): void {
  const { tr, schema, selection } = editor.state;
  const { $from } = selection;
  const isEmptyLine = $from.depth === 1 && $from.parent.content.size === 0;
  const to = $from.depth === 0 ? selection.to : $from.after(1);
  const from = isEmptyLine ? $from.before(1) : to;
  const block = schema.node("codeBlock", { language: baseLanguage }, schema.text(yaml));
  tr.replaceWith(from, to, [block, schema.node("paragraph")]);
  editor.view.dispatch(tr.setSelection(Selection.near(tr.doc.resolve(from + block.nodeSize))));
}

const isYaml = (node: Node | null): boolean =>
  isProperties(node) || node?.attrs["language"] === baseLanguage;

/** Whether the key would join the note's text with its properties or a view, or turn those into a paragraph. */
export function wouldJoinProperties(
  { doc, selection: { $from, empty } }: EditorState,
  key: string,
): boolean {
  const { parent, parentOffset, depth } = $from;
  if (!empty || depth !== 1 || parent.content.size === 0) return false;
  if (key === "Delete") return isYaml(parent) && parentOffset === parent.content.size;
  const isAtStart = key === "Backspace" && parentOffset === 0;
  return isAtStart && (isYaml(parent) || isYaml(doc.maybeChild($from.index(0) - 1)));
}
