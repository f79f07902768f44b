/**
 * Serializes a note from its stored snapshot and updates, for compaction in this device's database.
 * Loads Yjs.
 */
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export async function noteSnapshot(
  core: SpaceCore,
  document: DocumentId,
): Promise<{ readonly bytes: Uint8Array; readonly upTo: number } | undefined> {
  const { device, tag } = core;
  const { snapshot, updates, upTo } = await device.models.document(tag, document);
  const bytes = snapshotAfter(core, document, snapshot?.bytes, updates);
  return bytes && { bytes, upTo };
}

/** Undefined if the note is corrupted. */
export function snapshotAfter(
  { device }: Pick<SpaceCore, "device">,
  document: DocumentId,
  snapshot: Uint8Array | undefined,
  updates: readonly TailUpdate[],
): Uint8Array | undefined {
  const session = new NoteSession({
    clock: device.env.clock,
    // This session never edits, so it has nothing to persist.
    emit: () => {},
    snapshot,
    tail: new NoteAuthors(device.suite, document).authored(updates),
  });
  const bytes = session.snapshot();
  session.close();
  return bytes;
}
