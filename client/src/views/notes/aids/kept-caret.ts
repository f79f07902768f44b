/** Keeps the caret with its text when a concurrent line split moves that text (cut-lines.ts). */
import type { Editor } from "@tiptap/core";
import {
  absolutePositionToRelativePosition,
  relativePositionToAbsolutePosition,
} from "@tiptap/y-tiptap";
import * as Y from "yjs";
import {
  type Copies,
  isIn,
  isThere,
  type CopiedRange,
  textWith,
} from "../../../model/history/cuts.ts";
import { bindingOf } from "../editor/place.ts";
import { indexAfter, charIdAtIndex } from "./stranded-text.ts";

/** Call before the move. The result restores the caret once the editor shows the move. */
export function keepCaret(editor: Editor, doc: Y.Doc): (moved: readonly CopiedRange[]) => void {
  const at = caretOf(editor, doc);
  const text = at?.type;
  const before = text instanceof Y.XmlText && at ? charIdAtIndex(text, at.index - 1) : undefined;
  return (moved) => {
    const piece = before && moved.find((each) => isIn(each, each.length, before));
    if (piece === undefined || before === undefined) return;
    const { client, clock } = piece.copy;
    const copy = { client, clock: clock + before.clock - piece.clock };
    const into: unknown = Y.getItem(doc.store, Y.createID(copy.client, copy.clock)).parent;
    if (into instanceof Y.XmlText) putCaret(editor, doc, into, indexAfter(into, copy));
  };
}

/**
 * Call when a remote transaction ends. If it has moved the text at the caret to another line, the
 * result puts the caret there.
 */
export function followMovedCaret(editor: Editor, doc: Y.Doc, copies: Copies): () => void {
  const hasCaret = !editor.isDestroyed && editor.state.selection.empty;
  // The character before the caret.
  const before = hasCaret ? bindingOf(editor).beforeTransactionSelection?.head.item : undefined;
  return () => {
    if (!before || editor.isDestroyed || isThere(doc, before)) return;
    copies.begin();
    const copy = copies.of(before).find((each) => textWith(doc, each));
    const into = copy && textWith(doc, copy);
    if (copy && into) putCaret(editor, doc, into, indexAfter(into, copy));
  };
}

function caretOf(editor: Editor, doc: Y.Doc): Y.AbsolutePosition | null {
  const { selection } = editor.state;
  if (!selection.empty) return null;
  const { type, mapping } = bindingOf(editor);
  const at = absolutePositionToRelativePosition(selection.head, type, mapping);
  return Y.createAbsolutePositionFromRelativePosition(at, doc);
}

function putCaret(editor: Editor, doc: Y.Doc, text: Y.XmlText, index: number): void {
  const { type, mapping } = bindingOf(editor);
  const at = Y.createRelativePositionFromTypeIndex(text, index);
  const head = relativePositionToAbsolutePosition(doc, type, at, mapping);
  if (head !== null) editor.commands.setTextSelection(head);
}
