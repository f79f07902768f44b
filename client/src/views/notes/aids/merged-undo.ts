/**
 * Removes the undo steps that changed lines which a merge by words has since rewritten. Undoing one
 * would put back characters beside the words that stand, or where moved text no longer is.
 */
import type { Editor } from "@tiptap/core";
import { yUndoPluginKey } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { settledKey } from "@skein/shared/note/edit-context.ts";
import { itemOf, nameOf } from "../../../model/history/cuts.ts";

type Step = Y.UndoManager["undoStack"][number];

/** Call it after each transaction. */
export function dropMergedSteps(editor: Editor, transaction: Y.Transaction): void {
  const { doc, changed, beforeState } = transaction;
  const meta = doc.getMap("meta");
  if (!changed.get(meta as never)?.has(settledKey) || editor.isDestroyed) return;
  const lines = new Set<unknown>();
  // One transaction can bring several merges. Each overwrites the one before it.
  for (let item = meta._map.get(settledKey) ?? null; item !== null; item = item.left) {
    if (item.lastId.clock < (beforeState.get(item.id.client) ?? 0)) continue;
    for (const name of (item.content.getContent() as unknown[]).flat()) lines.add(name);
  }
  const { undoManager } = yUndoPluginKey.getState(editor.state) as { undoManager: Y.UndoManager };
  const isIntact = (step: Step): boolean => !linesOf(doc, step).some((line) => lines.has(line));
  undoManager.undoStack = undoManager.undoStack.filter(isIntact);
  undoManager.redoStack = undoManager.redoStack.filter(isIntact);
  undoManager.stopCapturing();
}

/** The names of the Yjs texts in which a step inserted or deleted something. */
function linesOf(doc: Y.Doc, { insertions, deletions }: Step): readonly string[] {
  const names: string[] = [];
  for (const [client, ranges] of [...insertions.clients, ...deletions.clients]) {
    for (const { clock, len } of ranges) {
      for (let at = clock; at < clock + len;) {
        const item = itemOf(doc, { client, clock: at });
        const line = item?.parent instanceof Y.XmlText ? item.parent._item : null;
        if (line) names.push(nameOf(line.id));
        at = item ? item.id.clock + item.length : at + 1;
      }
    }
  }
  return names;
}
