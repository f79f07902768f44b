/** Recognizes the updates of a note for which their device's member gets no credit. */
import type * as Y from "yjs";
import { settledKey } from "@skein/shared/note/edit-context.ts";
import { recordsOf, settlementPrefix } from "@skein/shared/note/settlements.ts";
import { acceptedKey, suggestionStates } from "@skein/shared/note/suggestions.ts";

function keysChanged(transaction: Y.Transaction, map: Y.Map<unknown>): string[] {
  const changed: ReadonlyMap<unknown, ReadonlySet<string | null>> = transaction.changed;
  return [...(changed.get(map) ?? [])].filter((key) => key !== null);
}

/** Any editor's device can settle a crossing. It only rewrites what others typed. */
export const isSettlement = (transaction: Y.Transaction): boolean =>
  keysChanged(transaction, transaction.doc.getMap("meta")).includes(settledKey) ||
  keysChanged(transaction, recordsOf(transaction.doc)).some((key) =>
    key.startsWith(settlementPrefix),
  );

/** Unlike an undo, deleting a second acceptance leaves its suggestion accepted. */
function deletesRepeat(transaction: Y.Transaction): boolean {
  const records = recordsOf(transaction.doc);
  const keys = keysChanged(transaction, records);
  const deleted = keys.flatMap((key) => (records.has(key) ? [] : (acceptedKey(key) ?? [])));
  if (deleted.length === 0 || deleted.length < keys.length) return false;
  const states = suggestionStates(transaction.doc);
  return deleted.every(({ name }) => states.get(name)?.decision?.kind === "accepted");
}

/** A settlement, or an update that only anchors, suggests, resolves or declines. */
export function isBookkeeping(transaction: Y.Transaction): boolean {
  const changed: ReadonlyMap<unknown, unknown> = transaction.changed;
  return (
    isSettlement(transaction) ||
    deletesRepeat(transaction) ||
    (changed.size === 1 && changed.has(recordsOf(transaction.doc)))
  );
}
