/** Decides what was already in a space when the user arrived, and so is not news to them. */
import { unreadSince } from "../../engine/core/unread-since.ts";
import type { Space } from "../../engine/space.ts";
import type { Seen } from "./seen-notes.ts";

/** Call it once the space has been in sync. Undefined while the user is not a member. */
export async function seenOnArrival({ core, catalog }: Space): Promise<Seen | undefined> {
  const joined = unreadSince(core);
  if (joined === undefined) return undefined;
  const { models } = core.device;
  const states = await Promise.all(
    core.catalogDocuments.map((id) => models.document(core.tag, id)),
  );
  // The first notes of a conversation are news, although this is only asked once there are some.
  const isAllLater = states.every(
    ({ snapshot, pending, updates }) =>
      snapshot === undefined &&
      !pending &&
      updates.every(({ lamport }) => lamport > joined.lamport),
  );
  if (isAllLater) return { vector: new Map(), heads: [] };
  const vector = core.vector.get();
  await catalog.catchUp();
  return { vector, heads: catalog.heads };
}
