/** Reads which logs have edited a note and how far, without loading its text. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { endsInitialText } from "@skein/shared/note/initial-text.ts";
import { mayHoldSuggestions } from "./suggestion-news.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { TreeChange } from "./tree-changes.ts";

export interface NoteEdits {
  /** The number of its last update. */
  readonly last: number;
  readonly vector: VersionVector;
  /** The part of `vector` that an import wrote. It is reported with the import. */
  readonly imported: VersionVector;
  /** By the author's clock. */
  readonly atMs: number;
  readonly mayHaveSuggestions: boolean;
}

/** Undefined while the note is downloading. */
export async function readNoteEdits(
  core: SpaceCore,
  note: DocumentId,
  added: TreeChange | undefined,
): Promise<NoteEdits | undefined> {
  const { snapshot, updates, upTo, pending } = await core.device.models.document(core.tag, note);
  if (pending) return undefined;
  const vector = new Map(snapshot?.vector);
  const isImport = added?.isBulk === true;
  const first = isImport ? updates.find(({ payload }) => endsInitialText(payload))?.id : undefined;
  const imported = new Map(
    first === undefined
      ? [...vector].filter(([log]) => isImport && core.memberOf(log) === added.by)
      : [[first.replica, first.seq]],
  );
  for (const { id } of updates) vector.set(id.replica, id.seq);
  const newest = updates.at(-1);
  const atMs = newest?.timeMs ?? newest?.appliedAtMs ?? core.device.env.clock.now();
  const mayHaveSuggestions =
    (snapshot !== undefined && mayHoldSuggestions(snapshot.bytes)) ||
    updates.some(({ payload }) => mayHoldSuggestions(payload));
  return { last: upTo, vector, imported, atMs, mayHaveSuggestions };
}
