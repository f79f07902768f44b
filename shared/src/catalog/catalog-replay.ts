/** Reads notes' titles and other fields from the Automerge history, even for removed notes. */
import { decodeChange } from "@automerge/automerge/slim";
import type { Handle } from "../crdt/engine/automerge-document.ts";
import type { DocumentId } from "../id/id.ts";
import { type CatalogNote, noteOf } from "./catalog-view.ts";

/** Yields a note after each write to it, in causal order. Reads the whole history. */
export function* noteStates(
  handle: Handle,
  notes: ReadonlySet<DocumentId>,
): Generator<CatalogNote> {
  const items = new Map<string, { note: DocumentId; fields: Record<string, unknown> }>();
  for (const change of handle.getChanges([])) {
    const { ops, startOp, actor } = decodeChange(change);
    for (const [at, { action, obj, key, value }] of ops.entries()) {
      const note = key as DocumentId;
      if (action === "makeMap" && notes.has(note))
        items.set(`${startOp + at}@${actor}`, { note, fields: {} });
      const item = items.get(obj);
      if (item === undefined) continue;
      // Unpublishing deletes one field at a time, which would yield the room without its token.
      if (action !== "set" && key.startsWith("published")) continue;
      item.fields[key] = action === "set" ? value : undefined;
      yield noteOf(item.note, item.fields);
    }
  }
}
