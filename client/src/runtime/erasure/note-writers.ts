/** Finds the logs that wrote in a note. Each function returns every log's last such entry. */
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import type { EngineCore } from "../core/engine-core.ts";

const commentsMax = 1_000_000;

export async function lastEdits(
  { device, tag }: EngineCore,
  note: DocumentId,
): Promise<Map<ReplicaId, number>> {
  const { snapshot, updates } = await device.models.document(tag, note);
  return advanced(new Map(snapshot?.vector), updates);
}

export async function lastComments(
  { device, tag }: SpaceCore,
  note: DocumentId,
): Promise<Map<ReplicaId, number>> {
  const channel = commentsOn(device.suite, note);
  const { messages } = await device.models.messagesBefore(tag, channel, undefined, commentsMax);
  return advanced(new Map(), messages);
}

function advanced(
  vector: Map<ReplicaId, number>,
  operations: readonly Pick<Stamp, "id">[],
): Map<ReplicaId, number> {
  for (const { id } of operations)
    vector.set(id.replica, Math.max(id.seq, vector.get(id.replica) ?? 0));
  return vector;
}
