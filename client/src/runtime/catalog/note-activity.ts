/**
 * Finds the member who made each change (`NoteGesture`) to a space's note tree, which is an
 * Automerge document.
 */
import { automergeActor, peerSeed } from "@skein/shared/crdt/engine/peer.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { NoteGesture } from "@skein/shared/catalog/catalog-history.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { NoteActivity } from "../notes/api.ts";

/**
 * The number of Automerge actor ids to try per tab. A tab uses one, and another only if that one is
 * already taken.
 */
const countersMax = 3;

/**
 * An actor id does not identify its author. It is derived from a writer session (one tab writing to
 * one log), though, and the device knows the sessions of all logs that it has read, so it can
 * recompute the ids.
 */
export async function withAuthors(
  core: SpaceCore,
  gestures: readonly NoteGesture[],
): Promise<readonly NoteActivity[]> {
  const { device, tag, documents } = core;
  const sought = new Set(gestures.map(({ actor }) => actor));
  const found = new Map<string, ReplicaId>();
  const rows = await device.kv.read([stores.sessions], (tx) =>
    tx.range(stores.sessions, beginningWith(tag)),
  );
  const known = rows.map(({ key, value }) => ({
    replica: partOf<ReplicaId>(key, 1),
    nonce: value as Uint8Array,
  }));
  known.push({ replica: core.replica, nonce: core.nonce });
  // Search backwards, because each log's newest sessions come last.
  for (const { replica, nonce } of known.toReversed()) {
    if (found.size === sought.size) break;
    for (let counter = 0; counter < countersMax; counter++) {
      const seed = peerSeed(device.suite, replica, documents.catalog, nonce, counter);
      const actor = automergeActor(seed);
      if (sought.has(actor)) found.set(actor, replica);
    }
  }
  return gestures.map((gesture) => {
    const replica = found.get(gesture.actor);
    return { ...gesture, by: replica && core.memberOf(core.signerOf(replica)) };
  });
}
