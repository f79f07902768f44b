/** Finds the logs that wrote in a note. `lastEdits` and `lastComments` return every log's last such entry. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

const commentsMax = 1_000_000;

export async function lastEdits(
  { device, tag }: SpaceCore,
  note: DocumentId,
): Promise<Map<ReplicaId, number>> {
  const { snapshot, updates } = await device.models.document(tag, note);
  return advanced(new Map(snapshot?.vector), updates);
}

export const lastComments = async (
  core: SpaceCore,
  note: DocumentId,
): Promise<Map<ReplicaId, number>> => advanced(new Map(), await commentsOf(core, note));

/** The applied position of each log that has edited or commented on one of the notes. */
export async function writersPositions(
  core: SpaceCore,
  notes: readonly DocumentId[],
): Promise<VersionVector> {
  const applied = core.vector.get();
  // Some notes' text has not been loaded from a snapshot yet.
  if (await core.device.store.isPartial(core.tag)) return applied;
  const logs = new Set<ReplicaId>();
  for (const note of notes) {
    for (const log of (await lastEdits(core, note)).keys()) logs.add(log);
    for (const log of (await lastComments(core, note)).keys()) logs.add(log);
  }
  return new Map([...applied].filter(([log]) => logs.has(log)));
}

export async function commentsOf(
  { device, tag }: SpaceCore,
  note: DocumentId,
): Promise<readonly Message[]> {
  const channel = commentsOn(device.suite, note);
  return (await device.queries.messagesBefore(tag, channel, undefined, commentsMax)).messages;
}

function advanced(
  vector: Map<ReplicaId, number>,
  operations: readonly Pick<Stamp, "id">[],
): Map<ReplicaId, number> {
  for (const { id } of operations)
    vector.set(id.replica, Math.max(id.seq, vector.get(id.replica) ?? 0));
  return vector;
}
