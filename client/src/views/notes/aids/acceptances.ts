/** Makes accepting a suggestion an undoable edit, and deletes repeated acceptances at once. */
import type { Editor } from "@tiptap/core";
import type * as Y from "yjs";
import {
  deleteAcceptances,
  deleteRepeatedAcceptances,
  recordAcceptance,
  repeatedAcceptances,
} from "@skein/shared/note/acceptances.ts";
import { watchComments } from "@skein/shared/note/comment-places.ts";
import { lineRepairOrigin } from "@skein/shared/note/lines.ts";
import { Accepting } from "../../../model/suggestions/accept.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { undoStateOf } from "../editor/undo-selection.ts";

/** Returns a function that stops it. */
export function followAcceptances(
  editor: Editor,
  { doc, readOnly }: Pick<OpenNote, "doc" | "readOnly">,
): () => void {
  const { undoManager } = undoStateOf(editor.state);
  const acceptingOf = (origin: unknown): Accepting | undefined => {
    const step = origin === undoManager ? undoManager.currStackItem : undefined;
    const found: unknown = step ? step.meta.get(Accepting) : origin;
    return found instanceof Accepting ? found : undefined;
  };
  const before = ({ origin }: Y.Transaction): void => {
    if (origin instanceof Accepting) undoManager.stopCapturing();
  };
  const onStep = (event: { origin: unknown; stackItem: { meta: Map<unknown, unknown> } }): void => {
    const accepting = acceptingOf(event.origin);
    if (accepting === undefined) return;
    event.stackItem.meta.set(Accepting, accepting);
    undoManager.stopCapturing();
  };
  // Undo covers only the text, so the record follows it here.
  const after = (step: Y.Transaction): void => {
    const accepting = step.origin === undoManager ? acceptingOf(step.origin) : undefined;
    if (accepting === undefined) return;
    doc.transact((transaction) => {
      if (undoManager.undoing) deleteAcceptances(transaction, accepting.name);
      else recordAcceptance(step, accepting.name, accepting.decider);
    }, lineRepairOrigin);
  };
  const repair = (): void => {
    if (editor.isDestroyed || readOnly.get() || repeatedAcceptances(doc).length === 0) return;
    doc.transact(deleteRepeatedAcceptances, lineRepairOrigin);
  };

  undoManager.addTrackedOrigin(Accepting);
  undoManager.on("stack-item-added", onStep);
  doc.on("beforeTransaction", before);
  doc.on("afterTransaction", after);
  const unwatch = watchComments(doc, () => queueMicrotask(repair));
  repair();
  return () => {
    unwatch();
    undoManager.off("stack-item-added", onStep);
    doc.off("beforeTransaction", before);
    doc.off("afterTransaction", after);
  };
}
