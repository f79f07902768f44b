/**
 * Gets the searchable text of notes: from the on-disk cache if an earlier search stored it,
 * otherwise from the notes themselves, which loads Yjs.
 */
import {
  type StoredNoteIndex,
  SearchIndexStore,
} from "@skein/shared/read-models/search-index-store.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type NoteWords, noteWords } from "./note-indexer.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** The cache's schema version. Raise it when the output of `noteWords` changes. */
const form = 2;

/** Omits notes that are still downloading. */
export async function searchTextOfNotes(
  core: SpaceCore,
  notes: readonly DocumentId[],
): Promise<ReadonlyMap<DocumentId, NoteWords>> {
  const kept = new SearchIndexStore(core.device.kv, core.tag);
  const before = await kept.notes(notes);
  const wordsByNote = new Map<DocumentId, NoteWords>();
  const made = new Map<DocumentId, StoredNoteIndex>();
  for (const note of notes) {
    const known = before.get(note) as (NoteWords & { readonly form: number }) | undefined;
    if (known?.form === form) {
      wordsByNote.set(note, known);
      continue;
    }
    const read = await noteWords(core, note);
    if (read === undefined) continue;
    const { upTo, ...words } = read;
    wordsByNote.set(note, words);
    made.set(note, { upTo, words: { form, ...words } });
  }
  if (made.size > 0) await kept.keepNotes(made);
  return wordsByNote;
}
