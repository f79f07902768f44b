/** Records which edits a device has when it trashes notes, so that later ones can be pointed out. */
import { seenField } from "@skein/shared/catalog/note-lock.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { LabelEdits } from "./label-edits.ts";

/** With more logs than this, it is worth finding those that wrote in the notes. */
const fewLogs = 16;

/** The `trashSeen` field for any note. */
export const seenInSpace = ({ log, vector }: SpaceCore): string | undefined =>
  seenField(new Map([[log, 0], ...vector.get()]));

/** The `trashSeen` field for a note and its descendants. */
export async function seenInNote(
  core: SpaceCore,
  labels: LabelEdits,
  tree: NoteTree,
  note: DocumentId,
): Promise<string | undefined> {
  const applied = core.vector.get();
  if (applied.size <= fewLogs) return seenInSpace(core);
  const covered = tree.notes.filter(({ id }) => tree.isWithin(id, note));
  if (applied.size <= covered.length || (await core.device.store.isPartial(core.tag)))
    return seenInSpace(core);
  const labelled = await labels.read();
  const writers = new Set<ReplicaId>([core.log]);
  for (const { id } of covered) {
    const { snapshot, updates } = await core.device.models.document(core.tag, id);
    for (const log of snapshot?.vector.keys() ?? []) writers.add(log);
    for (const update of updates) writers.add(update.id.replica);
    for (const log of labelled.get(id)?.keys() ?? []) writers.add(log);
  }
  return seenField(new Map(Array.from(writers, (log) => [log, applied.get(log) ?? 0])));
}
