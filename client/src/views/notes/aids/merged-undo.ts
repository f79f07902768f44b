/**
 * Stops undo from restoring text in a line that a merge by words has since rewritten. It would come
 * back beside the words that stand, or where moved text no longer is.
 */
import type { Editor } from "@tiptap/core";
import { yUndoPluginKey } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { settledKey } from "@skein/shared/note/edit-context.ts";
import {
  type CharIdSet,
  type Copies,
  isAmong,
  isText,
  itemOf,
  nameOf,
} from "../../../model/history/cuts.ts";

/** The clocks of an undo step that lie in one item. */
interface Part {
  readonly client: number;
  readonly clock: number;
  readonly len: number;
  readonly item: Y.Item | undefined;
}

/** Call it after each transaction, once `copies` has that transaction's records. */
export function trimMergedSteps(editor: Editor, transaction: Y.Transaction, copies: Copies): void {
  const merged = mergedLines(transaction);
  if (merged.size === 0 || editor.isDestroyed) return;
  const { doc } = transaction;
  const { undoManager } = yUndoPluginKey.getState(editor.state) as { undoManager: Y.UndoManager };
  const steps = [...undoManager.undoStack, ...undoManager.redoStack];
  const own = Y.mergeDeleteSets(steps.map(({ insertions }) => insertions));
  copies.begin();
  // The user's own line splits and moves delete nothing, and can be undone as before.
  const isMoved = (part: Part): boolean =>
    copies
      .of(part)
      .some((each) => nameOf(each) !== nameOf(part) && each.source && isAmong(own, each));
  for (const step of steps) {
    const deleted = partsOf(doc, step.deletions).filter(
      (part) =>
        merged.has(lineOf(part)) &&
        part.item &&
        isText(part.item) &&
        !isAmong(step.insertions, part) &&
        !isMoved(part),
    );
    const lines = new Set(deleted.map(lineOf));
    if (lines.size === 0) continue;
    step.insertions = setOf(
      partsOf(doc, step.insertions).filter((part) => !lines.has(lineOf(part))),
    );
    step.deletions = setOf(partsOf(doc, step.deletions).filter((part) => !lines.has(lineOf(part))));
  }
  undoManager.stopCapturing();
}

/** One transaction can bring several merges. Each record overwrites the one before it. */
function mergedLines({ doc, changed, beforeState }: Y.Transaction): ReadonlySet<unknown> {
  const meta = doc.getMap("meta");
  const last = changed.get(meta as never)?.has(settledKey) ? meta._map.get(settledKey) : null;
  const lines = new Set<unknown>();
  for (let item = last ?? null; item !== null; item = item.left) {
    if (item.lastId.clock < (beforeState.get(item.id.client) ?? 0)) continue;
    for (const name of (item.content.getContent() as unknown[]).flat()) lines.add(name);
  }
  return lines;
}

function lineOf({ item }: Part): string {
  const line =
    item?.parent instanceof Y.XmlText && item.parentSub === null ? item.parent._item : null;
  return line ? nameOf(line.id) : "";
}

function partsOf(doc: Y.Doc, set: CharIdSet): readonly Part[] {
  const parts: Part[] = [];
  for (const [client, ranges] of set.clients) {
    for (const { clock: start, len } of ranges) {
      for (let clock = start; clock < start + len;) {
        const item = itemOf(doc, { client, clock });
        const end = Math.min(start + len, item ? item.id.clock + item.length : clock + 1);
        parts.push({ client, clock, len: end - clock, item });
        clock = end;
      }
    }
  }
  return parts;
}

function setOf(parts: readonly Part[]): CharIdSet {
  const set = Y.createDeleteSet();
  for (const [client, own] of Map.groupBy(parts, (part) => part.client))
    set.clients.set(
      client,
      own.map(({ clock, len }) => ({ clock, len })),
    );
  return set;
}
