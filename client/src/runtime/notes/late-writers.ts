/**
 * Finds the logs that changed a note's text after given positions. Comments also write to the note,
 * and do not count. Importing this file loads Yjs.
 */
import { dominates, seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentState } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import { readStoredVersions, versionText } from "@skein/shared/read-models/version-rows.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export async function lateWriters(
  core: SpaceCore,
  note: DocumentId,
  seen: VersionVector,
): Promise<ReplicaId[]> {
  const state = await core.device.models.document(core.tag, note);
  if (state.pending) return [];
  const isCompacted = state.snapshot !== undefined && !dominates(seen, state.snapshot.vector);
  return [
    ...(isCompacted ? await inVersions(core, note, seen) : []),
    ...inTail(core, note, state, seen),
  ];
}

function inTail(
  { device }: SpaceCore,
  note: DocumentId,
  { snapshot, updates }: DocumentState,
  seen: VersionVector,
): ReplicaId[] {
  const late = new Set(updates.filter(({ id }) => id.seq > seqOf(seen, id.replica)));
  if (late.size === 0) return [];
  const authors = new NoteAuthors(device.suite, note);
  const replay = new NoteSession({
    clock: device.env.clock,
    emit: () => {},
    snapshot: snapshot?.bytes,
    tail: authors.authored(updates.filter((update) => !late.has(update))),
  });
  let changes = 0;
  noteContent(replay.doc).observeDeep(() => changes++);
  const writers: ReplicaId[] = [];
  for (const update of late) {
    const before = changes;
    replay.receive(authors.authored([update]));
    if (changes > before) writers.push(update.id.replica);
  }
  replay.close();
  return writers;
}

/**
 * Compaction replaces updates with the versions of the note's history. One that began before the
 * lock is left out, because its later updates may be only comments.
 */
async function inVersions(
  { device: { kv }, tag }: SpaceCore,
  note: DocumentId,
  seen: VersionVector,
): Promise<ReplicaId[]> {
  const versions = [...(await readStoredVersions(kv, tag, note)).versions];
  const writers: ReplicaId[] = [];
  for (const [at, [number, { key, by, vector }]] of versions.entries()) {
    const late = by.filter((log) => seqOf(vector, log) > seqOf(seen, log));
    const previous = versions[at - 1]?.[0];
    // A version's key is the id of its first update.
    const [log, seq] = key.split(":");
    const beginsLate = Number(seq) > seqOf(seen, log as ReplicaId);
    if (!beginsLate || previous === undefined) continue;
    const [before, after] = await Promise.all(
      [previous, number].map((each) => versionText(kv, tag, note, each)),
    );
    if (before?.content !== after?.content) writers.push(...late);
  }
  return writers;
}
